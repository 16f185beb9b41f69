import type { Options } from "./options.cjs";

/** Draws the `informerscope` code blocks of Docusaurus or another user of remark. */
export default function informerscope(options?: Readonly<Options> | null): (tree: object, file: object) => undefined;

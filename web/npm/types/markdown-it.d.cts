import type { Options } from "./options.cjs";

/** Draws the `informerscope` code blocks of VitePress, Slidev or another user of markdown-it. */
declare function informerscope(md: object, options?: Readonly<Options>): void;
export = informerscope;

import type { Options } from "./options.cjs";

/** Draws the `informerscope` code blocks of a Hexo site. Hexo publishes the files, so `assetsDir` does not apply. */
declare function informerscope(hexo: object, options?: Readonly<Options>): void;
export = informerscope;

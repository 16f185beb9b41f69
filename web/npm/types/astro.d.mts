import type { Options } from "./options.cjs";

export interface AstroOptions extends Options {
  /** Whether pages that are rendered on demand show figures. With `true`, the figures of drafts are published too. */
  onDemand?: boolean;
}

/** Draws the `informerscope` code blocks of an Astro site, and publishes the figures that its pages name. */
export default function informerscope(options?: Readonly<AstroOptions>): { name: string; hooks: {} };

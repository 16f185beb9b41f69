/** The options of a plugin. Any option of a block, such as `format` or `lang`, sets the default of every block. */
export interface Options {
  /** The folder that the site publishes unchanged. It receives `informerscope-figures`. The default is the host's. */
  assetsDir?: string;
  /** The URL of that folder, such as `/blog/`. The default is the site's base path. */
  assetsURL?: string;
  /** The folder from which a block's `file` can be read. The default is the site's. */
  root?: string;
  [option: string]: string | number | boolean | undefined;
}

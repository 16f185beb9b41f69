declare namespace finish {
  interface Options {
    /** The folder that receives `informerscope-figures`. The default is the built site. */
    assetsDir?: string;
    /** A folder of the project whose plugin has drawn the figures. The default is the current directory. */
    root?: string;
    /** A folder in the built site that only a server reads. */
    serverDir?: string;
  }
}

/** Gives a built site exactly the figures that its pages name. It throws if a figure is missing. */
declare function finish(site: string, options?: Readonly<finish.Options>): void;
export = finish;

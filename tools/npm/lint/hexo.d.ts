// The parts of Hexo and Node that examples/adapters/hexo uses. make snippets runs the adapter in the real Hexo.
declare const hexo: {
  source_dir: string;
  config: { root: string };
  model(name: string): { update(query: object, change: object): Promise<void> };
  extend: {
    filter: { register(type: string, filter: (post: { raw: string; source: string; content: string }) => void, priority: number): void };
    generator: { register(name: string, generate: () => { path: string; data: Uint8Array }[]): void };
  };
};
declare module "child_process" {
  export function execFileSync(file: string, args: string[], options: { input: string; encoding: "utf8"; maxBuffer: number }): string;
}
declare module "fs" {
  export function readFileSync(path: string): Uint8Array;
}

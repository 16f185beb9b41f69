// The parts of Hexo and Node that examples/adapters/hexo uses. make snippets runs the adapter in the real Hexo.
declare const hexo: {
  source_dir: string;
  _isGenerating?: boolean;
  config: { root: string };
  model(name: string): { update(query: object, change: object): Promise<void> };
  extend: {
    filter: {
      register(type: "server_middleware", filter: (app: { use(handle: (request: unknown, response: unknown, next: () => void) => void): void }) => void, priority: number): void;
      register(type: string, filter: (post: { raw: string; source: string; content: string }) => void, priority: number): void;
    };
    generator: { register(name: string, generate: () => { path: string; data: Uint8Array }[]): void };
  };
};
declare module "child_process" {
  export function execFileSync(file: string, args: string[], options: { input: string; encoding: "utf8"; maxBuffer: number }): string;
}
declare module "fs" {
  export function readFileSync(path: string): Uint8Array;
}

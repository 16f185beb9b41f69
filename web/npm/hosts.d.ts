// The parts of Docusaurus and React that docusaurus.mjs uses. make snippets runs it in the real Docusaurus.
declare module "@docusaurus/Head" {
  export default function Head(props: object): unknown;
}
declare module "@docusaurus/useBaseUrl" {
  export default function useBaseUrl(path: string): string;
}
declare module "@docusaurus/useBrokenLinks" {
  export default function useBrokenLinks(): { collectAnchor(id: string): void };
}
declare module "react" {
  export function createElement(type: unknown, props: object | null, ...children: unknown[]): unknown;
  export function useMemo<T>(compute: () => T, inputs: unknown[]): T;
}

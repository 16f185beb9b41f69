// The component that remark.mjs puts in the place of a block in Docusaurus. It runs in the site.
import Head from "@docusaurus/Head";
import useBaseUrl from "@docusaurus/useBaseUrl";
import useBrokenLinks from "@docusaurus/useBrokenLinks";
import { createElement, useMemo } from "react";

/** @param {{html: string, player: string, needsBase?: boolean}} figure */
export default function InformerscopeFigure({ html, player, needsBase }) {
  const siteBase = useBaseUrl("/"), { collectAnchor } = useBrokenLinks();
  const base = needsBase ? siteBase : "/";
  // For each new object, React would write the HTML again, and the figure would start over.
  const content = useMemo(() => ({ __html: html.replaceAll('"/informerscope-figures/', `"${base}informerscope-figures/`) }), [html, base]);
  for (const [, id] of html.matchAll(/<span id="([^"]+)">/g)) collectAnchor(id.replaceAll("&#95;", "_"));
  // Unlike a script in the page, one in the head also runs after client-side navigation.
  const script = player && createElement(Head, null, createElement("script", { async: true, src: player.replace(/^\//, base) }));
  return createElement("div", null, createElement("div", { dangerouslySetInnerHTML: content }), script);
}

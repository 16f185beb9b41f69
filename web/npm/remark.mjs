// informerscope/remark. Docusaurus and Astro load it with their configuration, but run the plugin only for a post that
// has changed, so it prepares their caches now.
import fs from "node:fs";
import path from "node:path";
import { pathToFileURL } from "node:url";
import { deleteAstroCaches } from "./astro-cache.mjs";
import { configsOf } from "./remark-plugin.mjs";
import site from "./site.cjs";

export { default } from "./remark-plugin.mjs";

const DOCUSAURUS_CACHES = ["node_modules/.cache/webpack", "node_modules/.cache/rspack"];

/** @param {string} host */
const isSiteOf = (host) => configsOf(host).some((name) => fs.existsSync(name));

// The plugin must run to report that the site lacks the integration.
if (isSiteOf("astro")) deleteAstroCaches(pathToFileURL("./"), pathToFileURL("node_modules/.astro/"));

if (isSiteOf("docusaurus")) {
  const isDevelopment = site.isDevelopmentServer(), { cache, isHostCurrent } = site.openCache(".", isDevelopment);
  for (const hostCache of isHostCurrent ? [] : DOCUSAURUS_CACHES) fs.rmSync(hostCache, { recursive: true, force: true });
  for (const folder of [path.join("static", site.FOLDER), ...cache.folders]) {
    site.openFolder({ root: ".", assetsDir: path.dirname(folder), assetsURL: "/", isDevelopment }, {});
  }
}

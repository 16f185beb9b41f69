// A loader that publishes the files with one hash. Docusaurus bundles only the pages that it publishes, and its bundler
// runs this loader for them even if it has their Markdown in its cache. The module is also the loader's input.
"use strict";

const fs = require("node:fs");
const path = require("node:path");
const { FOLDER, brokenPost, isDevelopmentServer, openCache, openFolder } = require("./site.cjs");

/** @this {{query: string, cacheable(is: boolean): void, emitFile(name: string, content: Buffer, map: undefined, info: object): void}} */
module.exports = function publish() {
  this.cacheable(false);
  const { hash, root, assetsDir } = Object.fromEntries(new URLSearchParams(this.query));
  const host = { root, assetsDir, assetsURL: "/", isDevelopment: isDevelopmentServer() };
  const { cache } = openCache(root, host.isDevelopment), names = cache.filesWith(new Set([hash]));
  if (names.length === 0) throw brokenPost(`a figure is missing in ${cache.figures}: run docusaurus clear, and build again`);
  if (assetsDir) {
    cache.copy(names, openFolder(host, {}));
    return "";
  }
  // A minifier would remove the byte order mark, which tells a browser the script's encoding.
  for (const name of names) this.emitFile(`${FOLDER}/${name}`, fs.readFileSync(path.join(cache.figures, name)), undefined, { minimized: true });
  return "";
};

// informerscope/hexo. Hexo has no parser to ask for its code blocks, so the program finds them by Hexo's rules.
"use strict";

const fs = require("node:fs");
const path = require("node:path");
const { FOLDER, drawPost } = require("./site.cjs");

const MENTION = /informerscope/i;
const FIRST = 1; // a filter's priority; Hexo highlights code blocks at 10
const LONGEST_WAIT = 30000; // ms; Hexo does not announce the end of a generation that has failed

/**
 * @param {any} hexo
 * @param {Readonly<import("./types/options.cjs").Options>} options
 */
module.exports = function informerscope(hexo, options = {}) {
  /** @type {Map<string, string>} The file of each route. Old figures stay, for the pages that are still open. */
  const routes = new Map();

  // Hexo would take an unchanged post from db.json, and its files would then have no routes.
  hexo.extend.filter.register("before_generate", async () => {
    for (const kind of ["Post", "Page"]) await hexo.model(kind).update({ raw: MENTION }, { $unset: { content: true } });
  }, FIRST);

  hexo.extend.filter.register("before_post_render", (/** @type {{source?: string, content: string}} */ post) => {
    if (!MENTION.test(post.content)) return;
    const file = post.source && path.join(hexo.source_dir, post.source);
    const [lang] = [hexo.config.language].flat();
    const host = { root: hexo.source_dir, assetsDir: "", assetsURL: hexo.config.root, lang, isDevelopment: isDevelopment(hexo) };
    const { markdown, files, cache } = drawPost({ file, markdown: post.content }, host, options);
    post.content = markdown;
    for (const name of files) routes.set(`${FOLDER}/${name}`, path.join(cache, name));
  }, FIRST);

  hexo.extend.generator.register("informerscope", () => {
    const present = [...routes].filter(([, file]) => fs.existsSync(file)); // another process can delete old figures
    return present.map(([route, file]) => ({ path: route, data: () => fs.createReadStream(file) }));
  });
  holdRequestsWhileGenerating(hexo);
};

/** @param {any} hexo */
function isDevelopment(hexo) {
  const { cmd, args } = hexo.env;
  return hexo.extend.console.alias[cmd] === "server" || Boolean(args.w || args.watch);
}

/** @param {any} hexo A reload right after an edit then waits for the new figure. */
function holdRequestsWhileGenerating(hexo) {
  let generated = Promise.resolve();
  hexo.on("generateBefore", () => {
    generated = new Promise((done) => {
      const timer = setTimeout(finish, LONGEST_WAIT).unref();
      hexo.once("generateAfter", finish);
      function finish() {
        clearTimeout(timer);
        hexo.off("generateAfter", finish);
        done();
      }
    });
  });
  /** @type {(request: unknown, response: unknown, next: () => void) => void} */
  const wait = (_request, _response, next) => void generated.then(() => next());
  hexo.extend.filter.register("server_middleware", (/** @type {any} */ app) => void app.use(wait), FIRST);
}

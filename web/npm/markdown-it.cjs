// informerscope/markdown-it, for VitePress, Slidev and other users of markdown-it.
"use strict";

const fs = require("node:fs");
const path = require("node:path");
const { asHTML, asVue } = require("./markup.cjs");
const { blockOf, drawPost, isDevelopmentServer } = require("./site.cjs");

/** @typedef {import("markdown-it").Token} Token */
/** @typedef {import("./types/options.cjs").Options} Options */

/**
 * @typedef {object} Host
 * @property {string | undefined} file
 * @property {string} root
 * @property {string} assetsDir
 * @property {string} assetsURL
 * @property {string} [lang]
 * @property {(shown: import("./protocol.cjs").Shown, isFirst: boolean) => string} write
 */

const SLIDE = /__slidev_\d+\.md$/; // ends the name that Slidev gives a slide
// A figure's height grows with its width. At this width, the running graph fits below a heading.
const SLIDE_BOX = '<div class="informerscope-slide" style="max-width:680px;margin:auto">';
const SLIDEV_WRAPPER = /^\s*<\/?CodeBlockWrapper\b[^>]*>\s*$/;

/**
 * @param {import("markdown-it").MarkdownIt} md
 * @param {Readonly<Options>} options
 */
module.exports = function informerscope(md, options = {}) {
  md.core.ruler.push("informerscope", ({ tokens, env, src }) => {
    const found = tokens.flatMap((token, index) => {
      const block = token.type === "fence" && blockOf(token.info, token.content, (token.map?.[0] ?? 0) + 1);
      return block ? [{ token, index, block }] : [];
    });
    if (found.length === 0) return;
    if (isForSearchIndex(env ?? {})) {
      for (const { token } of found) token.info = "txt"; // the highlighter warns of a language that it lacks
      return;
    }
    const host = slidev(env ?? {}, options) ?? vitePress(env ?? {}) ?? plainHTML(env ?? {});
    const post = { file: host.file, markdown: src, blocks: found.map(({ block }) => block) };
    const { blocks, inputs } = drawPost(post, { ...host, isDevelopment: isDevelopmentServer() }, options);
    for (const [i, { token, index }] of found.entries()) {
      Object.assign(token, { type: "html_block", tag: "", info: "", content: host.write(blocks[i], i === 0) + "\n" });
      removeSlidevWrapper(tokens[index - 1], tokens[index + 1]);
    }
    // VitePress parses a page again when one of these changes.
    const included = inputs.filter((input) => input !== host.file && fs.existsSync(input));
    const includes = /** @type {string[] | undefined} */ (env?.includes);
    includes?.push(...included.map((input) => input.split(path.sep).join("/")));
  });
};

const vitePressConfig = () => /** @type {any} */ (globalThis).VITEPRESS_CONFIG;

/**
 * VitePress indexes its pages while Vite starts, which would then never learn of the files that we write.
 * @param {any} env
 */
const isForSearchIndex = (env) => Boolean(vitePressConfig() && env.relativePath && !env.includes);

/**
 * @param {any} env
 * @returns {Host | undefined}
 */
function vitePress(env) {
  const config = vitePressConfig();
  if (!config) return undefined;
  const file = env.realPath ?? env.path;
  // Only a page is compiled by Vue. A content loader, as for a feed, uses the HTML as it is.
  const isPage = Array.isArray(env.includes);
  return {
    file, root: config.srcDir, assetsURL: config.site.base,
    lang: config.site.locales?.[env.localeIndex]?.lang ?? config.site.lang,
    assetsDir: path.resolve(config.srcDir, config.vite?.publicDir || "public"),
    write: isPage ? (shown) => asVue(shown, "", isDevelopmentServer()) : asHTML,
  };
}

/**
 * @param {any} env
 * @param {Readonly<Options>} options
 * @returns {Host | undefined}
 */
function slidev(env, options) {
  if (!SLIDE.test(env.id ?? "")) return undefined;
  const root = path.dirname(path.resolve(process.argv.find((arg) => arg.endsWith(".md")) ?? "slides.md"));
  // Only the compiled slide knows the base path.
  const base = options.assetsURL ? "" : "informerscopeBase";
  const setup = base && `<script setup>\nconst ${base} = import.meta.env.BASE_URL\n</script>\n`;
  return {
    file: env.id.replace(SLIDE, ""), root, assetsDir: path.join(root, "public"), assetsURL: "/",
    write: (shown, isFirst) => (isFirst ? setup : "") + SLIDE_BOX + asVue(shown, base, isDevelopmentServer()) + "</div>",
  };
}

/**
 * @param {any} env
 * @returns {Host}
 */
function plainHTML(env) {
  return { file: env.path, root: ".", assetsDir: "public", assetsURL: "/", write: asHTML };
}

/**
 * Slidev has put each code block into a component, which has a background and a button to copy the code.
 * @param {Token | undefined} before
 * @param {Token | undefined} after
 */
function removeSlidevWrapper(before, after) {
  if (!before || !after) return;
  if (SLIDEV_WRAPPER.test(before.content) && SLIDEV_WRAPPER.test(after.content)) before.content = after.content = "";
}

// What all plugins do with a post, after their host has parsed it.
"use strict";

const fs = require("node:fs");
const path = require("node:path");
const { Cache } = require("./cache.cjs");

/** The folder of figures, as in the command's output. */
const FOLDER = "informerscope-figures";

/** @typedef {import("./types/options.cjs").Options} Options */

/**
 * Returns the nearest folder that has one of some files, or else the current directory.
 * @param {string} start
 * @param {string[]} names
 */
function folderWith(start, names) {
  for (let folder = path.resolve(start); ; folder = path.dirname(folder)) {
    if (names.some((name) => fs.existsSync(path.join(folder, name)))) return folder;
    if (folder === path.dirname(folder)) return process.cwd();
  }
}

/** Reports whether the host is a development server. A build stays strict even if NODE_ENV says otherwise. */
const isDevelopmentServer = () => process.env.NODE_ENV === "development" && !process.argv.includes("build");

/** @type {Map<string, {cache: InstanceType<typeof Cache>, isHostCurrent: boolean}>} */
const caches = new Map();

/**
 * Returns the cache of the project around a folder, and prepares it on its first use.
 * @param {string} folder
 * @param {boolean} isDevelopment
 */
function openCache(folder, isDevelopment) {
  const project = folderWith(folder, ["package.json"]), key = `${isDevelopment} ${project}`;
  let opened = caches.get(key);
  if (!opened) {
    const cache = new Cache(project, isDevelopment);
    caches.set(key, (opened = { cache, isHostCurrent: cache.prepare() }));
  }
  return { ...opened, project };
}

/**
 * Returns the block that a fence has, or nothing if it has another language.
 * @param {string} info The text after the opening fence.
 * @param {string} text
 * @param {number} line
 * @returns {import("./protocol.cjs").Found | undefined}
 */
function blockOf(info, text, line) {
  const match = /^\s*informerscope(?![\w-])(.*)$/is.exec(info);
  return match ? { text, line, extra: match[1].trim() } : undefined;
}

/** @type {Map<string, string>} What was last printed for each post. A host can parse a post several times. */
const printed = new Map();

/**
 * Draws a post's blocks, and publishes their files. Unless the host is a development server, a broken block throws.
 * @param {object} post
 * @param {string | undefined} post.file
 * @param {string} post.markdown
 * @param {import("./protocol.cjs").Found[]} [post.blocks] Without them, the response has the rewritten Markdown.
 * @param {object} host The defaults of the options.
 * @param {string} host.root
 * @param {string} host.assetsDir "" if the host reads the files from the cache.
 * @param {string} host.assetsURL
 * @param {string} [host.lang] of the site
 * @param {boolean} host.isDevelopment
 * @param {Readonly<Options>} options
 */
function drawPost({ file, markdown, blocks }, host, options) {
  const { root: chosenRoot, assetsDir = host.assetsDir, assetsURL = host.assetsURL, ...defaults } = options;
  const site = path.resolve(chosenRoot ?? host.root), post = path.resolve(file ?? path.join(site, "post.md"));
  // A post outside the site is like a single post that the command renders.
  const isInSite = post.startsWith(path.join(site, path.sep)), root = isInSite ? site : path.dirname(post);
  const settings = Object.entries(defaults).filter(([, value]) => value !== undefined).map(([name, value]) => [name, String(value)]);
  const { cache } = openCache(site, host.isDevelopment), name = path.relative(".", post);
  const response = cache.draw({
    root, name, markdown, blocks, url: assetsURL, siteLang: String(host.lang ?? ""),
    path: path.relative(root, post).split(path.sep).join("/"),
    options: Object.fromEntries(settings),
  }, host.assetsDir && path.resolve(assetsDir, FOLDER));

  const shownErrors = host.isDevelopment ? response.errors : [];
  const report = [...response.warnings.map((line) => `informerscope: warning: ${line}`), ...shownErrors.map((line) => `informerscope: ${line}`)].join("\n");
  if (report && printed.get(post) !== report) console.warn(report);
  printed.set(post, report);
  if (response.errors.length > 0 && !host.isDevelopment) throw brokenPost(response.errors.join("\n"));
  return { ...response, cache: cache.figures, inputs: response.read.map((input) => path.join(root, input)) };
}

/** @param {string} message Returns an error without a stack, because the fault is in the post. */
function brokenPost(message) {
  return Object.assign(new Error(message), { name: "informerscope", stack: `informerscope: ${message}` });
}

module.exports = { FOLDER, blockOf, brokenPost, drawPost, folderWith, isDevelopmentServer, openCache };

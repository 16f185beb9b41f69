// Keeps the figures and each post's result between runs, so that an unchanged post does not start the program.
"use strict";

const { createHash } = require("node:crypto");
const fs = require("node:fs");
const path = require("node:path");
const program = require("./program.cjs");

const MAX_INPUT_BYTES = 64 << 20; // the program refuses a larger file
const DAY = 24 * 60 * 60 * 1000;
// A production build can reuse its host's old cache, as after a change of branch, and then needs the old figures.
const KEEP_OUTDATED_RESULTS = 30 * DAY;

/**
 * @typedef {object} Result What the program answered for a post.
 * @property {string} build
 * @property {string} post
 * @property {string} folder In which the figures are published, or "".
 * @property {boolean} isDevelopment
 * @property {Record<string, string>} inputs The hash of each file that it depends on, including the post.
 * @property {import("./protocol.cjs").Response} response
 */

/** @param {string | Buffer} content */
const hash = (content) => createHash("sha256").update(content).digest("hex").slice(0, 32);

/** @param {string} file Returns its hash, or "" if it cannot be read. A checkout changes every time, but no content. */
function hashOf(file) {
  try {
    const info = fs.statSync(file);
    return info.isFile() && info.size <= MAX_INPUT_BYTES ? hash(fs.readFileSync(file)) : "";
  } catch {
    return "";
  }
}

/** @param {string} folder */
const namesIn = (folder) => (fs.existsSync(folder) ? fs.readdirSync(folder) : []);

/**
 * Replaces a file in one step, because a development server may be reading it.
 * @param {string} file
 * @param {(temporary: string) => void} write
 */
function replace(file, write) {
  const temporary = path.join(path.dirname(file), `.${process.pid}.tmp`);
  fs.mkdirSync(path.dirname(file), { recursive: true });
  write(temporary);
  fs.renameSync(temporary, file);
}

/** @param {string} file */
function readResult(file) {
  try {
    const result = /** @type {Result} */ (JSON.parse(fs.readFileSync(file, "utf8")));
    return result.inputs && result.response.files && result.response.records ? result : undefined;
  } catch {
    return undefined; // it is missing or damaged, so the post is drawn again
  }
}

/** The cache of one project, in node_modules/.cache/informerscope. */
class Cache {
  /**
   * @param {string} project The folder with package.json.
   * @param {boolean} isDevelopment
   */
  constructor(project, isDevelopment) {
    const folder = path.join(project, "node_modules", ".cache", "informerscope");
    this.figures = path.join(folder, "figures");
    this.results = path.join(folder, "results");
    this.isDevelopment = isDevelopment;
  }

  /**
   * Returns the response to a request, and copies its files to a folder.
   * @param {Omit<import("./protocol.cjs").Request, "cache">} request
   * @param {string} folder "" if the host reads the files from the cache.
   */
  draw(request, folder) {
    const file = path.join(this.results, hash(JSON.stringify([request, folder, this.isDevelopment])) + ".json");
    let result = readResult(file);
    if (!result || !this.#isCurrent(result)) {
      const response = program.answer({ ...request, cache: this.figures }), post = path.join(request.root, request.path);
      const files = [post, ...response.read.map((name) => path.join(request.root, name))];
      const inputs = Object.fromEntries(files.map((input) => [input, hashOf(input)]));
      result = { build: program.build, post, folder, isDevelopment: this.isDevelopment, inputs, response };
      replace(file, (temporary) => fs.writeFileSync(temporary, JSON.stringify(result)));
    }
    this.#publish(result);
    return result.response;
  }

  /** @param {Result} result */
  #isCurrent({ build, inputs, response }) {
    const hasSameInputs = () => Object.entries(inputs).every(([file, was]) => hashOf(file) === was);
    const hasFiles = () => response.files.every((name) => fs.existsSync(path.join(this.figures, name)));
    const isReusable = build === program.build && response.isFinal;
    return isReusable && hasSameInputs() && hasFiles();
  }

  /** @param {Result} result */
  #publish({ folder, response }) {
    for (const name of folder ? response.files : []) {
      const from = path.join(this.figures, name), to = path.join(folder, name);
      const isThere = fs.statSync(to, { throwIfNoEntry: false })?.size === fs.statSync(from).size;
      // A provisional figure gets better under the same name.
      const hasImproved = !response.isFinal && hashOf(from) !== hashOf(to);
      if (!isThere || hasImproved) replace(to, (temporary) => fs.copyFileSync(from, temporary));
    }
  }

  /**
   * Prepares a run. It publishes the figures of the unchanged posts, for which a host with its own cache does not call
   * its plugins, and deletes old figures.
   * @returns {boolean} Whether such a host's cache can be trusted. It cannot know of a block's file, or of a new package.
   */
  prepare() {
    let isHostCurrent = fs.existsSync(this.results);
    /** @type {Map<string, Set<string>>} The files that belong in each folder. */
    const wanted = new Map();
    const named = new Set();
    for (const file of namesIn(this.results).map((name) => path.join(this.results, name))) {
      const result = readResult(file);
      if (!result) continue;
      // The figures of a result that is deleted below stay for one more run, in which its post can reuse them.
      for (const name of [...result.response.files, ...result.response.records]) named.add(name);
      const names = wanted.get(result.folder) ?? new Set();
      wanted.set(result.folder, names);
      // A build must not publish the figures of a development server, such as those of drafts.
      if (result.isDevelopment !== this.isDevelopment) continue;
      if (hashOf(result.post) !== result.inputs[result.post]) {
        // The host sees this change too.
        if (this.isDevelopment || isOlderThan(file, KEEP_OUTDATED_RESULTS)) fs.rmSync(file, { force: true });
      } else if (this.#isCurrent(result)) {
        this.#publish(result);
        for (const name of result.response.files) names.add(name);
        fs.utimesSync(file, new Date(), new Date());
      } else {
        // The post is the same, so the host would keep a figure that is outdated.
        isHostCurrent = false;
        fs.rmSync(file, { force: true });
      }
    }
    this.#deleteOthers(wanted, named);
    fs.mkdirSync(this.results, { recursive: true });
    return isHostCurrent;
  }

  /**
   * @param {Map<string, Set<string>>} wanted
   * @param {Set<string>} named The files of all results.
   */
  #deleteOthers(wanted, named) {
    for (const [folder, names] of wanted) {
      // Only a file that a result names is ours.
      const old = folder ? namesIn(folder).filter((name) => named.has(name) && !names.has(name)) : [];
      for (const name of old) fs.rmSync(path.join(folder, name), { force: true });
    }
    for (const name of namesIn(this.figures)) {
      // Another process may have just drawn it, and not yet have saved its result.
      const file = path.join(this.figures, name);
      if (!named.has(name) && isOlderThan(file, DAY / 24)) fs.rmSync(file, { force: true });
    }
  }
}

/**
 * @param {string} file
 * @param {number} age in ms
 */
function isOlderThan(file, age) {
  return Date.now() - (fs.statSync(file, { throwIfNoEntry: false })?.mtimeMs ?? Date.now()) > age;
}

module.exports = { Cache };

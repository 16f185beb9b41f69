// Keeps the figures and each post's result between runs, so that an unchanged post does not start the program.
"use strict";

const { createHash } = require("node:crypto");
const fs = require("node:fs");
const path = require("node:path");
const { threadId } = require("node:worker_threads");
const { hashIn, namesIn } = require("./folder.cjs");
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

/**
 * Replaces a file in one step, because a development server may be reading it.
 * @param {string} file
 * @param {(temporary: string) => void} write
 */
function replace(file, write) {
  const temporary = path.join(path.dirname(file), `.${process.pid}-${threadId}.tmp`);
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
    this.stamp = path.join(folder, "build.txt");
    this.isDevelopment = isDevelopment;
    /** @type {Result[]} The results of the posts that had not changed when this run started. */
    this.unchanged = [];
    /** @type {Set<string>} The folders that earlier runs have published figures in. */
    this.folders = new Set();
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
    if (folder) this.copy(response.files, folder, response.isFinal);
  }

  /**
   * Copies files to a folder, unless it has them.
   * @param {string[]} names
   * @param {string} folder
   * @param {boolean} isFinal A provisional figure gets better under the same name.
   */
  copy(names, folder, isFinal = true) {
    for (const name of names) {
      const from = path.join(this.figures, name), to = path.join(folder, name);
      const isThere = fs.statSync(to, { throwIfNoEntry: false })?.size === fs.statSync(from).size;
      const hasImproved = !isFinal && hashOf(from) !== hashOf(to);
      if (!isThere || hasImproved) replace(to, (temporary) => fs.copyFileSync(from, temporary));
    }
  }

  /** @param {Set<string>} hashes Returns the names of the files that have one of them. */
  filesWith(hashes) {
    return namesIn(this.figures).filter((name) => hashes.has(hashIn(name)));
  }

  /**
   * Publishes the figures that the unchanged posts had in a folder, and returns their names.
   * @param {string} folder
   */
  restore(folder) {
    const results = this.unchanged.filter((result) => result.folder === folder);
    for (const result of results) this.#publish(result);
    return new Set(results.flatMap((result) => result.response.files));
  }

  /**
   * Prepares a run, and deletes old results and figures.
   * @returns {boolean} Whether a host's own cache can be trusted. It cannot know of a block's file, or of a new package.
   */
  prepare() {
    let isHostCurrent = fs.existsSync(this.results) && hashOf(this.stamp) === hash(program.build);
    const named = new Set();
    for (const file of namesIn(this.results).map((name) => path.join(this.results, name))) {
      const result = readResult(file);
      if (!result) continue;
      // The figures of a result that is deleted below stay for one more run, in which its post can reuse them.
      for (const name of [...result.response.files, ...result.response.records]) named.add(name);
      if (result.folder) this.folders.add(result.folder);
      if (result.isDevelopment !== this.isDevelopment) continue;
      if (hashOf(result.post) !== result.inputs[result.post]) {
        // The host sees this change too.
        if (this.isDevelopment || isOlderThan(file, KEEP_OUTDATED_RESULTS)) fs.rmSync(file, { force: true });
      } else if (this.#isCurrent(result)) {
        this.unchanged.push(result);
        fs.utimesSync(file, new Date(), new Date());
      } else {
        // The post is the same, so the host would keep a figure that is outdated.
        isHostCurrent = false;
        fs.rmSync(file, { force: true });
      }
    }
    this.#deleteOthers(named);
    fs.mkdirSync(this.results, { recursive: true });
    replace(this.stamp, (temporary) => fs.writeFileSync(temporary, program.build));
    return isHostCurrent;
  }

  /** @param {Set<string>} named The files of all results. */
  #deleteOthers(named) {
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

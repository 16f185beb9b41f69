// The folder of figures in a site, and which of its files are ours.
"use strict";

const fs = require("node:fs");
const path = require("node:path");

/** The folder of figures, as in the command's output. */
const FOLDER = "informerscope-figures";
/** The command's records in that folder. */
const RECORDS = ".posts";

const FIGURE_FILE = /^(?:.+-\d{2,}-)?([0-9a-f]{16})(?:-calls|-code|-narrow|-dark|-phone)*\.(js|svg|png|gif)$/;
const SHARED_FILE = /^(?:app|player)-([0-9a-f]{12})[-.]/;

/** @type {Record<string, Buffer>} How each kind of a figure's file starts. */
const STARTS = {
  js: Buffer.from("\ufeffdocument.currentScript.dataset.markup"),
  svg: Buffer.from('<svg xmlns="http://www.w3.org/2000/svg" viewBox='),
  png: Buffer.from("\x89PNG", "latin1"),
  gif: Buffer.from("GIF89a"),
};

/** @param {string} folder */
const namesIn = (folder) => (fs.existsSync(folder) ? fs.readdirSync(folder) : []);

/**
 * Returns the hash in the name of a figure's file, the player or a file of the app, or else "". A page names only some
 * files, which load the others that have the same hash.
 * @param {string} name
 */
const hashIn = (name) => (SHARED_FILE.exec(name) ?? FIGURE_FILE.exec(name))?.[1] ?? "";

/** @param {string} text Returns everything in it that can be such a hash. */
const hashesIn = (text) => text.match(/(?<![0-9a-f])(?:[0-9a-f]{16}|[0-9a-f]{12})(?![0-9a-f])/g) ?? [];

/**
 * Returns the first bytes of a file.
 * @param {string} file
 * @param {number} size
 */
function startOf(file, size) {
  const bytes = Buffer.alloc(size), descriptor = fs.openSync(file, "r");
  try {
    return bytes.subarray(0, fs.readSync(descriptor, bytes));
  } finally {
    fs.closeSync(descriptor);
  }
}

/** @param {string} file It is ours if it has both the name and the start of one of our files. The cache may be gone. */
function isOurs(file) {
  const name = path.basename(file);
  if (!hashIn(name) || !fs.lstatSync(file, { throwIfNoEntry: false })?.isFile()) return false;
  if (SHARED_FILE.test(name)) return true;
  const start = STARTS[path.extname(name).slice(1)];
  return startOf(file, start.length).equals(start);
}

/** @param {string} folder Returns the files of the command's records. */
function recordsIn(folder) {
  const records = path.join(folder, RECORDS);
  return namesIn(records).filter((name) => /^[0-9a-f]{16}\.json$/.test(name)).map((name) => path.join(records, name));
}

/**
 * Deletes the plugins' files in a folder. The files that the command has recorded there belong to its copies of posts.
 * @param {string} folder
 * @param {(name: string) => boolean} [isKept]
 */
function deleteFigures(folder, isKept = () => false) {
  const recorded = new Set(recordsIn(folder).flatMap((record) => hashesIn(fs.readFileSync(record, "utf8"))));
  for (const name of namesIn(folder)) {
    const file = path.join(folder, name), isUnused = !recorded.has(hashIn(name)) && !isKept(name);
    if (isUnused && isOurs(file)) fs.rmSync(file, { force: true });
  }
}

/** @param {string} folder */
function deleteIfEmpty(folder) {
  const isFolder = fs.lstatSync(folder, { throwIfNoEntry: false })?.isDirectory();
  if (isFolder && namesIn(folder).length === 0) fs.rmdirSync(folder);
}

module.exports = { FOLDER, RECORDS, deleteFigures, deleteIfEmpty, hashIn, hashesIn, namesIn, recordsIn, startOf };

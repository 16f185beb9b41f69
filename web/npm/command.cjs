#!/usr/bin/env node
// The command informerscope. A signal's handler cannot run while Go works, so the program has a thread of its own,
// command-thread.cjs, and this one waits for signals.
"use strict";

const fs = require("node:fs");
const path = require("node:path");
const { MessageChannel, Worker, receiveMessageOnPort } = require("node:worker_threads");

const SIGNALS = /** @type {const} */ (["SIGINT", "SIGTERM", "SIGHUP"]);
const LONGEST_STOP = 500; // ms; a thread that waits for its input cannot end, but it will make no more files

const { port1: reports, port2: port } = new MessageChannel();
// The program uses the standard files directly. With these options, Node leaves them alone.
const thread = new Worker(path.join(__dirname, "command-thread.cjs"), {
  workerData: { args: process.argv.slice(2), port }, transferList: [port], stdout: true, stderr: true, trackUnmanagedFds: false,
  resourceLimits: { codeRangeSizeMb: 32 }, // the thread has little JavaScript, and the default takes 500 MB of `ulimit -v`
});

/** @type {string[]} The program may have deleted them already. */
const temporaries = [];
let isWaiting = false, isInterrupted = false;

function readReports() {
  for (let report; (report = receiveMessageOnPort(reports)); ) {
    if (report.message.temporary) temporaries.push(report.message.temporary);
    else isWaiting = true;
  }
}

/** @param {string} lock Reports whether it is this command's. The thread can end before it writes the process's number. */
async function isOurs(lock) {
  const LONGEST_WRITE = 500; // ms, in which a running command fills a lock that it has just created
  if (!fs.readFileSync(lock, "utf8")) await new Promise((wake) => setTimeout(wake, LONGEST_WRITE));
  return ["", String(process.pid)].includes(fs.readFileSync(lock, "utf8"));
}

/** @param {string} file */
async function deleteTemporary(file) {
  try {
    const isAnothersLock = path.basename(file) === ".lock" && !(await isOurs(file));
    if (!isAnothersLock) fs.rmSync(file, { recursive: true, force: true });
  } catch {
    // It is gone or cannot be deleted, and the others still can be.
  }
}

/** @param {NodeJS.Signals} signal */
async function interrupt(signal) {
  readReports();
  // A program that waits, as with --watch, ends by itself. A second signal does not wait for that.
  if (isWaiting && !isInterrupted) {
    isInterrupted = true;
    thread.postMessage("interrupt");
    return;
  }
  thread.removeAllListeners("exit");
  await Promise.race([thread.terminate(), new Promise((wake) => setTimeout(wake, LONGEST_STOP))]);
  readReports();
  for (const file of temporaries) await deleteTemporary(file);
  // The shell must see that the signal has ended the command.
  process.removeAllListeners(signal);
  process.kill(process.pid, signal);
}

for (const signal of SIGNALS) process.on(signal, interrupt);
thread.on("exit", (code) => process.exit(code));
thread.on("error", (error) => {
  console.error(`informerscope: ${error}`);
  process.exit(1);
});

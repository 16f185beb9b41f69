// Runs the program for command.cjs, and tells it which files to delete if it has to stop this thread.
"use strict";

const fs = require("node:fs");
const v8 = require("node:v8");
const { parentPort, workerData } = require("node:worker_threads");
const { start } = require("./program.cjs");

// Node throws for every missing file, and nothing prints those stacks, which take longer than the system call.
Error.stackTraceLimit = 0;

/** Returns the bytes of address space that are left under `ulimit -v`. Only Linux has these files. */
function freeAddressSpace() {
  try {
    const limit = /^Max address space +(\d+)/m.exec(fs.readFileSync("/proc/self/limits", "utf8"));
    const used = limit && /^VmSize:\s+(\d+) kB/m.exec(fs.readFileSync("/proc/self/status", "utf8"));
    return limit && used ? Number(limit[1]) - 1024 * Number(used[1]) : Infinity;
  } catch {
    return Infinity;
  }
}

// V8 reserves 4 GiB for the program's memory. If that fails, Node ends the thread before V8 can try less.
const PAGE = 2 ** 16, MOST_PAGES = 2 ** 16, FEWEST_PAGES = 2 ** 12;
const FOR_NODE = 640 * 2 ** 20; // bytes, for the compiled code and the compiler's threads
const pages = Math.floor((freeAddressSpace() - FOR_NODE) / PAGE);
if (pages < MOST_PAGES) v8.setFlagsFromString(`--wasm-max-mem-pages=${Math.max(pages, FEWEST_PAGES)}`);

const { args, port } = workerData;
const program = start({
  args,
  onExit: (code) => process.exit(code),
  onRuntimeOutput: (bytes) => fs.writeSync(2, bytes),
  onTemporary: (temporary) => port.postMessage({ temporary }),
  onFailure(error) {
    throw error;
  },
});
// The program has returned without ending, so it is waiting.
parentPort?.once("message", () => program.interrupt()).unref();
port.postMessage({ isWaiting: true });

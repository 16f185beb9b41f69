// Runs the program for command.cjs, and tells it which files to delete if it has to stop this thread.
"use strict";

const fs = require("node:fs");
const { parentPort, workerData } = require("node:worker_threads");
const { start } = require("./program.cjs");

// Node throws for every missing file, and nothing prints those stacks, which take longer than the system call.
Error.stackTraceLimit = 0;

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

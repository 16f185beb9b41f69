#!/usr/bin/env node
// The command informerscope.
"use strict";

const fs = require("node:fs");
const { start } = require("./program.cjs");

const args = process.argv.slice(2);
const program = start({
  args,
  onExit: (code) => process.exit(code),
  onRuntimeOutput: (bytes) => fs.writeSync(2, bytes),
  onFailure(error) {
    console.error(`informerscope: ${error}`);
    process.exit(1);
  },
});
// Until now a signal has ended the process at once, because a handler cannot run while Go works. The program has
// returned, so it is waiting, as --watch does.
for (const signal of ["SIGINT", "SIGTERM", "SIGHUP"]) process.once(signal, () => program.interrupt());

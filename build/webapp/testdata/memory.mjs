// Prints a hash of the memory of each WebAssembly file in the arguments, before any Go code has run.
import { createHash } from "node:crypto";
import { readFileSync } from "node:fs";

const gojs = new Proxy({}, { get: () => () => {} });
for (const file of process.argv.slice(2)) {
  const { instance } = await WebAssembly.instantiate(readFileSync(file), { gojs });
  const memory = /** @type {WebAssembly.Memory} */ (instance.exports.mem);
  console.log(createHash("sha256").update(new Uint8Array(memory.buffer)).digest("hex"));
}

// Runs link.js on each URL given as an argument and prints the resulting URLs, one per line.
import { readFileSync } from "node:fs";
import { argv, stdout } from "node:process";
import { runInNewContext } from "node:vm";

const source = readFileSync(new URL("../app/link.js", import.meta.url), "utf8");
for (const href of argv.slice(2)) {
  const location = new URL(href);
  const window = { informerscopeAddress: { hash: () => location.hash, replace(hash) { location.hash = hash; } } };
  window.parent = window;
  const history = { replaceState: (...args) => { location.href = args[2]; } };
  runInNewContext(source, { URL, window, location, history, addEventListener() {} });
  stdout.write(location.href + "\n");
}

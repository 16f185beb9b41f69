// Starts the diagnosis program and sends it requests. It prefers a Web Worker, so that reading a large
// file does not block the page. Package internal/screen/diagnosis lists the messages. web/app/drawer.js starts
// the worker for figures in the same way.
(() => {
  "use strict";

  /**
   * A message for the program; see Msg in internal/screen/diagnosis.
   * @typedef {object} Request
   * @property {string} action
   * @property {string} [value]
   * @property {number} [x]
   * @property {number} [y]
   * @property {number} [stream]
   * @property {Uint8Array} [data]
   * @property {{ path: string, file: Blob }[]} [files]
   * @property {boolean} [draw] Whether the reply should have the view if that has changed.
   */
  /** @typedef {{ used: boolean, redraw: boolean, loading: boolean, effects: any[] | null, value: string, view: string, data: Uint8Array }} Reply */
  /** @typedef {{ port: Worker | MessagePort, close: () => void }} Connection */

  /** @type {any} */
  const scope = window;
  const SCRIPT = "dist/diagnosis-worker.js";
  const LATEST_WINS = ["hover", "brush", "slider", "resize", "progress", "view", "graph-seek", "graph-from", "graph-to", "graph-brush", "graph-point"];
  /** @type {{ createScriptURL: (url: string) => string } | undefined} */
  let policy;
  let imports = 0;

  /**
   * @param {string} url
   * @returns {Promise<Connection>}
   */
  const startWorker = (url) => new Promise((done, fail) => {
    policy ??= scope.trustedTypes?.createPolicy("informerscope-worker", { createScriptURL: String });
    const port = new Worker(policy?.createScriptURL(url) ?? url, { name: "diagnosis" });
    port.onmessage = () => done({ port, close: () => port.terminate() });
    port.onerror = (event) => {
      event.preventDefault();
      fail(new Error(SCRIPT));
    };
  });

  /**
   * A page without an origin, which is a local file or a sandboxed iframe, can start a worker only from a blob.
   * @param {string} url It is relative, so that web/app/post-files.js knows it.
   */
  async function startBlobWorker(url) {
    const text = document.querySelector("script[data-worker]")?.textContent ?? await (await fetch(url)).text();
    const blob = URL.createObjectURL(new Blob([text], { type: "text/javascript" }));
    return startWorker(blob).finally(() => URL.revokeObjectURL(blob));
  }

  /**
   * Runs the worker's script on the page's thread.
   * @param {string} url
   * @returns {Promise<Connection>}
   */
  async function startInPage(url) {
    if (!scope.informerscopeListen) await import(url + (imports++ ? "?" + imports : ""));
    const { port1: port, port2 } = new MessageChannel();
    scope.informerscopeListen(port2);
    return { port, close: () => port.postMessage({ stop: true }) };
  }

  /**
   * Merges a request into the previous one if only their combined effect matters, and reports whether it did.
   * @param {Request} last
   * @param {Request} next
   */
  function merge(last, next) {
    if (last.action !== next.action || last.stream !== next.stream) return false;
    if (LATEST_WINS.includes(next.action)) Object.assign(last, { value: "" }, next);
    else if (next.action === "pan") last.y = (last.y ?? 0) + (next.y ?? 0) - (next.x ?? 0);
    else if (next.action === "zoom") Object.assign(last, { x: next.x, y: (last.y ?? 1) * (next.y ?? 1) });
    else return false;
    return true;
  }

  /**
   * Starts the program. A failure has the kind "memory" or "crash" unless the program could not be loaded.
   * @param {object} options
   * @param {string} options.web The folder of the app's files.
   * @param {boolean} options.single Whether the document contains them.
   * @param {Promise<Blob | WebAssembly.Module>} options.program
   * @param {boolean} [options.needsWorker] Fails instead of running the program on the page's thread.
   * @param {AbortSignal} options.signal Ends the program.
   * @param {() => void} options.onRedraw Called during long work.
   * @param {(error: Error) => void} options.onCrash
   */
  async function connect({ web, single, program, needsWorker, signal, onRedraw, onCrash }) {
    const url = new URL(web + SCRIPT, document.baseURI).href;
    const connecting = (single || self.origin === "null" ? startBlobWorker(web + SCRIPT) : startWorker(url))
      .catch((error) => (needsWorker ? Promise.reject(error) : startInPage(url)));
    signal.addEventListener("abort", () => connecting.then(({ close }) => close(), () => {}));
    const [{ port }, binary] = await Promise.all([connecting, program]);
    signal.throwIfAborted();

    /** @type {Map<number, { done: (reply: any) => void, fail: (error: Error) => void }>} */
    const pending = new Map();
    /** @type {{ request: Request, done: (reply: Reply) => void, fail: (error: Error) => void }[]} */
    const queue = [];
    let lastID = 0, busy = false;
    /** @param {Error} error */
    const failAll = (error) => {
      for (const { fail } of [...pending.values(), ...queue.splice(0)]) fail(error);
      pending.clear();
    };
    /** @param {{ failure: string, kind?: string }} data */
    const crashed = ({ failure, kind }) => {
      const error = Object.assign(new Error(failure), { kind }), started = !pending.has(0);
      failAll(error);
      if (started && !signal.aborted) onCrash(error);
    };
    signal.addEventListener("abort", () => failAll(signal.reason));
    if ("onerror" in port) port.onerror = (event) => crashed({ failure: event.message, kind: "crash" });
    port.onmessage = ({ data }) => {
      if (signal.aborted || data.listening) return;
      if (data.failure) return crashed(data);
      if (data.redraw) return onRedraw();
      const id = data.id ?? 0;
      pending.get(id)?.done(data.reply && { ...JSON.parse(data.reply), view: data.view, data: data.data });
      pending.delete(id);
    };
    await new Promise((done, fail) => {
      pending.set(0, { done, fail });
      port.postMessage({ program: binary });
    });

    /**
     * Sends a request at once. Use it for long work, during which the program serves other requests.
     * @param {Request} request
     * @returns {Promise<Reply>}
     */
    const call = (request) => new Promise((done, fail) => {
      signal.throwIfAborted();
      pending.set(++lastID, { done, fail });
      const { action, value = "", x = 0, y = 0, stream = 0, data, files = [], draw = false } = request;
      port.postMessage({ id: lastID, action, value, x, y, stream, data, files, draw });
    });

    function sendNext() {
      const next = queue.shift();
      busy = Boolean(next);
      if (next) call(next.request).then(next.done, next.fail).then(sendNext);
    }

    /**
     * Sends a request after the earlier ones have been answered. A request that is merged into one that is
     * still waiting has no reply, so a drag never builds a backlog.
     * @param {Request} request
     * @returns {Promise<Reply | null>}
     */
    function send(request) {
      const last = queue.at(-1);
      if (last && merge(last.request, request)) return Promise.resolve(null);
      return new Promise((done, fail) => {
        queue.push({ request, done, fail });
        if (!busy) sendNext();
      });
    }

    return { call, send };
  }

  Object.assign(window, { informerscopeConnect: connect });
})();

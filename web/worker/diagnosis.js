// Runs a program for diagnosis-client.js: wasm/diagnosis, or the lessons program when it draws figures.
// The build appends this file to Go's wasm_exec.js. It is the script of a Web Worker, and runs in the page where a
// worker is not allowed.
(() => {
  "use strict";

  /** @type {any} */
  const scope = globalThis;

  /**
   * The program's end of the connection.
   * @typedef {object} Port
   * @property {(request: object) => void} [serve] Set by the program.
   * @property {(id: number, reply: string, view: string, data: Uint8Array) => void} reply
   * @property {() => Promise<unknown>} turn Asks for a redraw, and resolves once waiting requests have been served.
   */

  /**
   * The lessons program links Ebitengine, which sets up a canvas when Go starts, and panics without a document. In a
   * worker nothing paints with it, so it gets a document that ignores every call.
   */
  function addEmptyDocument() {
    /** @type {any} */
    const ignored = new Proxy(() => {}, { get: () => ignored, set: () => true, apply: () => ignored });
    Object.assign(scope, { window: ignored, document: ignored, Document: class { get hidden() { return true; } } });
  }

  /**
   * Starts the program that the first message brings, and passes the other messages to it.
   * @param {MessagePort} page
   */
  function listen(page) {
    let stopped = false, outOfMemory = false;
    /** @param {unknown} reason */
    const crashed = (reason) => page.postMessage({ failure: String(reason), kind: outOfMemory ? "memory" : "crash" });
    const turns = new MessageChannel(); // Hidden tabs throttle timers.
    /** @type {(() => void)[]} */
    const waiting = [];
    turns.port1.onmessage = () => stopped || waiting.shift()?.();
    /** @type {Port} */
    const port = {
      reply: (id, reply, view, data) => page.postMessage({ id, reply, view, data }, [data.buffer]),
      turn: () => new Promise((done) => {
        page.postMessage({ redraw: true });
        waiting.push(() => done(null));
        turns.port2.postMessage(null);
      }),
    };

    // Go's runtime says why it ends only on standard error.
    const write = scope.fs.writeSync;
    scope.fs.writeSync = (/** @type {number} */ fd, /** @type {Uint8Array} */ bytes) => {
      outOfMemory ||= new TextDecoder().decode(bytes).includes("out of memory");
      return write.call(scope.fs, fd, bytes);
    };

    /** @param {Blob | WebAssembly.Module} program */
    async function start(program) {
      const go = new scope.Go();
      try {
        const isLessons = program instanceof WebAssembly.Module; // the page has compiled it
        if (isLessons) addEmptyDocument();
        const module = isLessons ? program : await WebAssembly.compile(await program.arrayBuffer());
        const instance = await WebAssembly.instantiate(module, go.importObject);
        scope.informerscopePort = port;
        go.run(instance).then(() => crashed("the program ended"), crashed);
        page.postMessage({ started: true });
      } catch (error) {
        page.postMessage({ failure: String(error), kind: error instanceof RangeError ? "memory" : undefined });
      }
    }

    page.onmessage = ({ data }) => {
      if (data.program) start(data.program);
      else if (data.stop) stopped = true;
      else try {
        port.serve?.(data);
      } catch (error) {
        crashed(error);
      }
    };
    page.onmessageerror = () => page.postMessage({ failure: "the worker cannot read a message" });
    page.postMessage({ listening: true });
  }

  if (scope.document) scope.informerscopeListen = listen;
  else listen(scope);
})();

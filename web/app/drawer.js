// Draws figures in a Web Worker, so that the page answers each key and scrolls. The worker runs the lessons program that
// the page has already compiled, and wasm/drawer_js.go is its side. The callers are wasm/page/editor_figure.go for the
// editor, and post-frame.js for the script tag.
(() => {
  "use strict";

  // A drawing cannot be interrupted, and a new worker takes time to start. So a drawing that nobody waits for may
  // finish if it takes no longer than this, ms.
  const MAX_OUTDATED = 1000;
  // A program never returns memory, so a worker ends after a drawing that took longer than this, ms.
  const MAX_REUSED = 5000;
  const TEXTS = ["translations", "listings"];

  /**
   * @typedef {{kind: "drawn", result: string, figure: string} | {kind: "dropped" | "crashed" | "no-worker"}} Outcome
   * @typedef {{action: "preview" | "block", request: string, done: (outcome: Outcome) => void}} Job
   * @typedef {{call: (request: {action: string, value: string}) => Promise<{value: string, view: string}>}} Client
   * @typedef {{client: Promise<Client>, stop: AbortController, texts: Set<string>}} Thread
   */

  /** @type {any} */
  const scope = window;

  /** @param {{web: string, single: boolean}} page */
  function drawer({ web, single }) {
    /** @type {Thread | null} */
    let thread = null;
    /** @type {Job | null} The only job whose result is of use. */
    let wanted = null;
    /** @type {{job: Job, since: number} | null} The job that the worker is drawing. */
    let running = null;
    let isServing = false, hasNoWorker = false, timer = 0;

    function endThread() {
      thread?.stop.abort();
      thread = null;
    }

    /** @returns {Thread} */
    function startThread() {
      const stop = new AbortController(), program = Promise.resolve(scope.informerscope.module);
      const client = scope.informerscopeConnect({ web, single, program, needsWorker: true, signal: stop.signal, onRedraw() {}, onCrash: endThread });
      return { client, stop, texts: new Set() };
    }

    /** @param {Thread} to Gets the texts that the page has and it lacks. */
    async function sendTexts(to) {
      for (const action of TEXTS) {
        const value = to.texts.has(action) ? "" : scope.informerscope.packedText(action);
        if (!value) continue;
        await (await to.client).call({ action, value });
        to.texts.add(action);
      }
    }

    /**
     * @param {Job} job
     * @returns {Promise<Outcome>}
     */
    async function run(job) {
      if (hasNoWorker) return { kind: "no-worker" };
      const own = (thread ??= startThread());
      /** @type {Client | undefined} */
      let client;
      try {
        client = await own.client;
        await sendTexts(own);
        if (job !== wanted) return { kind: "dropped" }; // the text has changed while the worker started
        running = { job, since: performance.now() };
        const { value, view } = await client.call({ action: job.action, value: job.request });
        if (performance.now() - running.since > MAX_REUSED) endThread();
        return { kind: "drawn", result: value, figure: view };
      } catch (error) {
        const { name, kind } = /** @type {Error & {kind?: string}} */ (error);
        if (name === "AbortError") return { kind: "dropped" };
        console.warn("informerscope: " + error);
        endThread();
        hasNoWorker = !client && !kind; // a worker that lacked memory may start next time
        return { kind: hasNoWorker ? "no-worker" : "crashed" };
      } finally {
        clearTimeout(timer);
        running = null;
      }
    }

    /** Draws one job at a time, until none is wanted. */
    async function serve() {
      isServing = true;
      while (wanted) {
        const job = wanted, outcome = await run(job);
        if (job !== wanted) continue;
        wanted = null;
        job.done(outcome);
      }
      isServing = false;
    }

    function drop() {
      if (!wanted) return;
      if (running?.job === wanted) timer = setTimeout(endThread, running.since + MAX_OUTDATED - performance.now());
      wanted.done({ kind: "dropped" });
      wanted = null;
    }

    return {
      /**
       * Draws a block instead of any earlier one.
       * @param {Job["action"]} action
       * @param {string} request
       * @returns {Promise<Outcome>}
       */
      draw: (action, request) => new Promise((done) => {
        drop();
        wanted = { action, request, done };
        if (!isServing) void serve();
      }),
      drop,
      end() {
        drop();
        endThread();
      },
    };
  }

  Object.assign(window, { informerscopeDrawer: drawer });
})();

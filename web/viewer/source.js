// Streams a recording to the viewer from local files, a URL or "informerscope open".
// Local files are read in the browser and are never sent anywhere.
(() => {
  "use strict";

  /**
   * The viewer's end of a stream.
   * @typedef {object} Sink
   * @property {(bytes: Uint8Array) => Promise<boolean>} write Returns false if the viewer takes no more data.
   * @property {(action: string, value?: string, x?: number) => Promise<boolean>} send Reports whether the message had an effect.
   * @property {(files: Entry[]) => Promise<boolean>} read Finds and reads a recording or a watch.
   * @property {string} process The process to show, or "" for the newest.
   * @property {number} tail How many bytes of the newest segments to load.
   * @property {AbortSignal} signal
   */
  /** @typedef {{ path: string, file: File }} Entry */

  const { informerscopeAddress: address, informerscopeStorage: storage } = /** @type {any} */ (window);
  const ENDPOINT = "informerscope/v1/recording";
  /** @type {RequestInit} */
  const ANONYMOUS = { credentials: "omit", referrerPolicy: "no-referrer" };
  // The largest file from a URL, in bytes. It is the viewer's limit for uncompressed data.
  const MAX_DOWNLOAD = 160 << 20;
  // How long a browser can take to report that its Content-Security-Policy blocked a request, in ms.
  const POLICY_DELAY = 500;
  // The most bytes that the viewer gets at once.
  const CHUNK = 256 << 10;
  // The shortest time between live updates, in ms.
  const LIVE_INTERVAL = 500;
  // How long a recording must rest before the viewer does the work that it has postponed, in ms.
  const QUIET_DELAY = 5000;
  // How long the timeline has for its first paint before the diagrams are prepared, in ms.
  const REPLAY_DELAY = 400;
  // Listing a dropped folder stops just beyond the limits of internal/diagnosis/input/segments.
  const MAX_DEPTH = 17, MAX_ENTRIES = 100001;

  /** @param {number} ms */
  const sleep = (ms) => new Promise((done) => { setTimeout(done, ms); });

  /**
   * Passes bytes to the viewer in chunks, between which it serves the user. Reports whether it wants more.
   * @param {Sink} sink
   * @param {Uint8Array} bytes
   */
  async function deliver(sink, bytes) {
    for (let at = 0; at < bytes.length; at += CHUNK) {
      if (!await sink.write(bytes.slice(at, at + CHUNK))) return false;
    }
    return true;
  }

  /**
   * Lets the viewer prepare its diagrams in short tasks.
   * @param {Sink} sink
   */
  async function replay(sink) {
    while (!document.hidden && await sink.send("replay"));
  }

  /**
   * Lists chosen files, and the files in dropped folders.
   * @param {(File | FileSystemEntry)[]} items
   */
  async function list(items) {
    /** @type {Entry[]} */
    const found = [];
    /** @type {(item: File | FileSystemEntry, parents: string[]) => Promise<void>} */
    const visit = async (item, parents) => {
      if (item instanceof File) {
        found.push({ path: item.webkitRelativePath || [...parents, item.name].join("/"), file: item });
      } else if (item.isFile) {
        const blob = await new Promise((done) => { /** @type {FileSystemFileEntry} */ (item).file(done, () => done(null)); });
        if (blob) await visit(blob, parents); // The recorder deletes old segments.
      } else if (parents.length < MAX_DEPTH) {
        const reader = /** @type {FileSystemDirectoryEntry} */ (item).createReader();
        /** @type {() => Promise<FileSystemEntry[]>} */
        const more = () => new Promise((done, fail) => { reader.readEntries(done, fail); });
        for (let batch = await more(); batch.length && found.length < MAX_ENTRIES; batch = await more()) {
          for (const entry of batch) await visit(entry, [...parents, item.name]);
        }
      }
    };
    for (const item of items) await visit(item, []);
    return found;
  }

  /**
   * @param {Sink} sink
   * @param {(File | FileSystemEntry)[]} items
   */
  async function file(sink, items) {
    await sink.read(await list(items));
  }

  /**
   * Says why a request got no response: a missing CORS header, the page's policy, or the network.
   * @param {Sink} sink
   * @param {string} url
   * @param {Error} err
   */
  async function explainFailure(sink, url, err) {
    let barred = false;
    document.addEventListener("securitypolicyviolation", () => { barred = true; }, { once: true, signal: sink.signal });
    const answers = await fetch(url, { ...ANONYMOUS, mode: "no-cors", method: "HEAD", signal: sink.signal }).then(() => true, () => false);
    if (answers) return sink.send("shut");
    await sleep(POLICY_DELAY);
    return barred ? sink.send("barred") : sink.send("failed", err.message);
  }

  /**
   * Downloads a recording, and stops as soon as it is known to be too large.
   * @param {Sink} sink
   * @param {string} url
   */
  async function remote(sink, url) {
    const response = await fetch(url, { ...ANONYMOUS, signal: sink.signal }).catch((err) => explainFailure(sink, url, err));
    if (typeof response === "boolean") return;
    if (!response.ok || !response.body) throw Object.assign(new Error(`HTTP ${response.status} for ${url}`), { status: response.status });
    const total = Number(response.headers.get("Content-Length")), reader = response.body.getReader(), parts = [];
    for (let size = 0; Math.max(size, total) <= MAX_DOWNLOAD;) {
      const { done, value } = await reader.read();
      if (done) return file(sink, [new File(parts, new URL(url, document.baseURI).pathname.replace(/.*\//, "") || "recording")]);
      parts.push(value);
      size += value.length;
      if (total) sink.send("progress", "", Math.min(1, size / total));
    }
    sink.send("large", (MAX_DOWNLOAD >> 20) + " MiB");
    await reader.cancel();
  }

  /**
   * Handles an HTTP error in the web component, which names its iframe after the host page's URL. A relative
   * URL that the app's folder lacks is tried beside that page. Otherwise the component is told of the error.
   * @param {Error & { status: number }} err
   */
  function retriedBesideHostPage({ status, message }) {
    if (parent === window || !/^https?:/.test(window.name)) return false;
    const rec = new URLSearchParams(address.hash().slice(1)).get("rec") ?? "", beside = new URL(rec, window.name).href;
    if (status < 500 && /[./]/.test(rec) && beside !== new URL(rec, document.baseURI).href) {
      address.replace(address.hash().replace(/([#&]rec=)[^&]*/, "$1" + encodeURIComponent(beside)));
      dispatchEvent(new PopStateEvent("popstate"));
      dispatchEvent(new HashChangeEvent("hashchange"));
      return true;
    }
    parent.postMessage({ protocol: "informerscope/1", type: "error", message, status }, "*");
    return false;
  }

  /**
   * Requests the next chunk. A hidden tab holds no request, because a browser has only six connections to a
   * server for all of its tabs. It waits until it is shown, or polls a server that may have stopped by then.
   * @param {Sink} sink
   * @param {URLSearchParams} cursor
   * @param {{ caughtUp: boolean, transient: boolean }} known Whether the server may hold the request, and whether it stops with its command.
   * @returns {Promise<Response>}
   */
  async function nextChunk(sink, cursor, { caughtUp, transient }) {
    const headers = { Authorization: "Bearer " + storage.tab.get("informerscope.token") };
    for (;;) {
      const request = new AbortController(), abort = () => request.abort();
      sink.signal.throwIfAborted();
      if (document.hidden && caughtUp && !transient) {
        sink.send("paused");
        await new Promise((done) => { document.addEventListener("visibilitychange", done, { once: true }); });
        continue;
      }
      const holds = caughtUp && !document.hidden;
      sink.signal.addEventListener("abort", abort);
      if (holds) document.addEventListener("visibilitychange", abort);
      try {
        return await fetch(ENDPOINT + "?" + cursor + (holds ? "" : "&wait=0"), { headers, signal: request.signal });
      } catch (error) {
        if (!request.signal.aborted) throw error;
      } finally {
        sink.signal.removeEventListener("abort", abort);
        document.removeEventListener("visibilitychange", abort);
      }
    }
  }

  /**
   * Follows a recording on the server, which holds a request until it has something new.
   * @param {Sink} sink
   */
  async function server(sink) {
    const known = { caughtUp: false, transient: false };
    let cursor = new URLSearchParams({ process: sink.process, tail: String(sink.tail) }), loaded = 0, quietTimer = 0;
    for (;;) {
      const response = await nextChunk(sink, cursor, known);
      const state = new URLSearchParams(response.headers.get("Informerscope-Recording") ?? "");
      if (response.status >= 500) throw new Error(await response.text());
      if (!state.has("cursor")) return sink.send(response.status === 401 ? "unauthorized" : "unserved");
      const next = new URLSearchParams(state.get("cursor") ?? "");
      const bytes = new Uint8Array(await response.arrayBuffer()), remaining = Number(state.get("remaining"));
      const total = loaded + bytes.length + remaining;
      if (state.has("replaced")) return sink.send("reload");
      const isNews = !known.caughtUp || state.has("final") || String(next) !== String(cursor);
      if (!isNews && document.hidden) {
        await sleep(LIVE_INTERVAL);
        continue;
      }
      clearTimeout(quietTimer);
      Object.assign(known, { caughtUp: remaining === 0, transient: state.has("transient") });
      if (known.transient) sink.send("command");
      if (state.has("skipped")) sink.send("skipped");
      if (cursor.get("segment") && cursor.get("segment") !== next.get("segment")) sink.send("segment");
      sink.send("processes", [next.get("process"), ...state.getAll("process")].join("/"));
      sink.send("notices", state.get("notices") ?? "[]");
      if (!await deliver(sink, bytes)) return;
      cursor = next;
      loaded += bytes.length;
      if (remaining > 0) {
        sink.send("progress", "", loaded / total);
      } else if (state.has("final")) {
        sink.send("segment");
        return sink.send("loaded");
      } else {
        const start = performance.now();
        await sink.send("current");
        if (await sink.send("postponed")) quietTimer = setTimeout(() => sink.send("quiet"), QUIET_DELAY);
        // Updates take at most a fifth of the time. The Graph tab must not lag, so it makes fewer costly ones instead.
        const rest = document.querySelector(".g-player") ? 0 : 4 * (performance.now() - start);
        await sleep(Math.max(LIVE_INTERVAL, rest));
        await replay(sink);
      }
    }
  }

  Object.assign(window, {
    informerscopeSource: {
      /**
       * Starts loading and returns a function that stops it. The sink gets nothing after that.
       * @param {"file" | "remote" | "server"} kind
       * @param {any} from The files or the URL.
       * @param {Omit<Sink, "signal">} to
       */
      load(kind, from, to) {
        const controller = new AbortController(), { signal } = controller;
        /** @type {Sink} */
        const sink = {
          ...to,
          signal,
          write: async (bytes) => !signal.aborted && to.write(bytes),
          send: async (...message) => !signal.aborted && to.send(...message),
          read: async (files) => !signal.aborted && to.read(files),
        };
        ({ file, remote, server })[kind](sink, from).then(() => sleep(REPLAY_DELAY)).then(() => replay(sink)).catch((err) => {
          if (err.status && !signal.aborted && retriedBesideHostPage(err)) return;
          sink.send(kind === "server" && err instanceof TypeError ? "disconnected" : "failed", err.message);
        });
        return () => controller.abort();
      },
    },
  });
})();

// Streams a recording to the viewer from local files, a URL or "informerscope open".
// Local files are read in the browser and are never sent anywhere.
(() => {
  "use strict";

  /**
   * The viewer's end of a stream.
   * @typedef {object} Sink
   * @property {(bytes: Uint8Array) => boolean} write Returns false if the viewer takes no more data.
   * @property {(action: string, value?: string, x?: number) => boolean} send Reports whether the message had an effect.
   * @property {string} process The process to show, or "" for the newest.
   * @property {number} tail How many bytes of the newest segments to load.
   * @property {AbortSignal} signal
   */
  /** @typedef {{ folder: string, file: File }} Segment */

  const ENDPOINT = "informerscope/v1/recording";
  const SEGMENT_NAME = /\.(jsonl|ndjson)(\.gz)?$/i;
  // The first byte of a gzip file and of the byte order marks of UTF-16.
  const GZIP = 0x1f, UTF16LE = 0xff, UTF16BE = 0xfe;
  // The most bytes that the viewer gets at once.
  const CHUNK = 256 << 10;
  // How long to read before the page gets a turn, and the shortest time between live updates, in ms.
  const SLICE = 100, LIVE_INTERVAL = 500;
  // How long the timeline has for its first paint before the diagrams are prepared, in ms.
  const REPLAY_DELAY = 400;
  // Limits for searching a dropped folder.
  const MAX_DEPTH = 3, MAX_ENTRIES = 10000;

  /** @param {number} ms */
  const sleep = (ms) => new Promise((done) => { setTimeout(done, ms); });

  /**
   * Returns a reader for the content of a blob, which may be compressed or UTF-16.
   * @param {Blob} blob
   * @param {(bytes: number) => void} onRead Gets the number of bytes taken from the blob.
   * @returns {Promise<ReadableStreamDefaultReader<Uint8Array>>}
   */
  async function open(blob, onRead) {
    const [first] = new Uint8Array(await blob.slice(0, 1).arrayBuffer()), compressed = first === GZIP;
    const step = compressed ? CHUNK / 4 : CHUNK * 8;
    let at = 0;
    const stream = new ReadableStream({
      async pull(controller) {
        onRead(Math.min(at, blob.size));
        if (at >= blob.size) controller.close();
        else controller.enqueue(new Uint8Array(await blob.slice(at, (at += step)).arrayBuffer()));
      },
    });
    if (first === UTF16LE || first === UTF16BE) {
      return stream.pipeThrough(new TextDecoderStream(first === UTF16LE ? "utf-16le" : "utf-16be")).pipeThrough(new TextEncoderStream()).getReader();
    }
    return (compressed ? stream.pipeThrough(new DecompressionStream("gzip")) : stream).getReader();
  }

  /**
   * Copies a blob to the viewer, and reports whether the viewer wants more.
   * @param {Blob} blob
   * @param {Sink} sink
   * @param {number} before The bytes loaded so far.
   * @param {number} total
   */
  async function copy(blob, sink, before, total) {
    let read = 0, paused = performance.now();
    const reader = await open(blob, (bytes) => { read = bytes; });
    for (;;) {
      const next = await reader.read().catch((err) => {
        if (!(err instanceof TypeError)) throw err;
        sink.send("damaged"); // DecompressionStream found a truncated or corrupt file.
      });
      if (!next || next.done) return true;
      for (let at = 0; at < next.value.length; at += CHUNK) {
        if (!sink.write(next.value.subarray(at, at + CHUNK))) return false;
        if (performance.now() - paused < SLICE || document.hidden) continue; // Hidden tabs throttle timers.
        sink.send("progress", "", (before + read) / total);
        await sleep(0);
        paused = performance.now();
      }
    }
  }

  /**
   * Lets the viewer prepare its diagrams in short tasks.
   * @param {Sink} sink
   */
  async function replay(sink) {
    while (!document.hidden && sink.send("replay")) await sleep(0);
  }

  /**
   * Lists the recording files among chosen files and dropped entries.
   * @param {(File | FileSystemEntry)[]} items
   */
  async function findSegments(items) {
    /** @type {Segment[]} */
    const found = [];
    let seen = 0;
    /** @type {(item: File | FileSystemEntry, parents: string[]) => Promise<void>} */
    const visit = async (item, parents) => {
      if (++seen > MAX_ENTRIES) return;
      if (item instanceof File) {
        const folder = parents.at(-1) ?? item.webkitRelativePath.split("/").at(-2) ?? "";
        if (SEGMENT_NAME.test(item.name) || (!folder && items.length === 1)) found.push({ folder, file: item });
      } else if (item.isFile) {
        await visit(await new Promise((done, fail) => { /** @type {FileSystemFileEntry} */ (item).file(done, fail); }), parents);
      } else if (parents.length < MAX_DEPTH) {
        const reader = /** @type {FileSystemDirectoryEntry} */ (item).createReader();
        /** @type {() => Promise<FileSystemEntry[]>} */
        const more = () => new Promise((done, fail) => { reader.readEntries(done, fail); });
        for (let batch = await more(); batch.length && seen <= MAX_ENTRIES; batch = await more()) {
          for (const entry of batch) await visit(entry, [...parents, item.name]);
        }
      }
    };
    for (const item of items) await visit(item, []);
    return found;
  }

  /**
   * Numbered segments belong to the process that their folder names. Any other file is a whole recording.
   * @param {Segment} segment
   */
  const processOf = ({ folder, file }) => (/^\d+\./.test(file.name) ? folder : file.name);

  /**
   * @param {Sink} sink
   * @param {(File | FileSystemEntry)[]} items
   */
  async function file(sink, items) {
    const all = (await findSegments(items)).sort((a, b) => b.file.lastModified - a.file.lastModified);
    const names = [...new Set(all.map(processOf))];
    const name = names.includes(sink.process) ? sink.process : names[0];
    sink.send("processes", [name, ...names].join("/"));
    const files = all.filter((s) => processOf(s) === name).map((s) => s.file).sort((a, b) => a.name.localeCompare(b.name, "en", { numeric: true }));
    let total = files.reduce((sum, f) => sum + f.size, 0), loaded = 0;
    for (const f of files) {
      if (total - f.size >= sink.tail && loaded === 0) {
        total -= f.size;
        sink.send("skipped");
        continue;
      }
      if (!await copy(f, sink, loaded, total)) return;
      loaded += f.size;
      sink.send("segment");
      sink.send("progress", "", loaded / total);
    }
    sink.send("loaded");
  }

  /**
   * @param {Sink} sink
   * @param {string} url
   */
  async function sample(sink, url) {
    const response = await fetch(url, { signal: sink.signal });
    if (!response.ok) throw new Error("HTTP " + response.status);
    await file(sink, [new File([await response.blob()], "sample")]);
  }

  /**
   * Follows a recording on the server, which holds each request until it has something new.
   * @param {Sink} sink
   */
  async function server(sink) {
    const headers = { Authorization: "Bearer " + sessionStorage.getItem("informerscope.token") };
    let cursor = new URLSearchParams({ process: sink.process, tail: String(sink.tail) }), loaded = 0;
    for (;;) {
      const response = await fetch(ENDPOINT + "?" + cursor, { headers, signal: sink.signal });
      const state = new URLSearchParams(response.headers.get("Informerscope-Recording") ?? "");
      if (response.status >= 500) throw new Error(await response.text());
      if (!state.has("cursor")) return sink.send(response.status === 401 ? "unauthorized" : "unserved");
      const next = new URLSearchParams(state.get("cursor") ?? "");
      const blob = new Blob([await response.arrayBuffer()]), remaining = Number(state.get("remaining"));
      const total = loaded + blob.size + remaining;
      if (state.has("replaced")) return sink.send("reload");
      if (state.has("skipped")) sink.send("skipped");
      if (cursor.get("segment") && cursor.get("segment") !== next.get("segment")) sink.send("segment");
      sink.send("processes", [next.get("process"), ...state.getAll("process")].join("/"));
      if (!await copy(blob, sink, loaded, total)) return;
      cursor = next;
      loaded += blob.size;
      if (remaining > 0) {
        sink.send("progress", "", loaded / total);
      } else if (state.has("final")) {
        sink.send("segment");
        return sink.send("loaded");
      } else {
        const start = performance.now();
        sink.send("current");
        await sleep(Math.max(LIVE_INTERVAL, 4 * (performance.now() - start))); // Updates take at most a fifth of the time.
        await replay(sink);
      }
    }
  }

  Object.assign(window, {
    informerscopeSource: {
      /**
       * Starts loading and returns a function that stops it. The sink gets nothing after that.
       * @param {"file" | "sample" | "server"} kind
       * @param {any} from The files or the URL.
       * @param {Omit<Sink, "signal">} to
       */
      load(kind, from, to) {
        const controller = new AbortController(), { signal } = controller;
        /** @type {Sink} */
        const sink = {
          ...to,
          signal,
          write: (bytes) => !signal.aborted && to.write(bytes),
          send: (...message) => !signal.aborted && to.send(...message),
        };
        ({ file, sample, server })[kind](sink, from).then(() => sleep(REPLAY_DELAY)).then(() => replay(sink)).catch((err) => {
          sink.send(kind === "server" && err instanceof TypeError ? "disconnected" : "failed", err.message);
        });
        return () => controller.abort();
      },

      /**
       * Returns the start of a file's content, which says what kind of file it is.
       * @param {Blob} blob
       */
      async head(blob) {
        const reader = await open(blob.slice(0, CHUNK / 4), () => {});
        return new TextDecoder().decode((await reader.read()).value);
      },
    },
  });
})();

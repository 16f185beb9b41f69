// The host of the diagnosis program (internal/screen/diagnosis). It tells the program what the URL names, shows
// its view and carries out its effects. programs.js loads this file on first use.
(() => {
  "use strict";

  /** @typedef {{ type: string, value: string, how: string, url: string, stream: number, n: number }} Effect */
  /** @typedef {{ action: string, [field: string]: any }} Request See diagnosis-client.js. */
  /**
   * The Boot of programs.js, and that script's own functions.
   * @typedef {object} Page
   * @property {string} web
   * @property {boolean} single
   * @property {boolean} report
   * @property {() => any} running
   * @property {() => Promise<any>} lessons
   * @property {() => void} shown
   * @property {(url: string) => void} downloaded
   * @property {{ progress: (fraction: number) => void, fail: (error: any, again: () => void) => void, clear: () => void }} status
   * @property {() => string} language
   * @property {() => boolean} onDiagnosis
   * @property {() => void} route
   * @property {(items: File[]) => void} open
   */

  /** @type {any} */
  const scope = window;
  const { informerscopeAddress: address, informerscopeStorage: storage } = scope;
  // Batches changes of the URL during a drag, in ms.
  const LINK_DELAY = 350;
  // How long a browser may need a file that it saves, in ms.
  const SAVE_DELAY = 10000;
  const MEDIA = { phone: "(max-width: 759.98px)", dark: "(prefers-color-scheme: dark)", contrast: "(prefers-contrast: more)", forced: "(forced-colors: active)", reducedMotion: "(prefers-reduced-motion: reduce)" };

  const parameters = () => new URLSearchParams(address.hash().slice(1));

  /** @param {string} url */
  async function get(url) {
    const response = await fetch(url);
    if (!response.ok) throw new Error("HTTP " + response.status);
    return response;
  }

  /**
   * @param {string} download The file's name.
   * @param {Blob} blob
   */
  function saveFile(download, blob) {
    const href = URL.createObjectURL(blob);
    Object.assign(document.createElement("a"), { href, download }).click();
    setTimeout(() => URL.revokeObjectURL(href), SAVE_DELAY);
  }

  /** Applies the link's theme, and returns the fields of Page in internal/screen/diagnosis that come from the system. */
  function dress() {
    const [phone, dark, contrast, forced, reducedMotion] = Object.values(MEDIA).map((query) => matchMedia(query).matches);
    const chosen = parameters().get("theme") ?? "", theme = ["light", "dark", "hc"].includes(chosen) ? chosen : contrast && "hc";
    if (theme) document.documentElement.dataset.theme = theme;
    else delete document.documentElement.dataset.theme;
    const style = getComputedStyle(document.body);
    const [fg, bg] = (forced ? [style.color, style.backgroundColor] : []).map((colour) => {
      const [r, g, b] = (colour.match(/\d+/g) ?? []).map(Number);
      return { r, g, b, a: 255 };
    });
    return { phone, dark, contrast, reducedMotion, fg, bg };
  }

  /** @param {Page} page */
  function host(page) {
    const root = Object.assign(document.createElement("div"), { id: "diagnosis" });
    /** @type {Promise<Blob> | null} */
    let program = null;
    /** @type {{ client: Promise<any>, stop: AbortController, opened: string, translated: boolean, loading: boolean } | null} */
    let session = null;
    /** @type {(File | FileSystemEntry)[]} */
    let files = [];
    // hash is the URL that the program knows. visits counts the changes of the URL that it did not make.
    let hash = "", visits = 0, fileCount = 0, showing = false, frame = 0, linkTimer = 0, askTimer = 0, laterLink = "";
    let stopStream = () => {};
    /** @type {Set<Promise<unknown>>} The user's input that has no reply yet. */
    const inputs = new Set();

    /** @param {AbortSignal} signal */
    async function download(signal) {
      const onProgress = (/** @type {number} */ fraction) => signal.aborted || page.status.progress(fraction);
      const { url, response, rethrow } = await scope.informerscopeDownload({ url: page.web + "dist/diagnosis.wasm", inline: page.single, after: Promise.resolve(), onProgress, signal });
      const blob = await response.blob().catch(rethrow);
      page.downloaded(url);
      return blob;
    }

    /** Returns the running program, or starts it. */
    function start() {
      if (session) return session;
      const stop = new AbortController(), { signal } = stop, downloaded = program ?? download(signal);
      const client = scope.informerscopeConnect({ ...page, program: downloaded, signal, onRedraw: redraw, onCrash: fail }).then((/** @type {any} */ started) => {
        program = downloaded;
        page.status.clear();
        return started;
      }, (/** @type {Error} */ error) => {
        if (!signal.aborted) end();
        throw error;
      });
      page.status.progress(0);
      return (session = { client, stop, opened: "", translated: false, loading: false });
    }

    /** Ends the program, which frees its memory. The next one starts from the URL and the files. */
    function end() {
      session?.stop.abort();
      session = null;
      stopStream();
      clearTimeout(askTimer);
      view.reset();
      syncGraph();
    }

    /** @param {any} error */
    function fail(error) {
      if (error.name === "AbortError") return;
      end();
      root.remove();
      if (page.onDiagnosis()) page.status.fail(error, sync);
    }

    /**
     * Sends a request and carries out its reply.
     * @param {Request} request
     * @param {"send" | "call"} [how]
     */
    async function request(request, how = "send") {
      const mine = start(), visit = visits, reply = await (await mine.client)[how](request);
      if (!reply || mine !== session) return reply;
      mine.loading = reply.loading;
      for (const effect of reply.effects ?? []) {
        if (effect.type !== "link" || visit === visits || request.action === "read") effects[effect.type](effect, reply.data);
      }
      if (reply.view && showing) show(reply.view);
      if (reply.redraw) redraw();
      return reply;
    }

    /**
     * Sends a request to a running program, and reports whether it had an effect.
     * @param {Request} message
     * @param {"send" | "call"} [how]
     * @returns {Promise<boolean>}
     */
    async function tell(message, how) {
      // The client has reported a crash.
      return Boolean(session && (await request(message, how).catch(() => null))?.used);
    }

    function redraw() {
      if (!showing) return;
      frame ||= requestAnimationFrame(() => {
        frame = 0;
        tell({ action: "view", draw: true });
      });
    }

    const view = scope.informerscopeViewer(root, {
      send(/** @type {string} */ action, /** @type {string} */ value, /** @type {number} */ x, /** @type {number} */ y) {
        const sent = tell({ action, value, x, y, draw: true }).finally(() => inputs.delete(sent));
        inputs.add(sent);
        return sent;
      },
      open: page.open,
    });

    const syncGraph = scope.informerscopeGraphTab(root, {
      ask: async (/** @type {Request} */ message) => session && request(message).catch(() => null),
      send: (/** @type {string} */ action, /** @type {string} */ value) => tell({ action, value, draw: true }),
    });

    /** @param {string} tree */
    function show(tree) {
      if (!root.isConnected) {
        document.body.append(root);
        page.shown();
        scrollTo(0, 0);
      }
      view.show(tree);
      syncGraph();
      const { title = "", lang } = /** @type {HTMLElement} */ (root.firstElementChild).dataset;
      if (document.title !== title) document.title = title;
      if (lang && document.documentElement.lang !== lang) document.documentElement.lang = lang;
    }

    /**
     * Tells the program the URL and the user's preferences, if they have changed.
     * @returns {Promise<void>}
     */
    async function describe() {
      const mine = start();
      const lang = page.language();
      let untranslated = "";
      if (lang === "zh" && !mine.translated) {
        const value = await get(page.web + "dist/translations.txt").then((response) => response.text(), (error) => void (untranslated = error.message));
        if (value && mine === session) mine.translated = (await request({ action: "translations", value })).used;
        if (value && mine.translated) scope.informerscope.bundles["dist/translations.txt"] = value; // for the lessons program
      }
      await mine.client;
      while (inputs.size) await Promise.all(inputs); // Their replies can change the URL.
      writeLater();
      if (mine !== session) return;
      if (page.language() !== lang) return describe(); // The program needs the new language's texts first.
      const state = {
        ...dress(), base: location.href.replace(/#.*/, ""), web: page.web, hidden: !showing, report: page.report,
        files: fileCount, lang, untranslated, live: storage.tab.get("informerscope.live"),
      };
      // The program's own links are not news to it, and it may have moved on since it wrote them.
      const news = JSON.stringify([state, visits]);
      if (news === mine.opened) return;
      mine.opened = news;
      await request({ action: "open", value: JSON.stringify({ ...state, hash }), draw: true });
    }

    /** Follows the URL. Leaving a page that is loading ends the program. */
    function sync() {
      if (address.hash() !== hash) {
        visits++;
        laterLink = "";
      }
      writeLater();
      const was = showing;
      [hash, showing] = [address.hash(), page.onDiagnosis()];
      if (showing) return void describe().catch(fail);
      if (!was) return;
      root.remove();
      clearTimeout(askTimer);
      if (session?.loading || !session?.opened) end();
      else describe().catch(fail);
    }

    /**
     * @param {string} to
     * @param {boolean} push
     */
    function writeLink(to, push) {
      laterLink = "";
      // Back to a link with a file would fetch the file again and return here.
      const addsEntry = push && (parameters().get("src") ?? "file") === "file";
      if (to !== address.hash()) address[addsEntry ? "push" : "replace"](to);
      hash = address.hash();
      if (page.running()) dispatchEvent(new PopStateEvent("popstate")); // The lessons program reads the URL on this event.
    }

    function writeLater() {
      clearTimeout(linkTimer);
      if (laterLink && address.hash() === hash) writeLink(laterLink, false);
    }

    /** @type {Record<string, (effect: Effect, data: Uint8Array<ArrayBuffer>) => void>} */
    const effects = {
      link({ value, how }) {
        if (how === "later") {
          laterLink = value;
          clearTimeout(linkTimer);
          linkTimer = setTimeout(writeLater, LINK_DELAY);
        } else if (showing || how === "push" || parameters().has("embed")) {
          if (how === "push") writeLater();
          writeLink(value, how === "push");
          if (how === "visit") visits++;
          if (how === "visit" || !showing) page.route();
        }
      },
      load({ how, url, value, n, stream }) {
        stopStream();
        stopStream = scope.informerscopeSource.load(how, url || files, {
          process: value, tail: n,
          send: (/** @type {string} */ action, /** @type {string} */ value, /** @type {number} */ x) => tell({ action, value, x, stream }),
          write: (/** @type {Uint8Array} */ data) => tell({ action: "write", data, stream }),
          read: (/** @type {object[]} */ files) => tell({ action: "read", value, files, stream }, "call"),
        });
      },
      ask({ value, n, stream }) {
        const ask = async () => {
          if (document.hidden) await new Promise((done) => { document.addEventListener("visibilitychange", done, { once: true }); });
          const headers = { Authorization: "Bearer " + storage.tab.get("informerscope.token") };
          const answer = await fetch("informerscope/v1/" + value, { headers, referrerPolicy: "no-referrer" })
            .then(async (response) => ({ x: response.status, value: await response.text() })).catch(() => ({}));
          tell({ action: "answer", stream, ...answer });
        };
        clearTimeout(askTimer);
        if (n) askTimer = setTimeout(ask, n);
        else ask();
      },
      async fetch({ value: action, url, stream }) {
        const answer = await get(url).then(async (response) => ({ files: [{ path: url, file: await response.blob() }] })).catch((error) => ({ value: error.message }));
        tell({ action, stream, ...answer }, "call");
      },
      save: ({ value, how: type }, data) => saveFile(value, new Blob([data], { type })),
      async clip({ value: size, how: kind, n: x }) {
        let name = "", why = "";
        const next = async () => {
          const reply = session && await request({ action: "clip-next", x, draw: true });
          job.stopped = !reply?.used;
          if (job.stopped) return null;
          const { ms, done, file } = JSON.parse(reply.value);
          name = file;
          return done ? null : { svg: new TextDecoder().decode(reply.data), ms };
        };
        const job = { ...JSON.parse(size), kind, next };
        const blob = await scope.informerscope.film(job).catch((/** @type {Error} */ error) => void (why = error.message));
        if (job.stopped) return;
        if (blob) saveFile(name, blob);
        tell({ action: "clip-end", value: why, x, draw: true });
      },
      async report() {
        const gzip = (/** @type {Blob} */ blob) => new Response(blob.stream().pipeThrough(new CompressionStream("gzip"))).blob();
        const part = async (/** @type {string} */ path) => ({ path, file: await (await get(page.web + path)).blob() });
        const answer = await Promise.all([
          part("dist/report.txt"),
          program?.then(gzip).then((file) => ({ path: "dist/diagnosis.wasm", file })),
          part("dist/translations.txt"),
        ]).then((files) => ({ files }), (error) => ({ value: error.message }));
        tell({ action: "report", draw: true, ...answer }, "call");
      },
      fullscreen({ value }) {
        /** @type {HTMLElement | null} */ (root.querySelector("[popover]:popover-open"))?.hidePopover();
        // Where the browser refuses, the slide fills the window.
        if (value === "true") document.documentElement.requestFullscreen?.().catch(() => {});
        else if (document.fullscreenElement) document.exitFullscreen().catch(() => {});
      },
      lang: ({ value }) => storage.local.set("informerscope.lang", value),
      lookup: ({ value }) => page.lessons().then((lessons) => lessons.lookup(value)),
      diagram: () => page.lessons().then((lessons) => lessons.open(files[0], "diagram")),
      post: ({ value }) => parent.postMessage(JSON.parse(value), "*"),
    };

    for (const query of Object.values(MEDIA)) matchMedia(query).addEventListener("change", () => root.isConnected && sync());

    document.addEventListener("fullscreenchange", () => {
      if (!document.fullscreenElement && root.isConnected && root.querySelector(".slide")) tell({ action: "leave", draw: true });
    });

    // Until the lessons program runs, the diagnosis program answers the page around the iframe.
    let heard = Promise.resolve();
    addEventListener("message", ({ source, data }) => {
      if (source !== parent || parent === window || page.running() || !root.isConnected || !String(data?.protocol).startsWith("informerscope/")) return;
      const value = JSON.stringify(data);
      heard = heard.then(async () => {
        if (page.running() || !await tell({ action: "host", value })) (await page.lessons()).hears(value);
      });
    });

    /** @param {(File | FileSystemEntry)[]} items */
    function setFiles(items) {
      if (items.length !== 1 || items[0] !== files[0]) [files, fileCount] = [items, fileCount + 1];
    }

    /**
     * @param {string} action
     * @param {File} file
     */
    const inspect = (action, file) => request({ action, files: [{ path: file.name, file }] }, "call");

    return {
      sync, setFiles,
      canOpen: async (/** @type {File} */ file) => (await inspect("identify", file)).used,
      convert: (/** @type {File} */ file) => inspect("convert", file),
      /** @param {(File | FileSystemEntry)[]} items */
      async open(items) {
        if (address.hash() !== hash) sync();
        await describe();
        [files, fileCount] = [items, fileCount + 1];
        await request({ action: "open-files", x: fileCount });
      },
    };
  }

  Object.assign(window, { informerscopeDiagnosis: host });
})();

// Chooses between the app's two WebAssembly programs, and loads each one on first use. The lessons program
// runs on the page's thread (boot.js). The diagnosis program runs in a Web Worker (diagnosis.js).
(() => {
  "use strict";

  /**
   * What the lessons program offers once it runs.
   * @typedef {object} Lessons
   * @property {(file: File, how: "choose" | "play" | "diagram") => void} open
   * @property {(panel: string) => void} lookup
   * @property {(json: string) => void} hears Passes on a message of the page around the iframe.
   */
  /**
   * What boot.js provides.
   * @typedef {object} Boot
   * @property {string} web The folder of the app's files.
   * @property {boolean} single Whether the document contains all files.
   * @property {boolean} report Whether the document is an HTML report, which has no lessons program.
   * @property {() => Lessons | undefined} running
   * @property {() => Promise<Lessons>} lessons Starts the lessons program unless it runs.
   * @property {(error: any) => string[]} explain Says what went wrong with a download, and what to do.
   * @property {() => void} uncover Closes everything that would hide a notice.
   * @property {(url: string) => void} downloaded Called with the file of the diagnosis program.
   * @property {() => void} shown Called whenever a diagnosis page appears.
   */

  const SCRIPTS = ["viewer/dom.js", "viewer/graph.js", "viewer/source.js", "viewer/diagnosis-client.js", "viewer/diagnosis.js"], STYLES = ["viewer/viewer.css", "viewer/graph.css", "viewer/changes.css"];
  const DRAWER_SCRIPTS = ["viewer/diagnosis-client.js", "app/drawer.js"];

  // These texts cannot come from the program that is missing.
  const WORDS = {
    en: {
      loading: "Loading the diagnosis tools", again: "Try again", lessons: "Go to the lessons", close: "Close",
      download: "The diagnosis tools could not be loaded.",
      memory: "The diagnosis tools ran out of memory. Close other tabs, or make the file smaller with informerscope export --since.",
      crash: "The diagnosis tools stopped unexpectedly. The browser console shows the cause.",
    },
    zh: {
      loading: "正在加载诊断工具", again: "重试", lessons: "前往课程", close: "关闭",
      download: "无法加载诊断工具。",
      memory: "诊断工具内存不足。请关闭其他标签页，或用 informerscope export --since 缩小文件。",
      crash: "诊断工具意外停止。原因见浏览器控制台。",
    },
  };

  const { informerscopeAddress: address, informerscopeStorage: storage } = /** @type {any} */ (window);
  const parameters = () => new URLSearchParams(address.hash().slice(1));

  /**
   * Returns the language of the link, or else the user's.
   * @returns {"en" | "zh"}
   */
  function language() {
    const chosen = [parameters().get("lang"), storage.local.get("informerscope.lang")].find((lang) => lang === "en" || lang === "zh");
    return chosen ?? (/^zh/i.test(navigator.language) ? "zh" : "en");
  }

  /**
   * @template {keyof HTMLElementTagNameMap} Name
   * @param {Name} name
   * @param {Partial<HTMLElementTagNameMap[Name]>} properties
   */
  const element = (name, properties) => Object.assign(document.createElement(name), properties);

  /** @param {Boot} boot */
  function programs(boot) {
    const box = element("section", { id: "diagnosis-status" });
    /** @type {Promise<any> | null} */
    let loaded = null;
    /** @type {any} The result of informerscopeDiagnosis in diagnosis.js. */
    let diagnosis = null;
    let attempts = 0, claimed = "?";

    /** Reports whether the URL names a page of the diagnosis program. */
    function onDiagnosis() {
      const page = parameters().get("p");
      return boot.report || address.hash() === claimed || (page ? page === "controller" || page === "changes" : Boolean(parameters().get("rec")));
    }

    const status = {
      /** @param {number} fraction */
      progress(fraction) {
        const { loading } = WORDS[language()], bar = box.querySelector("progress") ?? element("progress", { ariaLabel: loading });
        bar.value = fraction;
        if (bar.isConnected || document.querySelector(".v-report")) return; // A report shows its findings meanwhile.
        Object.assign(box, { role: "status", className: "" }).replaceChildren(loading, bar);
        document.body.append(box);
      },
      /**
       * @param {any} error Its kind is "memory" or "crash", or else it is about a download.
       * @param {() => void} again
       */
      fail(error, again) {
        console.warn("informerscope: " + error);
        boot.uncover();
        const words = WORDS[language()], kind = /** @type {"memory" | "crash" | undefined} */ (error.kind);
        const lines = kind ? [words[kind]] : [words.download, ...boot.explain(error)];
        const alone = !document.querySelector("main:not([hidden])"), alert = element("div", { role: "alert" });
        alert.append(...lines.map((textContent, i) => element(alone && i === 0 ? "h1" : "p", { textContent })));
        Object.assign(box, { role: alone ? "main" : null, className: "failed" }).replaceChildren(
          alert,
          element("button", { type: "button", textContent: words.again, onclick() { status.clear(); again(); } }),
          onDiagnosis() && !boot.report && !parameters().has("embed") ? element("a", { href: "#p=course", textContent: words.lessons }) :
            element("button", { type: "button", textContent: words.close, onclick: status.clear }));
        document.body.append(box);
      },
      clear: () => box.remove(),
    };

    async function loadScripts() {
      const retry = attempts++ ? "?" + attempts : ""; // A browser remembers that an import has failed.
      if (!boot.single) await Promise.all([
        ...SCRIPTS.map((name) => import(new URL(boot.web + name + retry, document.baseURI).href)),
        ...STYLES.map((name) => new Promise((onload, fail) => {
          document.head.append(element("link", { rel: "stylesheet", href: boot.web + name, onload, onerror: () => fail(new Error(name)) }));
        })),
      ]);
      return (diagnosis = /** @type {any} */ (window).informerscopeDiagnosis({ ...boot, status, language, onDiagnosis, route, open }));
    }

    /** Returns the host of the diagnosis program, which has not necessarily started. */
    function host() {
      if (!diagnosis) status.progress(0);
      return (loaded ??= loadScripts().catch((error) => {
        loaded = null;
        throw error;
      }));
    }

    /**
     * Shows the program that the URL names.
     * @param {unknown} [claim] True if the lessons program takes the URL for a diagnosis page.
     */
    function route(claim) {
      if (claim === true) claimed = address.hash();
      const hash = address.hash();
      if (onDiagnosis()) {
        host().then((d) => d.sync(), (error) => (hash === address.hash() ? status.fail(error, route) : status.clear()));
        return;
      }
      status.clear();
      diagnosis?.sync();
      boot.lessons();
    }

    /**
     * Opens files or folders in the program that can read them.
     * @param {(File | FileSystemEntry)[]} items
     */
    function open(items) {
      const [first] = items, lessons = boot.running();
      if (items.length > 1 || !(first instanceof File) || first.webkitRelativePath) show(items);
      else if (lessons && !onDiagnosis()) lessons.open(first, "choose");
      else if (!onDiagnosis()) boot.lessons().then(() => open(items));
      else offer(first, () => boot.lessons().then((l) => l.open(first, "play")));
    }

    /**
     * Opens a file in the diagnosis program, or calls otherwise if it is not a recording, an archive or a watch.
     * @param {File} file
     * @param {() => void} otherwise
     */
    async function offer(file, otherwise) {
      try {
        if (boot.report || await (await host()).canOpen(file)) show([file]);
        else otherwise();
      } catch (error) {
        if (/** @type {Error} */ (error).name !== "AbortError") status.fail(error, () => offer(file, otherwise));
      }
    }

    /** @param {(File | FileSystemEntry)[]} items */
    function show(items) {
      host().then((d) => d.open(items)).catch((error) => error.name === "AbortError" || status.fail(error, () => show(items)));
    }

    /**
     * Converts a watch to a trace for the lessons program. After a failure, it waits for the user to try again.
     * @param {File} file
     * @returns {Promise<{ value: string, data: Uint8Array }>}
     */
    function convert(file) {
      return host().then((d) => d.convert(file)).catch((error) => new Promise((done) => {
        if (error.name !== "AbortError") status.fail(error, () => done(convert(file)));
      }));
    }

    /**
     * Returns the folders and files of a drop. Of a lesson and its translation, it takes the first.
     * @param {DataTransfer} transfer
     */
    function dropped(transfer) {
      const items = [...transfer.items].map((item) => (item.webkitGetAsEntry()?.isDirectory ? item.webkitGetAsEntry() : item.getAsFile())).filter((item) => item !== null);
      const data = items.filter((item) => !(item instanceof File) || /\.jsonl|\.(ndjson|json|ya?ml|rec|txt|gz|zip|tar|tgz)$/i.test(item.name));
      return data.length > 1 || data.some((item) => !(item instanceof File)) ? data : items.slice(0, 1);
    }

    /** @type {Promise<any> | undefined} The result of informerscopeDrawer in drawer.js. */
    let loadedDrawer;
    /** Draws figures in a Web Worker. Without its scripts, the lessons program draws them itself. */
    const drawer = {
      /**
       * @param {"preview" | "block"} action See wasm/drawer_js.go.
       * @param {string} request
       */
      draw(action, request) {
        const scripts = boot.single ? [] : DRAWER_SCRIPTS;
        loadedDrawer ??= Promise.all(scripts.map((name) => import(new URL(boot.web + name, document.baseURI).href)))
          .then(() => /** @type {any} */ (window).informerscopeDrawer(boot), () => null);
        return loadedDrawer.then((d) => d?.draw(action, request) ?? { kind: "no-worker" });
      },
      drop: () => void loadedDrawer?.then((d) => d?.drop()),
      end: () => void loadedDrawer?.then((d) => d?.end()),
    };

    for (const name of /** @type {const} */ (["dragover", "drop"])) {
      addEventListener(name, (event) => {
        if (!event.dataTransfer?.types.includes("Files")) return;
        event.preventDefault();
        const items = name === "drop" ? dropped(event.dataTransfer) : [];
        if (items.length) open(items);
      });
    }
    addEventListener("hashchange", route);
    // The browser leaves the header's menu open after a click on one of its links.
    addEventListener("click", ({ target }) => {
      if (target instanceof Element) /** @type {HTMLElement | undefined} */ (target.closest("#more a")?.closest("#more"))?.hidePopover();
    });

    return {
      onDiagnosis, route, offer, show, convert, drawer,
      /**
       * Makes a watch that the lessons program shows the file of the link rec=file.
       * @param {File} file
       */
      share: (file) => diagnosis?.setFiles([file]),
    };
  }

  Object.assign(window, { informerscopePrograms: programs });
})();

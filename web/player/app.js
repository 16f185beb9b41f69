// Runs the web app for the figures of a post, in iframes. A hidden one computes the calls of "Try it" for all figures,
// and each running screen has its own. web/app/post-frame.js is the other side.
/* exported figureApp, hiddenFrame */
"use strict";

const ANSWER_TIMEOUT = 5000; // ms from the load event of an iframe to its first message
const SLOW_AFTER = 10000; // ms

/** @type {Set<AppFrame>} */
const appFrames = new Set();

/** @type {Map<string, Promise<Response>>} Each keeps its body, so that the next iframe needs no download. */
const downloads = new Map();

/** @param {string} url */
async function fetchOnce(url) {
  const download = downloads.get(url) ?? fetch(url);
  downloads.set(url, download);
  return (await download).clone();
}

/** An iframe with the app. */
class AppFrame {
  element = document.createElement("iframe");
  progress = 0; // of the download, from 0 to 1
  onProgress = () => {};
  /** @type {(cause: string) => void} The cause is "" if the app only makes room for another. */
  onEnd = () => {};
  /** @type {Map<number, {resolve: (response?: string) => void, reject: (cause: string) => void}>} By id. The start of the app has the id 0. */
  #waiting = new Map();
  #lastID = 0;
  #timer = 0;
  #listeners = new AbortController();
  #channel = new MessageChannel();

  /**
   * The caller adds the element to the page.
   * @param {string} url
   * @param {Element} user The figure that needs it.
   */
  constructor(url, user) {
    this.url = url;
    this.user = user;
    // Each app needs much memory, so only those that the reader sees keep running.
    for (const other of appFrames) if (!isInSight(other.user)) other.end("");
    appFrames.add(this);
    /** @type {Promise<unknown>} It is rejected with the cause of a failure. */
    this.ready = this.#wait(0);
    this.#channel.port1.onmessage = ({ data }) => this.#receive(data);
    Object.assign(this.element, { src: url, allow: "fullscreen; clipboard-write", fetchOnce });
    if (new URL(url).origin !== location.origin) this.element.setAttribute("sandbox", "allow-scripts allow-same-origin allow-popups allow-popups-to-escape-sandbox");
    const { signal } = this.#listeners;
    this.element.addEventListener("load", () => this.#connect(), { signal, once: true });
    document.addEventListener("securitypolicyviolation", ({ blockedURI, disposition }) => {
      const { origin } = new URL(url), folder = url.slice(0, url.split("#")[0].lastIndexOf("/"));
      const isOurs = blockedURI.startsWith(folder) || blockedURI.replace(/\/$/, "") === origin;
      if (isOurs && disposition === "enforce") this.end("policy");
    }, { signal });
  }

  /** @param {number} id */
  #wait(id) {
    return new Promise((resolve, reject) => this.#waiting.set(id, { resolve, reject }));
  }

  #connect() {
    this.element.contentWindow?.postMessage("informerscope-figure/1", "*", [this.#channel.port2]);
    const page = this.element.contentDocument; // null if it has another origin, or was blocked
    if (page && !page.getElementById("app")) return this.end("missing");
    this.#timer = setTimeout(() => this.end("silent"), ANSWER_TIMEOUT);
  }

  /** @param {{progress?: number, ready?: boolean, failed?: string, id?: number, response?: string}} message */
  #receive({ progress, ready, failed, id, response }) {
    clearTimeout(this.#timer);
    if (failed) return this.end(failed === "damaged" ? "missing" : failed);
    if (progress !== undefined) {
      this.progress = progress;
      return this.onProgress();
    }
    const answered = ready ? 0 : Number(id);
    if (!ready && !response) return this.end("lost");
    this.#waiting.get(answered)?.resolve(response);
    this.#waiting.delete(answered);
  }

  /**
   * @param {object} request See internal/figure/tryit/continue.go and internal/screen/export/block.go.
   * @param {"continue" | "draw"} kind
   */
  async ask(request, kind = "continue") {
    const id = ++this.#lastID, response = this.#wait(id);
    this.#channel.port1.postMessage({ id, kind, request: JSON.stringify(request) });
    return JSON.parse(await response);
  }

  /** @param {string} cause */
  end(cause) {
    if (!appFrames.delete(this)) return;
    if (cause) downloads.clear(); // one of them may be broken
    clearTimeout(this.#timer);
    this.#listeners.abort();
    this.#channel.port1.close();
    this.element.remove();
    for (const { reject } of this.#waiting.values()) reject(cause);
    this.onEnd(cause);
  }
}

/** @param {Element} element */
function isInSight(element) {
  const { top, bottom } = element.getBoundingClientRect();
  return bottom > 0 && top < innerHeight;
}

/**
 * Returns the hidden iframe for a language, and adds it if there is none.
 * @param {string} url of the app's page
 * @param {string} lang
 * @param {Element} user
 */
function hiddenFrame(url, lang, user) {
  const wanted = `${url}#embed&p=calls&lang=${lang}`;
  let frame = [...appFrames].find((other) => other.url === wanted && other.element.isConnected);
  if (!frame) {
    frame = new AppFrame(wanted, user);
    frame.element.style.setProperty("display", "none", "important");
    document.documentElement.append(frame.element); // client-side navigation replaces what is in the body
  }
  frame.user = user;
  return frame;
}

/**
 * Connects a figure to the app.
 * @param {HTMLElement} element of the figure
 * @param {HTMLElement} root
 * @param {string} url of the app's page
 */
function figureApp(element, root, url) {
  const status = /** @type {HTMLElement} */ (root.querySelector("#app-status")), said = /** @type {HTMLElement} */ (root.querySelector("#said"));

  /**
   * @param {string} text
   * @param {boolean} isProblem A screen reader announces it, unlike each step of the progress.
   */
  function say(text, isProblem = false) {
    status.textContent = text;
    status.classList.toggle("problem", isProblem);
    if (isProblem) said.textContent = text;
  }

  /**
   * Shows the progress of an iframe until its app runs, or else why it does not.
   * @param {() => AppFrame} find
   */
  async function start(find) {
    /** @type {AppFrame | undefined} */
    let frame;
    let message = status.dataset.loading ?? "";
    const show = () => say(message.replace("{n}", String(Math.round(100 * (frame?.progress ?? 0)))));
    const slow = setTimeout(() => {
      message = status.dataset.slow ?? "";
      show();
    }, SLOW_AFTER);
    try {
      if (url.startsWith("file:")) throw "disk";
      frame = find();
      frame.onProgress = show;
      show();
      await frame.ready;
      say("");
      return frame;
    } catch (cause) {
      throw fail(cause);
    } finally {
      clearTimeout(slow);
    }
  }

  /** @param {unknown} cause */
  function fail(cause) {
    say(cause ? status.dataset[String(cause)] ?? status.dataset.lost ?? "" : "", Boolean(cause));
    return cause;
  }

  const callsFrame = () => hiddenFrame(url, root.lang.slice(0, 2), element);

  return {
    say, fail,
    /** Starts the app for calls. It fails with a cause, which the figure then shows. */
    prepare: () => start(callsFrame),
    /** @param {object} request */
    ask: async (request) => (await start(callsFrame)).ask(request).catch((cause) => Promise.reject(fail(cause))),
    /**
     * Starts a screen of the app.
     * @param {string} fragment
     * @param {(frame: AppFrame) => void} place Adds the iframe to the figure.
     */
    open: (fragment, place) => start(() => {
      const frame = new AppFrame(url + fragment, element);
      place(frame);
      return frame;
    }),
  };
}

// Plays a recording of the home page while the WebAssembly binary loads. The app continues from the
// recording's time and applies the user's inputs; see internal/screen/home/host.
(() => {
  "use strict";

  /** @typedef {{ ms: number, node: unknown[] }} Timed */

  /**
   * The home page in one size and language, as internal/site/stills writes it. It is also a Clip of clip.js.
   * @typedef {object} Recording
   * @property {unknown[]} page The encoded first screen.
   * @property {unknown[]} embed The same for an embed.
   * @property {Record<string, string>} palettes CSS variables.
   * @property {Record<"kept", string>} labels
   * @property {unknown[]} play The button of a paused graph.
   * @property {unknown[]} pause The button of a playing graph.
   * @property {Timed[]} sentences
   * @property {Timed[]} counters
   * @property {number} ms The length.
   */

  /** @typedef {{ key?: string, name?: string, value?: string }} Input A click on a Pod, or the use of another control. */

  /** @type {(node: unknown[], namespace?: string) => Element} See preview.js. */
  const decode = /** @type {any} */ (window).informerscopeDecode;

  const SLIDERS = ["changes", "workers", "takes", "fail"];
  const INHERITED = ["lang", "theme", "motion"]; // link parameters
  const MAX_TICK = 80; // ms; after a longer stall, tokens continue instead of jumping

  /** @param {string} query */
  const media = (query) => matchMedia(`(${query})`).matches;

  /** Mirrors home.SizeFor. */
  function size() {
    if (innerHeight < 480 && innerWidth >= 480) return "compact";
    if (innerWidth >= 1280) return "wide";
    if (innerWidth >= 940) return "medium";
    return innerWidth >= 600 ? "compact" : "tall";
  }

  /** @param {URLSearchParams} link */
  const isOtherRun = (link) => ["names", ...SLIDERS].some((name) => link.get(name));

  /**
   * Returns the file of the recording for this window.
   * @param {URLSearchParams} link
   * @param {string} lang
   */
  function file(link, lang) {
    const isStill = media("prefers-reduced-motion: reduce") || link.get("motion") === "none" || isOtherRun(link);
    return `home/${size()}.${lang}${isStill ? ".still" : ""}.json`;
  }

  /**
   * Returns a selector that finds the same control in the app, or "".
   * @param {Element | null} control
   */
  function selectorOf(control) {
    const name = ["data-act", "data-key", "data-part", "name"].find((name) => control?.hasAttribute(name));
    return name ? `.front-screen [${name}="${control?.getAttribute(name)}"]` : "";
  }

  /**
   * @typedef {object} Options
   * @property {HTMLElement} box
   * @property {Recording} recording
   * @property {() => Promise<Recording | null>} read Fetches the recording for the window's current size.
   * @property {URLSearchParams} link
   * @property {boolean} embed
   * @property {() => void} closed
   */

  class HomePreview {
    static file = file;

    /** @type {Input[]} The last input of each control. */
    inputs = [];
    ms = 0;
    isPaused = false;
    wantsShare = false;
    wantedSize = "";
    inView = true;
    frame = 0;
    lastFrame = 0;
    /** @type {(ms: number) => void} */
    draw = () => {};
    /** @type {WeakMap<Element, unknown[]>} */
    shown = new WeakMap();
    listeners = new AbortController();
    observer = new IntersectionObserver((entries) => {
      this.inView = entries[entries.length - 1].isIntersecting;
      this.resume();
    });

    /** @param {Options} options */
    constructor(options) {
      this.options = options;
      this.recording = options.recording;
      const { box } = options, { signal } = this.listeners;
      box.removeAttribute("role");
      box.removeAttribute("aria-label");
      box.addEventListener("click", ({ target }) => this.click(/** @type {HTMLElement} */ (target)), { signal });
      box.addEventListener("input", ({ target }) => {
        const { name, value, dataset } = /** @type {HTMLInputElement} */ (target);
        this.keep({ name: name || dataset.act, value });
      }, { signal });
      document.addEventListener("visibilitychange", () => this.resume(), { signal });
      addEventListener("resize", () => this.resize(), { signal });
      this.mount();
      this.resize();
    }

    time() { return this.ms; }

    paused() { return this.isPaused; }

    /** Stops the preview, and passes the focus to the app. */
    close() {
      const hasFocus = document.hasFocus() && this.options.box.contains(document.activeElement);
      const focused = hasFocus && selectorOf(document.activeElement);
      this.listeners.abort();
      this.observer.disconnect();
      cancelAnimationFrame(this.frame);
      this.options.closed();
      // The app is the caller, and can handle events only after it has returned.
      queueMicrotask(() => {
        const inApp = (/** @type {string} */ selector) => /** @type {HTMLElement | null} */ (document.querySelector(".app " + selector));
        if (focused) inApp(focused)?.focus({ preventScroll: true });
        if (this.wantsShare) inApp("[data-act=post]")?.click();
      });
    }

    /** @param {string} selector */
    find(selector) { return /** @type {HTMLElement} */ (this.options.box.querySelector(selector)); }

    mount() {
      const { box, link, embed } = this.options, { recording } = this;
      box.replaceChildren(decode(["div", { class: "home front" }, [embed ? recording.embed : recording.page]]));
      if (!embed) box.prepend(decode(["div", { class: "top" }, [["span", { class: "brand" }, ["informerscope"]]]]));
      this.adaptLinks(box);
      if (isOtherRun(link)) return this.find("#front").classList.add("unknown");
      this.hideControls();
      const { css, highContrast } = /** @type {any} */ (window).informerscopePalette(recording);
      this.find("#front").style.cssText += css;
      const stage = this.find("#front-stage");
      this.draw = /** @type {any} */ (window).informerscopeClip(stage, recording, highContrast);
      this.observer.disconnect();
      this.observer.observe(stage);
      for (const input of this.inputs) this.acknowledge(input);
      this.setPaused(this.isPaused);
      this.render();
    }

    hideControls() {
      const { link } = this.options;
      this.find(".front-sentence").hidden = link.get("narrate") === "off";
      this.find(".front-bar").hidden = link.get("controls") === "none";
      const chosen = link.get("sliders")?.split(/[,\s]+/);
      if (!chosen?.every((name) => name === "none" || SLIDERS.includes(name))) return;
      for (const name of SLIDERS) this.find(`label:has([name=${name}])`).hidden = !chosen.includes(name);
    }

    /** @param {Element} parent */
    adaptLinks(parent) {
      const { link, embed } = this.options;
      const inherited = String(new URLSearchParams([...link].filter(([name]) => INHERITED.includes(name))));
      for (const a of parent.querySelectorAll("a")) {
        if (inherited) a.hash += "&" + inherited;
        if (embed) a.target = "_blank";
      }
    }

    async resize() {
      const wanted = size();
      if (wanted === (this.wantedSize || this.find("#front").dataset.size)) return;
      this.wantedSize = wanted;
      const recording = await this.options.read();
      if (!recording || wanted !== size() || this.listeners.signal.aborted) return;
      this.recording = recording;
      this.mount();
    }

    /** Requests frames if the recording can play. At its end, the last frame stays until the app continues. */
    resume() {
      cancelAnimationFrame(this.frame);
      const isSeen = this.inView && !document.hidden;
      if (!isSeen || this.isPaused || this.ms >= this.recording.ms) {
        this.lastFrame = 0;
        return;
      }
      this.lastFrame ||= performance.now();
      this.frame = requestAnimationFrame(() => {
        const now = performance.now();
        this.ms = Math.min(this.ms + Math.min(now - this.lastFrame, MAX_TICK), this.recording.ms);
        this.lastFrame = now;
        this.render();
        this.resume();
      });
    }

    render() {
      this.draw(this.ms);
      if (!this.find("[data-act=why]").matches(":hover, :focus")) this.showCurrent(".front-sentence", this.recording.sentences);
      if (this.inputs.length === 0) this.showCurrent(".front-counter", this.recording.counters);
    }

    /**
     * @param {string} selector
     * @param {Timed[]} contents
     */
    showCurrent(selector, contents) {
      const element = this.find(selector), { node } = contents.reduce((current, next) => (next.ms <= this.ms ? next : current));
      if (this.shown.get(element) === node) return;
      this.shown.set(element, node);
      element.replaceChildren(...decode(node).childNodes);
      this.adaptLinks(element);
    }

    /** @param {boolean} paused */
    setPaused(paused) {
      const button = this.find("[data-act=pause]");
      const next = decode(paused ? this.recording.play : this.recording.pause);
      for (const name of ["title", "aria-label"]) button.setAttribute(name, next.getAttribute(name) ?? "");
      button.replaceChildren(...next.childNodes);
      this.isPaused = paused;
      if (!paused) this.inputs = this.inputs.filter(({ name }) => name !== "step");
      this.resume();
    }

    /** @param {HTMLElement} target Can be an icon, or an element that a translator has put in a control. */
    click(target) {
      const control = /** @type {HTMLElement} */ (target.closest("[data-key], [data-act]") ?? target);
      const { key, act } = control.dataset;
      if (key) this.keep({ key });
      if (act === "pause") this.setPaused(!this.isPaused);
      if (act === "step") {
        this.setPaused(true);
        this.keep({ name: act });
      }
      if (act === "post") this.wantsShare = control.classList.toggle("kept", true);
    }

    /** @param {Input} input */
    keep(input) {
      this.inputs = [...this.inputs.filter(({ key, name }) => key !== input.key || name !== input.name), input];
      this.acknowledge(input);
    }

    /** @param {Input} input */
    acknowledge({ key, name, value }) {
      const counter = this.find(".front-counter");
      counter.textContent = this.find("[role=status]").textContent = this.recording.labels.kept;
      this.shown.delete(counter);
      if (key) this.find(`[data-key="${key}"]`).classList.add("kept");
      if (value === undefined) return;
      const control = /** @type {HTMLInputElement} */ (this.find(`[name=${name}], [data-act=${name}]`));
      control.value = value;
      const label = control.closest("label")?.querySelector("b");
      if (label) control.ariaValueText = label.textContent = String(label.textContent).replace(/[\d.]+/, value);
    }
  }

  Object.assign(window, { InformerscopeHomePreview: HomePreview });
})();

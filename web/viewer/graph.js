// Shows the frames of the Graph tab (internal/screen/diagnosis/graphtab). It asks for the next frame only while the picture
// moves and can be seen.
(() => {
  "use strict";

  /** @typedef {[string, Record<string, string>, any[]]} Tree See dom.js. */
  /**
   * What has changed since the last frame.
   * @typedef {object} Frame
   * @property {boolean} more Whether the picture still moves.
   * @property {number} playhead From 0 to 1.
   * @property {(Tree | null)[]} [resting] The groups of the lower layer. null keeps a group.
   * @property {boolean} [forgets] The looks are numbered from 0 again.
   * @property {Tree[]} looks New looks of tokens.
   * @property {number[]} passing For each token of the upper layer, its look and its offsets in tenths of a pixel.
   * @property {Record<string, Tree | string>} slots
   * @property {boolean} [opensMenu]
   */
  /**
   * @typedef {object} Host
   * @property {(request: object) => Promise<{ used: boolean, data: Uint8Array } | null>} ask
   * @property {(action: string, value: string) => Promise<boolean>} send
   */

  const SVG = "http://www.w3.org/2000/svg";
  // The shortest time between frames if the user prefers reduced motion, in ms. Nothing glides then.
  const STILL_INTERVAL = 200;
  const decoder = new TextDecoder(), reducedMotion = matchMedia("(prefers-reduced-motion: reduce)");

  /**
   * @param {Tree} tree
   * @returns {Element}
   */
  function build([name, attributes, children]) {
    const el = document.createElementNS(SVG, name);
    for (const [key, value] of Object.entries(attributes)) el.setAttribute(key, value);
    for (const child of children) el.append(typeof child === "string" ? child : build(child));
    return el;
  }

  /**
   * Returns a function that shows the tokens of a frame. Tokens with the same look share their elements.
   * @param {Element} layer
   * @returns {(frame: Frame) => void}
   */
  function tokenLayer(layer) {
    /** @type {Tree[]} */
    let looks = [];
    /** @type {Map<Tree, Element[]>} */
    let shown = new Map();
    return (frame) => {
      if (frame.forgets) looks = [];
      looks.push(...frame.looks);
      const spare = shown, tokens = [], { passing } = frame;
      shown = new Map();
      for (let i = 0; i < passing.length; i += 3) {
        const look = looks[passing[i]], token = spare.get(look)?.shift() ?? build(look);
        const shift = `translate(${passing[i + 1] / 10} ${passing[i + 2] / 10})`;
        if (token.getAttribute("transform") !== shift) token.setAttribute("transform", shift);
        if (!shown.has(look)) shown.set(look, []);
        shown.get(look)?.push(token);
        tokens.push(token);
      }
      for (const token of [...spare.values()].flat()) token.remove();
      let at = layer.firstChild;
      for (const token of tokens) {
        if (token === at) at = token.nextSibling;
        else layer.insertBefore(token, at);
      }
    };
  }

  /**
   * Returns a function that shows a frame.
   * @param {Element} tab
   * @returns {(frame: Frame) => void}
   */
  function painter(tab) {
    const find = (/** @type {string} */ name) => /** @type {Element} */ (tab.querySelector(`[data-slot=${name}]`));
    /** @type {Record<string, (trees: (Tree | string)[]) => void>} */
    const slots = {};
    const slot = (/** @type {string} */ name) => (slots[name] ??= /** @type {any} */ (window).informerscopeSlot(find(name)));
    const showTokens = tokenLayer(find("passing"));
    /** @type {Tree[]} */
    let resting = [];
    return (frame) => {
      if (frame.resting) {
        resting = frame.resting.map((group, i) => group ?? resting[i]);
        slot("resting")(resting);
      }
      showTokens(frame);
      for (const [name, tree] of Object.entries(frame.slots)) slot(name)([tree]);
      if (frame.opensMenu) openInformerMenu();
    };
  }

  function openInformerMenu() {
    const menu = /** @type {HTMLSelectElement | null} */ (document.querySelector("[data-input=graph-informer]"));
    menu?.focus();
    try {
      menu?.showPicker();
    } catch {
      // Some browsers only let the user open it.
    }
  }

  /**
   * Selects a stretch when the timeline is dragged with Shift.
   * @param {HTMLElement} timeline
   * @param {Host} host
   */
  function listenToBrush(timeline, host) {
    let start = 0;
    const share = (/** @type {PointerEvent} */ event) => {
      const box = timeline.getBoundingClientRect();
      return (event.clientX - box.left) / box.width;
    };
    timeline.addEventListener("pointerdown", (event) => {
      if (!event.shiftKey) return;
      event.preventDefault();
      start = share(event);
      timeline.setPointerCapture(event.pointerId);
    });
    timeline.addEventListener("pointermove", (event) => {
      if (timeline.hasPointerCapture(event.pointerId)) host.send("graph-brush", start + " " + share(event));
    });
  }

  /**
   * Shows a hand over what can be clicked.
   * @param {HTMLElement} stage
   * @param {Host} host
   */
  function listenToHover(stage, host) {
    stage.addEventListener("pointermove", async ({ offsetX, offsetY }) => {
      const reply = await host.ask({ action: "graph-point", x: offsetX / stage.clientWidth, y: offsetY / stage.clientHeight });
      if (reply) stage.style.cursor = reply.used ? "pointer" : "";
    });
  }

  /**
   * Plays in one element.
   * @param {Element} tab
   * @param {Host} host
   */
  function attach(tab, host) {
    const [stage, timeline] = [".g-stage", ".g-timeline"].map((selector) => /** @type {HTMLElement} */ (tab.querySelector(selector)));
    const playhead = /** @type {HTMLInputElement} */ (tab.querySelector(".g-playhead"));
    const paint = painter(tab), listening = new AbortController(), { signal } = listening;
    const measure = () => ({ w: stage.clientWidth, h: stage.clientHeight, timelineW: timeline.clientWidth, timelineH: timeline.clientHeight });
    let size = measure(), isBlank = true, isStale = true, isBusy = false, moves = false, inView = true, isDragged = false, seeks = 0;
    const runs = () => moves && inView && !isDragged && !document.querySelector("dialog[open]");

    /** @param {number} elapsed */
    async function showNext(elapsed) {
      const seeksBefore = seeks;
      isStale = false;
      const reply = await host.ask({ action: "graph-frame", value: JSON.stringify({ ...size, elapsed, isBlank }) });
      moves = false;
      if (!reply?.used || signal.aborted) return;
      /** @type {Frame} */
      const frame = JSON.parse(decoder.decode(reply.data));
      paint(frame);
      if (!isDragged && seeks === seeksBefore) playhead.valueAsNumber = frame.playhead;
      isBlank = false;
      moves = frame.more;
    }

    /** Brings the picture up to date, and keeps it moving. At most one request is under way. */
    async function refresh() {
      isStale = true;
      if (isBusy) return;
      isBusy = true;
      for (let last = 0; !signal.aborted && !document.hidden;) {
        if (runs()) {
          if (reducedMotion.matches && !isStale) await new Promise((done) => { setTimeout(done, STILL_INTERVAL); });
          const now = await new Promise(requestAnimationFrame);
          if (!signal.aborted) await showNext(last && now - last);
          last = now;
        } else if (isStale && inView) {
          await showNext(0);
        } else {
          break;
        }
      }
      isBusy = false;
    }

    const resizes = new ResizeObserver(() => {
      size = measure();
      refresh();
    });
    const scrolls = new IntersectionObserver((entries) => {
      inView = entries[entries.length - 1].isIntersecting;
      refresh();
    });
    resizes.observe(stage);
    resizes.observe(timeline);
    scrolls.observe(tab);
    document.addEventListener("visibilitychange", refresh, { signal });
    document.addEventListener("close", refresh, { signal, capture: true });
    playhead.addEventListener("input", () => seeks++);
    playhead.addEventListener("pointerdown", () => { isDragged = true; });
    for (const name of ["pointerup", "pointercancel"]) {
      addEventListener(name, () => {
        if (!isDragged) return;
        isDragged = false;
        refresh();
      }, { signal });
    }
    listenToBrush(timeline, host);
    listenToHover(stage, host);
    return {
      tab, refresh,
      detach() {
        listening.abort();
        resizes.disconnect();
        scrolls.disconnect();
      },
    };
  }

  Object.assign(window, {
    /**
     * Returns a function to call after each change of the view in root.
     * @param {HTMLElement} root
     * @param {Host} host
     */
    informerscopeGraphTab(root, host) {
      /** @type {ReturnType<typeof attach> | null} */
      let player = null;
      return () => {
        const tab = root.querySelector(".g-player");
        if (tab !== player?.tab) {
          player?.detach();
          player = tab && attach(tab, host);
        }
        player?.refresh();
      };
    },
  });
})();

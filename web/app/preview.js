// Lets the user step through a lesson's pre-rendered diagrams while the WebAssembly binary loads.
// The current step is kept in the URL, which is how the app takes over at the same step.
(() => {
  "use strict";

  /** @typedef {{ Text: string, Bold: boolean, Italic: boolean, Code: boolean }} Span */

  /**
   * @typedef {object} Step
   * @property {string} [id]
   * @property {Span[]} caption
   * @property {boolean} [asks] Whether the lesson asks a question before the next step.
   * @property {string} [svg] The diagram. Without it, the diagram is the file N.svg.
   */

  /**
   * A lesson in one layout and language, as internal/site/stills writes it.
   * @typedef {object} Lesson
   * @property {string} engine
   * @property {string} queue
   * @property {Step[]} steps
   * @property {number} captionWidth The room that the longest caption takes on one line, in px.
   * @property {Record<"back" | "next" | "position" | "question", string>} labels
   */

  // An embed uses smaller type for a longer caption, as the app does. A Han character counts twice.
  const LONG_CAPTION = 145;

  /** @type {Record<string, number>} */
  const KEYS = { ArrowRight: 1, PageDown: 1, ArrowLeft: -1, PageUp: -1 };

  /**
   * @template {keyof HTMLElementTagNameMap} Tag
   * @param {Tag} tag
   * @param {Partial<HTMLElementTagNameMap[Tag]>} properties
   * @returns {HTMLElementTagNameMap[Tag]}
   */
  const element = (tag, properties) => Object.assign(document.createElement(tag), properties);

  /** @param {Span} span */
  function styled(span) {
    const node = element(span.Code ? "code" : "span", { textContent: span.Text, className: span.Code ? "inline" : "" });
    if (span.Bold) node.style.fontWeight = "700";
    if (span.Italic) node.style.fontStyle = "italic";
    return node;
  }

  /**
   * Returns the step that the link opens.
   * @param {Step[]} steps
   * @param {URLSearchParams} link
   */
  function firstStep(steps, link) {
    const name = link.get("step") ?? link.get("from") ?? "0";
    return /^\d+$/.test(name) ? Math.min(Number(name), steps.length - 1) : Math.max(0, steps.findIndex((s) => s.id === name));
  }

  /**
   * Reports whether the link opens the run that was pre-rendered, at a known step.
   * @param {Lesson} lesson
   * @param {URLSearchParams} link
   */
  function matches(lesson, link) {
    return (link.get("engine") || lesson.engine) === lesson.engine && (link.get("queue") || lesson.queue) === lesson.queue &&
      !link.has("compare") && !link.has("if") && (link.has("step") || !link.has("t"));
  }

  /**
   * Writes the step into the URL without adding a history entry.
   * @param {number} step
   */
  function saveStep(step) {
    const address = /** @type {any} */ (window).informerscopeAddress;
    const others = String(address.hash()).slice(1).split("&").filter((part) => part && !/^(step|part|line|t)=/.test(part));
    address.replace("#" + [...others, "step=" + step].join("&"));
    dispatchEvent(new PopStateEvent("popstate")); // An app that has just started reads the URL on this event.
  }

  // The sizes of a figure in px, as in internal/screen/stage.
  const DOT_PITCH = 12, ROW_BUTTONS = 244, CAPTION_MARGINS = 8;

  /** Returns the width of a figure before figure.css scales it. */
  const figureWidth = () => innerWidth / Math.max(1, Math.min(innerWidth / 960, innerHeight / 540));

  /**
   * Returns a dot for each step, or the position as text if they do not fit.
   * @param {number} current
   * @param {number} last
   */
  function dots(current, last) {
    const row = element("span", { className: "dots", ariaHidden: "true" });
    if (last * DOT_PITCH > figureWidth() - ROW_BUTTONS) row.append(`${current} / ${last}`);
    else row.append(...Array.from({ length: last }, (_, i) => element("i", { className: i < current ? "done" : "" })));
    return row;
  }

  /**
   * Shows the lesson with its caption and controls.
   * @param {object} options
   * @param {HTMLElement} options.box The element for the diagram.
   * @param {Lesson} options.lesson
   * @param {string} options.folder The URL of the lesson's pre-rendered files.
   * @param {URLSearchParams} options.link
   * @param {boolean} options.embed
   * @returns {{ image: HTMLImageElement, close: () => void }} Call close when the app has mounted.
   */
  function preview({ box, lesson, folder, link, embed }) {
    const { steps, labels } = lesson;
    const asksQuestions = link.get("predict") !== "0" && (!embed || link.get("predict") === "1" || link.get("present") === "1");
    const image = element("img", { alt: "" });
    const caption = element("p", { id: "boot-said", ariaLive: "polite" });
    const back = element("button", { id: "boot-back", type: "button", textContent: "‹", ariaLabel: labels.back, title: labels.back });
    const next = element("button", { id: "boot-next", type: "button", textContent: labels.next + " ›", ariaLabel: labels.next });
    const position = element("span", { id: "boot-position" });
    const controls = element("div", { id: "boot-controls" });
    const isFigure = embed && link.get("present") !== "1";
    let current = firstStep(steps, link);

    // Stepping past a question would give its answer away, so Next waits for the app there.
    const atQuestion = () => asksQuestions && steps[current].asks === true;
    /** @param {number} by */
    const canMove = (by) => current + by in steps && !(by > 0 && atQuestion());

    function render() {
      const step = steps[current];
      image.src = step.svg ? "data:image/svg+xml," + encodeURIComponent(step.svg) : `${folder}${current}.svg`;
      if (!step.svg && canMove(1)) element("img", { src: `${folder}${current + 1}.svg` }); // Preloads the next diagram.
      box.ariaLabel = labels.position.replace("{n}", String(current));
      caption.replaceChildren(...step.caption.map(styled));
      caption.classList.toggle("long", (caption.textContent ?? "").replace(/\p{Script=Han}/gu, "..").length > LONG_CAPTION);
      position.textContent = atQuestion() ? labels.question : box.ariaLabel;
      if (isFigure && !atQuestion()) position.replaceChildren(dots(current, steps.length - 1));
      caption.style.setProperty("--lines", String(Math.ceil(lesson.captionWidth / (figureWidth() - CAPTION_MARGINS))));
      back.ariaDisabled = String(!canMove(-1)); // A button with "disabled" would lose the focus.
      next.ariaDisabled = String(!canMove(1));
    }

    /** @param {number} by */
    function move(by) {
      if (!canMove(by)) return;
      current += by;
      saveStep(current);
      render();
    }

    /** @param {KeyboardEvent} event */
    function onKey(event) {
      if (!KEYS[event.key] || event.altKey || event.ctrlKey || event.metaKey || event.shiftKey) return;
      event.preventDefault();
      event.stopImmediatePropagation(); // The app starts listening just before it closes the preview.
      move(KEYS[event.key]);
    }

    function close() {
      removeEventListener("resize", render);
      removeEventListener("keydown", onKey, true);
      if (!document.hasFocus() || !controls.contains(document.activeElement)) return;
      const successor = document.querySelector(`[data-act=${document.activeElement === back ? "back" : "step"}]`);
      if (successor instanceof HTMLElement) successor.focus({ preventScroll: true });
    }

    render();
    addEventListener("resize", render);
    if (isFigure) box.parentElement?.classList.add("figure", "narrate-" + encodeURIComponent(link.get("narrate") ?? "auto"));
    box.replaceChildren(image);
    if (!embed || link.get("narrate") !== "off") box.before(caption);
    if (matches(lesson, link)) {
      back.addEventListener("click", () => move(-1));
      next.addEventListener("click", () => move(1));
      addEventListener("keydown", onKey, true);
      controls.append(back, next, position);
      controls.classList.toggle("mini", embed && link.get("controls") === "mini");
      if (!embed || link.get("controls") !== "none") box.after(controls);
    }
    return { image, close };
  }

  /**
   * An element as dom.Node.AppendJSON writes it: its name, attributes and children.
   * @typedef {[string, Record<string, string>, Array<string | EncodedNode>]} EncodedNode
   */

  /**
   * Creates a pre-rendered element. The Content-Security-Policy does not allow innerHTML.
   * @param {EncodedNode} node
   * @param {string} [namespace]
   * @returns {Element}
   */
  function decode([tag, attrs, children], namespace = "http://www.w3.org/1999/xhtml") {
    if (tag === "svg") namespace = "http://www.w3.org/2000/svg";
    const built = /** @type {HTMLElement} */ (document.createElementNS(namespace, tag));
    for (const [name, value] of Object.entries(attrs)) {
      if (name === "style") built.style.cssText = value;
      else if (name === "xml:space") built.setAttributeNS("http://www.w3.org/XML/1998/namespace", name, value);
      else built.setAttribute(name, value);
    }
    built.append(...children.map((child) => (typeof child === "string" ? child : decode(child, namespace))));
    return built;
  }

  /** @param {{palettes: Record<string, string>}} data The CSS variables of each theme. */
  function palette({ palettes }) {
    if (matchMedia("(forced-colors: active)").matches) {
      return { highContrast: true, css: palettes["hc-light"].replaceAll("#000000", "CanvasText").replaceAll("#ffffff", "Canvas") };
    }
    const theme = document.documentElement.dataset.theme ?? "";
    const system = matchMedia("(prefers-color-scheme: dark)").matches ? "dark" : "light";
    if (theme === "hc") return { highContrast: true, css: palettes["hc-" + system] };
    return { highContrast: false, css: palettes[theme === "dark" || theme === "light" ? theme : system] };
  }

  /**
   * Shows "Start here" in the layout of the app. Back and Next work; the other buttons need the simulator.
   * @param {object} options
   * @param {HTMLElement} options.box
   * @param {{ title: string, steps: EncodedNode[], palettes: Record<string, string> }} options.data
   * @param {URLSearchParams} options.link
   * @returns {{ close: () => void }} Call close when the app has mounted.
   */
  function startPreview({ box, data, link }) {
    /** @type {Record<string, number>} */
    const moves = { back: -1, next: 1 };
    const card = element("div", {});
    /** @param {number} step */
    const nearest = (step) => Math.max(0, Math.min(step, data.steps.length - 1));
    let current = nearest(parseInt(link.get("step") ?? "") || 0);

    /** @param {EncodedNode} step */
    function build(step) {
      const built = decode(step);
      for (const control of built.querySelectorAll("[data-do]")) {
        const by = moves[control.getAttribute("data-do") ?? ""];
        if (by) control.addEventListener("click", () => move(by));
        else control.ariaDisabled = "true";
      }
      return built;
    }

    const focused = () => (card.contains(document.activeElement) ? document.activeElement?.getAttribute("data-act") : null);

    /** @param {string | null | undefined} act Focuses the first control with this name. The app's comes before the preview's. */
    function focus(act) {
      const control = act && document.querySelector(`[data-act="${act}"]`);
      if (control instanceof HTMLElement) control.focus({ preventScroll: true });
    }

    /** @param {number} by */
    function move(by) {
      const act = focused();
      current = nearest(current + by);
      saveStep(current);
      card.replaceChildren(build(data.steps[current]));
      focus(act);
    }

    card.style.cssText = palette(data).css;
    card.append(build(data.steps[current]));
    const title = element("h1", { textContent: data.title });
    const intro = element("div", {});
    intro.append(title);
    const page = element("div", { className: "home guided" });
    page.append(intro, card);
    box.removeAttribute("role");
    box.removeAttribute("aria-label");
    box.replaceChildren(page);
    return { close: () => focus(focused()) };
  }

  Object.assign(window, { informerscopePreview: preview, informerscopeStartPreview: startPreview, informerscopeDecode: decode, informerscopePalette: palette });
})();

// The preview of one of the app's screens in a post: its clips, its sliders, and the iframe that replaces it when the
// reader acts. See internal/figure/standalone/screen.go.
/* global focusedIn -- from the other standalone scripts */
/* exported clipPainter, screenPanel */
"use strict";

const { informerscopeClip: mountClip } = /** @type {any} */ (window); // from clip.js, before another release replaces it

/**
 * Returns a function that draws a frame of a diagram's clip for a time in ms. Infinity draws the still.
 * @param {HTMLElement} root
 * @param {Element} svg
 * @returns {(ms: number) => void}
 */
function clipPainter(root, svg) {
  // A figure of an earlier release has one list for both layouts.
  const layout = svg.getAttribute("class"), own = root.querySelector("#clips-" + layout), list = own ?? root.querySelector("#clips");
  const index = [...root.querySelectorAll(own ? `svg.${layout}[data-clip]` : "svg[data-clip]")].indexOf(svg);
  const clip = JSON.parse(list?.textContent ?? "")[index];
  const stage = svg.appendChild(document.createElementNS("http://www.w3.org/2000/svg", "g"));
  const draw = mountClip(stage, clip, false);
  stage.classList.add("clip");
  for (const layer of stage.children) for (const name of ["width", "height"]) layer.setAttribute(name, clip[name]);
  return (ms) => (ms === Infinity ? stage.remove() : draw(ms));
}

/**
 * @param {HTMLElement} root
 * @param {ReturnType<typeof figureApp>} app
 * @param {ReturnType<typeof figurePlayer>} player
 */
function screenPanel(root, app, player) {
  /** @type {(selector: string) => HTMLElement[]} */
  const all = (selector) => /** @type {HTMLElement[]} */ ([...root.querySelectorAll(selector)]);
  const [main] = all(".main"), [run] = all("#run"), [toggle] = all("#switch"), sliders = /** @type {HTMLInputElement[]} */ (all("#inputs input"));
  /** @type {Record<string, string>} The sliders that the reader has moved. */
  const chosen = {};
  /** @type {AppFrame | undefined} */
  let frame;
  /** @type {Record<string, string>} The parameters that the iframe has. */
  let told = {};
  let isStarting = false;

  /** @returns {Record<string, string>} */
  function parameters() {
    const link = new URLSearchParams(all("li.shown")[0].dataset.appLink?.slice(1));
    link.delete("embed");
    return { ...Object.fromEntries(link), ...chosen, theme: root.dataset.theme ?? "auto" };
  }

  /** Tells the app what has changed since it was opened. */
  function update() {
    if (!frame || isStarting) return;
    const now = parameters(), changed = Object.keys({ ...told, ...now }).filter((name) => told[name] !== now[name]);
    const set = Object.fromEntries(changed.map((name) => [name, now[name] ?? ""]));
    if (changed.length) frame.element.contentWindow?.postMessage({ protocol: "informerscope/1", type: "set", set }, "*");
    told = now;
  }

  /** @param {AppFrame} opened */
  function place(opened) {
    frame = opened;
    frame.element.title = main.ariaLabel ?? "";
    frame.element.style.height = main.dataset.appHeight ?? "";
    frame.onEnd = (cause) => {
      frame = undefined;
      root.classList.remove("running");
      resetSliders();
      app.fail(cause);
    };
    // The page may move only now, right after the reader's input. The room stays if the app ends.
    main.style.minHeight = `max(var(--reserved, 0px), ${main.dataset.appHeight})`;
    root.append(frame.element);
  }

  async function start() {
    if (frame || isStarting) return;
    isStarting = true;
    run.ariaBusy = "true";
    told = parameters();
    const hasStarted = await app.open("#embed&" + new URLSearchParams(told), place).then(() => true, () => false);
    isStarting = false;
    run.ariaBusy = "false";
    if (!hasStarted) return resetSliders(); // it may have had no iframe
    const hadFocus = main.contains(focusedIn(main));
    update();
    player.stop();
    root.classList.add("running");
    if (hadFocus) /** @type {AppFrame | undefined} */ (frame)?.element.focus({ preventScroll: true });
  }

  /** @param {HTMLInputElement} slider */
  function read(slider) {
    const [values, texts] = JSON.parse(slider.dataset.choices ?? "");
    /** @type {Element} */ (slider.previousElementSibling).textContent = slider.ariaValueText = texts[slider.valueAsNumber];
    if (slider.value === slider.defaultValue) delete chosen[slider.name];
    else chosen[slider.name] = values[slider.valueAsNumber];
  }

  /** Without the app, the picture has the author's settings, and the sliders must not say otherwise. */
  function resetSliders() {
    for (const slider of sliders) {
      slider.value = slider.defaultValue;
      read(slider);
    }
  }

  run.onclick = start;
  for (const figure of all("figure")) figure.onclick = start;
  for (const slider of sliders) {
    slider.oninput = () => read(slider);
    // The app would take the slider from under the pointer, so it starts when the reader lets go.
    slider.onchange = start;
  }
  toggle?.addEventListener("click", () => {
    player.go(toggle.ariaChecked === "true" ? 0 : 1);
    start();
  });

  return {
    /** Follows the figure's step and theme. */
    update() {
      toggle?.setAttribute("aria-checked", String(all("li[data-step]")[1].classList.contains("shown")));
      update();
    },
    end: () => frame?.end(""),
  };
}

// The controls of a clip in an HTML file. clip.js draws its frames, and must come after this script.
(() => {
  "use strict";

  /**
   * @typedef {object} Data
   * @property {number} ms The length.
   * @property {number} stillMs The frame to open on under reduced motion.
   * @property {{ width: number, height: number }[]} layouts Each is a Clip of clip.js. There is one, or a wide, a low and a narrow one.
   * @property {{ ms: number, text: string }[]} sentences
   */

  /** @type {any} */
  const scope = window;
  const [stage, button, slider, source] = ["stage", "play", "position", "data"].map((id) => /** @type {HTMLInputElement} */ (document.getElementById(id)));
  /** @type {Data} */
  const data = JSON.parse(source.textContent ?? "");
  const narrow = matchMedia("(max-width: 599px)"), small = matchMedia("(max-width: 879px), (max-height: 579px)");
  const calm = matchMedia("(prefers-reduced-motion: reduce)");
  let now = calm.matches ? data.stillMs : 0, request = 0;
  /** @type {(ms: number) => void} */
  let draw;

  /** @param {number} ms */
  function show(ms) {
    now = Math.min(ms, data.ms);
    draw(now);
    slider.valueAsNumber = now;
    const sentence = data.sentences.filter((s) => s.ms <= now).pop()?.text || document.title;
    stage.setAttribute("aria-label", sentence);
    slider.setAttribute("aria-valuetext", sentence);
  }

  function pause() {
    cancelAnimationFrame(request);
    request = 0;
    button.textContent = button.title = button.dataset.play ?? "";
    button.className = "";
  }

  function play() {
    const LONGEST_FRAME = 200; // ms; a hidden tab gets no frames, and continues where it was
    let last = 0;
    if (now === data.ms) now = 0;
    button.textContent = button.title = button.dataset.pause ?? "";
    button.className = "playing";
    request = requestAnimationFrame(function tick(time) {
      show(now + Math.min(time - (last || time), LONGEST_FRAME));
      last = time;
      if (now < data.ms) request = requestAnimationFrame(tick);
      else pause();
    });
  }

  function mount() {
    const layout = data.layouts[narrow.matches ? 2 : Number(small.matches)] ?? data.layouts[0];
    document.body.style.cssText = `--w:${layout.width};--h:${layout.height}`;
    stage.replaceChildren();
    draw = scope.informerscopeClip(stage, layout, false);
    show(now);
  }

  addEventListener("DOMContentLoaded", () => {
    button.addEventListener("click", () => (request ? pause() : play()));
    slider.addEventListener("input", () => {
      pause();
      show(slider.valueAsNumber);
    });
    narrow.addEventListener("change", mount);
    small.addEventListener("change", mount);
    calm.addEventListener("change", pause);
    mount();
    if (!calm.matches) play();
  });
})();

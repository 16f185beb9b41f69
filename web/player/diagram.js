// Draws the frames of a diagram in a file from internal/figure/standalone, and marks the key that the reader points
// at. The attributes come from internal/figure/standalone/figure.go.
/* exported framePainter, keyMarker */
"use strict";

/**
 * Returns a function that shows or hides a group for a time in ms.
 * @param {SVGElement} group
 * @returns {(ms: number) => void}
 */
function toggler(group) {
  const edges = (group.dataset.toggle ?? "").split(" ").map(Number);
  const toggled = group.hasAttribute("display") ? "inline" : "none";
  return (ms) => {
    group.style.display = edges.filter((edge) => edge <= ms).length % 2 ? toggled : "";
  };
}

/**
 * Returns a function that moves and fades a group for a time in ms.
 * @param {SVGElement} group
 * @returns {(ms: number) => void}
 */
function mover(group) {
  const [start, duration, easing, offsets, opacity] = (group.dataset.effect ?? "").split(",");
  const path = document.createElementNS("http://www.w3.org/2000/svg", "path");
  path.setAttribute("d", offsets);
  const stops = opacity.split(";").map(Number);
  return (ms) => {
    const t = Math.max(0, (ms - Number(start)) / Number(duration));
    if (t >= 1) return;
    if (offsets) {
      const eased = easing === "in-out" ? t * t * (3 - 2 * t) : 1 - (1 - t) ** 3;
      const { x, y } = path.getPointAtLength(eased * path.getTotalLength());
      group.setAttribute("transform", `translate(${x} ${y})`);
    }
    if (opacity) {
      const at = t * (stops.length - 1), i = Math.floor(at);
      group.style.opacity = String(stops[i] + (stops[i + 1] - stops[i]) * (at - i));
    }
  };
}

/**
 * Returns a function that draws a diagram's frame for a time in ms. Infinity draws the still.
 * @param {Element} svg
 * @returns {(ms: number) => void}
 */
function framePainter(svg) {
  const groups = (/** @type {string} */ selector) => /** @type {SVGElement[]} */ ([...svg.querySelectorAll(selector)]);
  const painters = [...groups("[data-toggle]").map(toggler), ...groups("[data-effect]").map(mover)];
  return (ms) => painters.forEach((paint) => paint(ms));
}

/**
 * Names the key of the token or word that the reader points at, and marks it everywhere in a figure.
 * @param {HTMLElement} main
 * @returns {() => void} A function that removes the marks.
 */
function keyMarker(main) {
  const tip = /** @type {HTMLElement} */ (main.querySelector("#tip")), unmark = () => mark(null);

  /** @param {EventTarget | null} target */
  function mark(target) {
    const token = target instanceof Element ? target.closest("[data-key]") : null;
    const key = token?.getAttribute("data-key") ?? "";
    for (const other of main.querySelectorAll(".marked, .shown [data-key]")) other.classList.toggle("marked", other.getAttribute("data-key") === key);
    tip.textContent = key;
    if (!token) return;
    const gap = 6, box = main.getBoundingClientRect(), { left, width, top, bottom } = token.getBoundingClientRect();
    const above = top - gap - tip.offsetHeight, centred = left - box.left + (width - tip.offsetWidth) / 2;
    tip.style.left = Math.max(0, Math.min(centred, box.width - tip.offsetWidth)) + "px";
    tip.style.top = (above < box.top ? bottom + gap : above) - box.top + main.scrollTop + "px";
  }

  main.addEventListener("pointerover", ({ target }) => mark(target));
  main.addEventListener("mouseleave", unmark);
  main.addEventListener("scroll", ({ target }) => {
    const movesMark = target instanceof Node && target.contains(main.querySelector("svg .marked"));
    if (movesMark) unmark();
  }, true);
  return unmark;
}

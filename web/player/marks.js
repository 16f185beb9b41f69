// Draws a diagram at the lines of its step. The marks come from internal/figure/standalone/marks.go.
/* global framePainter, mover, toggler -- from diagram.js */
/* exported markPainter */
"use strict";

/**
 * Returns a function that draws a diagram some ms into its way between two marks, and reports whether it moves on.
 * Mark 0 is the start of the step, and Infinity is its still.
 * @param {Element} svg
 * @param {number} index of the diagram in the table of marks
 * @param {number} from
 * @param {number} to
 * @returns {(elapsed: number) => boolean}
 */
function markPainter(svg, index, from, to) {
  const table = /** @type {HTMLTemplateElement} */ (svg.closest("[data-theme]")?.querySelector("[data-marks]"));
  const marks = ("0|," + table.dataset.marks?.split(";")[index]).split(",").map((mark) => {
    const [times, picture] = mark.split("|"), [at, start, end, ...trips] = times.split(" ").map(Number);
    return { at, start, length: end - start, trips, picture };
  });
  svg.querySelector(".picture")?.remove();
  const paint = framePainter(svg), tokens = /** @type {SVGElement[]} */ ([...svg.querySelectorAll("[data-effect]")]);
  /** @type {Record<string, ArrayLike<Element>>} */
  const lists = { f: svg.querySelectorAll(":is(rect, path, circle, text):not(defs *)"), s: table.content.children[0].children };
  const layer = svg.appendChild(document.createElementNS("http://www.w3.org/2000/svg", "g"));
  layer.classList.add("picture");
  const copy = (/** @type {Element} */ element) => /** @type {SVGElement} */ (layer.appendChild(element.cloneNode(true)));

  function show({ at = Infinity, picture = "" } = {}) {
    /** @type {Record<string, number>} */
    const latest = { f: -1, s: -1 };
    paint(at);
    svg.classList.toggle("replaced", picture !== "");
    layer.replaceChildren();
    for (const [, skipped, list] of picture.matchAll(/(.*?)([fs])/g)) {
      latest[list] += Number(skipped) + 1;
      copy(lists[list][latest[list]]);
    }
  }

  const first = Math.min(from, to), stretches = marks.slice(first + 1, Math.max(from, to) + 1);
  const total = stretches.reduce((sum, { length }) => sum + length, 0);
  return (elapsed) => {
    let ms = to < from ? total - 2 * elapsed - 1 : elapsed;
    for (const [i, { start, length, trips }] of stretches.entries()) {
      if (ms >= 0 && ms < length) {
        show(trips.length ? marks[first + i] : { at: start + ms });
        for (const token of tokens.filter(({ dataset }) => trips.includes(parseInt(dataset.effect ?? ""))).map(copy)) {
          toggler(token)(start + ms);
          mover(token)(start + ms);
        }
        return true;
      }
      ms -= length;
    }
    show(marks[to]);
    return false;
  };
}

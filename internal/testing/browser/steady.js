/**
 * Returns the visible elements that match a selector.
 * @param {string} selector
 * @returns {Element[]}
 */
function shown(selector) {
  return [...document.querySelectorAll(selector)].filter((el) => el.checkVisibility({ visibilityProperty: true }));
}

/**
 * Returns where the diagram and the controls of a lesson are, in whole pixels.
 * @returns {Record<string, string>} "x y width height" by selector
 */
function places() {
  const selectors = ["#stage", "[data-act=back]", "[data-act=play]", ".buttons > .main", ".scrub", ".tabbar > div"];
  return Object.fromEntries(selectors.map((selector) => {
    const box = shown(selector)[0]?.getBoundingClientRect();
    return [selector, box ? [box.x, box.y, box.width, box.height].map(Math.round).join(" ") : "hidden"];
  }));
}

/**
 * Counts the elements that are whole and uncovered, without scrolling.
 * @param {string} selector
 * @returns {number}
 */
function countInView(selector) {
  return shown(selector).filter((el) => {
    const box = el.getBoundingClientRect();
    const isOnTop = [box.top + 2, box.bottom - 2].every((y) => el.contains(document.elementFromPoint(box.x + box.width / 2, y)));
    return isOnTop && box.left >= 0 && box.right <= innerWidth;
  }).length;
}

/**
 * Returns the horizontal and the vertical gap between two elements. A gap is negative if they overlap on its axis.
 * @param {string} first a selector
 * @param {string} second a selector
 * @returns {number} the larger of the two gaps, in px
 */
function gap(first, second) {
  const [a, b] = [first, second].map((selector) => shown(selector)[0].getBoundingClientRect());
  return Math.max(a.left - b.right, b.left - a.right, a.top - b.bottom, b.top - a.bottom);
}

Object.assign(window, { places, countInView, gap });

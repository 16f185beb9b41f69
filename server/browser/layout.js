/**
 * Lists the panels that overlap each other or whose content is cut off.
 * Content that the user can scroll to does not count as cut off.
 * @returns {string[]}
 */
function layoutFaults() {
  const selector = `.top > *, .notice, .classbar, .kick > *, .head h1, .stage, .ask, .ask button, .end, .side > *, .rest > *,
    .editor > *, .buttons, .scrub, .home > *, .start > *, .cols > *, .quiz button, dialog[open] > *`;
  const slack = 2; // pixels of rounding
  /** @type {string[]} */
  const faults = [];
  /** @param {Element} el */
  const name = (el) => [el.localName, ...el.classList].join(".");

  /**
   * Returns the visible part of a panel, and records a fault if the rest cannot be reached.
   * Dialogs and sticky bars cover the page by design, so each is a layer of its own.
   * @param {Element} el
   */
  function measure(el) {
    let { left, right, top, bottom } = el.getBoundingClientRect();
    const own = getComputedStyle(el);
    if (el.matches(".stage")) {
      const bleed = -parseFloat(own.marginTop); // the diagram's empty margin
      [left, right, top, bottom] = [left + bleed, right - bleed, top + bleed, bottom - bleed];
    } else if (own.overflowY !== "auto" && el.scrollHeight > el.clientHeight + parseFloat(own.fontSize) / 2) {
      faults.push(`the content of ${name(el)} is ${el.scrollHeight - el.clientHeight}px too tall`);
    }
    if (el.matches(".rest, .ask, .top > nav, .engines, h1") && el.scrollWidth > el.clientWidth + slack) {
      faults.push(`the content of ${name(el)} is ${el.scrollWidth - el.clientWidth}px too wide`);
    }
    let layer = null;
    for (let parent = el.parentElement; parent && parent !== document.body && !layer; parent = parent.parentElement) {
      const style = getComputedStyle(parent);
      if (style.position === "sticky" || style.position === "fixed") layer = parent;
      if (style.overflowY === "visible") continue;
      const box = parent.getBoundingClientRect();
      const outside = Math.max(box.left - left, right - box.right, style.overflowY === "auto" ? 0 : Math.max(box.top - top, bottom - box.bottom));
      if (outside > slack) faults.push(`${name(parent)} cuts ${Math.round(outside)}px off ${name(el)}`);
      [top, bottom] = [Math.max(top, box.top), Math.min(bottom, box.bottom)];
    }
    return { el, layer, left, right, top, bottom };
  }

  const panels = [...document.querySelectorAll(selector)].filter((el) => el.clientHeight > 1).map(measure);
  if (panels.length < 3) faults.push(`only ${panels.length} panels are visible`);
  panels.forEach((a, i) => {
    for (const b of panels.slice(i + 1)) {
      const overlap = Math.min(Math.min(a.right, b.right) - Math.max(a.left, b.left), Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top));
      if (overlap > slack && a.layer === b.layer && !a.el.contains(b.el)) faults.push(`${name(a.el)} overlaps ${name(b.el)} by ${Math.round(overlap)}px`);
    }
  });
  const root = document.documentElement;
  if (root.scrollWidth > innerWidth) faults.push("the page scrolls sideways");
  if (document.querySelector(".app.fixed") && root.scrollHeight > innerHeight) faults.push("the player is taller than the window");
  return faults;
}

Object.assign(window, { layoutFaults });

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

/**
 * Lists the texts that are clipped or outside the window, and the controls that are smaller than 24 px.
 * @returns {string[]}
 */
function textFaults() {
  /** @type {Set<string>} */
  const faults = new Set();
  const width = document.documentElement.scrollWidth;
  if (width > innerWidth + 1) faults.add(`the page is ${width}px wide`);
  for (const el of document.querySelectorAll(".app *")) {
    if (el.closest("svg, .sr, .stage, [aria-hidden=true], .tokens, .zones")) continue;
    if (!el.checkVisibility({ opacityProperty: true, visibilityProperty: true })) continue;
    const style = getComputedStyle(el), box = el.getBoundingClientRect();
    if (!box.width || !box.height) continue;
    /** @param {string} what */
    const report = (what) => faults.add(`${el.cloneNode().outerHTML.slice(0, 80)} ${what}: ${el.textContent.trim().slice(0, 40)}`);
    const clipping = ["hidden", "clip"];
    const hasText = [...el.childNodes].some((node) => node.nodeType === Node.TEXT_NODE && node.textContent.trim());
    const textBox = hasText && style.display !== "inline" && el.localName !== "select";
    const tooWide = el.scrollWidth > el.clientWidth + 1 && style.textOverflow !== "ellipsis";
    if (tooWide && (textBox || clipping.includes(style.overflowX))) report(`has ${el.scrollWidth}px of content in ${el.clientWidth}px`);
    if (clipping.includes(style.overflowY) && el.scrollHeight > el.clientHeight + 2) report(`clips ${el.scrollHeight}px of height to ${el.clientHeight}px`);
    const outside = box.right > innerWidth + 1 || box.left < -1;
    if (hasText && outside && !el.closest(".rows, .lines, .strip, pre")) report("sticks out of the window");
    const control = el.matches("button, select, input:not([type=range], [type=file]), summary, nav a") && !el.closest("table, .scrub");
    if (control && Math.min(box.width, box.height) < 23.5) report(`is a target of ${Math.round(box.width)}×${Math.round(box.height)}px`);
  }
  return [...faults].slice(0, 12);
}

Object.assign(window, { layoutFaults, textFaults });

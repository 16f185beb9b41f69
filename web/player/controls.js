// The dots and the menu of a figure, and how it reads its host page. See internal/figure/standalone/controls.go.
/* exported focusedIn, followColour, popupMenu, progressDots */
"use strict";

/**
 * Returns the element with the focus in the document or shadow root of a node.
 * @param {Node} node
 */
function focusedIn(node) {
  return /** @type {HTMLElement | null} */ (/** @type {Document} */ (node.getRootNode()).activeElement);
}

/**
 * Puts a figure on the host page's background, in the theme that suits the page's text. An author's theme stays.
 * @param {HTMLElement} root
 * @param {string} colour of the text, in any notation of CSS
 */
function followColour(root, colour) {
  if (root.dataset.theme !== "auto" && !root.dataset.hosted) return;
  const [red, green, blue] = channelsOf(colour), isLight = 0.3 * red + 0.59 * green + 0.11 * blue > 135;
  Object.assign(root.dataset, { hosted: "true", theme: isLight ? "dark" : "light" });
}

/**
 * Returns the red, green and blue of a computed colour. Some browsers falsify the pixels of a canvas for privacy,
 * so only notations such as oklch() use one.
 * @param {string} colour
 */
function channelsOf(colour) {
  const canvas = !colour.startsWith("rgb") && document.createElement("canvas").getContext("2d");
  if (!canvas) return (colour.match(/[\d.]+/g) ?? []).map(Number);
  canvas.fillStyle = colour;
  canvas.fillRect(0, 0, 1, 1);
  return [...canvas.getImageData(0, 0, 1, 1).data];
}

/**
 * Adds a dot for each step after the initial state. If they do not fit, the row shows a count.
 * @param {HTMLElement} row
 * @param {HTMLElement[]} steps
 * @param {(index: number) => void} show
 * @returns {(current: number) => void} A function that fills the dots up to a step.
 */
function progressDots(row, steps, show) {
  const first = steps[0].dataset.step === "0" ? 1 : 0, narrowestDot = 10;
  const dots = steps.slice(first).map((_, i) => Object.assign(document.createElement("i"), { onclick: () => show(first + i) }));
  row.append(...dots);
  new ResizeObserver(() => row.classList.toggle("counted", row.clientWidth < dots.length * narrowestDot)).observe(row);
  return (current) => {
    dots.forEach((dot, i) => dot.classList.toggle("done", first + i <= current));
    row.dataset.count = `${current + 1 - first} / ${dots.length}`;
  };
}

/**
 * Lets a button open a menu. A choice closes it, and so does leaving it.
 * @param {HTMLElement} button
 * @param {HTMLElement} menu
 * @returns {() => void} A function that closes the menu.
 */
function popupMenu(button, menu) {
  const leaving = ["pointerdown", "keyup", "blur"];

  function close() {
    if (menu.contains(focusedIn(menu))) button.focus({ preventScroll: true });
    button.setAttribute("aria-expanded", "false");
    for (const type of leaving) removeEventListener(type, closeIfOutside);
  }

  /** @param {Event} event */
  function closeIfOutside(event) {
    if (!event.composedPath().some((node) => node === menu || node === button)) close();
  }

  button.onclick = () => {
    if (button.getAttribute("aria-expanded") === "true") return close();
    button.setAttribute("aria-expanded", "true");
    for (const type of leaving) addEventListener(type, closeIfOutside);
  };
  menu.addEventListener("click", close, true);
  return close;
}

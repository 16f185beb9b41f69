// Tells when a figure or a code block comes near the window. Until then, the page loads nothing for it.
/* exported NEAR, displayedBox, distanceToWindow, isNear, nearObserver */
"use strict";

/** How far from the window a figure starts to load, px. It is then ready before a reader has scrolled to it. */
const NEAR = 1000;

/**
 * Returns an element, or its closest ancestor that is displayed. A hidden tab or slide would appear in that ancestor.
 * @param {Element} element
 */
function displayedBox(element) {
  let box = element;
  while (box.parentElement && !box.getClientRects().length) box = box.parentElement;
  return box;
}

/** @param {Element} element Returns how far it is above or below the window, px. */
function distanceToWindow(element) {
  const { top, bottom } = displayedBox(element).getBoundingClientRect();
  return Math.max(0, top - innerHeight, -bottom);
}

/** @param {Element} element */
function isNear(element) {
  return distanceToWindow(element) <= NEAR;
}

/** @param {(element: Element) => void} arrived Is called each time that an observed element comes near, or appears. */
function nearObserver(arrived) {
  // Only scrollMargin also looks ahead in a theme that scrolls its column and not the window.
  const margin = "scrollMargin" in IntersectionObserver.prototype ? "scrollMargin" : "rootMargin";
  return new IntersectionObserver((entries) => {
    for (const { target, isIntersecting } of entries) if (isIntersecting) arrived(target);
  }, { [margin]: NEAR + "px" });
}

// Lets blocks.js change the height of a page without moving what the reader looks at.
/* global scrollerOf -- from sequence.js */
/* exported keepPlace, scrollWatcher */
"use strict";

/** How long after its last scroll event a page counts as still, ms. */
const STILL_AFTER = 150;

/**
 * Changes the page at an element. If the reader is below its start, the text in the window stays where it is.
 * @param {Element} element
 * @param {() => void} change
 */
function keepPlace(element, change) {
  const scroller = scrollerOf(element), box = scroller instanceof Element ? scroller : document.scrollingElement;
  const edge = scroller instanceof Element ? scroller.getBoundingClientRect().top : 0;
  const { top, height } = element.getBoundingClientRect(), isAbove = height > 0 && top < edge - 1;
  if (!box || !isAbove) return change();
  const toEnd = () => box.scrollHeight - box.scrollTop, before = toEnd();
  change();
  // A browser with scroll anchoring has made up for it already, and scrollHeight is rounded.
  const moved = toEnd() - before;
  if (Math.abs(moved) > 1) scroller.scrollBy({ top: moved, behavior: "instant" });
}

/**
 * Returns a function that waits until nothing scrolls. A change on the way would make a smooth scroll miss its target.
 * @returns {() => Promise<void>}
 */
function scrollWatcher() {
  let scrolledAt = -Infinity;
  addEventListener("scroll", () => (scrolledAt = performance.now()), { capture: true, passive: true });
  const remaining = () => scrolledAt + STILL_AFTER - performance.now();
  return async () => {
    while (remaining() > 0) await new Promise((resolve) => setTimeout(resolve, remaining()));
  };
}

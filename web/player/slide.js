// Keeps a figure on a slide from holding the keyboard. Slidev ignores its keys while a control has the focus, so one
// click on a figure would disable the presenter's clicker. Someone who has tabbed into the figure keeps the focus.
/* exported releaseFocusAfterClicks */
"use strict";

/** @param {ShadowRoot} shadow of a figure */
function releaseFocusAfterClicks(shadow) {
  function release() {
    const focused = shadow.activeElement;
    if (!(focused instanceof HTMLElement) || focused.matches("input:not([type=range])")) return; // the presenter is typing
    focused.blur();
    if (focused instanceof HTMLIFrameElement) window.focus();
  }

  /** @param {Event} event A click that a key has made counts no presses. */
  const afterClick = (event) => void (/** @type {MouseEvent} */ (event).detail > 0 && setTimeout(release));
  shadow.addEventListener("click", afterClick);
  // The figure moves the focus itself when a result arrives.
  shadow.addEventListener("focusin", ({ target }) => {
    if (target instanceof Element && target.matches(":not(input, :focus-visible)")) setTimeout(release);
  });
  shadow.addEventListener("load", ({ target }) => {
    if (target instanceof HTMLIFrameElement) target.contentDocument?.addEventListener("click", afterClick, true);
  }, true);
}

// The part of Page.Settle and Page.Click that runs in the page. It loads before meter.js, so the
// frames that it requests are not counted as the page's.
(() => {
  "use strict";
  const requestFrame = window.requestAnimationFrame.bind(window);

  /** Waits for two frames, between which resize observers run. A hidden page gets no frames. */
  async function twoFrames() {
    if (!document.hidden) await new Promise((done) => requestFrame(() => requestFrame(done)));
  }

  /**
   * Waits until the apps in the page and in its same-origin iframes have rendered their input.
   * @returns {Promise<string>} a value that changes whenever an app handles a message
   */
  async function rendered() {
    const iframes = [...document.querySelectorAll("iframe")].map((el) => el.contentDocument?.defaultView);
    return String(await Promise.all([window, ...iframes].map((view) => view?.informerscope?.settled?.())));
  }

  /**
   * Chromium still lists a finished transition if its element is inside a closed details element.
   * @param {Animation} animation
   * @returns {boolean}
   */
  function isUnfinishedTransition(animation) {
    return animation instanceof CSSTransition && animation.playState !== "finished";
  }

  /** Waits until nothing renders, resizes, moves or changes colour. */
  async function settle() {
    let before = await rendered();
    for (;;) {
      await document.fonts.ready;
      await twoFrames();
      const now = await rendered();
      const moving = window.meter.pending > 0 || document.getAnimations().some(isUnfinishedTransition);
      if (now === before && (document.hidden || !moving)) return true;
      before = now;
    }
  }

  /** @type {{selector: string, missed: boolean, landed: boolean} | null} */
  let click = null;

  /**
   * Prepares a click on the first visible element that matches selector.
   * @param {string} selector
   * @returns {Promise<{x: number, y: number} | {obstacle: string}>}
   */
  async function aim(selector) {
    await rendered();
    const el = [...document.querySelectorAll(selector)].find((el) => el.checkVisibility({ visibilityProperty: true }));
    if (!el) return { obstacle: "it is not visible" };
    if (el.matches(":disabled")) return { obstacle: "it is disabled" };
    let top = null;
    for (const block of ["nearest", "center"]) { // A sticky bar can cover the edge of the window.
      el.scrollIntoView({ block });
      const box = el.getBoundingClientRect();
      const point = { x: box.x + box.width / 2, y: box.y + box.height / 2 };
      top = document.elementFromPoint(point.x, point.y);
      if (!el.contains(top)) continue;
      click = { selector, missed: false, landed: false };
      return point;
    }
    return { obstacle: top ? `it is covered by ${top.cloneNode().outerHTML}` : "it is outside the window" };
  }

  // If the element moves away after aim, the click must not reach what took its place.
  for (const type of ["pointerdown", "mousedown", "pointerup", "mouseup", "click"]) {
    addEventListener(type, (event) => {
      if (!click || click.landed || !event.isTrusted) return;
      click.missed ||= !event.target.closest(click.selector);
      if (click.missed) {
        event.preventDefault();
        event.stopImmediatePropagation();
      } else if (type === "click") {
        click.landed = true;
      }
    }, true);
  }

  /** Ends the click that aim prepared, and reports whether it has to be repeated. */
  function missed() {
    const last = click;
    click = null;
    return last !== null && !last.landed;
  }

  window.actions = { twoFrames, rendered, settle, aim, missed };
})();

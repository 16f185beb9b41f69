// Writes the URL's fragment for the whole app. A browser can refuse a history write: it throws or ignores the
// call if the rate is too high, and an iframe shares that limit with its host page. The app therefore
// reads the fragment from here, and the address bar catches up when it can.
(() => {
  "use strict";

  // WebKit has the lowest limit: 100 writes in 10 s, or in 30 s in older versions. The app makes
  // up to BURST writes at once, and then one every INTERVAL ms.
  const BURST = 30, INTERVAL = 500;
  // A refused write is repeated for longer than any browser's rate limit lasts, and then only after user input.
  const RETRY_DELAY = 1000, MAX_RETRIES = 35;

  /** @type {{ hash: string, push: boolean } | null} What the address bar does not show yet. */
  let pending = null;
  let allowance = BURST, countedAt = performance.now(), retries = 0, timer = 0;

  /**
   * Returns the page's URL with another fragment. It is absolute, because the base URL can be the host page's.
   * @param {string} hash
   */
  const withHash = (hash) => Object.assign(new URL(location.href), { hash });

  /** Returns how many ms the next write must wait. */
  function delay() {
    const now = performance.now();
    allowance = Math.min(BURST, allowance + (now - countedAt) / INTERVAL);
    countedAt = now;
    return Math.max(0, 1 - allowance) * INTERVAL;
  }

  /** Tries to write the pending fragment now. */
  function flush() {
    clearTimeout(timer);
    if (!pending) return;
    allowance = Math.max(0, allowance - 1);
    try {
      if (pending.push) history.pushState(null, "", withHash(pending.hash).href);
      else history.replaceState(history.state, "", withHash(pending.hash).href);
    } catch { /* The check below also finds a write that was ignored. */ }
    if (location.hash === pending.hash) pending = null;
    else if (retries++ < MAX_RETRIES) timer = setTimeout(flush, RETRY_DELAY);
  }

  /**
   * Changes the fragment of the current history entry. It raises no event.
   * @param {string} hash
   */
  function replace(hash) {
    pending = { hash: withHash(hash).hash, push: pending?.push ?? false };
    retries = 0;
    clearTimeout(timer);
    const wait = delay();
    if (wait > 0) timer = setTimeout(flush, wait);
    else flush();
  }

  /**
   * Adds a history entry. It raises no event.
   * @param {string} hash
   */
  function push(hash) {
    flush(); // Back returns to the latest step.
    pending = { hash: withHash(hash).hash, push: true };
    retries = 0;
    flush();
  }

  // The user is about to follow a link, copy the URL or leave.
  addEventListener("click", ({ target }) => target instanceof Element && target.closest("a[href]") && flush(), true);
  addEventListener("blur", flush);

  // The browser has gone to another fragment, which wins over the pending one.
  addEventListener("popstate", ({ isTrusted }) => {
    if (!isTrusted || !pending) return;
    pending = null;
    clearTimeout(timer);
    dispatchEvent(new HashChangeEvent("hashchange")); // The browser raises none if its own fragment is unchanged.
  }, true);

  Object.assign(window, {
    informerscopeAddress: {
      /** Returns what location.hash would be if the browser had accepted every write. */
      hash: () => pending?.hash ?? location.hash,
      replace, push,
    },
  });
})();

// Answers a figure in a post that has opened the app in an iframe: it reports how the app starts, and passes on the
// calls of "Try it". web/player/app.js is the other side. Published figures talk to hosted apps of later releases,
// so add messages but do not change them.
(() => {
  "use strict";

  const { informerscope: boot } = /** @type {any} */ (window), link = new URLSearchParams(location.hash.slice(1));
  if (parent === window || !link.has("embed")) return;

  /** @type {MessagePort | undefined} */
  let figure;
  /** @type {{progress?: number, ready?: boolean, failed?: string}} */
  let state = { progress: 0 };
  let isBlocked = false;

  /** @param {typeof state} next */
  function report(next) {
    state = next;
    figure?.postMessage(state);
  }

  // A request that a policy has blocked fails like a broken connection.
  document.addEventListener("securitypolicyviolation", ({ effectiveDirective, disposition }) => {
    isBlocked ||= disposition === "enforce" && effectiveDirective === "connect-src";
  });
  boot.onProgress = (/** @type {number} */ progress) => report({ progress });
  boot.onFailure = (/** @type {string} */ cause) => setTimeout(() => report({ failed: isBlocked ? "policy" : cause }));
  boot.up.then(() => report({ ready: true }));

  /** @type {Promise<void> | undefined} */
  let textsLoaded;

  /** Loads the texts that a code block can need, for the worker and for this page's program, which draws for print. */
  async function loadTexts() {
    const read = async (/** @type {string} */ file) => {
      const response = await fetch(boot.web + file);
      if (!response.ok) throw new Error(`${file}: ${response.status}`);
      return response.text();
    };
    const [translations, listings] = await Promise.all([read("dist/translations.txt"), read("dist/listings.txt")]);
    boot.loadTexts(translations, listings);
    boot.packedText = (/** @type {"translations" | "listings"} */ name) => ({ translations, listings })[name];
  }

  /** @param {string} request Draws a code block. It returns nothing if it fails. */
  async function draw(request) {
    try {
      await (textsLoaded ??= loadTexts());
      // This iframe shares the thread of the post, which a drawing would block for seconds.
      const outcome = await boot.programs.drawer.draw("block", request);
      return outcome.kind === "no-worker" ? boot.drawBlock(request) : outcome.figure;
    } catch (error) {
      return console.error(error);
    }
  }

  addEventListener("message", ({ source, data, ports }) => {
    if (source !== parent || data !== "informerscope-figure/1" || ports.length !== 1) return;
    [figure] = ports;
    document.documentElement.dataset.inPost = "";
    figure.onmessage = async ({ data: { id, kind, request } }) => {
      const response = kind === "draw" ? await draw(String(request)) : boot.continueFigure?.(String(request));
      figure?.postMessage({ id, response });
    };
    report(state);
  });
})();

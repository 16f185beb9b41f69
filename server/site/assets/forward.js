// Sends a link such as SITE/#s=1.2 to the web app at SITE/v1/. `informerscope serve` has the app
// at its root, and its links must also work on a published site.
(() => {
  "use strict";
  const script = /** @type {HTMLScriptElement} */ (document.currentScript);
  const app = new URL("../v1/", script.src).href;

  function forward() {
    const { hash } = location;
    if (hash.includes("=") || hash === "#embed") { // anything else is an anchor on this page
      const addLang = script.dataset.lang && !/[#&]lang=/.test(hash);
      location.replace(app + hash + (addLang ? "&lang=" + script.dataset.lang : ""));
    } else if (script.dataset.default) {
      location.replace(script.dataset.default);
    }
  }
  forward();
  addEventListener("hashchange", forward);
})();

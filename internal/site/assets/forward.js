// Sends a link such as SITE/#s=1.2 to the web app at SITE/v1/. `informerscope serve` has the app
// at its root, and its links must also work on a published site.
(() => {
  "use strict";
  const script = /** @type {HTMLScriptElement} */ (document.currentScript);
  const app = new URL("../v1/", script.src).href;

  function forward() {
    const { hash, search } = location;
    // Some tools percent-encode the hash or turn it into a query; the app repairs both.
    if (/=|%3D|^#embed$/i.test(hash) || /[?&](s|p|src|iq|z|ex)=/.test(search)) {
      const addLang = script.dataset.lang && hash.includes("=") && !/\blang=/.test(hash);
      location.replace(app + search + hash + (addLang ? "&lang=" + script.dataset.lang : ""));
    } else if (script.dataset.default) {
      location.replace(script.dataset.default);
    }
  }
  forward();
  addEventListener("hashchange", forward);
})();

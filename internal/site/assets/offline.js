// Registers the site's service worker and tells it what this page used. Embeds register nothing.
(() => {
  "use strict";
  if (window !== window.top || !window.isSecureContext || /[#&]embed(&|$)/.test(location.hash)) return;
  if (window.origin === "null" || !navigator.serviceWorker) return; // in a sandbox, even reading the property throws
  const worker = new URL("../sw.js", document.currentScript.src).href, scope = new URL(".", worker);
  const loaded = new Promise((done) => addEventListener("load", done));

  async function register() {
    await loaded;
    await Promise.race([window.informerscope?.up, window.informerscope?.diagnosis]); // do not compete with the app's download
    const existing = await navigator.serviceWorker.getRegistration(scope.href);
    if (existing?.scope === scope.href) {
      const script = (existing.active ?? existing.waiting ?? existing.installing)?.scriptURL;
      if (script && script !== worker) throw new Error("the site has its own service worker");
    }
    if (await isDeleted()) return remove(existing);
    const policy = window.trustedTypes?.createPolicy("informerscope-offline", { createScriptURL: () => worker });
    return navigator.serviceWorker.register(policy ? policy.createScriptURL("") : worker);
  }

  // isDeleted has the same rule as sw.js. The workers of older releases do not remove themselves.
  async function isDeleted() {
    const response = await fetch(worker, { method: "HEAD", cache: "no-store" }).catch(() => null);
    const isPage = response?.status === 200 && !response.redirected && /html/.test(response.headers.get("Content-Type"));
    return isPage || [403, 404, 410].includes(response?.status);
  }

  async function remove(registration) {
    if (registration?.scope === scope.href) await registration.unregister();
    for (const name of await caches.keys()) if (name.startsWith("informerscope " + scope.pathname + " ")) await caches.delete(name);
  }

  const registered = register().catch((err) => console.info("informerscope: offline use is not available: " + err));

  // send also reaches a newer worker that has not taken over yet.
  async function send(message) {
    const r = await registered;
    if (!r) return;
    for (const w of [r.installing, r.waiting, r.active]) w?.postMessage(message);
    r.addEventListener("updatefound", () => r.installing?.postMessage(message));
  }

  // The first page of a visit loads before the worker can see its requests.
  if (!navigator.serviceWorker.controller) {
    const visited = () => send({ visited: [location.href, ...performance.getEntriesByType("resource").map((e) => e.name)] });
    navigator.serviceWorker.addEventListener("controllerchange", () => {
      visited();
      // The worker does not see the requests that are still running either.
      const controlled = performance.now();
      new PerformanceObserver((ended) => ended.getEntries().some((e) => e.startTime <= controlled) && visited()).observe({ type: "resource" });
    }, { once: true });
    registered.then(visited);
  }

  // The app runs either in this page or in the web component of a lesson page.
  // On a page of the manual, window.informerscope can be a heading with that id.
  function cacheApp(app) {
    if (app?.servesCalls) return; // its program cannot show the app
    app?.up?.then(() => send({ binary: app.wasm }));
    app?.diagnosis?.then((binary) => send({ binary }));
  }
  cacheApp(window.informerscope);
  addEventListener("ready", (e) => cacheApp(e.target.client?.frame.contentDocument?.defaultView.informerscope));
})();

// Starts the script of the app's copy beside the figures of posts, and tells the app where its files are. See
// internal/site/postapp.
(() => {
  "use strict";

  const script = /** @type {HTMLScriptElement} */ (document.currentScript), prefix = script.src.replace(/\.js(\?.*)?$/, "-");
  const GZIP = 0x1f; // the first byte of such a file
  const plainFetch = window.fetch.bind(window);

  /**
   * The figure's own function downloads a file once for all iframes of the page, whatever the host's cache headers are.
   * @type {((url: string) => Promise<Response>) | undefined}
   */
  const fetchInPost = /** @type {any} */ (frameElement)?.fetchOnce;

  /** @param {string} url */
  async function fetchOnce(url) {
    if (!fetchInPost) return plainFetch(url);
    const { ok, status, headers, body } = await fetchInPost(url);
    if (!ok || !body) return new Response(null, { status });
    // WebKit cannot decompress a stream of another window, so this window makes its own.
    const reader = body.getReader();
    const copy = new ReadableStream({
      async pull(out) {
        const { done, value } = await reader.read();
        if (done) out.close();
        else out.enqueue(new Uint8Array(value));
      },
    });
    return new Response(copy, { headers: Object.fromEntries(/** @type {any} */ (headers)) });
  }

  window.fetch = async (url, options) => {
    if (!String(url).startsWith("web/dist/")) return plainFetch(url, options);
    const response = await fetchOnce(prefix + String(url).split("/").pop() + ".gz");
    // download.js decompresses the program itself, so that it can show the progress.
    if (!response.ok || String(url).endsWith(".wasm")) return response;
    // Some servers send a .gz file with Content-Encoding, and the browser has then decompressed it.
    const content = await response.blob(), [first] = new Uint8Array(await content.slice(0, 1).arrayBuffer());
    return new Response(first === GZIP ? content.stream().pipeThrough(new DecompressionStream("gzip")) : content);
  };
})();

// Downloads a WebAssembly binary. If the server does not compress NAME.wasm, this
// script fetches NAME.wasm.gz, which is a quarter of the size, and decompresses it in the browser.
// A static site splits a binary that is too large for some hosts. This script then joins the parts.
(() => {
  "use strict";

  // The approximate uncompressed size in bytes. It scales the progress bar if no header has the size.
  const ESTIMATED_SIZE = 19e6;
  // No binary is larger than this when it is compressed, or smaller when it is not.
  const MAX_COMPRESSED = 7e6;
  // How long to wait for the response to the HEAD request, in milliseconds.
  const HEAD_TIMEOUT = 3000;
  // The first byte of a gzip file and of a WebAssembly binary or a part.
  const GZIP = 0x1f, WASM = 0x00;

  // By default, "informerscope site" writes the binaries and the data in dist only as .gz files.
  const onlyGzip = !!document.querySelector("meta[name=informerscope-files][content=gzip]");
  const DATA = /(^|\/)web-[0-9a-f]+\/dist\/.*\.(txt|json)$/;
  if (onlyGzip) {
    const plainFetch = window.fetch.bind(window);
    window.fetch = async (url, options) => {
      if (!DATA.test(String(url))) return plainFetch(url, options);
      const response = await plainFetch(url + ".gz", options);
      if (!response.ok) return response;
      const content = await response.blob(), [first] = new Uint8Array(await content.slice(0, 1).arrayBuffer());
      return new Response(first === GZIP ? content.stream().pipeThrough(new DecompressionStream("gzip")) : content);
    };
  }

  /** @typedef {{ name: string, size: number, adler: number }} Part See internal/site/parts.go. */
  /** @typedef {(fraction: number) => void} Progress */

  /** @type {Record<string, Part[] | undefined>} The parts of each binary that is split, by its file name. */
  const PARTS = JSON.parse(document.querySelector("meta[name=informerscope-parts]")?.getAttribute("content") ?? "{}");

  /**
   * Reports whether the server sends the file uncompressed. The size counts too, because a sandboxed
   * iframe cannot read Content-Encoding.
   * @param {string} url
   */
  async function sentUncompressed(url) {
    try {
      const { ok, headers } = await fetch(url, { method: "HEAD", signal: AbortSignal.timeout(HEAD_TIMEOUT) });
      return ok && !headers.has("Content-Encoding") && Number(headers.get("Content-Length")) > MAX_COMPRESSED;
    } catch {
      return false;
    }
  }

  /**
   * Fetches one file. It returns the uncompressed content as a stream, and a function that reports whether the
   * server has sent the whole response.
   * @param {string} url
   * @param {number} size The approximate uncompressed size in bytes.
   * @param {Progress} onProgress
   * @param {AbortSignal} [signal]
   */
  async function open(url, size, onProgress, signal) {
    const { ok, status, headers, body } = await fetch(url, { priority: "low", signal });
    if (!ok || !body) throw Object.assign(new Error(`HTTP ${status} for ${url}`), { status });

    // Some servers send a .gz file with Content-Encoding, and some answer for a missing file with an
    // HTML page, so the first byte decides what the content is.
    const [sample, content] = body.tee();
    const reader = sample.getReader();
    const first = (await reader.read()).value?.[0];
    reader.cancel().catch(() => {}); // A failure also reaches the reader of content.
    if (first !== GZIP && first !== WASM) throw Object.assign(new Error(`${url} is not WebAssembly`), { status: 404 });

    const total = Number(headers.get("X-Unpacked-Length")) ||
      (headers.has("Content-Encoding") ? 0 : Number(headers.get("Content-Length"))) || size;
    let received = 0, ended = false;
    let stream = content.pipeThrough(new TransformStream({
      transform(chunk, out) {
        received += chunk.byteLength;
        onProgress(Math.min(received / total, 1));
        out.enqueue(chunk);
      },
      flush() {
        ended = true;
      },
    }));
    if (first === GZIP) stream = stream.pipeThrough(new DecompressionStream("gzip"));
    return { url, content: stream, arrived: () => ended };
  }

  /**
   * Returns the Adler-32 checksum. Web Crypto's hashes are not available without HTTPS.
   * @param {Uint8Array} bytes
   */
  function adler32(bytes) {
    const MODULUS = 65521, RUN = 2048; // Within a run, the sums stay small integers.
    let low = 1, high = 0;
    for (let at = 0; at < bytes.length;) {
      for (const end = Math.min(at + RUN, bytes.length); at < end; at++) {
        low += bytes[at];
        high += low;
      }
      low %= MODULUS;
      high %= MODULUS;
    }
    return high * 0x10000 + low;
  }

  /**
   * Fetches one part, verifies it, and returns its range of the binary.
   * @param {string} url
   * @param {Part} part
   * @param {Progress} onProgress
   * @param {AbortSignal} [signal]
   */
  async function readPart(url, part, onProgress, signal) {
    const { content } = await open(url, part.size, onProgress, signal);
    // A broken connection and invalid gzip data cause the same error here.
    const bytes = new Uint8Array(await new Response(content).arrayBuffer().catch(() => new ArrayBuffer(0)));
    signal?.throwIfAborted();
    if (bytes.length !== part.size || adler32(bytes) !== part.adler) throw Object.assign(new Error(url), { damaged: true });
    return { url, content: bytes.subarray(1) };
  }

  /**
   * Returns the suffixes of the copies of a file that may exist, the preferred one first.
   * @param {string} url
   * @param {boolean} inline
   */
  async function copiesOf(url, inline) {
    if (onlyGzip) return [".gz"];
    if (inline || typeof DecompressionStream !== "function") return [""];
    return (await sentUncompressed(url)) ? [".gz", ""] : ["", ".gz"];
  }

  /**
   * Reads the preferred copy of a file. If that is unavailable, it tries the other one, because the
   * offline cache holds only one of them. If both fail, it throws the first error.
   * @template T
   * @param {string[]} copies The result of copiesOf.
   * @param {(suffix: string) => Promise<T>} read
   */
  function readEither([preferred, other], read) {
    return read(preferred).catch((error) => {
      const serverIsFailing = error.status >= 500;
      if (other === undefined || serverIsFailing) throw error;
      return read(other).catch(() => Promise.reject(error));
    });
  }

  /**
   * Fetches all parts in parallel and joins them. The compiler gets them only after they are verified,
   * so that an error names the damaged file.
   * @param {string} folder
   * @param {Part[]} parts
   * @param {string[]} copies
   * @param {Progress} onProgress
   * @param {AbortSignal} [signal]
   */
  async function join(folder, parts, copies, onProgress, signal) {
    const fractions = parts.map(() => 0);
    const files = await Promise.all(parts.map((part, i) => {
      /** @type {Progress} */
      const report = (fraction) => {
        fractions[i] = fraction;
        onProgress(fractions.reduce((sum, f) => sum + f) / parts.length);
      };
      return readEither(copies, (suffix) => readPart(folder + part.name + suffix, part, report, signal));
    }));
    const content = new ReadableStream({
      start(out) {
        for (const file of files) out.enqueue(file.content);
        out.close();
      },
    });
    return { url: files[0].url, content, arrived: () => true };
  }

  /**
   * Downloads a binary. It returns a response for streaming compilation, and
   * the URL of the file or of its first part. If reading or compiling the response fails, pass the error
   * to rethrow, which adds the file's name and whether the file is damaged.
   * @param {object} options
   * @param {string} options.url The URL of the binary.
   * @param {boolean} options.inline Whether the document contains the file, as single.html does.
   * @param {Promise<unknown>} options.after The download starts when this promise resolves.
   * @param {Progress} options.onProgress
   * @param {AbortSignal} [options.signal]
   */
  async function download({ url, inline, after, onProgress, signal }) {
    const folder = url.replace(/[^/]*$/, ""), parts = PARTS[url.slice(folder.length)];
    const copies = await copiesOf(parts ? folder + parts[0].name : url, inline);
    await after;
    const file = parts ? await join(folder, parts, copies, onProgress, signal) :
      await readEither(copies, (suffix) => open(url + suffix, ESTIMATED_SIZE, onProgress, signal));
    const response = new Response(file.content, { headers: { "Content-Type": "application/wasm" } });
    /** @type {(error: Error) => never} */
    const rethrow = (error) => {
      // A broken connection and a truncated gzip file cause the same error, but only the file arrives whole.
      throw Object.assign(error, { file: file.url, damaged: error instanceof TypeError && file.arrived() });
    };
    return { url: file.url, response, rethrow };
  }

  Object.assign(window, { informerscopeDownload: download });
})();

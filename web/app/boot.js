// What the page does before its program is there: a first picture, a progress bar,
// and words when something fails. Every script is a file, so that the
// Content-Security-Policy needs no exception.
(() => {
  "use strict";
  const t0 = performance.now();
  // This file's own folder, "web/" or, on a site, "web-" with the sum of all that is in it.
  // An inline script has no folder, and neither has the copy beside a post. Both answer for "web/" themselves.
  const WEB = (document.currentScript.getAttribute("src") ?? "").replace(/(app\/)?[^/]*$/, "") || "web/";
  const PROGRAM = WEB + "dist/app.wasm", CALLS_PROGRAM = WEB + "dist/figure.wasm", STILLS = WEB + "dist/stills/";

  // The one page that holds everything, for a stick, carries its files as text: packed, in base64.
  const single = "single" in document.currentScript.dataset;
  const report = document.currentScript.dataset.single === "report";
  const onlyCalls = document.currentScript.dataset.single === "calls"; // see internal/site/postapp
  if (single) {
    const far = window.fetch;
    // Uint8Array.from with a callback is many times slower on a program of several megabytes.
    const fromBase64 = (/** @type {string} */ text) => {
      const binary = atob(text), bytes = new Uint8Array(binary.length);
      for (let i = 0; i < bytes.length; i++) bytes[i] = binary.charCodeAt(i);
      return bytes;
    };
    const parsed = new Promise((done) => document.addEventListener("DOMContentLoaded", done, { once: true }));
    window.fetch = async (url, how) => {
      await parsed;
      const file = document.querySelector('script[data-file="' + CSS.escape(String(url)) + '"]');
      if (!file) return far.call(window, url, how);
      const bytes = fromBase64(file.textContent);
      return new Response(new Blob([bytes]).stream().pipeThrough(new DecompressionStream("gzip")));
    };
    // A link cannot reach a file inside this document, so its first click replaces the URL.
    document.addEventListener("click", async (event) => {
      const link = /** @type {Element} */ (event.target).closest?.(`a[download][href^="${WEB}"]`);
      if (!(link instanceof HTMLAnchorElement)) return;
      event.preventDefault();
      link.href = URL.createObjectURL(await (await fetch(link.getAttribute("href"))).blob());
      link.click();
    });
  }

  const address = window.informerscopeAddress, storage = window.informerscopeStorage;

  // People type "%" in links without escaping it. One that begins no escape stays a percent sign.
  // These listeners are the first, so both programs read the corrected URL.
  function readable() {
    try {
      decodeURIComponent(address.hash());
    } catch {
      const fixed = address.hash().replace(/%(?![0-9A-Fa-f]{2})/g, "%25");
      let hash = fixed;
      try { decodeURIComponent(fixed); } catch { hash = address.hash().replace(/%/g, "%25"); }
      address.replace(hash);
    }
  }
  readable();
  addEventListener("popstate", readable, true);
  addEventListener("hashchange", readable, true);

  // A token leaves the address bar, the history and whatever copies the link; so does what a class is
  // joined by. It is this tab's, and is there when the page is loaded again.
  const hash = new URLSearchParams(address.hash().slice(1));
  function pocket(given) {
    const secret = ["token", "class", "lead"].filter((name) => given.has(name));
    if (!secret.length) return false;
    if (given.has("class")) storage.tab.set("informerscope.lead", ""); // of another class
    if (given.has("lead")) storage.tab.set("informerscope.token", ""); // of the server before it restarted
    for (const name of secret) storage.tab.set("informerscope." + name, given.get(name));
    address.replace(address.hash().slice(1).split("&").filter((p) => !/^(token|class|lead)(=|$)/.test(p)).join("&"));
    return true;
  }
  pocket(hash);
  // The running app must not open such a link: a presenter would lose their place, and take the class along.
  let reloads = false;
  for (const name of ["popstate", "hashchange"]) {
    addEventListener(name, (event) => {
      if (pocket(new URLSearchParams(address.hash().slice(1)))) {
        reloads = true;
        location.reload();
      }
      if (reloads) event.stopImmediatePropagation();
    }, true);
  }

  const root = document.documentElement;
  const theme = hash.get("theme");
  if (theme && theme !== "auto") root.dataset.theme = theme;
  else if (matchMedia("(prefers-contrast: more)").matches) root.dataset.theme = "hc";
  const lang = hash.get("lang");
  if (lang && lang !== "auto") root.lang = lang;
  const embed = hash.has("embed") && !["0", "false"].includes(hash.get("embed"));
  if (embed) root.dataset.embed = "";
  const servesCalls = embed && parent !== window && hash.get("p") === "calls"; // in the hidden iframe of a post
  const preferred = storage.local.get("informerscope.lang") || navigator.language;
  const zh = lang && lang !== "auto" ? lang.startsWith("zh") : /^zh/i.test(preferred);

  const times = (window.informerscope = { t0, web: WEB, servesCalls, still: 0, fetched: 0, running: 0 });

  let downloaded;
  times.diagnosis = new Promise((done) => { downloaded = done; }); // the file that a site keeps for offline use

  // A diagnosis page does without the lessons program, unless the tab attends a class.
  const programs = (times.programs = window.informerscopePrograms({
    web: WEB, single, report, explain, uncover, downloaded, lessons: startLessons, running: () => times.lessons,
    shown() {
      times.running ||= performance.now();
      const boot = document.getElementById("boot");
      boot?.querySelector("h1")?.remove();
      if (report) boot?.remove();
      else if (boot && !started) boot.hidden = true;
    },
  }));
  const lessonsFirst = !programs.onDiagnosis() || !report && storage.tab.get("informerscope.class") !== "";
  const safe = (s) => (/^[A-Za-z0-9_-]+$/.test(s) ? s : "");

  // Resolved once the first picture is on the screen, or there is none to wait for.
  let shown = Promise.resolve(), look;
  const looked = new Promise((done) => { look = done; });

  // pictured resolves then too, or after ms milliseconds.
  const pictured = (ms) => Promise.race([looked.then(() => shown), new Promise((done) => setTimeout(done, ms))]);

  // The first picture of what the address names: the still of its step with what is said there, the
  // card of "Start here", the picture of an empty playground, the lessons of the course.
  const number = /^(S\d+|\d+\.\d+)$/i;
  const read = (file) => fetch(STILLS + file).then((r) => (r.ok ? r.json() : null)).catch(() => null);
  const own = (o) => (o ? o[zh ? "zh" : "en"] : null) || [];

  function nextPaint() {
    times.still = performance.now();
    return new Promise((done) => requestAnimationFrame(() => setTimeout(done)));
  }

  // painted resolves once the image is on the screen or has failed to load.
  const painted = (img) => img.decode().then(nextPaint, () => {});

  function paint(box, file) {
    const img = new Image();
    img.alt = "";
    img.onerror = () => img.remove();
    img.src = STILLS + file;
    box.append(img);
    return painted(img);
  }

  const language = zh ? "zh" : "en";
  const isBrought = (link) => link.has("src") || link.has("iq"); // has no picture yet
  /** @param {URLSearchParams} link The pre-rendered pictures have only a scenario's own choice of graph or sequence. */
  const switchesView = (link) => ["sequence", "graph"].includes(link.get("view") ?? "");
  function impliedPage(link) {
    if (link.has("s") || isBrought(link)) return "lesson";
    return link.has("z") || link.has("ex") ? "play" : "home";
  }
  function pageOf(link) {
    if (programs.onDiagnosis()) return "diagnosis";
    const named = link.get("p") || impliedPage(link);
    return named === "home" && Number(link.get("step")) > 0 ? "start" : named;
  }
  const page = pageOf(hash);

  async function readLesson(link) {
    const s = link.get("s") || "three-adds-one-job";
    const id = number.test(s) ? (await read("first.json"))?.lessons[s.toUpperCase()] : safe(s);
    const frame = matchMedia("(max-width: 559px) and (min-height: 440px)").matches ? "phone" : "embed";
    return id && { id, data: await read(`${id}/${embed ? frame : "page"}.${language}.json`) };
  }

  // readPreview resolves to the pre-rendered content of a link's page, if it has any.
  async function readPreview(link) {
    if (single || switchesView(link)) return null;
    switch (pageOf(link)) {
      case "lesson": return isBrought(link) ? null : readLesson(link);
      case "start": return read("start." + language + ".json");
      case "home": return read(window.InformerscopeHomePreview.file(link, language));
    }
  }
  const prerendered = readPreview(hash); // at once, while the style sheets are still loading

  let preview, mounted = false;
  function lesson(box, link, { id, data }) {
    // A sandboxed iframe can show an image even if the server does not let it read the steps.
    if (!data) return paint(box, id + "/" + (Number(link.get("step")) || 0) + ".svg");
    preview = window.informerscopePreview({ box, lesson: data, folder: STILLS + id + "/", link, embed });
    return painted(preview.image);
  }

  function startHere(box, link, data) {
    preview = window.informerscopeStartPreview({ box, data, link });
    return nextPaint();
  }

  function home(box, link, recording) {
    function closed() {
      times.home = null;
      if (mounted) document.getElementById("boot")?.remove();
    }
    times.home = new window.InformerscopeHomePreview({ box, recording, link, embed, closed, read: () => readPreview(link) });
    return nextPaint();
  }

  async function course(box) {
    const list = document.createElement("ol");
    for (const [n, title] of own((await read("first.json"))?.course)) {
      const li = document.createElement("li"), b = document.createElement("b");
      b.textContent = n;
      li.append(b, " " + title);
      list.append(li);
    }
    if (list.firstChild) box.replaceChildren(list);
  }

  async function still(box, link, content) {
    const name = (box.dataset.page = pageOf(link));
    switch (name) {
      case "diagnosis": return box.remove();
      case "course": return course(box);
      case "play": return single || switchesView(link) || paint(box, "play.svg");
      case "tour": return single || paint(box, `tour/${safe(link.get("step") || (link.has("embed") ? "queue" : "informer"))}.${innerWidth < 600 ? "tall" : "medium"}.${language}.svg`);
    }
    const data = await content;
    if (data && box.isConnected) return { lesson, home, start: startHere }[name](box, link, data);
  }
  const noPreview = (err) => console.warn("informerscope: no preview: " + err); // the app starts without it

  // The home page has links. Until the app runs, each opens the preview of its page.
  function followLinks(emptyBox) {
    addEventListener("hashchange", () => {
      if (mounted) return;
      times.home?.close();
      preview?.close();
      preview = null;
      for (const old of document.querySelectorAll("#boot-still, #boot-said, #boot-controls")) old.remove();
      const box = emptyBox.cloneNode(), link = new URLSearchParams(address.hash().slice(1));
      document.getElementById("boot-error").before(box);
      still(box, link, readPreview(link)).catch(noPreview);
    });
  }
  const watch = new MutationObserver(() => {
    const box = document.getElementById("boot-still");
    if (!box) return;
    watch.disconnect();
    if (embed && parent !== window) window.informerscopeOfferToEnlarge(language);
    if (page === "home" && !single) followLinks(box.cloneNode());
    shown = still(box, hash, prerendered).catch(noPreview);
    look();
  });
  watch.observe(root, { childList: true, subtree: true });

  // The program comes right behind the still, or at once when there is none: compiling it
  // keeps both cores of a small machine busy.
  let program = null;
  function download() {
    if (typeof WebAssembly !== "object") return;
    const get = (url) => window.informerscopeDownload({ url, inline: single, after: pictured(150), onProgress: (part) => progress(part * 0.9) });
    if (onlyCalls) program = get(CALLS_PROGRAM);
    // A site for embeds and the offline cache lack the smaller program, and the whole one can answer calls too.
    else if (servesCalls && !single) program = get(CALLS_PROGRAM).catch(() => get(PROGRAM));
    else program = get(PROGRAM);
    program.catch(() => {}); // start() tells
  }
  if (lessonsFirst) download();

  // The texts that this page needs at once come beside the binary. The app requests the others when it needs them.
  times.bundles = {};
  const bundles = Promise.all([
    lessonsFirst && (zh || page === "edit") && "dist/translations.txt",
    (page === "lesson" || page === "play") && (!embed || hash.has("code")) && "dist/source.txt",
  ].filter(Boolean).map((file) => pictured(150).then(() => fetch(WEB + file))
    .then(async (r) => { if (r.ok) times.bundles[file] = await r.text(); }).catch(() => {})));

  // Texts of links: packed with deflate, in base64 for addresses, as URL-safe as the rest of a hash.
  const piped = (bytes, through) => new Response(new Blob([bytes]).stream().pipeThrough(through));
  const MOST = 1 << 20; // of a scenario's text, once unpacked
  // Of one that is cut off or was changed, the error has with it what could be read.
  times.unpack = async (text) => {
    const changed = text.search(/[^\w+/=-]/), parts = [];
    let whole = changed < 0 ? text : text.slice(0, changed);
    if (whole.length % 4 === 1) whole = whole.slice(0, -1);
    const bytes = Uint8Array.from(atob(whole.replace(/-/g, "+").replace(/_/g, "/")), (c) => c.charCodeAt(0));
    const slices = new ReadableStream({ // so that what comes before the fault is handed out before it
      at: 0,
      pull(c) {
        if (this.at >= bytes.length) return c.close();
        c.enqueue(bytes.slice(this.at, (this.at += 256)));
      },
    });
    const reader = slices.pipeThrough(new DecompressionStream("deflate-raw")).getReader();
    let n = 0;
    try {
      for (let r; n <= MOST && !(r = await reader.read()).done; parts.push(r.value)) n += r.value.length;
      if (changed >= 0) throw new Error(text[changed]);
    } catch (e) {
      const err = new Error(e.message);
      err.read = await new Blob(parts).text();
      throw err;
    }
    if (n > MOST) throw new Error("> " + MOST);
    return new Blob(parts).text();
  };
  times.pack = async (text) => {
    const bytes = new Uint8Array(await piped(text, new CompressionStream("deflate-raw")).arrayBuffer());
    let s = "";
    for (const b of bytes) s += String.fromCharCode(b);
    return btoa(s).replace(/\+/g, "-").replace(/\//g, "_").replace(/=+$/, "");
  };

  // A script that not every reader needs. It can be missing from the build, or from a page that is one file.
  const script = async (name) => {
    const inline = document.querySelector(`script[data-module="${name}"]`);
    if (inline) return import("data:text/javascript;base64," + inline.textContent);
    if (single) throw new Error(name);
    return import(new URL(WEB + "dist/" + name, document.baseURI));
  };

  // The editor's richer half comes when the editor opens; without it the text area stays.
  let richer = null;
  const rich = new WeakSet();
  times.rich = (area, host) => {
    if (rich.has(area)) return;
    rich.add(area);
    richer ??= script("editor.js").catch(() => {});
    richer.then(() => { if (times.richer && area.isConnected) times.richer(area, host); });
  };

  // So does what makes films, when one is asked for.
  times.film = async (job) => {
    const type = { svg: "image/svg+xml", html: "text/html" }[job.kind];
    while (type) { // The program writes these itself. Its last drawing is the file.
      await new Promise((done) => setTimeout(done));
      const drawing = !job.stopped && await job.next();
      if (!drawing || job.stopped) return null;
      if (drawing.svg) return new Blob([drawing.svg], { type });
    }
    const { film } = await script("film.js").catch(() => { throw new Error("missing"); });
    return film(job);
  };

  // What is said before the program speaks; the program's own words stand in internal/text/locales.
  const republish = zh ? "如果你是本站的维护者，请重新上传 informerscope site 生成的整个目录。" :
    "If you run this site, upload the whole folder that \"informerscope site\" writes.";
  const words = zh ? {
    loading: (n) => "正在加载应用：" + n + "%",
    stalled: (n) => "下载停在 " + n + "%。请检查网络连接，或重新加载。",
    again: "重新加载",
    noWasm: ["此浏览器无法运行 WebAssembly。", "请使用较新的 Firefox、Chrome、Edge 或 Safari，或为本站启用 WebAssembly。"],
    noGo: ["缺少应用文件：" + WEB + "dist/wasm_exec.js。", republish],
    ended: ["应用已停止运行。", "请重新加载本页。原因见浏览器控制台。"],
    missing: (e) => ["缺少应用文件：“" + e + "”。", republish],
    damaged: (e) => ["应用文件不完整或已损坏：" + e + "。", "请重新加载本页。" + republish],
    refused: (e) => ["浏览器拒绝运行应用：“" + e + "”。", "如果服务器发送了 Content-Security-Policy，其 script-src 必须包含 'wasm-unsafe-eval'。"],
    lost: (e) => ["无法加载应用：“" + e + "”。", "请检查网络连接，然后重新加载本页。"],
    sandboxed: ["这个沙箱 iframe 无法加载应用。", "请在 iframe 的 sandbox 属性中加入 allow-same-origin，或让服务器发送响应头 Access-Control-Allow-Origin: *。如果已经设置，请检查网络连接。"],
    file: ["无法从本地文件加载应用。", "请打开 single.html，或通过 Web 服务器访问此目录。"],
  } : {
    loading: (n) => "Loading the app: " + n + "%",
    stalled: (n) => "The download stalled at " + n + "%. Check your connection or reload.",
    again: "Reload",
    noWasm: ["This browser cannot run WebAssembly.", "Use a current Firefox, Chrome, Edge or Safari, or allow WebAssembly for this site."],
    noGo: ["An app file is missing: " + WEB + "dist/wasm_exec.js.", republish],
    ended: ["The app has stopped.", "Reload the page. The browser console shows the cause."],
    missing: (e) => ["An app file is missing: " + e + ".", republish],
    damaged: (e) => ["An app file is incomplete or damaged: " + e + ".", "Reload the page. " + republish],
    refused: (e) => ["The browser refused to run the app: " + e + ".", "If your server sends a Content-Security-Policy, its script-src needs 'wasm-unsafe-eval'."],
    lost: (e) => ["The app could not be loaded: " + e + ".", "Check your connection and reload the page."],
    sandboxed: ["This sandboxed iframe could not load the app.", "Add allow-same-origin to the iframe's sandbox attribute, or have the server send the header Access-Control-Allow-Origin: *. If it already does, check your connection."],
    file: ["The app cannot be loaded from a local file.", "Open single.html instead, or serve this folder with a web server."],
  };

  function reload() {
    const button = document.createElement("button");
    button.type = "button";
    button.textContent = words.again;
    button.addEventListener("click", () => location.reload());
    return button;
  }

  // A slow download is told in words, and one that stands still with what can be done.
  const SLOW = 1500, STALLED = 10000;
  let part = 0, came = t0, noting = 0, over = false;
  function note() {
    const boot = document.getElementById("boot");
    if (!boot || times.fetched || over) return stopNoting();
    let p = document.getElementById("boot-note");
    if (!p) {
      p = document.createElement("p");
      p.id = "boot-note";
      p.setAttribute("role", "status");
      boot.append(p);
    }
    const stalled = performance.now() - came > STALLED;
    const text = (stalled ? words.stalled : words.loading)(Math.round(part * 100));
    if (p.firstChild?.textContent !== text) {
      p.replaceChildren(text + " ");
      if (stalled) p.append(reload());
    }
  }
  function stopNoting() {
    clearTimeout(noting); // an interval's name, too
    document.getElementById("boot-note")?.remove();
  }
  const startNoting = () => { noting = setTimeout(() => { noting = setInterval(note, 1000); note(); }, SLOW); };
  if (lessonsFirst) startNoting();

  function progress(now) {
    part = now;
    came = performance.now();
    times.onProgress?.(now);
    const bar = document.getElementById("boot-bar");
    if (!bar) return;
    bar.setAttribute("aria-valuenow", String(Math.round(part * 100)));
    bar.firstElementChild.style.transform = "scaleX(" + part + ")";
  }

  // Dialogs, popovers and a full-screen element are above any z-index, and a modal dialog disables the rest of the page.
  function uncover() {
    for (const dialog of document.querySelectorAll("dialog")) dialog.close();
    for (const popover of document.querySelectorAll("[popover]")) /** @type {HTMLElement} */ (popover).togglePopover?.(false);
    if (document.fullscreenElement) document.exitFullscreen().catch(() => {});
  }

  function fail([what, todo], cause = "lost") {
    times.onFailure?.(cause);
    over = true;
    uncover();
    stopNoting();
    let box = document.getElementById("boot-error");
    document.getElementById("boot-bar")?.remove();
    if (!box) { // the page had started, and #boot is gone
      box = document.createElement("div");
      box.id = "boot-error";
      box.setAttribute("role", "alert");
    }
    if (mounted || !box.isConnected) document.body.append(box);
    box.hidden = false;
    box.replaceChildren();
    for (const text of [what, todo]) {
      const p = document.createElement("p");
      p.textContent = text;
      box.append(p);
    }
    const button = box.appendChild(reload());
    if (mounted && document.hasFocus()) button.focus();
  }

  // mounted is called by the program once its first page is in the document; up is for who waits for that.
  times.up = new Promise((up) => {
    times.mounted = () => {
      times.running ||= performance.now();
      preview?.close();
      mounted = true;
      if (!times.home) document.getElementById("boot")?.remove(); // otherwise the app closes that preview
      up();
    };
  });
  times.fail = fail;

  async function load(imports) {
    const { url, response, rethrow } = await program;
    times.wasm = new URL(url, document.baseURI).href; // the file that a site keeps for offline use
    if (WebAssembly.instantiateStreaming) return WebAssembly.instantiateStreaming(response, imports).catch(rethrow);
    return response.arrayBuffer().then((bytes) => WebAssembly.instantiate(bytes, imports)).catch(rethrow);
  }

  async function start() {
    if (!program) {
      return fail(words.noWasm, "browser");
    }
    if (typeof Go !== "function") {
      return fail(words.noGo, "missing");
    }
    try {
      progress(0.02);
      const go = new Go();
      const wasm = await load(go.importObject);
      times.module = wasm.module; // drawer.js runs it again in a worker
      await bundles;
      times.fetched = performance.now();
      stopNoting();
      progress(1);
      // The program's start keeps the page busy for a while; the picture goes first.
      await pictured(300);
      await go.run(wasm.instance);
      fail(words.ended);
    } catch (err) {
      console.warn("informerscope: " + err);
      fail(explain(err), causeOf(err));
    }
  }

  function causeOf(err) {
    if (err.status === 404) return "missing";
    if (/unsafe-eval|Content Security|blocked by CSP/i.test(String(err))) return "policy";
    return err.damaged || /CompileError/.test(String(err)) ? "damaged" : "lost";
  }

  function explain(err) {
    const cause = causeOf(err);
    if (cause === "missing") return words.missing(err.message);
    if (cause === "policy") return words.refused(err.message);
    if (cause === "damaged") return words.damaged(err.file ?? err.message);
    if (self.origin === "null" && err instanceof TypeError && !times.wasm) return location.protocol === "file:" ? words.file : words.sandboxed;
    return words.lost(err.message || err);
  }

  // startLessons starts the lessons program once, and resolves to what it offers.
  let started = null;
  function startLessons() {
    if (!started && !lessonsFirst) {
      document.getElementById("boot").hidden = false;
      came = performance.now();
      download();
      startNoting();
    }
    started ??= start();
    return times.up.then(() => times.lessons);
  }

  document.addEventListener("DOMContentLoaded", () => {
    if (lessonsFirst) startLessons();
    if (typeof WebAssembly !== "object") fail(words.noWasm, "browser");
    else if (programs.onDiagnosis()) programs.route();
  });
})();

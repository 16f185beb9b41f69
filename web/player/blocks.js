// Draws the code blocks of a page that has no build step. The web app draws them in the hidden iframe that also
// computes the calls of "Try it". See internal/site/postapp/script.go and internal/screen/export/block.go.
/* global NEAR, distanceToWindow, focusedIn, hiddenFrame, isNear, keepPlace, linkedFigure, linkedID, loadImage, nearObserver, samePageLink, scrollWatcher -- from the other standalone scripts */
/* exported drawBlocks */
"use strict";

/** The code blocks of docsify, marked, markdown-it, Prism, Jekyll and hand-written HTML. */
const BLOCKS = `pre:is(.informerscope, .language-informerscope, [data-lang="informerscope" i], [data-lang="{.informerscope}" i]),
  pre:has(> code:is(.informerscope, .lang-informerscope, [class~="language-informerscope" i], [class~="language-{.informerscope}" i])),
  .language-informerscope pre`;
const PROSE_LIMIT = 20000; // characters that tell the page's language

/** @typedef {{html: string, files: Record<string, string>, error?: string}} Drawn */

/**
 * Replaces each code block of the page by its figure when it comes near the window, also those that the page adds later.
 * @param {string} appPage The app's file, beside this script.
 * @param {Record<string, {loading: string, failed: string}>} messages by language
 */
function drawBlocks(appPage, messages) {
  const script = /** @type {HTMLScriptElement} */ (document.currentScript), app = new URL(appPage, script.src).href;
  // The app and these messages need a language before the app can tell the page's.
  const lang = /^zh/i.test(script.dataset.lang || document.documentElement.lang) ? "zh" : "en";
  /** @type {WeakSet<Element>} */
  const seen = new WeakSet();
  /** @type {Map<Element, string[]>} The URLs of each figure's files, which keep them in memory. */
  const figures = new Map();
  /** @type {Set<Element>} The blocks that are not drawn yet. */
  const waiting = new Set();
  /** @type {Set<Element>} Those of them that have come near. */
  const due = new Set();
  /** @type {AppFrame | undefined} The iframe that drew the last block. */
  let drawer;
  let isDrawing = false, followedHash = "";
  const untilStill = scrollWatcher(), observer = nearObserver((block) => {
    due.add(block);
    void drawDue();
  });

  /** @param {Element} block */
  const requestFor = (block) => ({
    app, options: { ...script.dataset },
    text: textOf(block),
    prose: proseAround(block),
    links: [...document.querySelectorAll('a[href*="#"]')].map((link) => link.getAttribute("href")?.split(/#|\?id=/).pop()),
  });

  /**
   * @param {Element} block
   * @param {HTMLProgressElement} progress
   * @returns {Promise<Drawn>}
   */
  async function ask(block, progress) {
    if (app.startsWith("file:")) throw "disk";
    for (;;) {
      const frame = hiddenFrame(app, lang, block);
      frame.onProgress = () => void (progress.value = frame.progress);
      try {
        await frame.ready;
        const drawn = await frame.ask(requestFor(block), "draw");
        drawer = frame;
        return drawn;
      } catch (cause) {
        if (cause) throw cause; // otherwise the app has only made room for a screen
      }
    }
  }

  /** @param {Element} block Stops waiting for it, and reports whether it was waiting. */
  function take(block) {
    observer.unobserve(block);
    due.delete(block);
    return waiting.delete(block);
  }

  /**
   * @param {Element} block
   * @param {Drawn} drawn
   */
  function place(block, { html, files, error }) {
    const { element, urls } = withFiles(html, files), hadFocus = block.contains(focusedIn(block));
    figures.set(element, urls);
    loadImage(element); // it is in memory already
    if (error) block.before(element); // the error counts the lines of this listing
    else block.replaceWith(element);
    if (hadFocus) /** @type {HTMLElement | null} */ (element.querySelector("[data-player]"))?.focus({ preventScroll: true });
    const linked = linkedFigure(followedHash);
    if (linked && element.contains(linked.figure)) /** @type {any} */ (linked.figure).follow(linked.step);
    return element;
  }

  /** @param {Element} block */
  async function draw(block) {
    const progress = Object.assign(document.createElement("progress"), { ariaLabel: messages[lang].loading });
    progress.style.cssText = "display:block;width:100%";
    keepPlace(block, () => block.after(progress));
    const drawn = await ask(block, progress).catch((cause) => console.error("Informerscope cannot draw a block:", cause));
    await untilStill();
    keepPlace(block, () => {
      progress.remove();
      if (!take(block)) return; // print has drawn it, or the reader has gone to another page
      if (drawn) place(block, drawn);
      else block.before(Object.assign(document.createElement("p"), { className: "informerscope-error", textContent: messages[lang].failed }));
    });
  }

  /** Draws the blocks that have come near, the nearest first. */
  async function drawDue() {
    if (isDrawing) return;
    isDrawing = true;
    while (due.size) {
      await untilStill();
      const block = nearestOf(due);
      // The reader has scrolled past them. The observer reports each one that comes near again.
      const arePassed = drawer && block && distanceToWindow(block) > 2 * NEAR;
      if (arePassed) due.clear();
      else if (block) await draw(block);
    }
    isDrawing = false;
  }

  /** Print waits for no message and no image, so this calls the app directly, and puts each picture into the page. */
  function drawForPrint() {
    /** @type {{drawBlock: (request: string) => string} | undefined} */
    const running = app.startsWith(location.origin + "/") ? /** @type {any} */ (drawer?.element.contentWindow)?.informerscope : undefined;
    if (!running) return;
    for (const block of waiting) {
      /** @type {Drawn} */
      const drawn = JSON.parse(running.drawBlock(JSON.stringify(requestFor(block))));
      take(block);
      keepPlace(block, () => inlineImage(place(block, drawn), drawn.files["figure.svg"]));
    }
  }

  /** @param {string} hash If it leads into a block that is not drawn, and so has no target yet, scrolls to that block. */
  function followLink(hash) {
    const id = linkedID(hash);
    if (!id || document.getElementById(id)) return;
    const named = [...waiting].filter((block) => idOf(block) && `${id}-`.startsWith(idOf(block) + "-"));
    // One id can start with another, as retry-later does with retry.
    const [block] = named.sort((a, b) => idOf(b).length - idOf(a).length);
    followedHash = block ? hash : "";
    block?.scrollIntoView();
  }

  function update() {
    for (const [element, urls] of figures) {
      if (element.isConnected) continue;
      for (const url of urls) URL.revokeObjectURL(url);
      figures.delete(element);
    }
    for (const block of waiting) {
      if (block.isConnected) continue;
      take(block);
      seen.delete(block); // a router can bring its page back
    }
    // While the page is being parsed, its last block may be incomplete.
    if (document.readyState === "loading") return;
    const added = [...document.querySelectorAll(BLOCKS)].filter((block) => !seen.has(block));
    if (!added.length) return;
    for (const block of added) {
      seen.add(block);
      waiting.add(block);
      observer.observe(block);
      block.setAttribute("tabindex", "0"); // Tab then brings it near
    }
    followLink(location.hash);
    for (const block of added.filter(isNear)) due.add(block);
    // The app takes seconds to download, so the first block starts it from any distance.
    if (!drawer) due.add(added[0]);
    void drawDue();
  }

  new MutationObserver(update).observe(document.documentElement, { childList: true, subtree: true });
  document.addEventListener("DOMContentLoaded", update);
  addEventListener("beforeprint", drawForPrint);
  addEventListener("hashchange", () => followLink(location.hash));
  // A router follows a link without hashchange. It goes first, so that Back returns to the link.
  addEventListener("click", (event) => {
    const link = samePageLink(event);
    if (link && waiting.size) setTimeout(followLink, 0, link.hash);
  }, true);
  update();
}

/** @param {Element} block */
function textOf(block) {
  return (block.querySelector("code") ?? block).textContent?.trimEnd() + "\n";
}

/** @param {Element} block Returns its option id, or "". */
function idOf(block) {
  return /^\s*id:\s*(\S+)/m.exec(textOf(block))?.[1] ?? "";
}

/**
 * @param {Iterable<Element>} blocks
 * @returns {Element | undefined}
 */
function nearestOf(blocks) {
  return [...blocks].sort((a, b) => distanceToWindow(a) - distanceToWindow(b))[0];
}

/**
 * Replaces the image of a figure by the drawing itself.
 * @param {Element} figure
 * @param {string | undefined} svg
 */
function inlineImage(figure, svg) {
  const drawing = /** @type {SVGElement | null} */ (Object.assign(document.createElement("template"), { innerHTML: svg ?? "" }).content.firstElementChild);
  if (!drawing) return;
  drawing.style.cssText = "max-width:100%;height:auto";
  drawing.ariaLabel = figure.querySelector("img")?.alt ?? null;
  figure.querySelector("picture")?.replaceWith(drawing);
}

/** @param {Element} block Returns the text of its post, without the site's menus if the page marks them. */
function proseAround(block) {
  const post = block.closest("article, main") ?? document.body;
  return [...post.querySelectorAll("h1, h2, h3, p, li")].map((part) => part.textContent).join("\n").slice(0, PROSE_LIMIT);
}

/**
 * Returns the element of a figure whose files are in memory.
 * @param {string} html
 * @param {Record<string, string>} files by the names that html uses
 */
function withFiles(html, files) {
  const urls = new Map(Object.entries(files).map(([name, content]) => {
    const type = name.endsWith(".svg") ? "image/svg+xml" : "text/javascript";
    return [name, URL.createObjectURL(new Blob([content], { type }))];
  }));
  const template = Object.assign(document.createElement("template"), { innerHTML: html });
  for (const attribute of ["src", "srcset"]) {
    for (const user of template.content.querySelectorAll(`[${attribute}]`)) user.setAttribute(attribute, urls.get(user.getAttribute(attribute) ?? "") ?? "");
  }
  for (const part of ["narrow", "calls", "code"]) {
    const url = urls.get(`figure-${part}.js`);
    if (url) template.content.querySelector("[data-player]")?.setAttribute(`data-${part}`, url);
  }
  return { element: /** @type {Element} */ (template.content.firstElementChild), urls: [...urls.values()] };
}

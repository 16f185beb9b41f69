// <informerscope-figure> plays a figure in a post. See internal/figure/standalone/post.go. A page can hold posts that
// different releases rendered, and the first player serves them all. If the markup of a figure changes
// incompatibly, the element needs a new name.
/* global figurePlayer, followColour -- from the other standalone scripts */
/* exported defineFigure */
"use strict";

/**
 * Returns the markup in a script of a figure.
 * @param {string} url
 * @returns {Promise<string>}
 */
function loadMarkup(url) {
  const script = Object.assign(document.createElement("script"), { src: url });
  return new Promise((resolve, reject) => {
    script.onload = script.onerror = () => {
      script.remove();
      if (script.dataset.markup) resolve(script.dataset.markup);
      else reject(new Error("Informerscope cannot load " + url));
    };
    document.head.append(script);
  });
}

/**
 * Replaces the image in an element by its figure. The shadow root keeps the styles of the page and the figure apart.
 * @param {HTMLElement} element
 * @param {CSSStyleSheet} sheet
 */
async function mountFigure(element, sheet) {
  const url = new URL(element.getAttribute("src") ?? "", document.baseURI).href, markup = await loadMarkup(url);
  const shadow = element.attachShadow({ mode: "open" });
  shadow.innerHTML = markup + '<span class="sr" id="page-colour"></span><slot></slot>';
  const [root, pageColour] = /** @type {HTMLElement[]} */ ([...shadow.children]);
  if (element.isConnected && !root.querySelector("style")?.sheet) {
    root.remove();
    throw new Error("Informerscope shows only an image, because the page's Content-Security-Policy lacks style-src 'unsafe-inline'");
  }
  shadow.adoptedStyleSheets = [sheet];
  for (const image of element.querySelectorAll("img")) image.loading = "eager"; // It is now hidden, but print needs it.
  root.style.setProperty("--reserved", element.style.height);

  // Start before reading any style. Until then every step is visible, and the browser would lay them all out.
  const player = figurePlayer(root, {
    load: async (part) => root.insertAdjacentHTML("beforeend", await loadMarkup(url.replace(/\.js(?=\?|$)/, `-${part}.js`))),
  });
  player.start(new URLSearchParams());
  new IntersectionObserver((entries) => entries.at(-1)?.isIntersecting || player.pause()).observe(element);

  // The inherited colour has a transition, so each change of theme sends an event, however the page makes it.
  const followPage = () => followColour(root, getComputedStyle(element).color);
  pageColour.ontransitionend = followPage;
  new ResizeObserver(followPage).observe(pageColour); // a hidden element has no transitions
  followPage();
  return player;
}

/**
 * @param {string} style
 * @param {Record<string, string>} fonts in base64, by weight
 */
function defineFigure(style, fonts) {
  const name = "informerscope-figure";
  if (customElements.get(name)) return;
  const sheet = new CSSStyleSheet();
  sheet.replaceSync(style);
  // Fonts belong to the whole page, so ours have a name that the page does not use.
  for (const [weight, base64] of Object.entries(fonts)) {
    document.fonts.add(new FontFace("informerscope-text", Uint8Array.from(atob(base64), (c) => c.charCodeAt(0)), { weight }));
  }
  customElements.define(name, class extends HTMLElement {
    /** @type {Promise<{pause: () => void} | void> | undefined} */
    #player;
    #pause = () => this.#player?.then((player) => player?.pause());

    connectedCallback() {
      this.#player ??= mountFigure(this, sheet).catch(console.error); // the image stays
      document.addEventListener("visibilitychange", this.#pause);
    }

    disconnectedCallback() {
      document.removeEventListener("visibilitychange", this.#pause);
    }
  });
}

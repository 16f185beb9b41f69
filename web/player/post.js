// <informerscope-figure> plays a figure in a post. See internal/figure/standalone/post.go. A page can hold posts that
// different releases rendered, and the first player serves all that it knows. A later player gives its own figures
// another element. Raise VERSION, and data-player in post.go, if a figure needs something that older players lack.
/* global autoplay, clipPainter, figureApp, figurePlayer, followColour, followLinks, framePainter, releaseFocusAfterClicks, screenPanel, stepLinkedIn -- from the other standalone scripts */
/* exported defineFigure */
"use strict";

const VERSION = 4;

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
  const url = new URL(element.getAttribute("src") ?? "", document.baseURI).href;
  const markup = /** @type {string | Element} The editor has parsed it already. */ (await loadMarkup(url)), isText = typeof markup === "string";
  const shadow = element.shadowRoot ?? element.attachShadow({ mode: "open" });
  shadow.innerHTML = (isText ? markup : "") + '<span class="sr" id="page-colour"></span><slot></slot>';
  if (!isText) shadow.prepend(markup);
  const [root, pageColour] = /** @type {HTMLElement[]} */ ([...shadow.children]);
  if (element.isConnected && !root.querySelector("style")?.sheet) {
    root.remove();
    throw new Error("Informerscope shows only an image, because the page's Content-Security-Policy lacks style-src 'unsafe-inline'");
  }
  shadow.adoptedStyleSheets = [sheet];
  for (const image of element.querySelectorAll("img")) image.loading = "eager"; // It is now hidden, but print needs it.
  root.style.setProperty("--reserved", element.style.height);

  // Start before reading any style. Until then every step is visible, and the browser would lay them all out.
  const app = element.dataset.app ? figureApp(element, root, new URL(element.dataset.app, url).href) : undefined;
  /** @type {ReturnType<typeof screenPanel> | undefined} */
  let screen = undefined;
  const player = figurePlayer(root, {
    app,
    changed: () => screen?.update(),
    played: () => autoplay.changed(element),
    painter: (svg) => (svg.hasAttribute("data-clip") ? clipPainter(root, svg) : framePainter(svg)),
    // A figure that was drawn in the page names each of its parts.
    load: async (part) => root.insertAdjacentHTML("beforeend", await loadMarkup(element.dataset[part] ?? url.replace(/\.js(?=\?|$)/, `-${part}.js`))),
  });
  player.start(new URLSearchParams({ step: stepLinkedIn(element) }));
  if (app && root.querySelector("#inputs")) screen = screenPanel(root, app, player);

  if (element.closest(".informerscope-slide")) releaseFocusAfterClicks(shadow); // web/npm/markdown-it.cjs

  // The inherited colour has a transition, so each change of theme sends an event, however the page makes it.
  const followPage = () => {
    followColour(root, getComputedStyle(element).color);
    screen?.update();
  };
  pageColour.ontransitionend = followPage;
  new ResizeObserver(followPage).observe(pageColour); // a hidden element has no transitions
  followPage();
  return { player, screen };
}

/**
 * @param {string} style
 * @param {Record<string, string>} fonts in base64, by weight
 */
function defineFigure(style, fonts) {
  const usual = "informerscope-figure", first = /** @type {{version?: number} | undefined} */ (customElements.get(usual));
  const name = !first || (first.version ?? 1) >= VERSION ? usual : `${usual}-${VERSION}`;
  if (!customElements.get(name)) define(name, style, fonts);
  if (name === usual) return;
  // Each figure is followed by this script, so none is missed.
  for (const old of document.querySelectorAll(`${usual}[data-player="${VERSION}"]`)) {
    const renamed = document.createElement(name);
    for (const attribute of old.attributes) renamed.setAttribute(attribute.name, attribute.value);
    renamed.append(...old.childNodes);
    old.replaceWith(renamed);
  }
}

/**
 * @param {string} name
 * @param {string} style
 * @param {Record<string, string>} fonts
 */
function define(name, style, fonts) {
  const sheet = new CSSStyleSheet();
  sheet.replaceSync(style);
  // Fonts belong to the whole page, so ours have a name that the page does not use.
  for (const [weight, base64] of Object.entries(fonts)) {
    document.fonts.add(new FontFace("informerscope-text", Uint8Array.from(atob(base64), (c) => c.charCodeAt(0)), { weight }));
  }

  class Figure extends HTMLElement {
    static version = VERSION;
    static observedAttributes = ["src"];
    /** @type {ReturnType<typeof mountFigure> | undefined} */
    #mounting;
    /** @type {Awaited<ReturnType<typeof mountFigure>> | undefined} */
    #mounted;

    connectedCallback() {
      const mounting = (this.#mounting ??= mountFigure(this, sheet));
      mounting.then((mounted) => {
        if (mounting !== this.#mounting) return; // the element has another figure by now
        this.#mounted = mounted;
        if (this.isConnected) autoplay.add(this, mounted.player);
      }, console.error); // the image stays
    }

    /**
     * A page swap that morphs the page, or a framework, can reuse the element for another figure.
     * @param {string} _name
     * @param {string | null} old
     * @param {string | null} src
     */
    attributeChangedCallback(_name, old, src) {
      if (!this.#mounting || old === src) return;
      const remount = () => {
        this.disconnectedCallback();
        this.shadowRoot?.replaceChildren(document.createElement("slot")); // the new image
        if (this.shadowRoot) this.shadowRoot.adoptedStyleSheets = [];
        return mountFigure(this, sheet);
      };
      // The earlier figure can still be loading, and must not arrive last.
      this.#mounting = this.#mounting.then(remount, remount);
      this.connectedCallback();
    }

    disconnectedCallback() {
      autoplay.remove(this);
      this.#mounted?.screen?.end();
    }

    /** @param {string} step Goes to it, and reports whether the figure has it. */
    follow(step) {
      const index = this.#mounted?.player.indexOf(step) ?? -1;
      if (index >= 0) this.#mounted?.player.go(index);
      return index >= 0;
    }
  }
  customElements.define(name, Figure);
  followLinks((figure, step) => figure instanceof Figure && figure.follow(step));
}

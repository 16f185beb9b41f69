// <informerscope-figure> plays a figure in a post. See internal/figure/standalone/post.go. A page can hold posts that
// different releases rendered, and the first player serves all that it knows. A later player gives its own figures
// another element. Raise VERSION, and data-player in post.go, if a figure needs something that older players lack.
/* global addFonts, autoplay, clipPainter, figureApp, figureParts, figurePlayer, followColour, followLinks, framePainter, isNear, loadWholeFonts, nearObserver, releaseFocusAfterClicks, rootOf, screenPanel, stepLinkedIn -- from the other standalone scripts */
/* exported defineFigure, loadImage */
"use strict";

const VERSION = 5;

/**
 * Shows the image of an element whose figure is not mounted. Tab stops at the element, which brings it near the window.
 * @param {HTMLElement} element
 * @param {CSSStyleSheet} sheet
 */
function showImage(element, sheet) {
  const shadow = element.shadowRoot ?? element.attachShadow({ mode: "open" });
  shadow.replaceChildren(document.createElement("slot"));
  shadow.adoptedStyleSheets = [sheet];
  element.tabIndex = 0;
}

/** @param {HTMLElement} element Passes its place in the order of Tab, and the focus, on to its controls. */
function handOverFocus(element) {
  const firstControl = /** @type {HTMLElement | null | undefined} */ (element.shadowRoot?.querySelector(".controls > button:not([hidden])"));
  const hasKeyboardFocus = element.matches(":focus-visible");
  element.removeAttribute("tabindex"); // Chromium then blurs the element, and any control in it
  if (hasKeyboardFocus) firstControl?.focus({ preventScroll: true });
}

/** @param {Element} element Loads its image, which print needs even if it is hidden or far from the window. */
function loadImage(element) {
  for (const image of element.querySelectorAll("img")) image.loading = "eager";
}

/**
 * Replaces the image in an element by its figure. The shadow root keeps the styles of the page and the figure apart.
 * @param {HTMLElement} element
 * @param {CSSStyleSheet} sheet
 */
async function mountFigure(element, sheet) {
  const url = new URL(element.getAttribute("src") ?? "", document.baseURI).href;
  const parts = figureParts(element, url), { fonts } = element.dataset;
  const [markup] = await Promise.all([parts.first(), fonts && loadWholeFonts(new URL(fonts, url).href)]);
  const shadow = /** @type {ShadowRoot} */ (element.shadowRoot); // from showImage
  const root = /** @type {HTMLElement} */ (rootOf(markup));
  followColour(root, getComputedStyle(element).color); // once the figure is in the page, this would style it twice
  shadow.innerHTML = '<span class="sr" id="page-colour"></span><slot></slot>';
  const pageColour = /** @type {HTMLElement} */ (shadow.firstElementChild);
  shadow.prepend(root);
  if (element.isConnected && !root.querySelector("style")?.sheet) {
    root.remove();
    throw new Error("Informerscope shows only an image, because the page's Content-Security-Policy lacks style-src 'unsafe-inline'");
  }
  shadow.adoptedStyleSheets = [sheet];
  loadImage(element);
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
    load: (part) => parts.loadPanel(root, part),
  });
  player.start(new URLSearchParams({ step: stepLinkedIn(element) }));
  if (app && root.querySelector("#inputs")) screen = screenPanel(root, app, player);
  parts.followWidth(root, player.render);
  handOverFocus(element);

  if (element.closest(".informerscope-slide")) releaseFocusAfterClicks(shadow); // web/npm/markdown-it.cjs

  // The inherited colour has a transition, so each change of theme sends an event, however the page makes it.
  const followPage = () => {
    followColour(root, getComputedStyle(element).color);
    screen?.update();
  };
  pageColour.ontransitionend = followPage;
  new ResizeObserver(followPage).observe(pageColour); // a hidden element has no transitions
  screen?.update();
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
  const sheet = new CSSStyleSheet(), imageSheet = new CSSStyleSheet();
  sheet.replaceSync(style);
  imageSheet.replaceSync("@media print { :host { height: auto !important; overflow: visible !important; } }");
  addFonts(fonts);

  const observer = nearObserver((figure) => figure instanceof Figure && figure.mount());

  class Figure extends HTMLElement {
    static version = VERSION;
    static observedAttributes = ["src"];
    /** @type {ReturnType<typeof mountFigure> | undefined} */
    #mounting;
    /** @type {Awaited<ReturnType<typeof mountFigure>> | undefined} */
    #mounted;

    connectedCallback() {
      observer.observe(this);
      if (this.#mounted) autoplay.add(this, this.#mounted.player);
      if (this.#mounting) return;
      showImage(this, imageSheet);
      // The observer reports only after the next frame. In a microtask, all figures are measured in one layout.
      queueMicrotask(() => {
        const isWanted = this.isConnected && (stepLinkedIn(this) || isNear(this));
        if (isWanted) this.mount();
      });
    }

    /** Starts to load the figure, unless it has started already. */
    mount() {
      if (!this.#mounting) this.#await(mountFigure(this, sheet));
    }

    /** @param {ReturnType<typeof mountFigure>} mounting */
    #await(mounting) {
      this.#mounting = mounting;
      mounting.then((mounted) => {
        if (mounting !== this.#mounting) return; // the element has another figure by now
        this.#mounted = mounted;
        if (this.isConnected) autoplay.add(this, mounted.player);
      }, (cause) => {
        console.error(cause);
        // The image stays. The reader may be back online when the figure next comes near.
        if (mounting === this.#mounting) this.#mounting = undefined;
      });
    }

    /**
     * A page swap that morphs the page, or a framework, can reuse the element for another figure.
     * @param {string} _name
     * @param {string | null} old
     * @param {string | null} src
     */
    attributeChangedCallback(_name, old, src) {
      if (old === src) return;
      if (!this.#mounting) return void (this.isConnected && this.connectedCallback());
      const remount = () => {
        this.#release();
        this.#mounted = undefined;
        showImage(this, imageSheet);
        return mountFigure(this, sheet);
      };
      // The earlier figure can still be loading, and must not arrive last.
      this.#await(this.#mounting.then(remount, remount));
    }

    disconnectedCallback() {
      observer.unobserve(this);
      this.#release();
    }

    #release() {
      autoplay.remove(this);
      this.#mounted?.screen?.end();
    }

    /** @param {string} step Goes to it, and reports whether the figure has it. */
    follow(step) {
      if (!this.#mounted) {
        this.mount();
        this.#mounting?.then(() => this.#mounted && this.follow(step), () => {}); // #await reports a failure
        return true; // a link has a target only if the figure has its step
      }
      const index = this.#mounted.player.indexOf(step);
      if (index >= 0) this.#mounted.player.go(index);
      return index >= 0;
    }
  }
  customElements.define(name, Figure);
  followLinks((figure, step) => figure instanceof Figure && figure.follow(step));
  addEventListener("beforeprint", () => document.querySelectorAll(name).forEach(loadImage));
}

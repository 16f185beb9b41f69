// Loads the scripts of a figure in a post: first the layout that suits its column, and the other parts when the reader
// needs them. See internal/figure/standalone/parts.go.
/* global displayedBox -- from near.js */
/* exported figureParts, loadMarkup, rootOf */
"use strict";

/** The width from which a figure has the wide layout, px. player.css repeats it. */
const WIDE_FROM = 560;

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

/** @param {string | Element} markup of a whole figure. The editor has parsed it already. */
function rootOf(markup) {
  return typeof markup === "string" ? Object.assign(document.createElement("div"), { innerHTML: markup }).children[0] : markup;
}

/**
 * Adds the diagrams of a second layout to a figure.
 * @param {HTMLElement} root
 * @param {Element} other The whole figure in that layout.
 */
function addLayout(root, other) {
  const diagrams = "[data-step] > figure > svg", present = root.querySelectorAll(diagrams);
  other.querySelectorAll(diagrams).forEach((svg, i) => {
    // The table of marks has the wide diagram first.
    if (svg.classList.contains("wide")) present[i].before(svg);
    else present[i].after(svg);
  });
  root.append(...other.querySelectorAll(":scope > [id^=clips]"));
}

/**
 * Adds the data of a panel to a figure, and fills the elements whose content came with it.
 * @param {HTMLElement} root
 * @param {string} markup
 */
function addPanel(root, markup) {
  root.insertAdjacentHTML("beforeend", markup);
  for (const body of /** @type {NodeListOf<HTMLTemplateElement>} */ (root.querySelectorAll("template[data-fills]"))) {
    // The result of a call has a copy of its step's listing.
    for (const empty of root.querySelectorAll(`[data-body="${body.dataset.fills}"]`)) empty.append(body.content.cloneNode(true));
    body.remove();
  }
}

/**
 * @param {HTMLElement} element of a figure
 * @param {string} url of its script, which has the wide layout
 */
function figureParts(element, url) {
  /** @param {"narrow" | "calls" | "code"} part A figure that was drawn in the page names each of its parts. */
  const urlOf = (part) => element.dataset[part] || url.replace(/\.js(?=\?|$)/, `-${part}.js`);
  const startsNarrow = "narrow" in element.dataset && displayedBox(element).clientWidth < WIDE_FROM;
  const [firstURL, secondURL] = startsNarrow ? [urlOf("narrow"), url] : [url, urlOf("narrow")];
  /** @type {Promise<void> | undefined} */
  let loadingLayout;

  /** @param {HTMLElement} root */
  const lacksLayout = (root) => root.querySelector("[data-step] > figure > svg:only-of-type") !== null;

  /** @param {HTMLElement} root */
  async function loadLayout(root) {
    if (!lacksLayout(root)) return;
    loadingLayout ??= loadMarkup(secondURL).then((markup) => addLayout(root, rootOf(markup))).finally(() => (loadingLayout = undefined));
    await loadingLayout;
  }

  return {
    /** Returns the markup with which the figure starts. */
    first: () => loadMarkup(firstURL),
    /**
     * Loads the second layout once the column needs it. Until that arrives, the first one shows.
     * @param {HTMLElement} root
     * @param {() => void} added
     */
    followWidth(root, added) {
      new ResizeObserver(([{ contentRect: { width } }]) => {
        const needsSecond = width > 0 && width < WIDE_FROM !== startsNarrow;
        if (needsSecond && lacksLayout(root)) loadLayout(root).then(added, console.error);
      }).observe(root);
    },
    /**
     * Loads a panel. It draws into both layouts, so it also loads the second one.
     * @param {HTMLElement} root
     * @param {"calls" | "code"} part
     */
    async loadPanel(root, part) {
      const [markup] = await Promise.all([loadMarkup(urlOf(part)), loadLayout(root)]);
      addPanel(root, markup);
    },
  };
}

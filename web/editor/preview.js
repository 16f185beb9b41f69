// Plays the editor's block with the player of posts. See internal/screen/editor/preview/player.go.
//
// The player runs in an empty iframe, which keeps its names, fonts and keys apart from the app's. The app's
// Content-Security-Policy forbids the scripts that a post generates, so the iframe loads the player's sources instead.

/**
 * @typedef {{scripts: string[], style: string, fonts: Record<string, string>}} Player
 * @typedef {{element: string, markup: Record<string, string>}} Figure
 * @typedef {{figure: Figure | null, player: Player | null, title: string, noScreen: string}} Preview
 * @typedef {{frame: HTMLIFrameElement, loaded: Promise<void>, preview: Preview}} Stage
 */

/** @type {WeakMap<Element, Stage>} By the element that holds the iframe. */
const stages = new WeakMap();

/**
 * @param {Document} page
 * @param {string} url
 */
function loadScript(page, url) {
  return new Promise((onload, onerror) => {
    page.head.append(Object.assign(page.createElement("script"), { async: false, onload, onerror, src: url }));
  });
}

/**
 * Replaces figureApp of web/player/app.js. This page is the web app, so it answers the calls itself.
 * @param {HTMLElement} root of a figure
 * @param {Preview} preview
 */
function ownApp(root, preview) {
  const status = /** @type {HTMLElement} */ (root.querySelector("#app-status"));
  /** @param {string} text */
  function say(text, isProblem = false) {
    status.textContent = text;
    status.classList.toggle("problem", isProblem);
  }
  return {
    say,
    fail: (/** @type {unknown} */ cause) => cause,
    prepare: async () => {},
    async ask(/** @type {object} */ request) {
      say("");
      return JSON.parse(/** @type {any} */ (window).informerscope.previewCall(JSON.stringify(request)));
    },
    async open() {
      say(preview.noScreen);
      throw new Error(preview.noScreen);
    },
  };
}

/**
 * Starts the player in a stage's iframe.
 * @param {Stage} stage
 * @param {Player} player
 */
async function loadPlayer(stage, player) {
  const { frame } = stage, view = /** @type {any} */ (frame.contentWindow), page = /** @type {Document} */ (view.document);
  const urls = player.scripts.map((name) => new URL(name, document.baseURI).href);
  // The player writes markup, in which Go has escaped the user's text. The policy applies only to this iframe.
  view.trustedTypes?.createPolicy("default", { createHTML: String, createScriptURL: (/** @type {string} */ url) => (urls.includes(url) ? url : null) });
  // Without a doctype, the browser would lay the figure out in quirks mode.
  page.write("<!doctype html><body style='margin:0;padding:4px;overflow:hidden'>");
  page.close();
  await Promise.all(urls.map((url) => loadScript(page, url)));
  view.loadMarkup = async (/** @type {string} */ url) => stage.preview.figure?.markup[url.slice(url.lastIndexOf("/") + 1)];
  view.figureApp = (/** @type {Element} */ _element, /** @type {HTMLElement} */ root) => ownApp(root, stage.preview);
  view.defineFigure(player.style, player.fonts);
  new view.ResizeObserver(() => frame.style.height = page.body.offsetHeight + "px").observe(page.body);
}

/** @param {HTMLIFrameElement} frame Gets the page's text colour, from which a figure takes its theme. */
function followTheme(frame) {
  const { color, colorScheme } = getComputedStyle(frame);
  Object.assign(frame.contentDocument?.documentElement.style ?? {}, { color, colorScheme });
}

/**
 * Shows a figure. If the player cannot start, the figure's image stays visible.
 * @param {HTMLElement} host
 * @param {Preview} preview
 */
async function show(host, preview) {
  let stage = stages.get(host);
  if (!stage?.frame.isConnected) {
    if (!preview.figure || !preview.player) return;
    stage = { frame: host.appendChild(document.createElement("iframe")), loaded: Promise.resolve(), preview };
    stage.loaded = loadPlayer(stage, preview.player);
    stages.set(host, stage);
  }
  stage.preview = preview;
  stage.frame.title = preview.title;
  const hasPlayer = await stage.loaded.then(() => true, () => false), page = stage.frame.contentDocument;
  if (!hasPlayer || !page || stage.preview !== preview) return;
  followTheme(stage.frame);
  page.body.innerHTML = preview.figure?.element ?? "";
  host.toggleAttribute("data-ready", Boolean(preview.figure));
}

function followPage() {
  for (const frame of document.querySelectorAll("#edit-figure > iframe")) followTheme(/** @type {HTMLIFrameElement} */ (frame));
}

matchMedia("(prefers-color-scheme: dark)").addEventListener("change", followPage);

/** @param {HTMLElement & {figure?: string | null, player?: string}} area The app leaves the two parts of each Preview on it, as JSON. */
export function previewFigures(area) {
  function update() {
    const host = document.getElementById("edit-figure");
    if (host && area.player) void show(host, { ...JSON.parse(area.player), figure: JSON.parse(area.figure ?? "null") });
  }
  area.addEventListener("figure", update);
  area.addEventListener("language", followPage); // the app also sends it for a new theme
  update();
}

// Plays the editor's block with the player of posts. See internal/screen/editor/preview/player.go.
//
// The player runs in an empty iframe, which keeps its names, fonts and keys apart from the app's. The app's
// Content-Security-Policy forbids the scripts that a post generates, so the iframe loads the player's sources instead.

/**
 * @typedef {{scripts: string[], style: string, fonts: Record<string, string>}} Player
 * @typedef {{element: string, markup: Record<string, string>}} Figure
 * @typedef {{figure: Figure | null, player: Player | null, title: string, noScreen: string}} Preview
 * @typedef {object} Stage
 * @property {HTMLIFrameElement} frame
 * @property {Promise<void>} loaded
 * @property {Preview} newest
 * @property {Preview} preview The one that is shown.
 * @property {Record<string, string | Element>} markup Of that figure, by the name of its script.
 */

/** The length of the markup that one task parses. A long figure has megabytes. */
const SLICE = 100_000;

const nextTask = () => new Promise((done) => setTimeout(done));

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
  view.loadMarkup = async (/** @type {string} */ url) => stage.markup[url.slice(url.lastIndexOf("/") + 1)];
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
 * Parses the markup of one element in slices, so that the page takes keys in between.
 * @param {Document} page
 * @param {string} markup
 * @param {() => boolean} isWanted
 * @returns {Promise<Element | null>} null if it is no longer wanted
 */
async function parseInSlices(page, markup, isWanted) {
  const parser = page.implementation.createHTMLDocument();
  parser.write("<!doctype html><body><div>");
  // The parser goes on filling this element, so its nodes need not change their document all at once.
  const holder = page.adoptNode(parser.body.children[0]);
  for (let at = 0; at < markup.length && isWanted(); at += SLICE) {
    await nextTask();
    parser.write(markup.slice(at, at + SLICE));
  }
  parser.close();
  await nextTask();
  return isWanted() ? holder.firstElementChild : null;
}

/**
 * Replaces the figure of a stage, unless a newer one arrives first.
 * @param {Stage} stage
 * @param {Document} page
 * @param {Preview} preview
 */
async function replaceFigure(stage, page, preview) {
  const holder = Object.assign(page.createElement("div"), { innerHTML: preview.figure?.element ?? "" });
  /** @type {Stage["markup"]} */
  const markup = { ...preview.figure?.markup }, script = holder.querySelector("informerscope-figure")?.getAttribute("src");
  const layouts = script ? [script, script.replace(/\.js$/, "-narrow.js")].filter((name) => name in markup) : [];
  for (const name of layouts) {
    const root = await parseInSlices(page, String(markup[name]), () => stage.newest === preview);
    if (!root) return;
    markup[name] = root;
  }
  Object.assign(stage, { preview, markup });
  followTheme(stage.frame);
  page.body.replaceChildren(...holder.childNodes);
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
    stage = { frame: host.appendChild(document.createElement("iframe")), loaded: Promise.resolve(), newest: preview, preview, markup: {} };
    stage.loaded = loadPlayer(stage, preview.player);
    stages.set(host, stage);
  }
  stage.newest = preview;
  stage.frame.title = preview.title;
  host.toggleAttribute("data-outdated", true);
  const hasPlayer = await stage.loaded.then(() => true, () => false), page = stage.frame.contentDocument;
  if (!hasPlayer || !page || stage.newest !== preview) return;
  await replaceFigure(stage, page, preview);
  if (stage.newest !== preview) return;
  host.toggleAttribute("data-outdated", false);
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

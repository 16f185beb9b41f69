// Lets a link in a post move a figure to a step. The targets of such links stand before the figure's element, and
// the first has the figure's own id. See internal/figure/links.go.
/* exported followLinks, linkedFigure, linkedID, samePageLink, stepLinkedIn */
"use strict";

/** @param {string} hash Returns the id that a URL's fragment names, or "". */
function linkedID(hash) {
  try {
    return decodeURIComponent(hash.slice(1).replace(/^\/[^?#]*(\?id=|#)/, "")); // docsify and Slidev put their route first
  } catch {
    return "";
  }
}

/** @param {MouseEvent} click Returns the link that it follows within the page, or null. */
function samePageLink(click) {
  const link = click.target instanceof Element && click.target.closest("a[href]");
  const opensElsewhere = click.ctrlKey || click.metaKey || click.shiftKey || click.altKey;
  if (!(link instanceof HTMLAnchorElement) || opensElsewhere) return null;
  const isSamePage = link.getAttribute("href")?.startsWith("#") || link.href.split("#")[0] === location.href.split("#")[0];
  return isSamePage ? link : null;
}

/**
 * Returns the figure and the step that a URL's fragment names, or null.
 * @param {string} hash
 */
function linkedFigure(hash) {
  const id = linkedID(hash);
  const anchors = document.getElementById(id)?.parentElement, figure = anchors?.querySelector(":scope > [data-player]");
  const prefix = anchors?.firstElementChild?.id + "-";
  return figure && id.startsWith(prefix) ? { figure, step: id.slice(prefix.length) } : null;
}

/**
 * Returns the step of a figure that the page's URL names, or "".
 * @param {Element} element
 */
function stepLinkedIn(element) {
  const linked = linkedFigure(location.hash);
  return linked?.figure === element ? linked.step : "";
}

/** @param {(figure: Element, step: string) => boolean} go Reports whether the figure could follow. */
function followLinks(go) {
  addEventListener("hashchange", () => {
    const linked = linkedFigure(location.hash);
    if (linked) go(linked.figure, linked.step);
  });
  // This runs before a theme's own handler, which would scroll the reader's sentence out of view.
  addEventListener("click", (event) => {
    const link = samePageLink(event), linked = link && linkedFigure(link.hash);
    if (!linked || !go(linked.figure, linked.step)) return;
    // If the link must leave the view, it works like any other, so that Back returns to it.
    const [from, to] = [link, linked.figure].map((element) => element.getBoundingClientRect());
    if (Math.max(from.bottom, to.bottom) - Math.min(from.top, to.top) > innerHeight) return;
    event.preventDefault();
    event.stopPropagation();
    const isCalm = matchMedia("(prefers-reduced-motion: reduce)").matches;
    linked.figure.scrollIntoView({ block: "nearest", behavior: isCalm ? "instant" : "smooth" });
  }, true);
}

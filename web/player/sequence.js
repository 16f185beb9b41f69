// The steps of a sequence diagram. The attributes come from internal/figure/standalone/sequence.go.
/* exported scrollerOf, sequenceRows */
"use strict";

/**
 * @param {HTMLElement} root
 * @param {(selector: string, within?: ParentNode) => HTMLElement[]} all
 */
function sequenceRows(root, all) {
  /** @type {HTMLElement | undefined} A copy of the caption, which stays in view with the controls. */
  let pinned;
  const inPost = root !== document.body; // a file scrolls its figure instead

  /** @param {HTMLElement} step Returns its sequence in the layout that is displayed, if it has one. */
  function shownSequence(step) {
    const svg = all("figure.sequence > svg", step).find((e) => e.getClientRects().length);
    return svg instanceof SVGSVGElement ? svg : undefined;
  }

  /** Returns the caption and the controls to their place below the picture. */
  function release() {
    pinned?.remove();
    root.classList.remove("following");
  }

  return {
    /** @param {HTMLElement} step Gets the parts that it shares with an earlier step. */
    fill(step) {
      for (const copy of all("[data-same]:empty", step)) {
        // The result of a call numbers its own parts, and shares none.
        const [part] = all(`[data-step] [data-part="${copy.dataset.same}"]`);
        copy.append(...part.cloneNode(true).childNodes);
      }
    },
    release,
    /**
     * Ends a post's picture with the rows of its step, so that a question or the reader's calls stand right below them.
     * @param {HTMLElement} step
     * @param {boolean} isOn
     */
    endWith(step, isOn) {
      const [main] = all(".main"), svg = inPost && isOn ? shownSequence(step) : undefined;
      root.classList.toggle("ended", Boolean(svg));
      if (!svg) return void main.style.removeProperty("--picture");
      const { top, bottom } = svg.getBoundingClientRect(), later = svg.querySelector("[data-id=later]")?.getAttribute("y");
      const end = later ? new DOMPoint(0, Number(later)).matrixTransform(svg.getScreenCTM() ?? undefined).y : bottom;
      main.style.setProperty("--picture", end - top + "px");
    },
    /** @param {HTMLElement} step Gets a copy of the lanes' names, which stays in view if its sequence can be too tall for that. */
    pinHeads(step) {
      const [figure] = all("figure.sequence", step), svg = shownSequence(step);
      if (!svg) return;
      all(".heads", figure)[0]?.remove();
      // The caption, the controls and the calls can take half of the window.
      const isTall = svg.getBoundingClientRect().height > Math.min(innerHeight / 2, figure.clientHeight + 1);
      if (isTall) figure.prepend(headsOf(svg));
    },
    /** @param {() => void} change Adds or removes rows. The page scrolls so that the controls stay under the pointer. */
    keepControls(change) {
      const [controls] = all(".controls"), isKept = inPost && all(".shown > .sequence").length > 0;
      if (!isKept) return change();
      release();
      const before = controls.getBoundingClientRect().top;
      change();
      scrollerOf(controls).scrollBy({ top: controls.getBoundingClientRect().top - before, behavior: "instant" });
    },
    /** @param {HTMLElement} step Scrolls a post so that the step's rows show above the caption and the controls. */
    follow(step) {
      const [figure] = all("figure.sequence", step), [controls] = all(".controls"), [caption] = all(".told > .caption");
      release();
      if (!inPost || !figure) return;
      root.classList.add("following");
      pinned = /** @type {HTMLElement} */ (caption.cloneNode(true));
      Object.assign(pinned, { id: "pinned", ariaHidden: "true" });
      controls.before(pinned);
      const { top, bottom } = figure.getBoundingClientRect(), isInView = top < innerHeight && bottom > 0;
      const mark = all("[data-id=focus]", figure).find((e) => e.getBoundingClientRect().height > 0);
      if (!mark || !isInView) return;
      const band = mark.getBoundingClientRect(), floor = Math.min(innerHeight, pinned.getBoundingClientRect().top);
      // A site's header often covers the top of the window. A step that is too tall shows its start.
      const ceiling = innerHeight / 6, gap = 24;
      if (band.top >= ceiling && band.bottom <= floor) return;
      const room = innerHeight - pinned.offsetHeight - controls.offsetHeight - gap;
      const by = band.top < ceiling ? band.top - ceiling : Math.min(band.top - ceiling, band.bottom - room);
      scrollerOf(figure).scrollBy({ top: by, behavior: "instant" });
    },
  };
}

/**
 * Returns a copy of what a sequence has above its first row.
 * @param {SVGSVGElement} svg
 */
function headsOf(svg) {
  const { x, y, width } = svg.viewBox.baseVal, bottom = Number(svg.querySelector("[data-go]")?.getAttribute("y"));
  const copy = document.createElementNS("http://www.w3.org/2000/svg", "svg");
  copy.setAttribute("viewBox", `${x} ${y} ${width} ${bottom - y}`);
  copy.style.height = (bottom - y) * (svg.getScreenCTM()?.a ?? 1) + "px";
  for (const shape of /** @type {NodeListOf<SVGGraphicsElement>} */ (svg.querySelectorAll("[data-part] > *, [data-same] > *"))) {
    const box = shape.getBBox();
    if (box.y + box.height <= bottom) copy.append(shape.cloneNode(true));
  }
  const heads = Object.assign(document.createElement("div"), { className: "heads", ariaHidden: "true" });
  heads.append(copy);
  return heads;
}

/**
 * Returns the box that scrolls a figure. Some themes scroll their column and not the window.
 * @param {Element} part of the figure, or an element of the page
 * @returns {Element | Window}
 */
function scrollerOf(part) {
  const root = part.getRootNode();
  let box = (root instanceof ShadowRoot ? root.host : part).parentElement;
  for (; box && box !== document.documentElement; box = box.parentElement) {
    const scrolls = /auto|scroll/.test(getComputedStyle(box).overflowY);
    if (scrolls && box.scrollHeight > box.clientHeight + 1) return box;
  }
  return window;
}

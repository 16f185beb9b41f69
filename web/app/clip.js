// Draws the frames of an animation.Clip as SVG. Only the sprites of the current frame are in the document.
(() => {
  "use strict";

  /**
   * @typedef {object} Look
   * @property {unknown[]} svg An encoded group.
   * @property {unknown[]} [contrast] Replaces svg in high contrast.
   * @property {string} [extent] The attribute that holds the length of a bar or a ring.
   * @property {string} [suffix] Follows the number in that attribute.
   */

  /**
   * @typedef {object} Clip
   * @property {number} width
   * @property {number} height
   * @property {Look[]} looks
   * @property {number[][]} sprites In painting order. Each is its look, start and duration, and then its keyframes.
   *   A keyframe is the time since the start, x, y and the extent.
   */

  const HEADER = 3, KEYFRAME = 4; // numbers of a sprite

  /**
   * @param {any[]} node The tag of an SVG element, its attributes and its children.
   * @returns {Element}
   */
  function decode([tag, attributes, children]) {
    const element = document.createElementNS("http://www.w3.org/2000/svg", tag);
    for (const [name, value] of Object.entries(attributes)) {
      element.setAttributeNS(name === "xml:space" ? "http://www.w3.org/XML/1998/namespace" : null, name, value);
    }
    for (const child of children) element.append(typeof child === "string" ? child : decode(child));
    return element;
  }

  /**
   * Returns x, y and the extent.
   * @param {number[]} sprite
   * @param {number} ms The time since its start.
   */
  function valuesAt(sprite, ms) {
    let from = HEADER;
    while (sprite[from + KEYFRAME] <= ms) from += KEYFRAME;
    const to = from + KEYFRAME, values = sprite.slice(from + 1, to);
    if (to === sprite.length) return values;
    const share = (ms - sprite[from]) / (sprite[to] - sprite[from]);
    return values.map((value, i) => value + (sprite[to + 1 + i] - value) * share);
  }

  /**
   * @param {Element | null} element
   * @param {string} name
   * @param {string} value
   */
  function update(element, name, value) {
    if (element?.getAttribute(name) !== value) element?.setAttribute(name, value);
  }

  /**
   * Adds a clip to an element, and returns a function that shows the frame at a time in ms.
   * @param {Element} stage
   * @param {Clip} clip
   * @param {boolean} highContrast
   * @returns {(ms: number) => void}
   */
  function mount(stage, clip, highContrast) {
    // The lowest sprite is the scenery. In its own element, it is painted only once.
    const layer = ["svg", { viewBox: `0 0 ${clip.width} ${clip.height}`, "aria-hidden": "true" }, []];
    const lower = decode(layer), upper = decode(layer);
    stage.append(lower, upper);
    /** @type {Map<number[], Element>} */
    const groups = new Map();

    return (ms) => {
      /** @type {Element | undefined} */
      let below;
      for (const sprite of clip.sprites) {
        const look = clip.looks[sprite[0]], elapsed = ms - sprite[1];
        let group = groups.get(sprite);
        if (elapsed < 0 || elapsed >= sprite[2]) {
          group?.remove();
          groups.delete(sprite);
          continue;
        }
        if (!group) {
          group = decode(highContrast && look.contrast || look.svg);
          groups.set(sprite, group);
          if (below?.parentNode === upper) below.after(group);
          else (below ? upper : lower).prepend(group);
        }
        const [x, y, extent] = valuesAt(sprite, elapsed);
        update(group, "transform", `translate(${x.toFixed(1)} ${y.toFixed(1)})`);
        if (look.extent) update(group.firstElementChild, look.extent, extent.toFixed(1) + (look.suffix ?? ""));
        below = group;
      }
    };
  }

  Object.assign(window, { informerscopeClip: mount });
})();

// Shows the element tree that the diagnosis program (internal/screen/diagnosis) computes, and turns input into
// its messages. Nothing is parsed as markup, so text from a recording stays text.
(() => {
  "use strict";

  /**
   * An element: its name, its attributes, and its text and child elements.
   * @typedef {[string, Record<string, string>, (string | Tree)[]]} Tree
   */
  /**
   * @typedef {object} Host
   * @property {(action: string, value?: string, x?: number, y?: number) => Promise<boolean>} send Reports whether the message was used.
   * @property {(files: File[]) => void} open
   */

  const SVG = "http://www.w3.org/2000/svg";
  const SOURCE_ENDPOINT = "informerscope/v1/source";
  // How far a pointer moves before a click becomes a drag, in pixels.
  const DRAG_THRESHOLD = 4;
  // The shortcut that stands for every key.
  const ANY_KEY = "*";
  /** @type {Map<Element, Promise<boolean>>} The latest input of each field, until the program has answered it. */
  const typing = new Map();

  /**
   * A node with what it shows. A browser's translator changes the DOM, so a patch compares with this instead.
   * @typedef {{ node: ChildNode, tree: string | Tree, children: Shown[], reworded: boolean }} Shown
   */

  const INLINE = new Set(["a", "abbr", "b", "code", "em", "i", "kbd", "mark", "s", "small", "span", "strong", "sub", "sup", "tspan"]);
  const SENTENCES = new Set(["p", "h1", "h2", "h3", "li", "td", "text"]);
  /** @param {Shown} shown */
  const isText = ({ tree }) => typeof tree === "string";
  /** @param {Shown} shown */
  const isInline = (shown) => isText(shown) || INLINE.has(shown.tree[0]);

  /**
   * Changes the children of parent to match. Elements are reused, so focus and scroll positions stay. Words that
   * have not changed keep their translation.
   * @param {Shown} parent
   * @param {(string | Tree)[]} trees
   */
  function patch(parent, trees) {
    const el = /** @type {Element} */ (parent.node), old = parent.children;
    const children = trees.map((tree, i) => (typeof tree === "string" ? patchText(old[i], tree) : patchElement(old[i], tree, el.namespaceURI)));
    parent.children = children;
    parent.reworded = old.length !== children.length || children.some((child, i) => child !== old[i] || child.reworded && isInline(child));
    if (!old.length) for (const child of children) el.append(child.node);
    else if (parent.reworded) restore(parent, SENTENCES.has(el.localName) || children.some(isText));
    else children.forEach(dropCopy);
  }

  /**
   * Gives an element exactly its own children. A translator moves words between the parts of a sentence, so the
   * unchanged parts lose their translation too. An element that is in its place does not move.
   * @param {Shown} parent
   * @param {boolean} inSentence
   */
  function restore({ node: el, children }, inSentence) {
    for (const child of children) {
      const { node, tree } = child;
      if (typeof tree !== "string") {
        if (inSentence && isInline(child)) restore(child, true);
      } else if (!el.isSameNode(node.parentNode) || node.nodeValue !== tree) {
        child.node = new Text(tree); // A translator remembers the old node.
      }
    }
    const own = new Set(children.map((child) => child.node));
    for (const node of [...el.childNodes]) if (!own.has(node)) node.remove();
    let at = el.firstChild;
    for (const node of own) {
      if (node === at) at = node.nextSibling;
      else el.insertBefore(node, at);
    }
  }

  /**
   * Removes the outdated copy that a bilingual extension has put between a block and the next one.
   * @param {Shown} block
   * @param {number} i
   * @param {Shown[]} siblings
   */
  function dropCopy(block, i, siblings) {
    const next = siblings[i + 1];
    if (!block.reworded || next && isInline(next)) return;
    const copy = block.node.nextSibling;
    if (copy !== next?.node && !siblings.some(({ node }) => node === copy)) copy?.remove();
  }

  /**
   * @param {ChildNode} node
   * @param {string | Tree} tree
   * @returns {Shown}
   */
  const showing = (node, tree) => ({ node, tree, children: [], reworded: false });

  /**
   * @param {Shown | undefined} old
   * @param {string} text
   */
  const patchText = (old, text) => (old?.tree === text ? old : showing(new Text(text), text));

  /**
   * Tells apart elements that must not be reused for each other. A drawing plays its motion when it enters the page,
   * and another script adds to an element with data-own.
   * @param {Record<string, string>} attributes
   */
  const identity = (attributes) => attributes["data-motion"] ?? attributes["data-own"];

  /**
   * @param {Shown | undefined} old
   * @param {Tree} tree
   * @param {string | null} namespace
   */
  function patchElement(old, tree, namespace) {
    const [name, attributes, children] = tree;
    if (old?.tree === tree) return Object.assign(old, { reworded: false });
    const reusable = typeof old?.tree === "object" && old.tree[0] === name && identity(old.tree[1]) === identity(attributes);
    const shown = reusable ? old : showing(document.createElementNS(name === "svg" ? SVG : namespace, name), [name, {}, []]);
    const el = /** @type {Element} */ (shown.node), [, before] = /** @type {Tree} */ (shown.tree);
    shown.tree = tree;
    for (const key of Object.keys(before)) {
      if (!(key in attributes) && key !== "open") el.removeAttribute(key); // The user opens <details>.
    }
    for (const [key, value] of Object.entries(attributes)) {
      const current = key === "open" ? el.getAttribute(key) : before[key];
      if (current !== value) el.setAttribute(key, value);
    }
    patch(shown, children);
    const value = attributes["data-shows"];
    // The view can lag behind what the user types.
    if (value !== undefined && "value" in el && el.value !== value && !typing.has(el)) el.value = value;
    if ("data-checked" in attributes && "checked" in el) el.checked = attributes["data-checked"] === "true";
    return shown;
  }

  /**
   * @param {Event} event
   * @param {string} selector
   * @returns {HTMLElement | null}
   */
  const closest = (event, selector) => (event.target instanceof Element ? event.target.closest(selector) : null);

  /**
   * Returns the position of a pointer in a box, from 0 to 1 on each axis.
   * @param {MouseEvent} event
   * @param {DOMRect} box
   */
  const position = (event, box) => [(event.clientX - box.left) / box.width, (event.clientY - box.top) / box.height];

  /**
   * Sends clicks, drags and the wheel.
   * @param {HTMLElement} root
   * @param {Host} host
   */
  function listenToPointer(root, host) {
    /** @type {{ action: string, box: DOMRect, start: number, moved: boolean } | null} */
    let drag = null;
    let hovering = false;
    /** @param {PointerEvent} event */
    const hover = (event) => {
      const el = event.pointerType === "touch" ? null : closest(event, "[data-hover]");
      if (el) host.send("hover", el.dataset.value, ...position(event, el.getBoundingClientRect()));
      else if (hovering) host.send("hover");
      hovering = Boolean(el);
    };
    root.addEventListener("pointerleave", hover);
    root.addEventListener("pointermove", ({ clientX, clientY }) => {
      const spotlight = document.getElementById("spotlight");
      spotlight?.style.setProperty("--x", clientX + "px");
      spotlight?.style.setProperty("--y", clientY + "px");
    });
    root.addEventListener("click", (event) => {
      const el = closest(event, "[data-act]"), focus = closest(event, "[data-focus]")?.dataset.focus;
      if (focus) /** @type {HTMLElement | null} */ (root.querySelector(focus))?.focus();
      if (event.target instanceof HTMLDialogElement) event.target.close(); // its backdrop
      if (el instanceof HTMLAnchorElement) { // It is a link only in looks.
        event.preventDefault();
        event.stopPropagation();
      }
      const copy = closest(event, "[data-copy]")?.dataset;
      if (copy) Promise.resolve().then(() => navigator.clipboard.writeText(copy.copy ?? "")).then(() => host.send("copied", copy.value), () => host.send("not-copied"));
      if (el && el.ariaDisabled !== "true") host.send(el.dataset.act ?? "", el.dataset.value, ...position(event, el.getBoundingClientRect()));
    });
    root.addEventListener("pointerdown", (event) => {
      const el = closest(event, "[data-drag]");
      if (!el || event.button !== 0) return;
      const box = el.getBoundingClientRect();
      drag = { action: el.dataset.drag ?? "", box, start: position(event, box)[0], moved: false };
    });
    root.addEventListener("pointermove", (event) => {
      if (!event.buttons) drag = null; // The button was released outside the viewer.
      if (!drag) return void hover(event);
      const [x] = position(event, drag.box);
      if (!drag.moved) {
        if (Math.abs(x - drag.start) * drag.box.width < DRAG_THRESHOLD) return;
        drag.moved = true;
        root.setPointerCapture(event.pointerId); // This also keeps the click from reaching the chart.
      }
      host.send(drag.action, "", drag.start, x);
      if (drag.action === "pan") drag.start = x;
    });
    for (const name of ["pointerup", "pointercancel"]) root.addEventListener(name, () => { drag = null; });
    root.addEventListener("wheel", (event) => {
      const box = closest(event, "[data-drag=pan]")?.getBoundingClientRect();
      if (!box) return;
      const sideways = event.shiftKey ? event.deltaX || event.deltaY : event.deltaX;
      if (event.ctrlKey || event.metaKey) host.send("zoom", "", position(event, box)[0], 2 ** Math.max(-1, Math.min(1, event.deltaY / 100)));
      else if (Math.abs(sideways) >= Math.abs(event.deltaY)) host.send("pan", "", sideways / box.width, 0);
      else return;
      event.preventDefault();
    }, { passive: false });
  }

  /**
   * Reports whether a slide takes a key from the control that has the focus, like keyboard.WantsOnSlide.
   * @param {KeyboardEvent} event
   */
  const isForPresenter = (event) => /^(Page|Escape)/.test(event.key) || /^\S$/.test(event.key) && Boolean(closest(event, "select, [type=range]"));

  /**
   * Sends keys and the values of form fields.
   * @param {HTMLElement} root
   * @param {Host} host
   */
  function listenToKeyboard(root, host) {
    root.addEventListener("input", (event) => {
      const field = /** @type {HTMLInputElement} */ (event.target);
      if (field.dataset.input) {
        const sent = host.send(field.dataset.input, field.value);
        typing.set(field, sent);
        sent.then(() => typing.get(field) === sent && typing.delete(field));
      } else if (field.files?.length) {
        host.open([...field.files]);
        field.value = "";
      }
    });
    root.addEventListener("tokenaccepted", () => host.send("reload")); // token.js
    root.addEventListener("close", (event) => host.send(closest(event, "dialog")?.dataset.close ?? ""), true);
    document.addEventListener("keydown", (event) => {
      if (!root.isConnected || event.ctrlKey || event.metaKey || event.altKey || event.isComposing || document.querySelector("dialog[open]")) return;
      const key = (event.shiftKey && event.key.length > 1 ? "Shift+" : "") + event.key.replace(" ", "Space");
      const shortcuts = root.firstElementChild?.getAttribute("data-shortcuts")?.split(" ") ?? [];
      if (shortcuts.includes(ANY_KEY) || isForPresenter(event) && root.querySelector(".slide") && shortcuts.includes(key)) {
        event.preventDefault();
        return void host.send("press", key);
      }
      if (closest(event, "select")) return;
      if (key === "Space" && closest(event, "button, summary")) return; // It presses that control.
      const search = /** @type {HTMLInputElement | null} */ (root.querySelector("[type=search]"));
      const passesSlider = closest(event, ".g-timeline") && !key.includes("Arrow");
      if (closest(event, "input, textarea") && !passesSlider) {
        if (event.key === "Enter" && event.target === search) host.send("next-match", event.shiftKey ? "-1" : "1");
      } else if (key === "/" && search) {
        event.preventDefault();
        search.focus();
        search.select();
      } else if (shortcuts.includes(key)) {
        if (/Arrow(Up|Down)/.test(key) && closest(event, "[tabindex='0']:not([data-keys])")) return; // That pane scrolls.
        event.preventDefault();
        host.send("press", key);
      }
    });
  }

  /**
   * Sends the view's queries for source code to "informerscope open". A query that fails is not repeated.
   * @param {HTMLElement} root
   * @param {Host} host
   * @param {Set<string>} sent
   */
  function requestSources(root, host, sent) {
    for (const el of root.querySelectorAll("[data-source]")) {
      const query = el.getAttribute("value") ?? "";
      if (sent.has(query)) continue;
      sent.add(query);
      const headers = { Authorization: "Bearer " + /** @type {any} */ (window).informerscopeStorage.tab.get("informerscope.token") };
      fetch(SOURCE_ENDPOINT + "?" + new URLSearchParams({ query }), { headers }).then((response) => response.text()).then(async (answer) => {
        if (await host.send("source", answer)) sent.delete(query);
      }, () => {}); // The viewer shows the function's name instead.
    }
  }

  /**
   * Opens and closes the dialogs whose attribute data-open has changed. The user can close one meanwhile.
   * @param {HTMLElement} root
   * @param {WeakMap<Element, boolean>} wanted
   */
  function showDialogs(root, wanted) {
    for (const dialog of root.querySelectorAll("dialog")) {
      const open = dialog.dataset.open === "true";
      if (open === Boolean(wanted.get(dialog))) continue;
      wanted.set(dialog, open);
      if (open) /** @type {HTMLElement | null} */ (root.querySelector("[popover]:popover-open"))?.hidePopover();
      if (open) dialog.showModal();
      else dialog.close();
    }
  }

  /**
   * Scrolls a list so that an item is in sight. Unlike scrollIntoView, it never moves the page.
   * @param {Element} item
   */
  function reveal(item) {
    const list = item.closest(".v-findings, .c-scroll"), inner = item.getBoundingClientRect(), outer = list?.getBoundingClientRect();
    if (!list || !outer) return;
    const zoom = Math.max(1, outer.width / /** @type {HTMLElement} */ (list).offsetWidth || 1);
    const beyond = (/** @type {number} */ before, /** @type {number} */ after) => Math.min(before, Math.max(0, after)) / zoom;
    list.scrollBy(beyond(inner.left - outer.left, inner.right - outer.right), beyond(inner.top - outer.top, inner.bottom - outer.bottom));
  }

  Object.assign(window, {
    /**
     * Returns a function that sets the content of an element that the view leaves empty.
     * @param {Element} el
     */
    informerscopeSlot(el) {
      const slot = showing(el, [el.localName, {}, []]);
      return (/** @type {(string | Tree)[]} */ trees) => patch(slot, trees);
    },
    /**
     * Listens to the input in root, and returns the functions that change its content.
     * @param {HTMLElement} root
     * @param {Host} host
     */
    informerscopeViewer(root, host) {
      const view = showing(root, [root.localName, {}, []]);
      let size = "";
      /** @type {Element[]} */
      let selected = [];
      /** @type {Set<string>} */
      const sent = new Set();
      /** @type {WeakMap<Element, boolean>} */
      const dialogs = new WeakMap();
      const measure = () => {
        const width = root.querySelector("[data-keys]")?.clientWidth, height = root.querySelector(".slide > main")?.clientHeight ?? innerHeight;
        const now = width + "x" + height;
        if (!width || now === size) return;
        size = now;
        host.send("resize", "", width, height);
      };
      new ResizeObserver(measure).observe(root);
      listenToPointer(root, host);
      listenToKeyboard(root, host);
      return {
        /** @param {string} json A Tree. */
        show(json) {
          const focused = root.contains(document.activeElement);
          if (!view.children.length) root.replaceChildren();
          patch(view, [JSON.parse(json)]);
          showDialogs(root, dialogs);
          for (const el of root.querySelectorAll(".v-finding[aria-current=true], .c-object[aria-current=true]")) {
            if (!selected.includes(el)) reveal(el);
          }
          selected = [...root.querySelectorAll("[aria-current=true]")];
          measure();
          if (focused && !root.contains(document.activeElement)) /** @type {HTMLElement | null} */ (root.querySelector("[data-keys], .g-stage"))?.focus({ preventScroll: true });
          requestSources(root, host, sent);
        },
        /** Forgets what a program that has ended was told. */
        reset() {
          size = "";
          sent.clear();
          view.children = [];
          root.replaceChildren();
        },
      };
    },
  });
})();

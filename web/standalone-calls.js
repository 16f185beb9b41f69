// The buttons of a playable file. internal/figure/standalone/play.go has computed what each of them shows.
/* global focusedIn -- from standalone-controls.js */
/* exported callPanel */
"use strict";

/**
 * @typedef {[label: string, commands: string, result: number]} Call
 * @param {HTMLElement[]} steps
 * @param {{all: (selector: string, within?: ParentNode) => HTMLElement[], change: (apply: () => void, moves: boolean) => void}} player
 */
function callPanel(steps, { all, change }) {
  const [row] = all("#calls"), [offered, undo, leave] = all(":scope > *", row), [next] = all("#next"), words = row.dataset;
  /** @type {[number[], Call[][], [pieces: number[], state: number][], string[]]} */
  const [starts, states, results, pieces] = JSON.parse(all("#results")[0].textContent ?? "");
  /** @type {Call[]} */
  let presses = [];
  /** @type {HTMLElement | null} */
  let item = null;
  let current = 0;

  const resultOf = (/** @type {Call | undefined} */ call) => call && results[call[2] - 1];
  const possible = () => states[resultOf(presses.at(-1))?.[1] ?? starts[current]];

  /** @param {Call[]} calls Returns the URL of the app after them, or "". */
  function linkTo(calls) {
    const url = all(".full", steps[current])[0]?.getAttribute("href");
    const turn = steps[current].dataset.step + ":" + calls.map(([, commands]) => commands).join("\n");
    return url ? url + "&turn=" + encodeURIComponent(turn) + "&" : "";
  }

  /** @param {number[]} encoded Adds a result to the list of steps. */
  function build(encoded) {
    steps[current].insertAdjacentHTML("afterend", encoded.map((index) => pieces[index]).join(""));
    const built = /** @type {HTMLElement} */ (steps[current].nextElementSibling);
    built.dataset.position = words.title;
    for (const part of all(".code, .full", steps[current])) built.append(part.cloneNode(true));
    all(".full", built)[0]?.setAttribute("href", linkTo(presses));
    return built;
  }

  /** @param {Call} call Returns a button, or a link to the app if the file lacks the result. */
  function control(call) {
    const href = linkTo([...presses, call]), leaves = !resultOf(call) && href;
    const element = document.createElement(leaves ? "a" : "button");
    element.textContent = call[0] + (leaves ? " ↗" : "");
    if (leaves) Object.assign(element, { href, target: "_blank", rel: "noopener", title: words.app });
    else element.onclick = () => press(call);
    return element;
  }

  function draw() {
    const result = resultOf(presses.at(-1)), usable = possible().filter((call) => resultOf(call) || linkTo([]));
    item?.remove();
    item = result ? build(result[0]) : null;
    // A result can need a taller picture than any step.
    for (const layout of ["--wide", "--narrow"]) row.parentElement?.style.setProperty(layout + "-call", item?.style.getPropertyValue(layout) ?? "");
    offered.replaceChildren(...usable.filter(([label]) => label).map(control));
    if (item && !offered.firstChild) offered.textContent = words.end ?? "";
    for (const value of all("[data-call]", item ?? steps[current])) {
      const call = usable.find(([, commands]) => commands === value.dataset.call);
      if (!call) continue;
      value.closest("svg")?.setAttribute("role", "group");
      Object.assign(value, { tabIndex: 0, role: "button", ariaLabel: call[1], onclick: () => control(call).click() });
      value.onkeydown = (event) => {
        if (event.key !== "Enter" && event.key !== " ") return;
        event.preventDefault();
        control(call).click();
      };
    }
    undo.hidden = leave.hidden = !item;
    const log = presses.map(([label, commands], i) => `\n${i + 1}. ${label || commands}`).join("");
    for (const code of all(".code")) code.dataset.paused = log && words.source + log;
  }

  /** @param {Call[]} calls Shows their result, and keeps the focus in its place. */
  function go(calls) {
    const focused = focusedIn(row) ?? next, place = [...offered.children].indexOf(focused);
    change(() => {
      presses = calls;
      draw();
    }, calls.length > presses.length);
    const sameValue = all(".shown [data-call][tabindex]").filter(({ dataset }) => dataset.call === focused.dataset.call);
    const candidates = [focused, ...sameValue, all("*", offered)[place], undo, next];
    candidates.find((e) => e?.getClientRects().length)?.focus({ preventScroll: true });
  }

  const press = (/** @type {Call} */ call) => go([...presses, call]);
  undo.onclick = () => go(presses.slice(0, -1));
  leave.onclick = () => go([]);

  return {
    /** Returns the element of the result that is shown, or null. */
    shown: () => item,
    /** @param {number} by Undoes a press if it is negative, and otherwise all presses. */
    move: (by) => (by < 0 ? undo : leave).click(),
    /** @param {number} index Offers the calls of this step. */
    enter(index) {
      const hadFocus = row.contains(focusedIn(row));
      [current, presses] = [index, []];
      draw();
      if (hadFocus) next.focus({ preventScroll: true });
    },
  };
}

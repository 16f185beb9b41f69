// The panel with the source of client-go. internal/figure/standalone/sourcepane describes its data.
/* global markPainter -- from marks.js */
/* exported sourcePanel */
"use strict";

/**
 * @typedef {{Head: number, Mark: number, Row: number, Link: string, Changes: Record<number, string>}} Stop
 * @typedef {{step: HTMLElement, head: string[], rows: string[], row: number, mark: number, link: string}} Position
 * @param {HTMLElement[]} steps
 * @param {{all: (selector: string, within?: ParentNode) => HTMLElement[], open: () => void, move: (by: number) => void}} player
 */
function sourcePanel(steps, { all, open, move }) {
  const [panel] = all("#source"), [main] = all(".main"), [said] = all("#said");
  const [previous, next, unfold, swap] = all("button", panel), [where, credit, older] = all("a", panel);
  const [title, lines, footer, omitted, remark] = all("h2, .lines, .footer, .omitted, .remark", panel);
  /** @type {{Funcs: Record<string, string[]>, Heads: string[][], Steps: Stop[][], Entries: number[][]}} */
  const data = JSON.parse(all("#listings")[0].textContent ?? "");
  /** @type {Record<string, string[]>} */
  const latest = {};
  const positions = data.Steps.map(decode);
  let current = 0, at = 0, frame = 0, unfolded = false;

  /** @type {(stops: Stop[], index: number) => Position[]} */
  function decode(stops, index) {
    return stops.map((stop) => {
      const head = data.Heads[stop.Head], [name] = head;
      const rows = Object.assign([...latest[name] ?? []], stop.Changes);
      latest[name] = rows;
      return { step: steps[index], head, rows, row: stop.Row, mark: stop.Mark, link: stop.Link };
    });
  }

  /** @type {(position: Position) => string} Returns the highlighted line as the listing numbers it. */
  const place = ({ head: [name], row }) => name && `${name}:${Number(data.Funcs[name][0]) + row}`;

  /** @type {(line: string | null) => (position: Position) => unknown} A link has a lasting name, or the listed version. */
  const isAt = (line) => (p) => p.link && (line === p.link || line === `${place(p)}@${data.Funcs[p.head[0]][1].split(" ")[1]}`);

  /** @type {(parent: Element, tag: string, text?: string) => HTMLElement} */
  const add = (parent, tag, text = "") => parent.appendChild(Object.assign(document.createElement(tag), { textContent: text }));

  /** @type {(row: string, number: number, text: string) => HTMLElement} */
  function addRow(row, number, text) {
    const [note, author] = row.slice(1).split("\n"), isFold = row[0] === "f" && !unfolded, line = add(lines, "p");
    line.className = row[0] === "n" ? "current" : row[0].toLowerCase();
    add(line, "i", isFold ? "" : String(number));
    const code = add(line, "code");
    code.style.marginLeft = 2 * text.search(/[^\t]|$/) + "ch";
    if (isFold) add(code, "button", "…").ariaLabel = unfold.textContent;
    const words = isFold ? [] : text.trim().split(/(\/\/.*|".*?")|\b(func|if|else|for|range|return|defer|go|select|switch|case|default|break|continue|var)\b/);
    words.forEach((word, i) => word && add(code, i % 3 === 2 ? "b" : "span", word));
    if (note) add(line, "small", note);
    if (author) add(line, "mark", author);
    return line;
  }

  /** @type {(link: HTMLElement, url?: string) => void} */
  function point(link, url = "") {
    link.hidden = !url;
    link.setAttribute("href", url);
  }

  function draw() {
    const { step, head: [name, facts, remarks, olderURL], rows, row, link } = positions[current][at];
    const [first, file, url, ...texts] = data.Funcs[name] ?? [];
    title.textContent = " " + facts;
    title.prepend(add(title, "b", name));
    title.hidden = !name;
    lines.replaceChildren();
    rows.forEach((state, i) => {
      const isShown = unfolded ? texts[i] : state[0] >= "a";
      const line = isShown && addRow(state, Number(first) + i, texts[i]);
      if (line && i === row) Object.assign(line, { className: "current focus", ariaCurrent: "step" });
    });
    lines.append(footer);
    unfold.hidden = !rows.length;
    omitted.hidden = !data.Entries[current][2];
    remark.textContent = remarks;
    credit.textContent = file;
    where.textContent = at + "/" + (positions[current].length - 1);
    point(older, olderURL);
    point(credit, url && url + "#L" + (Number(first) + row));
    point(where, link && `#step=${step.dataset.step}&line=${link}`);
    unfold.ariaPressed = String(unfolded);
  }

  /** @type {(from: number, to: number) => void} */
  function travel(from, to) {
    const began = performance.now(), jumps = matchMedia("(prefers-reduced-motion: reduce)").matches;
    const ways = all("figure:not(.sequence) > svg", steps[current]).map((svg, i) => markPainter(svg, 2 * current + i, jumps ? to : from, to));
    const tick = () => {
      const moving = ways.filter((paint) => paint(performance.now() - began));
      frame = moving.length && requestAnimationFrame(tick);
    };
    cancelAnimationFrame(frame);
    tick();
  }

  /** @type {(to: number, fromMark?: number) => void} */
  function go(to, fromMark) {
    const { mark } = positions[current][to];
    at = to;
    main.dataset.source = "true";
    draw();
    open();
    if (mark !== fromMark) travel(fromMark ?? (to ? mark : Infinity), to ? mark : Infinity);
    said.textContent = place(positions[current][to]) + " " + all(".current > :not(i)", lines).map((e) => e.textContent).join(" ");
  }

  /** @param {number} by */
  function moveLine(by) {
    const was = current, to = at ? at + by : data.Entries[current][by > 0 ? 0 : 1];
    const asks = main.closest(".asking") !== null;
    if (!asks && !panel.offsetHeight) return go(at);
    if (!asks && to > 0 && to < positions[current].length) return go(to, at ? positions[current][at].mark : undefined);
    move(by);
    const last = positions[current].length - 1;
    if (current === was || !last) return;
    if (by > 0) go(1, 0);
    else go(last);
  }

  /** @param {number} index Shows this whole step. */
  function enter(index) {
    const isInside = at || frame;
    at = 0;
    if (isInside) travel(Infinity, Infinity);
    if (index !== current && "program" in main.dataset) main.dataset.source = "false"; // A step opens with the user's line.
    current = index;
    draw();
  }

  previous.onclick = () => moveLine(-1);
  next.onclick = () => moveLine(1);
  unfold.onclick = () => {
    unfolded = !unfolded;
    go(at);
    unfold.focus({ preventScroll: true });
  };
  lines.onclick = (event) => {
    event.stopPropagation();
    if (event.target instanceof HTMLButtonElement) unfold.click();
  };
  swap.hidden = !all("li .code").length;
  swap.onclick = () => {
    main.dataset.source = "false";
    enter(current);
    open();
    all(".shown .code > button")[0]?.focus({ preventScroll: true });
  };
  for (const own of all("li .code")) {
    const label = own.dataset.into ?? panel.ariaLabel;
    if (!label) continue;
    add(own, "button", label).onclick = () => {
      go(0);
      swap.focus({ preventScroll: true });
    };
  }

  return {
    lines, enter, moveLine,
    /** Plays the rest of a step that stands at a line, and reports whether there was a rest. */
    finish() {
      const hasRest = at > 0 && at < positions[current].length - 1;
      if (hasRest) go(0, positions[current][at].mark);
      return hasRest;
    },
    /** @param {string | null} line Returns the index of the first step that runs it, or -1. */
    find: (line) => positions.findIndex((step) => step.some(isAt(line))),
    /** @param {string | null} line */
    follow(line) {
      if (line) go(Math.max(0, positions[current].findIndex(isAt(line))));
    },
  };
}

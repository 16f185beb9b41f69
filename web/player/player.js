// Plays the list of steps of a figure from internal/figure/standalone. It runs a timer only during a motion, during
// Play, or while the controller of "Start here" responds.
/* global callPanel, focusedIn, framePainter, keyMarker, playControl, popupMenu, progressDots, sequenceRows, sourcePanel, stepMotion -- from the other standalone scripts */
/* exported figurePlayer */
"use strict";

/**
 * @param {HTMLElement} root
 * @param {object} host
 * @param {(part: "calls" | "code") => Promise<void>} host.load Adds the data of a panel to the root.
 * @param {(expanded: boolean) => void} [host.changed] Learns whether a panel or a question is open.
 * @param {() => void} [host.played] Learns that the figure has started or stopped to play.
 * @param {(svg: Element) => (ms: number) => void} [host.painter] Replaces framePainter.
 * @param {ReturnType<typeof figureApp>} [host.app] Continues the calls.
 */
function figurePlayer(root, host) {
  /** @type {(selector: string, within?: ParentNode) => HTMLElement[]} */
  const all = (selector, within = root) => /** @type {HTMLElement[]} */ ([...within.querySelectorAll(selector)]);
  const steps = all("li[data-step]"), [main] = all(".main"), [tryIt] = all("#try"), [swap] = all("#swap");
  const [back, next, dots, position, more, menu, play, code, full, said] = all("#back, #next, #dots, #position, #more, #menu, #play, #code, #full, #said");
  const fillDots = progressDots(dots, steps, show), closeMenu = popupMenu(more, menu), unmarkKey = keyMarker(main);
  const rows = sequenceRows(root, all);
  let isByHand = false; // the reader has chosen the current step
  /** @type {ReturnType<typeof sourcePanel> | undefined} */
  let source;
  /** @type {ReturnType<typeof callPanel> | undefined} */
  let calls;
  const shown = () => calls?.shown() ?? steps[current];
  const isAtEnd = () => current === steps.length - 1 && !calls?.shown();
  /** At the end of a figure, Step goes back to its first step, for a reader who wants each sentence. */
  const startsOver = () => hasRest && isAtEnd() && playback.opening < current;
  const stepLabel = next.textContent, hasCode = all(".code").length > 0, hasSource = all("#source").length > 0;
  const reducedMotion = matchMedia("(prefers-reduced-motion: reduce)");
  let current = 0, asking = false, coding = main.dataset.codeFirst === "true", trying = false, nextLabel = stepLabel, timer = 0, listingTop = 0;
  /** @type {ReturnType<typeof stepMotion> | null} */
  let motion = null;
  /** @type {HTMLElement | null} The step whose comparisons "Next swap" has played. */
  let swapped = null;
  const playback = playControl(steps, main.dataset, { current: () => current, motion: () => motion, show, advance, render, played: host.played });
  const { hasRest, pause } = playback, playLabel = play.textContent ?? "";
  if (hasRest) back.before(play); // A lesson's file has Play in its menu.

  /** Starts the panels whose data has arrived. */
  function startPanels() {
    if (!source && all("#listings").length) {
      source = sourcePanel(steps, { all, open: openCode, move });
      source.enter(current);
    }
    if (!calls && all("#results").length) {
      calls = callPanel(steps, { all, change, app: host.app });
      calls.enter(current);
    }
  }

  /**
   * Loads a panel, and then repeats the click that needs it.
   * @param {"calls" | "code"} part
   * @param {Element} clicked
   */
  async function loadPanel(part, clicked) {
    const button = part === "calls" ? tryIt : more;
    if (button.ariaBusy === "true") return;
    button.ariaBusy = "true";
    const hasLoaded = await host.load(part).then(() => true, () => false);
    button.ariaBusy = "false";
    said.classList.toggle("sr", hasLoaded);
    said.textContent = hasLoaded ? "" : said.dataset.failed ?? "";
    if (!hasLoaded) return;
    startPanels();
    clicked.dispatchEvent(new MouseEvent("click"));
  }

  /** Pauses, and shows the code in place of a question. */
  function openCode() {
    pause();
    motion?.finish();
    [coding, asking] = [true, false];
    render();
  }

  /**
   * Plays the motion that leads to a step, and then rests.
   * @param {HTMLElement} step
   * @param {boolean} backwards
   * @param {number} start The time at which it starts, ms.
   * @param {number} until The time at which it pauses, ms.
   * @param {number} within The longest that it may take, ms.
   */
  function animate(step, backwards, start = 0, until = Infinity, within = Infinity) {
    const ended = () => {
      const wasHeld = motion?.isHeld();
      motion = null;
      playback.dwell();
      if (wasHeld) showPlay();
    };
    motion = stepMotion(all("figure", step)[0], { painter: host.painter ?? framePainter, backwards, start, until, within, ended });
    motion.resume();
  }

  /** Returns the visible diagram's comparisons of the delay heap. Each is a time in ms, a space and a sentence. */
  function stops() {
    return all("svg[data-stops]", shown()).find((e) => e.getClientRects().length)?.dataset.stops?.split("\n") ?? [];
  }

  /** Plays up to the next comparison, and pauses there. It first replays the step, and then takes the next one. */
  function nextSwap() {
    const from = motion?.stop ?? -1, step = shown();
    pause();
    motion?.finish();
    const wasPlayed = swapped === step && step !== steps[steps.length - 1];
    if (from < 0 && (wasPlayed || !stops().length)) {
      move(1);
      if (shown() === step || !stops().length) return;
      motion?.finish();
    }
    source?.enter(current);
    swapped = shown();
    goSwap(from, from + 1);
  }

  /**
   * Plays from one comparison to another. Beyond them are the start and the end of the step.
   * @param {number} from
   * @param {number} to
   */
  function goSwap(from, to) {
    const list = stops();
    animate(shown(), false, parseFloat(list[from] ?? "0"), parseFloat(list[to] ?? "Infinity"));
    if (!motion || !list[to]) return;
    motion.stop = to;
    said.textContent = list[to].replace(/^\d+ /, "");
  }

  /**
   * Scrolls a box to the middle of one of its elements. scrollIntoView would scroll the host page too.
   * @param {HTMLElement | undefined} box
   * @param {string} selector
   */
  function reveal(box, selector) {
    const target = box && all(selector, box).map((e) => e.getBoundingClientRect()).find((r) => r.height > 0);
    if (box && target) box.scrollTop += target.top - box.getBoundingClientRect().top - Math.max(0, box.clientHeight - target.height) / 2;
  }

  /**
   * Scrolls a program's listing as far as that of the step before, and reports whether that shows the current lines.
   * @param {HTMLElement} lines
   */
  function keepsPlace(lines) {
    if (!("program" in main.dataset)) return false;
    lines.scrollTop = listingTop;
    const box = lines.getBoundingClientRect();
    return all(".focus, .current", lines).map((e) => e.getBoundingClientRect()).every((line) => line.top >= box.top && line.bottom <= box.bottom);
  }

  /** Labels Play in the row of controls. It is the main control, unless the reader is taking steps. */
  function showPlay() {
    if (!hasRest) return;
    const playing = playback.isPlaying(), replays = !playing && playback.wouldReplay();
    play.classList.toggle("playing", playing);
    play.classList.toggle("replays", replays);
    const isBetweenSteps = !playing && !replays && !motion?.isHeld();
    root.classList.toggle("stepping", isBetweenSteps || shown() !== steps[current]);
    const label = (playing && next.dataset.pause) || (replays && play.dataset.replay) || playLabel;
    if (label !== play.title) play.textContent = play.title = label;
  }

  function arrange() {
    listingTop = all(".shown .lines")[0]?.scrollTop ?? 0;
    const step = shown(), isPressed = step !== steps[current];
    const isUntouched = hasRest && !isByHand && !playback.isPlaying();
    const resting = isUntouched && current === playback.restingStep();
    const classes = { player: true, coding: coding && hasCode, asking, trying, resting };
    rows.fill(step);
    for (const [name, isOn] of Object.entries(classes)) root.classList.toggle(name, isOn);
    const told = isPressed ? step : playback.sentence();
    for (const other of [...steps, step]) {
      other.classList.toggle("shown", other === step);
      other.classList.toggle("told", other === told);
    }
    said.classList.add("sr");
    position.textContent = step.dataset.position ?? "";
    fillDots(current);
    const playing = playback.isPlaying();
    showPlay();
    next.classList.toggle("playing", playing && !hasRest);
    const label = (playing && !hasRest && next.dataset.pause) || (isPressed && next.dataset.continue) || stepLabel;
    if (label !== nextLabel) next.textContent = nextLabel = label; // An unchanged label keeps its translation.
    back.ariaDisabled = String(current === 0 && !isPressed && !asking); // A button with "disabled" would lose the focus.
    next.ariaDisabled = String(isAtEnd() && !startsOver());
    tryIt?.setAttribute("aria-expanded", String(trying));
    code.ariaPressed = String(coding && !asking);
    code.ariaDisabled = String(!hasSource && !all(".code", step).length);
    code.hidden = !hasCode;
    const link = all(".full", step)[0]?.getAttribute("href");
    full.hidden = !link;
    full.setAttribute("href", link ?? "");
    const canAdvance = isPressed || steps.length > 1 || all(".ask", step).length > 0;
    for (const control of [back, next, dots, position]) control.hidden = !canAdvance;
    play.hidden = !canAdvance && !(hasRest && !reducedMotion.matches && all("[data-ms]", step).length);
    more.hidden = !all(":scope > :not([hidden])", menu).length;
  }

  /** Asks for room. If an iframe is still too small, scrolls to the step's subject and to its current line. */
  function fit() {
    const hasPanel = trying || coding || swap?.parentElement === main;
    host.changed?.(asking || hasPanel);
    const step = shown(), [figure] = all("figure", step);
    rows.endWith(step, trying || asking);
    rows.pinHeads(step);
    figure.tabIndex = figure.scrollHeight > figure.clientHeight + 1 ? 0 : -1;
    reveal(figure, "[data-id~=focus]");
    const [lines] = all(".lines", step);
    if (!lines || !keepsPlace(lines)) reveal(lines, ".focus");
    reveal(source?.lines, ".focus");
    main.scrollTop = asking ? main.scrollHeight : 0; // The question is at the bottom.
  }

  function render() {
    arrange();
    fit();
  }

  /**
   * @param {number} to
   * @param {boolean} arrives Plays the step's motion even if the step before is not shown.
   */
  function show(to, arrives = false) {
    const from = current, hadFocus = shown().contains(focusedIn(root));
    playback.across(() => {
      motion?.finish();
      current = Math.max(0, Math.min(to, steps.length - 1));
    });
    clearTimeout(timer);
    unmarkKey();
    const step = steps[current];
    asking = false;
    if (hadFocus) next.focus({ preventScroll: true });
    showCard(0);
    calls?.enter(current);
    source?.enter(current);
    isByHand = !playback.isAutomatic() && !playback.isPlaying();
    render();
    if (!playback.isAutomatic()) rows.follow(step); // a figure that plays by itself must not move the page
    const isRead = !playback.isAutomatic() && playback.sentence() === step;
    if (isRead) said.textContent = position.textContent + ". " + all(".caption", step)[0].textContent;
    const isClip = all("[data-clip]", step).length > 0; // it starts afresh, so it does not undo the next step
    const within = playback.enter();
    if (reducedMotion.matches) playback.dwell();
    else if (arrives || isClip) animate(step, false, 0, Infinity, within);
    else if (Math.abs(current - from) === 1) animate(steps[Math.max(from, current)], current < from, 0, Infinity, within);
    else playback.dwell();
  }

  /**
   * Shows the result of a call, or takes one back.
   * @param {() => void} apply
   * @param {boolean} moves
   */
  function change(apply, moves) {
    pause();
    motion?.finish();
    unmarkKey();
    source?.enter(current);
    rows.keepControls(() => {
      apply();
      trying ||= moves;
      render();
    });
    said.textContent = all(".caption", shown())[0].textContent;
    if (moves && !reducedMotion.matches) animate(shown(), false);
  }

  /**
   * Reads a question with its options to a screen reader.
   * @param {HTMLElement} question
   */
  function announce(question) {
    const options = all("summary", question).map((option, i) => `${i + 1}: ${option.textContent}`);
    said.textContent = all("h2", question)[0].textContent + " " + options.join("; ");
  }

  /** Asks the step's question, or takes the next step if it has been answered. */
  function advance() {
    const [question] = all(".ask", steps[current]);
    if (question && asking && !all("[open]", question).length) {
      playback.stop();
      announce(question);
      question.focus({ preventScroll: true }); // On an option, a repeated Enter would choose it.
    } else if (question && !asking) {
      const isUnasked = playback.isAutomatic();
      asking = true;
      rows.release();
      playback.stop();
      motion?.finish();
      source?.enter(current);
      render();
      if (isUnasked) return;
      announce(question);
      if (document.hasFocus() && focusedIn(root)) question.focus({ preventScroll: true });
    } else if (current < steps.length - 1) {
      show(current + 1);
    }
  }

  /** @param {number} by */
  function move(by) {
    pause();
    const stop = motion?.stop ?? -1;
    if (stop >= 0) motion?.finish();
    if (stop >= 0 && by > 0) return goSwap(stop, Infinity);
    if (stop > 0) return goSwap(stop - 1, stop - 1);
    if (calls?.shown()) return calls.move(by);
    if (by > 0 && source?.finish()) return;
    if (by > 0) advance();
    else show(asking ? current : current - 1);
  }

  /**
   * In "Start here", shows one of the step's pictures.
   * @param {number} n
   */
  function showCard(n) {
    const [card] = all(".start", steps[current]), focused = focusedIn(root)?.getAttribute("data-do");
    if (!card) return;
    const templates = /** @type {HTMLTemplateElement[]} */ (all("template", card));
    const picture = document.importNode(templates[n].content, true), shapes = templates[templates.length - 1].content.children[0].children;
    /** @param {Element} group Gets the shapes that it lists. */
    const fill = (group) => {
      for (const number of group.getAttribute("data-shapes")?.split(" ") ?? []) fill(group.appendChild(document.importNode(shapes[Number(number)], true)));
    };
    all("svg", picture).forEach(fill);
    card.firstElementChild?.replaceWith(picture);
    if (focused) (all(`[data-do="${focused}"]`, card)[0] ?? next).focus({ preventScroll: true });
  }

  /** @param {string[]} pictures What a button of "Start here" leads to. */
  function respond([picture, ...rest]) {
    showCard(Number(picture));
    if (rest.length) timer = setTimeout(respond, Number(all("[data-pace]", steps[current])[0].dataset.pace), rest);
  }

  /**
   * Replaces a folded line with the call and its error check, and moves the focus there.
   * @param {HTMLElement} row
   */
  function unfold(row) {
    const [{ content }] = /** @type {HTMLTemplateElement[]} */ (all("template", row)), [call] = all("p", content);
    pause();
    row.replaceWith(content);
    call.tabIndex = -1;
    call.focus({ preventScroll: true });
  }

  /** @param {string} number Goes to the step of a row of a sequence. The rows of the reader's own calls have none. */
  function goToRow(number) {
    const index = indexOf(number), isOwnCall = Boolean(calls?.shown()) && index > current;
    if (index < 0 || isOwnCall) return;
    playback.stop();
    show(index, true);
  }

  /** Shows the lines of a listing that the narrow layout has folded. */
  function unfoldAll() {
    root.classList.add("unfolded");
    all(".lines", shown())[0].focus({ preventScroll: true });
    fit();
  }

  swap?.addEventListener("click", () => {
    if (swap.parentElement === menu) menu.parentElement?.after(swap); // The reader will press it again.
    swap.focus({ preventScroll: true });
    render();
    nextSwap();
  });
  tryIt?.addEventListener("click", () => {
    if (!calls) return loadPanel("calls", tryIt);
    pause();
    rows.release();
    if (!trying) calls.prepare();
    if (calls.shown()) calls.move(1);
    [trying, asking] = [asking || !trying, false];
    render();
    // In a post, the calls can open below the window. In an iframe, this would scroll another page.
    if (trying && root !== document.body) all("#calls")[0]?.scrollIntoView({ block: "nearest" });
  });
  for (const button of all(".ask button")) button.onclick = () => show(current + 1);
  back.onclick = () => move(-1);
  next.onclick = () => {
    if (playback.isPlaying()) return pause();
    if (motion && !motion.backwards) return motion.finish();
    if (!startsOver()) return move(1);
    if (!source?.finish()) show(playback.opening, true);
  };
  play.onclick = () => {
    if (!hasRest) next.focus({ preventScroll: true }); // It becomes Pause.
    if (playback.isPlaying()) return hasRest && playback.stop();
    if (motion?.stop !== undefined) motion.finish();
    if (calls?.shown()) calls.move(1);
    playback.start();
  };
  /** @param {Event} event If Play is in the row, any other control ends Play before it acts. */
  function takeOver({ target }) {
    const control = target instanceof Element && target.closest("button, input, summary, a, #dots, [data-call]");
    if (!hasRest || !control || control === play) return;
    playback.stop();
    const continuesMotion = [next, back, swap].some((other) => other === control) || motion?.stop !== undefined;
    if (!continuesMotion) motion?.finish();
  }
  for (const type of ["click", "input"]) root.addEventListener(type, takeOver, true);
  code.onclick = () => {
    if (hasSource && !source) return loadPanel("code", code);
    [coding, asking] = [asking || !coding, false];
    source?.enter(current);
    render();
  };
  root.addEventListener("click", ({ target }) => {
    if (!calls && target instanceof SVGElement && target.dataset.call) return loadPanel("calls", target);
    if (target instanceof SVGElement && target.dataset.go) return goToRow(target.dataset.go);
    if (target instanceof HTMLElement && target.closest(".unfold")) return unfoldAll();
    const folded = target instanceof HTMLElement && target.closest(".lines button")?.closest("p");
    if (folded) return unfold(folded);
    const pictures = target instanceof HTMLElement && target.closest("[data-then]")?.getAttribute("data-then");
    if (!pictures) return;
    pause();
    clearTimeout(timer);
    respond(pictures.split(" "));
  });
  root.addEventListener("toggle", ({ target }) => {
    if (!(target instanceof HTMLDetailsElement) || !target.open) return;
    said.textContent = all("p", target)[0].textContent;
    fit();
    reveal(target.parentElement ?? undefined, "[open]");
  }, true);
  root.addEventListener("keydown", (event) => {
    const isTyping = event.target instanceof HTMLInputElement;
    if (isTyping) event.stopPropagation(); // A theme has its own shortcuts, and cannot see the field.
    if (isTyping || event.altKey || event.ctrlKey || event.metaKey) return;
    if (hasRest && /^(Arrow(Left|Right)|Home|End)$/.test(event.key)) playback.stop();
    if (event.key === "Escape") {
      closeMenu();
      unmarkKey();
    }
    const option = asking && all("summary", steps[current])[Number(event.key) - 1];
    if (option) {
      option.focus({ preventScroll: true });
      option.click();
    } else if (asking && event.key === "0") show(current + 1);
    else if (event.key === "ArrowRight" || event.key === "ArrowLeft") move(event.key === "ArrowRight" ? 1 : -1);
    else if (event.key === "Home" || event.key === "End") show(event.key === "End" ? steps.length - 1 : 0);
    else if (source && !calls?.shown() && event.key.toLowerCase() === "n") source.moveLine(event.shiftKey ? -1 : 1);
    else return;
    event.preventDefault();
    event.stopPropagation(); // A book would turn its page.
  });
  // The observer also runs after the first layout, so starting forces none.
  new ResizeObserver(fit).observe(root);

  /** @param {URLSearchParams} link */
  function linkedStep(link) {
    const name = link.get("step");
    const linked = name ? indexOf(name) : source?.find(link.get("line")) ?? -1;
    return linked < 0 ? playback.restingStep() : linked;
  }

  /** @param {string} name The id or the number of a step, or "last". */
  function indexOf(name) {
    const named = steps.findIndex(({ dataset }) => dataset.step === name || dataset.name === name);
    return named < 0 && name === "last" ? steps.length - 1 : named;
  }

  return {
    playback, pause, fit, render, indexOf,
    /** Stops, and ends the motion. */
    stop() {
      playback.stop();
      motion?.finish();
    },
    /** @param {number} index Stops, and shows a step with its motion. */
    go(index) {
      playback.stop();
      trying = false;
      show(index, true);
    },
    /** @param {URLSearchParams} link Shows the first step, or the step and line that it names. */
    start(link) {
      startPanels();
      if (link.get("step") || link.get("line")) playback.stop();
      current = linkedStep(link);
      isByHand = current !== playback.restingStep();
      calls?.enter(current);
      source?.enter(current);
      arrange();
      source?.follow(link.get("line"));
    },
    /** @param {URLSearchParams} link Goes to the step and line that it names. */
    follow(link) {
      playback.stop();
      show(linkedStep(link));
      source?.follow(link.get("line"));
    },
  };
}

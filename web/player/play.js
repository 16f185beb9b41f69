// Play takes the steps of a figure one after the other. A figure in a post also plays by itself, up to the step that
// it rests on; autoplay.js says when.
/* exported playControl */
"use strict";

/**
 * @param {HTMLElement[]} steps
 * @param {DOMStringMap} settings of the figure
 * @param {object} player
 * @param {() => number} player.current
 * @param {() => ReturnType<typeof stepMotion> | null} player.motion
 * @param {(to: number, arrives?: boolean) => void} player.show
 * @param {() => void} player.advance
 * @param {() => void} player.render
 * @param {() => void} [player.played]
 */
function playControl(steps, settings, { current, motion, show, advance, render, played }) {
  const reducedMotion = matchMedia("(prefers-reduced-motion: reduce)");
  // One HTML file, and a figure of an earlier release, have no step to rest on.
  const hasRest = "rest" in settings, opening = Number(settings.opening), restsOn = Number(settings.rest ?? opening), last = steps.length - 1;
  /** @type {"due" | "begun" | ""} Whether it has yet to play by itself, or to finish that. */
  let automatic = settings.autoplay === "true" && !reducedMotion.matches ? "due" : "";
  let pausedAt = -1; // the step at which it goes on by itself, while it shows the step that it rests on
  let playing = false, timer = 0;

  function restingStep() {
    // The later steps would answer a question that the figure is about to ask.
    const asked = steps.findIndex((step, i) => i >= opening && i < restsOn && step.querySelector(".ask"));
    return automatic && asked >= 0 ? asked : restsOn;
  }

  /** Gives the reader time for the caption, or stops at the end. */
  function dwell() {
    if (!playing) return;
    if (current() < (automatic ? restsOn : last)) timer = setTimeout(advance, Number(steps[current()].dataset.dwell));
    else stop();
  }

  function start() {
    const goesOnAt = automatic === "due" ? opening : pausedAt, isAtEnd = current() === last && !(hasRest && motion());
    if (automatic) automatic = "begun";
    pausedAt = -1;
    playing = true;
    played?.();
    if (automatic && goesOnAt >= 0) return show(goesOnAt, true);
    if (isAtEnd) return hasRest ? show(opening < last ? opening : 0, true) : show(Math.min(opening, last - 1));
    render();
    if (motion()) motion()?.resume(); // Play continues after the motion.
    else if (automatic) dwell();
    else advance();
  }

  function pause() {
    if (!playing) return;
    clearTimeout(timer);
    if (hasRest) motion()?.hold();
    playing = false;
    played?.();
    render();
  }

  /** Pauses, and does not go on by itself. */
  function stop() {
    automatic = "";
    pause();
    played?.();
  }

  return {
    hasRest, restingStep, dwell, start, pause, stop,
    isPlaying: () => playing,
    isAutomatic: () => automatic !== "" && !reducedMotion.matches,
    /** @param {() => void} change Goes to another step. The end of the old step's motion must not end Play. */
    across(change) {
      const wasPlaying = playing;
      clearTimeout(timer);
      playing = false;
      change();
      // In a post, Pause is also there for the motion of the last step.
      playing = wasPlaying && (hasRest || current() < last);
    },
    /** @param {boolean} isOn Shows the figure's point while it is paused on its way there, or else its paused step. */
    peek(isOn) {
      const isOnItsWay = automatic === "begun" && !playing && last > 0;
      if (!isOnItsWay || isOn === (pausedAt >= 0)) return;
      const to = isOn ? restingStep() : pausedAt;
      pausedAt = isOn ? current() : -1;
      show(to);
      motion()?.finish();
    },
  };
}

// Lets a test move the page's monotonic clock forward. Otherwise time passes as usual.
(() => {
  "use strict";
  const realNow = performance.now.bind(performance);
  const realSet = window.setTimeout.bind(window), realClear = window.clearTimeout.bind(window);
  let skipped = 0, lastID = 0;
  performance.now = () => realNow() + skipped;

  /** @type {Map<number, {due: number, handle: number, fire: () => void}>} */
  const timers = new Map();

  /**
   * @param {number} id
   * @param {number} due the value of performance.now() at which the timer fires
   * @param {() => void} fire
   */
  function schedule(id, due, fire) {
    realClear(timers.get(id)?.handle);
    timers.set(id, { due, fire, handle: realSet(fire, Math.ceil(due - performance.now())) });
  }

  /** @param {number} id */
  function clear(id) {
    realClear(timers.get(id)?.handle);
    timers.delete(id);
  }

  /** @param {boolean} repeats */
  const setter = (repeats) => (callback, delay = 0, ...args) => {
    const id = ++lastID;
    schedule(id, performance.now() + delay, function fire() {
      if (repeats) schedule(id, performance.now() + Math.max(delay, 1), fire);
      else clear(id);
      callback(...args);
    });
    return id;
  };

  /**
   * Moves the clock forward, and fires the timers that become due, in order.
   * @param {number} ms
   */
  async function skipTime(ms) {
    const end = performance.now() + ms;
    for (;;) {
      const [next] = [...timers.values()].sort((a, b) => a.due - b.due);
      skipped += Math.max(0, Math.min(next?.due ?? end, end) - performance.now());
      if (!next || next.due > end) break;
      next.fire();
      await null; // Promises that the timer resolved continue here.
    }
    for (const [id, { due, fire }] of timers) schedule(id, due, fire);
    return true;
  }

  Object.assign(window, { setTimeout: setter(false), setInterval: setter(true), clearTimeout: clear, clearInterval: clear, skipTime });
})();

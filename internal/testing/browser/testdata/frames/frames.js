// The plain Canvas 2D painter of TestFrameCost, and the frame loop of both painters.
"use strict";

/** @typedef {{ID: string, X: number, Y: number, W: number, H: number, R: number, Fill: number, Size: number, Runs: ?{Text: string}[]}} Shape */
/** @typedef {{ID: string, StartMs: number, DurMs: number, Path: {X: number, Y: number}[], Shapes: ?Shape[]}} Move */

/** @type {{still: Shape[], moves: Move[], colours: Record<number, string>, lengthMs: number}} */
let scene;
const context = document.getElementById("plain").getContext("2d");
context.font = "700 13px 'Source Sans 3'";
context.textAlign = "center";

/** @type {(s: Shape, dx: number, dy: number) => void} */
function paintShape(s, dx, dy) {
  context.fillStyle = scene.colours[s.Fill];
  if (s.Runs) {
    context.fillText(s.Runs[0].Text, s.X + dx, s.Y + dy);
    return;
  }
  context.beginPath();
  if (s.R === s.W / 2) context.arc(s.X + dx + s.R, s.Y + dy + s.R, s.R, 0, 2 * Math.PI);
  else context.roundRect(s.X + dx, s.Y + dy, s.W, s.H, s.R);
  context.fill();
}

/** @param {number} ms */
window.paintWithCanvas = (ms) => {
  const trips = scene.moves.filter((m) => m.Shapes && m.StartMs <= ms && ms < m.StartMs + m.DurMs);
  const away = new Set(trips.map((m) => m.ID));
  context.clearRect(0, 0, context.canvas.width, context.canvas.height);
  for (const s of scene.still) {
    if (!away.has(s.ID)) paintShape(s, 0, 0);
  }
  for (const m of trips) {
    const t = (ms - m.StartMs) / m.DurMs;
    const down = m.Path[1].Y - m.Path[0].Y;
    const across = m.Path[2].X - m.Path[1].X;
    const covered = t * t * (3 - 2 * t) * (down + Math.abs(across));
    for (const s of m.Shapes) paintShape(s, Math.sign(across) * Math.max(0, covered - down), Math.min(covered, down));
  }
};

/** @type {(size: number, turnover: boolean) => boolean} */
window.choose = (size, turnover) => {
  scene = JSON.parse(window.loadScene(size, turnover));
  return true;
};

/**
 * Paints a range of the scene's frames, one in each animation frame.
 * @type {(painter: "App" | "Canvas", from: number, to: number, frames: number) => Promise<boolean>}
 */
window.play = async (painter, from, to, frames) => {
  document.body.className = painter;
  for (let i = from; i < to; i++) {
    await new Promise(requestAnimationFrame);
    window["paintWith" + painter](((i + 1) * scene.lengthMs) / frames - 1);
  }
  await new Promise(requestAnimationFrame);
  return true;
};

const go = new window.Go();
WebAssembly.instantiateStreaming(fetch("/frames.wasm"), go.importObject).then((r) => go.run(r.instance));

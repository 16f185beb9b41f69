// Adds the fonts of figures to a page. See internal/figure/standalone/fonts.go.
/* global loadMarkup -- from parts.js */
/* exported addFonts, loadWholeFonts */
"use strict";

/** @type {Map<string, Promise<void>>} By URL. */
const wholeFonts = new Map();

/** @param {Record<string, string>} fonts in base64, by weight. They take the place of those that were added before. */
function addFonts(fonts) {
  // Fonts belong to the whole page, so ours have a name that the page does not use.
  for (const [weight, base64] of Object.entries(fonts)) {
    const binary = atob(base64), bytes = new Uint8Array(binary.length);
    for (let i = 0; i < bytes.length; i++) bytes[i] = binary.charCodeAt(i); // Uint8Array.from is many times slower
    document.fonts.add(new FontFace("informerscope-text", bytes, { weight }));
  }
}

/** @param {string} url Loads the fonts with accented letters, once. If that fails, a system font draws those letters. */
function loadWholeFonts(url) {
  const loading = wholeFonts.get(url) ?? loadMarkup(url).then((fonts) => addFonts(JSON.parse(fonts)), console.error);
  wholeFonts.set(url, loading);
  return loading;
}

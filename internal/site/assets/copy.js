// Adds a Copy button to each code block of the docs and the gallery.
(() => {
  "use strict";
  const { copy = "", copied = "", selected = "" } = /** @type {HTMLScriptElement} */ (document.currentScript).dataset;
  const FEEDBACK_MS = 2000;

  for (const pre of document.querySelectorAll(".doc pre:not(td pre), .figures pre")) {
    const box = document.createElement("div");
    const button = document.createElement("button");
    box.className = "copyable";
    button.type = "button";
    button.textContent = copy;
    button.setAttribute("aria-live", "polite");
    button.addEventListener("click", async () => {
      try {
        // Without the last newline, a pasted command does not run by itself.
        await navigator.clipboard.writeText((pre.textContent ?? "").trimEnd());
        button.textContent = copied;
      } catch { // permission was denied, or the site uses plain HTTP
        getSelection()?.selectAllChildren(pre);
        button.textContent = selected;
      }
      setTimeout(() => { button.textContent = copy; }, FEEDBACK_MS);
    });
    pre.replaceWith(box);
    box.append(button, pre);
  }
})();

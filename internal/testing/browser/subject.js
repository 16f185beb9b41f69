/** The colour of the last caption. It still applies while a question has taken the caption's place. */
let captionColour = "";

/**
 * Lists why the outlines of the step's subject cannot be seen. The diagram must be drawn as SVG.
 * @returns {string[]}
 */
function subjectFaults() {
  const caption = document.querySelector(".head:not(.asking) h1 > b");
  if (!document.querySelector(".head.asking")) captionColour = caption ? getComputedStyle(caption).color : "";
  const outlines = [...document.querySelectorAll("#stage svg rect")].filter((rect) => {
    const style = getComputedStyle(rect);
    return parseFloat(style.strokeWidth) >= 2.5 && style.stroke === captionColour;
  });
  if (outlines.length === 0) return ["nothing is outlined in the caption's colour"];
  /** @type {Set<string>} */
  const faults = new Set();
  for (const outline of outlines) {
    const { left, right, top, bottom } = outline.getBoundingClientRect();
    const inset = 4; // pixels of the stroke
    for (const x of [left + inset, right - inset]) {
      for (const y of [top + inset, bottom - inset]) {
        const over = document.elementFromPoint(x, y);
        if (!over) faults.add("the subject is outside the window");
        else if (!over.closest("#stage, .over")) faults.add(`the subject is covered by ${over.closest("[class]")?.className}`);
      }
    }
  }
  return [...faults];
}

Object.assign(window, { subjectFaults });

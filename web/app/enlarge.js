// Offers to enlarge an iframe that is too small for its diagram. figure.css shows the link at such sizes.
(() => {
  "use strict";

  const LABELS = { en: { enlarge: "Enlarge", close: "Close" }, zh: { enlarge: "放大", close: "关闭" } };

  /**
   * Adds a link that fills the screen with the iframe. Where that is not possible, as on an iPhone, it opens a new tab.
   * @param {"en" | "zh"} language
   */
  function offerToEnlarge(language) {
    const root = document.documentElement;
    const label = document.createElement("span");
    const link = Object.assign(document.createElement("a"), { id: "enlarge", href: location.href, target: "_blank", rel: "noopener" });
    const describe = () => (link.title = label.textContent = LABELS[language][document.fullscreenElement ? "close" : "enlarge"]);

    link.addEventListener("click", (event) => {
      link.href = new URL(/** @type {any} */ (window).informerscopeAddress.hash(), location.href).href;
      if (!document.fullscreenEnabled) return;
      event.preventDefault();
      if (document.fullscreenElement) document.exitFullscreen();
      else root.requestFullscreen().catch(() => open(link.href, "_blank", "noopener"));
    });
    document.addEventListener("fullscreenchange", describe);
    describe();
    link.append(label);
    document.body.appendChild(document.createElement("nav")).append(link);
    root.dataset.framed = "";
  }

  Object.assign(window, { informerscopeOfferToEnlarge: offerToEnlarge });
})();

// Repairs links that were damaged by copying: "&amp;" for "&", percent-encoded separators, "?" for
// "#", and the punctuation of the sentence around the link. This script runs first, so the other
// scripts and the app only see the repaired URL.
(() => {
  "use strict";

  const address = /** @type {any} */ (window).informerscopeAddress;

  // Parameters whose values can contain an encoded "&". A name with a dot belongs to one screen.
  const FREE_TEXT = /^(z|if|turn|key|src|token|\w+\.\w+)=/;
  // A query string with one of these parameters was meant as the fragment.
  const OPENS_PAGE = /^(embed(=|$)|(p|s|src|iq|z|ex|class)=)/;
  // pym.js passes these in the query string.
  const HOST_PARAMETER = /^(childId|initialWidth|parentTitle|parentUrl)=/;
  // How many layers of percent-encoding, and how many trailing marks, are removed.
  const MAX_LAYERS = 3, MAX_MARKS = 8;

  // Browsers percent-encode the second group in a fragment. Hash.String (internal/screen/route/hash.go) ends a
  // link with "&" if its last value ends with a mark, so that value is never shortened.
  const MARKS = [...".,;:!?", ...[..." >`。，、；：！？）】」』》”’…"].map(encodeURIComponent)];
  // A closing mark is only removed if the value does not open it.
  const PAIRS = [["(", ")"], ["[", "]"], ["'", "'"], ["%22", "%22"]];

  /**
   * Splits a fragment or a query string into "name=value" parts.
   * @param {string} text
   * @param {number} layers
   * @returns {string[]}
   */
  function split(text, layers = MAX_LAYERS) {
    return text.replace(/^([#?]|%23)+/, "").split(/&(?:(?:amp|#0*38|#x26)(?:;|%3B))*/i).flatMap((part) => {
      const encoded = /^[^=]*%(25)*3D/i.test(part) || (!FREE_TEXT.test(part) && /%(25)*26/.test(part));
      if (!encoded || layers === 0) return [part];
      return split(part.replace(/%(23|25|26|2B|3D|29)/gi, decodeURIComponent), layers - 1);
    });
  }

  /**
   * Returns the punctuation mark at the end of a part, or "" if there is none.
   * @param {string} part
   */
  function trailingMark(part) {
    /** @param {string} mark */
    const count = (mark) => part.split(mark).length - 1;
    const unopened = PAIRS.filter(([open, close]) => (open === close ? count(close) % 2 === 1 : count(close) > count(open)));
    return [...MARKS, ...unopened.map(([, close]) => close)].find((mark) => part.toUpperCase().endsWith(mark)) ?? "";
  }

  /** @param {string} part */
  function trimPunctuation(part) {
    if (part.startsWith("token=")) return part; // A token can end with any character.
    for (let i = 0; i < MAX_MARKS; i++) part = part.slice(0, part.length - trailingMark(part).length);
    return part;
  }

  function repair() {
    const url = new URL(location.href);
    let parts = split(address.hash());
    const query = split(url.search);
    if (!parts.some((part) => OPENS_PAGE.test(part)) && query.some((part) => OPENS_PAGE.test(part))) {
      parts = [...query.filter((part) => !HOST_PARAMETER.test(part)), ...parts.filter(Boolean)];
      url.search = query.filter((part) => HOST_PARAMETER.test(part)).join("&");
    }
    // Shared links keep the query string, so the access token must leave it. That of a signed file's URL is not ours.
    const token = split(url.search).find((part) => part.startsWith("token="));
    if (token && url.pathname.endsWith("/")) {
      url.search = split(url.search).filter((part) => part !== token).join("&");
      parts = [token, ...parts.filter(Boolean)];
    }
    // The URL of an iframe comes from markup, not from a sentence.
    if (window.parent === window) parts.push(trimPunctuation(parts.pop() ?? ""));
    url.hash = parts.join("&");
    try {
      if (url.search !== location.search) history.replaceState(history.state, "", url.href);
    } catch { /* A document without an origin may only change its fragment. */ }
    if (url.hash !== address.hash()) address.replace(url.hash);
  }

  repair();
  addEventListener("popstate", repair, true);
  addEventListener("hashchange", repair, true);
})();

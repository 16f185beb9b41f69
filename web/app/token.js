// Handles the form that asks for the server's access token (internal/ui/control/token.go), for both programs.
// The token goes from the field to the tab's storage, so it is never in the URL.
(() => {
  "use strict";

  // What a token consists of; see tokenForm in internal/cli/serve.
  const IN_URL = /(?:^|[#?&;])token=([\w.~-]+)/, BARE = /^[\s"'`]*([\w.~-]+)[\s"'`]*$/;
  // The cheapest path that needs the token, on every command's server.
  const CHECK = "api";

  /**
   * Returns the token in what the user has typed or pasted, or "".
   * @param {string} text
   */
  const tokenIn = (text) => (IN_URL.exec(text.trim()) ?? BARE.exec(text))?.[1] ?? "";

  /**
   * Reports whether the server refuses a token. The page itself says if the server is unreachable.
   * @param {string} token
   */
  const isRefused = (token) => fetch(CHECK, { headers: { Authorization: "Bearer " + token } }).then(({ status }) => status === 401, () => false);

  // Enter clicks the button too. The sandbox of an embed allows no submit event.
  document.addEventListener("click", async (event) => {
    const form = event.target instanceof Element && event.target.closest(".token-form > button")?.parentElement;
    if (!form) return;
    event.preventDefault();
    const field = /** @type {HTMLInputElement} */ (form.querySelector("input"));
    const alert = /** @type {HTMLElement} */ (form.querySelector("[role=alert]"));
    const typed = field.value, token = tokenIn(typed);
    alert.textContent = ""; // A screen reader announces the same error again.
    const isWrong = !token || await isRefused(token);
    if (field.value !== typed) return; // The result is about an earlier answer.
    field.ariaInvalid = String(isWrong);
    if (isWrong) {
      alert.textContent = form.dataset.wrong ?? "";
      field.focus();
      field.select();
      return;
    }
    /** @type {any} */ (window).informerscopeStorage.tab.set("informerscope.token", token);
    form.dispatchEvent(new Event("tokenaccepted", { bubbles: true }));
  });
})();

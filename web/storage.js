// Reads and writes the browser's storage for the whole app. A sandbox or a privacy setting can deny the
// storage, and it can be full. A value that cannot be stored lasts as long as the page.
(() => {
  "use strict";

  /** @param {"localStorage" | "sessionStorage"} kind Even reading this property of the window can throw. */
  function storage(kind) {
    /** @type {Map<string, string>} */
    const unsaved = new Map();

    /**
     * Returns a value, or "" if there is none.
     * @param {string} name
     */
    function get(name) {
      try {
        return unsaved.get(name) ?? window[kind].getItem(name) ?? "";
      } catch {
        return "";
      }
    }

    /**
     * Stores a value, or removes it if it is "".
     * @param {string} name
     * @param {string} value
     */
    function set(name, value) {
      try {
        // If the storage is full, earlier progress is worth keeping, but an earlier file or token of the tab is wrong.
        if (value === "" || kind === "sessionStorage") window[kind].removeItem(name);
        if (value !== "") window[kind].setItem(name, value);
        unsaved.delete(name);
      } catch {
        unsaved.set(name, value);
      }
    }

    return { get, set };
  }

  Object.assign(window, { informerscopeStorage: { local: storage("localStorage"), tab: storage("sessionStorage") } });
})();

// Reads and writes the browser's storage for the whole app. A sandbox or a privacy setting can deny the
// storage, and it can be full. A value that cannot be stored lasts as long as the page.
(() => {
  "use strict";

  /** @param {"localStorage" | "sessionStorage"} kind Even reading this property of the window can throw. */
  function storage(kind) {
    /** @type {Map<string, {value: string, over: string}>} `over` is what the browser had when it refused the value. */
    const unsaved = new Map();

    /** @param {string} name */
    function stored(name) {
      try {
        return window[kind].getItem(name) ?? "";
      } catch {
        return "";
      }
    }

    /**
     * Returns a value, or "" if there is none.
     * @param {string} name
     */
    function get(name) {
      const value = stored(name);
      // An unsaved value must not hide what another tab has stored or erased since.
      if (unsaved.get(name)?.over !== value) unsaved.delete(name);
      return unsaved.get(name)?.value ?? value;
    }

    /**
     * Stores a value, or removes it if it is "". Returns false if the value lasts only as long as the page.
     * @param {string} name
     * @param {string} value
     */
    function set(name, value) {
      try {
        // If the storage is full, earlier progress is worth keeping, but an earlier file or token of the tab is wrong.
        if (value === "" || kind === "sessionStorage") window[kind].removeItem(name);
        if (value !== "") window[kind].setItem(name, value);
        unsaved.delete(name);
        return true;
      } catch {
        unsaved.set(name, { value, over: stored(name) });
        return value === "";
      }
    }

    return { get, set };
  }

  Object.assign(window, { informerscopeStorage: { local: storage("localStorage"), tab: storage("sessionStorage") } });
})();

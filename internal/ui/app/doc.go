// Package app connects the lessons program to the browser. It has three parts:
//
//   - A patcher changes the DOM where a tree of [dom.Node] values differs from the previous tree.
//   - A [Loop] runs event handlers one at a time and renders after them.
//   - A [Value] is a JavaScript value. Only value_js.go imports syscall/js.
//
// The patcher touches only the nodes and attributes that a tree made, so
// typed text, the focus, a canvas and SVG that other code drew all survive a render. It matches
// children by position and reuses an element that has the same tag. To give an element fresh
// state, such as an empty field or a new scroll position, give it or a parent another tag. In SVG,
// equal children at the end are also matched, so one new shape does not shift the others. A [Slot]
// patches a drawing without a render of the page.
//
// A browser's translator replaces, moves and adds nodes. The patcher therefore reads the children of an
// element whose words have changed, and restores them if they differ; see translated.go. All other text keeps
// its translation. Other code may add text only to an element that has no children in the tree. The target
// of an event can be a translator's element, so use closest.
//
// Text is never parsed as markup.
//
// The package also compiles outside a browser, so views can be tested as ordinary Go. The tests of
// the patcher need a DOM: internal/testing/browser runs them in Chromium.
//
// # Calls that a browser can refuse
//
// No refused call may end the app. Every handler, effect and callback runs in [Guard]. Use [Try] where
// a feature has a fallback. Reading a property is not guarded, so read a property that can throw in
// JavaScript. Each item names a call, what can refuse it, and the fallback:
//
//   - history.pushState and replaceState (a rate limit, which iframes share with their host):
//     web/app/address.js keeps the fragment and writes it later. Read the fragment only from there.
//   - localStorage and sessionStorage (a sandbox, a setting, the quota): web/app/storage.js keeps new
//     values in memory, and the app says so. Stored progress stays.
//   - Ebitengine's getGamepads (Permissions-Policy): wasm/painter replaces the function.
//   - WebGL, getContext and getImageData (the limit of contexts, a fingerprinting setting): the canvas
//     is removed, and the diagram is SVG.
//   - toBlob, image decoding and VideoEncoder (Content-Security-Policy, a setting): Share reports the
//     failure.
//   - The clipboard (Permissions-Policy, plain HTTP): the text stays selected.
//   - requestFullscreen (Permissions-Policy): presentation mode fills the window.
//   - print (a sandbox): a notice points to the browser's menu.
//   - Submitting a form (a sandbox): the app has no form element. Use Event.IsEnter.
//   - Downloads (a sandbox): without an origin, Share shows the text.
//   - WebSocket (Content-Security-Policy, a proxy): the Live view streams over HTTP.
//   - fetch, import and fonts (Content-Security-Policy, CORS): an error names the file. The editor
//     stays plain, and text uses system fonts.
//   - Worker and Trusted Types (Content-Security-Policy): diagnosis runs on the page's thread.
//   - The service worker and its cache (a sandbox, a setting, the quota): the site works only online.
//
// The app never uses the features for which Ebitengine calls pointer lock, full screen, vibration or
// the keyboard layout.
package app

// Package app connects the lessons program to the browser. It has three parts:
//
//   - A patcher changes the DOM where a tree of [dom.Node] values differs from the previous tree.
//   - A [Loop] runs event handlers one at a time and renders after them.
//   - A [Value] is a JavaScript value. Only value_js.go imports syscall/js.
//
// The patcher never reads the DOM. It touches only the nodes and attributes that a tree made, so
// typed text, the focus, a canvas and SVG that other code drew all survive a render. It matches
// children by position and reuses an element that has the same tag. To give an element fresh
// state, such as an empty field or a new scroll position, give it or a parent another tag. In SVG,
// equal children at the end are also matched, so one new shape does not shift the others. A [Slot]
// patches a drawing without a render of the page.
//
// Text is never parsed as markup.
//
// The package also compiles outside a browser, so views can be tested as ordinary Go. The tests of
// the patcher need a DOM: server/browser runs them in Chromium.
package app

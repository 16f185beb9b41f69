// Package dom describes a page as a tree of [Node] values, without a browser.
//
// A view returns a Node, and a [Handler] returns a message for the view's model. Package app displays
// the tree in the lessons program. The diagnosis program runs in a worker, so it sends the tree to
// web/viewer/dom.js as JSON. Exported files contain the tree as HTML.
package dom

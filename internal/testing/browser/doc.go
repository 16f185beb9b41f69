// Package browser drives the built page in Chromium, for tests only: everything else here
// stands behind the build tag browser, so that go test ./... needs neither Chromium nor the
// page. Run it with
//
//	make wasm && go test -tags browser ./internal/testing/browser
//
// A test opens a page with Open and gets a Page that knows the viewport, the console and a
// few verbs: Click, Key, Wait, Eval, Shot. A message of kind error on the console fails
// the test. SHOTS=dir keeps the screenshots.
//
// Tests never sleep. Wait waits for a condition, Settle waits until the page has finished
// reacting, and Skip moves the page's clock. The app draws SVG unless Options.WebGL is set.
// Tests of the main user paths set it, and check the pixels of the canvas with Picture and PictureAfter.
//
// With the tag others besides, other_test.go runs what matters most in Firefox and WebKitGTK,
// through a driver of its own, other.go.
package browser

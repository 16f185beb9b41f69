//go:build !js

// Command wasm is the program of the page: it gives the page a painter, a transport and the
// messages, and hands over. The work is in the packages below it; everything here needs a browser
// and stands in _js.go files.
package main

import "log"

// Outside a browser the program only says how it is built, so that go build ./... builds.
func main() {
	log.Fatal("wasm: this program runs in a browser; use make run to build and serve it")
}

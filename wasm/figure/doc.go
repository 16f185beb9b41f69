//go:build !js

// Command figure is the WebAssembly program behind "Try it" in a post. It computes what a reader's calls show, and links
// no screen of the web app. See web/app/post-frame.js.
package main

import "log"

func main() {
	log.Fatal("figure: this program runs in a browser; use make run to build and serve it")
}

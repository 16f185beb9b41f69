//go:build !js

// Command diagnosis is the web app's second WebAssembly program. It connects internal/screen/diagnosis to
// web/worker/diagnosis.js, and uses neither the DOM nor Ebitengine.
package main

import "log"

func main() {
	log.Fatal("diagnosis: this program runs in a browser; use make run to build and serve it")
}

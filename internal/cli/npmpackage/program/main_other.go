//go:build !js

package main

import "log"

func main() { log.Fatal("this program runs in Node; use make npm-package to build it") }

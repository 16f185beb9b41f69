// This program starts the go command on PATH with its own arguments, as ginkgo and mage do.
package main

import (
	"log"
	"os"
	"os/exec"
	"strings"
)

func main() {
	if strings.Contains(os.Getenv("GOFLAGS"), "-overlay") {
		log.Fatal("a code generator would see the hooks")
	}
	cmd := exec.Command("go", os.Args[1:]...)
	cmd.Stdout, cmd.Stderr = os.Stdout, os.Stderr
	if err := cmd.Run(); err != nil {
		log.Fatal(err)
	}
}

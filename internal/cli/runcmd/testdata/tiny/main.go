// This program adds its argument to a queue, and then ends as the argument says.
package main

import (
	"fmt"
	"io"
	"os"
	"os/signal"
	"syscall"

	"k8s.io/client-go/util/workqueue"
)

func add(key string) { workqueue.NewNamed("tiny").Add(key) }

func main() {
	add(os.Args[1])
	switch os.Args[1] {
	case "panic":
		panic("planned")
	case "kill":
		self, _ := os.FindProcess(os.Getpid())
		self.Kill()
		select {}
	case "echo":
		io.Copy(os.Stdout, os.Stdin)
		os.Exit(7)
	case "wait":
		signals := make(chan os.Signal, 1)
		signal.Notify(signals, os.Interrupt, syscall.SIGTERM)
		fmt.Println("ready")
		add((<-signals).String())
	}
}

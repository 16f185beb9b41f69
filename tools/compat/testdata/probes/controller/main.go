// Command controller is the program that the compatibility check records.
//
//	exit  adds a key and exits with status 7
//	busy  reconciles enough keys to fill several small segments
package main

import (
	"fmt"
	"os"

	"k8s.io/client-go/util/workqueue"
)

func main() {
	queue := workqueue.NewTypedWithConfig(workqueue.TypedQueueConfig[string]{Name: os.Args[1]})
	queue.Add("shop/waiting")
	switch os.Args[1] {
	case "exit":
		os.Exit(7)
	case "busy":
		for i := range 20_000 {
			queue.Add(fmt.Sprint("shop/web-", i%7))
			key, _ := queue.Get()
			queue.Done(key)
		}
	}
}

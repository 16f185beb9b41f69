package main

import (
	"bytes"
	"fmt"
	"os"
	"runtime"
	"sync"
	"time"

	"k8s.io/client-go/util/workqueue"
)

const (
	cart     = "shop/cart-7d9f8b6c54-x2kqp"
	checkout = "shop/checkout-5c6b7d8f9-m4zrt"
	search   = "shop/search-66f4c7b9d8-9vwln"
)

type queue interface {
	workqueue.TypedRateLimitingInterface[string]
	workqueue.Pausable
}

// awaitBlocked returns when so many goroutines wait in Get.
func awaitBlocked(n int) {
	stacks := make([]byte, 1<<20)
	for bytes.Count(stacks[:runtime.Stack(stacks, true)], []byte("[sync.Cond.Wait")) != n {
		time.Sleep(time.Millisecond)
	}
}

func get(q queue) (key string, ok bool) {
	key, isShutDown := q.Get()
	if isShutDown {
		fmt.Println("Get returns shutdown")
	} else {
		fmt.Println("Get returns", key)
	}
	return key, !isShutDown
}

func alone(q queue) {
	q.Resume()
	q.Add(cart)
	q.Pause()
	q.Pause()
	q.Add(checkout)
	q.ShutDown()
	get(q)
	fmt.Println("Len returns", q.Len())
	q.Resume()
	get(q)
	q.Pause()
	get(q)
	q.Resume()
	get(q)
	q.Pause()
	q.Resume()
	get(q)
}

func crew(q queue) {
	var workers sync.WaitGroup
	finish := make(chan bool)
	q.Pause()
	q.Resume()
	q.Pause()
	q.Add(cart)
	for range 3 {
		workers.Go(func() {
			for key, ok := get(q); ok; key, ok = get(q) {
				<-finish
				q.Done(key)
			}
		})
	}
	awaitBlocked(3)
	q.AddAfter(checkout, 250*time.Millisecond)
	for q.Len() < 2 {
		time.Sleep(50 * time.Millisecond)
	}
	q.Resume()
	awaitBlocked(1)
	q.Add(cart)
	q.Add(checkout)
	q.Pause()
	q.Add(search)
	finish <- true
	awaitBlocked(2)
	go func() {
		for !q.ShuttingDown() {
			time.Sleep(time.Millisecond)
		}
		finish <- true
	}()
	q.ShutDownWithDrain()
	workers.Wait()
}

func main() {
	q := workqueue.NewTypedRateLimitingQueue(workqueue.DefaultTypedControllerRateLimiter[string]()).(queue)
	if os.Args[1] == "alone" {
		alone(q)
	} else {
		crew(q)
	}
}

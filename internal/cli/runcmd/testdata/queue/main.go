// This program runs random operations on a real queue with several workers. At each checkpoint
// it adds a key to a second queue, which marks the recording, and prints the queue's private state.
package main

import (
	"encoding/json"
	"fmt"
	"math/rand"
	"os"
	"reflect"
	"runtime"
	"sync"
	"sync/atomic"
	"unsafe"

	"k8s.io/client-go/util/workqueue"
)

const workers, rounds, keys = 4, 12, 24

type state struct {
	Queue, Dirty, Processing, Delayed []string
	Failures, Priorities              map[string]int
	Unordered, HeapKnown, Paused      bool
}

func field(object any, name string) reflect.Value {
	v := reflect.ValueOf(object).Elem().FieldByName(name)
	if !v.IsValid() {
		return v
	}
	return reflect.NewAt(v.Type(), unsafe.Pointer(v.UnsafeAddr())).Elem()
}

func keysOf(set reflect.Value) (names []string) {
	for _, k := range set.MapKeys() {
		names = append(names, fmt.Sprint(k))
	}
	return names
}

func key(n int) string { return fmt.Sprint("ns/", n) }

func produce(q *subject, seed, count int) {
	var producers sync.WaitGroup
	for p := 0; p < 3; p++ {
		producers.Add(1)
		go func(random *rand.Rand) {
			defer producers.Done()
			for i := 0; i < count; i++ {
				q.operate(random, key(random.Intn(keys)))
				if random.Intn(8) == 0 {
					q.pauseOrResume(random)
				}
				runtime.Gosched()
			}
		}(rand.New(rand.NewSource(int64(seed*3 + p))))
	}
	producers.Wait()
}

func main() {
	q, marks := newSubject(), workqueue.NewNamed("checkpoints")
	var states []state
	for round := 0; round < rounds; round++ {
		var stop atomic.Bool
		held := make(chan any)
		for w := 0; w < workers; w++ {
			go func(random *rand.Rand) {
				for {
					item, _ := q.Get()
					if stop.Load() {
						held <- item
						return
					}
					q.operate(random, item.(string))
					runtime.Gosched()
					q.Done(item)
				}
			}(rand.New(rand.NewSource(int64(-round*workers - w))))
		}
		produce(q, round, 150)
		q.resume()
		stop.Store(true)
		var items []any
		for w := 0; w < workers; w++ {
			q.Add(fmt.Sprint("wake/", round, "-", w))
		}
		for w := 0; w < workers; w++ {
			items = append(items, <-held)
		}
		produce(q, rounds+round, 15)
		s := state{Failures: map[string]int{}, Priorities: map[string]int{}}
		q.inspect(&s, func() {
			marks.Add(round)
			for n := 0; n < keys; n++ {
				s.Failures[key(n)] = q.NumRequeues(key(n))
			}
		})
		for _, item := range items {
			q.Done(item)
		}
		if round%2 == 1 {
			q.resume()
			q.inspectHeap(&s)
		}
		states = append(states, s)
	}
	json.NewEncoder(os.Stdout).Encode(states)
}

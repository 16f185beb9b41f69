//go:build priority

package main

import (
	"math/rand"
	"reflect"
	"sort"
	"sync"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/controller/priorityqueue"
)

type subject struct {
	priorityqueue.PriorityQueue[any]
}

func newSubject() *subject { return &subject{priorityqueue.New[any]("")} }

func (q *subject) operate(random *rand.Rand, item string) {
	var o priorityqueue.AddOpts
	if p, priority := field(&o, "Priority"), random.Intn(4)-1; p.Kind() == reflect.Pointer {
		p.Set(reflect.ValueOf(&priority))
	} else {
		p.SetInt(int64(priority))
	}
	o.After = []time.Duration{0, 0, 50 * time.Microsecond, time.Hour, 2 * time.Hour}[random.Intn(5)]
	o.RateLimited = random.Intn(4) == 0
	switch random.Intn(6) {
	case 0, 1:
		q.Forget(item)
	case 2:
		q.AddWithOpts(o, item, key(random.Intn(keys)))
	default:
		q.AddWithOpts(o, item)
	}
}

func (q *subject) inspect(s *state, mark func()) {
	lock := field(q.PriorityQueue, "lock").Addr().Interface().(sync.Locker)
	lock.Lock()
	defer lock.Unlock()
	mark()
	// Versions with this set order ready keys by rules that a trace cannot express.
	becameReady := field(q.PriorityQueue, "becameReady")
	s.Unordered, s.HeapKnown = becameReady.IsValid(), true
	turns := map[string]uint64{}
	for items := field(q.PriorityQueue, "items").MapRange(); items.Next(); {
		key, item := items.Key().Elem().String(), items.Value().Interface()
		s.Priorities[key], turns[key] = int(field(item, "Priority").Int()), field(item, "AddedCounter").Uint()
		if field(item, "ReadyAt").IsNil() || s.Unordered && becameReady.MapIndex(items.Key()).IsValid() {
			s.Queue = append(s.Queue, key)
		} else {
			s.Delayed = append(s.Delayed, key)
		}
	}
	sort.Slice(s.Queue, func(i, j int) bool {
		a, b := s.Queue[i], s.Queue[j]
		return s.Priorities[a] > s.Priorities[b] || s.Priorities[a] == s.Priorities[b] && turns[a] < turns[b]
	})
	s.Dirty, s.Processing = s.Queue, keysOf(field(q.PriorityQueue, "locked"))
}

func (q *subject) pauseOrResume(*rand.Rand) {}

func (q *subject) resume() {}

func (q *subject) inspectHeap(*state) {}

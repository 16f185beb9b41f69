package scene

import (
	"strconv"
	"time"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
)

var queueZone = Zone{
	Name: "queue", Title: "page.queue", Groups: []trace.Group{trace.GroupQueue}, code: "Queue.trySpecial", behind: []Struct{workqueue, priorityqueue},
}

// workqueue is the struct that queue, dirty and processing are fields of.
var workqueue = Struct{"util/workqueue/queue.go", 208, "workqueue.Typed", []Field{
	{Name: "queue", Type: "Queue[t]", of: noted("q")},
	{Name: "dirty", Type: "sets.Set[t]", of: noted("d")},
	{Name: "processing", Type: "sets.Set[t]", of: atWork},
	{Name: "shuttingDown", Type: "bool", of: whetherShut},
	{Name: "paused", Type: "bool", of: valued(func(s *state.State) string { return strconv.FormatBool(s.Paused) })},
}, func(s *state.State) bool { return !s.Priorities() }}

// atWork lists the keys that workers hold, whetherShut says if the queue is shut down: both queues have such fields.
var (
	atWork = listed("{}", func(s *state.State, add func(string)) {
		for _, k := range s.Keys {
			if k.Bits&trace.Processing != 0 {
				add(s.Name(k.ID))
			}
		}
	})
	whetherShut = valued(func(s *state.State) string { return strconv.FormatBool(s.Shut) })
)

var dirtyZone = Zone{
	Name: "dirty", Title: "page.dirty", Groups: []trace.Group{trace.GroupQueue}, code: "Queue.added", behind: []Struct{workqueue, priorityqueue},
}

var processingZone = Zone{
	Name: "processing", Title: "page.processing", Groups: []trace.Group{trace.GroupQueue}, code: "Queue.done", behind: []Struct{workqueue, priorityqueue},
}

var heapZone = Zone{
	Name: "heap", Title: "zone.heap", Groups: []trace.Group{trace.GroupHeap, trace.GroupLimiter}, code: "Delay.AddAfter",
	behind: []Struct{
		{"util/workqueue/delaying_queue.go", 307, "delayingType.waitingLoop", []Field{
			{Name: "waitingForQueue", Type: "*waitForPriorityQueue[T]", of: noted("array")},
			{Name: "waitingEntryByData", Type: "map[T]*waitFor[T]", of: listed("{}", func(s *state.State, add func(string)) {
				for _, w := range s.Heap {
					add(s.Name(w.Key))
				}
			})},
		}, workqueue.when},
		{"util/workqueue/delaying_queue.go", 176, "delayingType", []Field{
			{Name: "waitingForAddCh", Type: "chan *waitFor[T]", of: noted("chan")},
		}, func(s *state.State) bool { return s.Channels.On && !s.Priorities() }},
		priorityqueue,
		{"util/workqueue/default_rate_limiters.go", 84, "TypedItemExponentialFailureRateLimiter", []Field{
			{Name: "failures", Type: "map[T]int", of: noted("rq")},
			{Name: "baseDelay", Type: "time.Duration", of: func(_ *state.State, d Detail) string { return lasting(d.Base) }},
			{Name: "maxDelay", Type: "time.Duration", of: func(_ *state.State, d Detail) string { return lasting(d.Cap) }},
		}, func(s *state.State) bool { return !s.FastSlow.Valid() }},
		{"util/workqueue/default_rate_limiters.go", 157, "TypedItemFastSlowRateLimiter", []Field{
			{Name: "failures", Type: "map[T]int", of: noted("rq")},
			{Name: "maxFastAttempts", Type: "int", of: valued(func(s *state.State) string { return strconv.Itoa(s.FastSlow.Attempts) })},
			{Name: "fastDelay", Type: "time.Duration", of: valued(func(s *state.State) string { return s.FastSlow.Fast.String() })},
			{Name: "slowDelay", Type: "time.Duration", of: valued(func(s *state.State) string { return s.FastSlow.Slow.String() })},
		}, func(s *state.State) bool { return s.FastSlow.Valid() }},
	},
}

// lasting is a duration as Go prints it; "" when it is not known.
func lasting(ns int64) string {
	if ns == 0 {
		return ""
	}
	return time.Duration(ns).String()
}

// priorityqueue is the struct that a queue with priorities is, which controller-runtime has in place of all
// that client-go has.
var priorityqueue = Struct{"pkg/controller/priorityqueue/priorityqueue.go", 125, "priorityqueue", []Field{
	{Name: "addBuffer", Type: "[]bufferItem[T]", of: valued(func(*state.State) string { return "[]" })}, // flushed before anybody looks
	{Name: "items", Type: "map[T]*item[T]", of: listed("{}", func(s *state.State, add func(string)) {
		for _, id := range s.Queue {
			add(s.Name(id))
		}
		for _, w := range s.Heap {
			add(s.Name(w.Key))
		}
	})},
	{Name: "ready", Type: "bTree[*item[T]]", of: noted("q")},
	{Name: "waiting", Type: "bTree[*item[T]]", of: noted("heap")},
	{Name: "locked", Type: "sets.Set[T]", of: atWork},
	{Name: "shutdown", Type: "atomic.Bool", of: whetherShut},
}, (*state.State).Priorities}

// priorityCode are the functions of our machine that do what a zone of the queue is about.
var priorityCode = map[string]string{"queue": "Priority.TryGet", "dirty": "Priority.enter", "processing": "Priority.Done", "heap": "Priority.again"}

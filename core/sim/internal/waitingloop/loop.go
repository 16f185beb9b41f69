// Package waitingloop simulates the goroutine of client-go's delaying queue and the channel that feeds it.
// Source: client-go util/workqueue, delaying_queue.go (v0.37).
package waitingloop

import (
	"fmt"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
)

// Capacity is the size of the buffer of waitingForAddCh.
const Capacity = 1000

// Queue is the delay heap with the workqueue behind it. Times are in ns.
type Queue struct {
	Add    func(key string)
	Insert func(now int64, key string, delay int64)
	Next   func() (readyAt int64, ok bool)       // of the heap's root
	Expire func(now int64) (key string, ok bool) // pops the root if it is ready
}

type entry struct {
	key     string
	readyAt int64
}

// Loop is waitingLoop with waitingForAddCh.
type Loop struct {
	tap      trace.Tap
	queue    Queue
	channel  []entry
	nextBeat int64
}

// New returns a loop that starts at now and records its events on the heap's tap.
func New(now int64, tap trace.Tap, queue Queue) *Loop {
	return &Loop{tap: tap, queue: queue, nextBeat: now + state.Heartbeat}
}

// Send is AddAfter with a positive delay. A full channel blocks the caller until the loop has run.
func (l *Loop) Send(now int64, key string, delay int64) {
	if len(l.channel) == Capacity {
		l.Wake(now)
	}
	e := entry{key, now + delay}
	// trace: heap.send
	l.channel = append(l.channel, e)
	l.record(trace.HeapSend, e)
}

// Next returns when the loop wakes. 0 means as soon as possible.
func (l *Loop) Next() int64 {
	if len(l.channel) > 0 {
		return 0
	}
	if readyAt, ok := l.queue.Next(); ok {
		return min(readyAt, l.nextBeat)
	}
	return l.nextBeat
}

// Idle reports whether only heartbeats are left.
func (l *Loop) Idle() bool {
	_, waits := l.queue.Next()
	return !waits && len(l.channel) == 0
}

// Wake runs one iteration: it drains the channel, then adds the keys that are ready.
func (l *Loop) Wake(now int64) {
	why := l.selectCase(now)
	l.tap.Begin()
	l.tap.Note(trace.HeapWake, 0, string(why), l.nextBeat, 0)
	for _, e := range l.channel {
		l.record(trace.HeapReceive, e)
		if e.readyAt > now {
			// trace: heap.receive
			l.queue.Insert(now, e.key, e.readyAt-now)
		} else {
			// trace: heap.receive ready
			l.queue.Add(e.key)
		}
	}
	l.channel = nil
	for key, ok := l.queue.Expire(now); ok; key, ok = l.queue.Expire(now) {
		l.queue.Add(key)
	}
}

// selectCase returns what wakes the loop. If several cases are ready, Go picks one at random,
// and this function picks the first.
func (l *Loop) selectCase(now int64) trace.Case {
	if len(l.channel) > 0 {
		// trace: heap.wake
		return trace.CaseChannel
	}
	if readyAt, ok := l.queue.Next(); ok && readyAt <= now {
		// trace: heap.wake timer
		return trace.CaseTimer
	}
	missed := (now - l.nextBeat) / state.Heartbeat // a ticker drops these
	l.nextBeat += (missed + 1) * state.Heartbeat
	// trace: heap.wake heartbeat
	return trace.CaseHeartbeat
}

func (l *Loop) record(op trace.Op, e entry) {
	l.tap.Begin()
	l.tap.Numbers(op, l.tap.Recorder().Intern(e.key), e.readyAt, 0)
}

// Fingerprint returns the channel's contents with times relative to now. It is "" for a nil Loop.
func (l *Loop) Fingerprint(now int64) string {
	if l == nil {
		return ""
	}
	var text []byte
	for _, e := range l.channel {
		text = fmt.Appendln(text, e.key, e.readyAt-now)
	}
	return string(text)
}

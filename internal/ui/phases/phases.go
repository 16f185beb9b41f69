// Package phases animates a step whose events cause each other, such as a deletion and the reconcile that
// repairs it. A single transition from the first state to the last would hide the states between them, and
// could change a cache before the API server. Each phase ends in a state that the run really had.
package phases

import (
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/wasm/model"
)

// stage is a place in the control loop.
type stage int

const (
	none stage = iota // the event belongs to the phase before it
	restart
	server
	watch
	cache
	enqueue
	informer // watch, cache and enqueue together
	get      // a worker takes a key, and reads
	delay
	done
)

func stageOf(op trace.Op) stage {
	switch op {
	case trace.Restart:
		return restart
	case trace.WriteSend, trace.ServerPut, trace.ServerDel:
		return server
	case trace.ReflEvent, trace.FIFOPush, trace.FIFOReplace:
		return watch
	case trace.FIFOBegin, trace.StorePut, trace.StoreDel:
		return cache
	case trace.NoteTake, trace.QueueAdd:
		return enqueue
	case trace.QueueGet, trace.CacheGet, trace.CacheList:
		return get
	case trace.LimitWhen, trace.HeapAdd:
		return delay
	case trace.ReconcileEnd, trace.QueueDone:
		return done
	}
	return none
}

// coarse joins the stages that one transition can show in the right order.
func (s stage) coarse() stage {
	switch s {
	case watch, cache, enqueue:
		return informer
	case delay:
		return done
	}
	return s
}

// phase is a run of transitions at one stage.
type phase struct {
	stage  stage
	events []trace.Event
	ms     float64
}

func (p phase) end() uint64 { return p.events[len(p.events)-1].Seq }

// cut divides step n into phases. It never divides a transition.
func cut(line *model.Timeline, n int, coarse bool) (all []phase) {
	events := line.Events(n)
	first, next, current := 0, 0, none
	for _, end := range line.Parts(n) {
		start, at := next, none
		for ; next < len(events) && events[next].Seq <= end; next++ {
			if at == none {
				at = stageOf(events[next].Op)
			}
		}
		if coarse {
			at = at.coarse()
		}
		if at == none || at == current {
			continue
		}
		if current != none {
			all = append(all, phase{stage: current, events: events[first:start]})
			first = start
		}
		current = at
	}
	return append(all, phase{stage: current, events: events[first:]})
}

// changesServerAndCache reports whether events change objects in both places.
func changesServerAndCache(events []trace.Event) bool {
	written, cached := false, false
	for i := range events {
		op := events[i].Op
		written = written || op == trace.ServerPut || op == trace.ServerDel
		cached = cached || op == trace.StorePut || op == trace.StoreDel
	}
	return written && cached
}

// Reconciles returns the number of reconciles that events start.
func Reconciles(events []trace.Event) (n int) {
	for i := range events {
		if events[i].Op == trace.QueueGet {
			n++
		}
	}
	return n
}

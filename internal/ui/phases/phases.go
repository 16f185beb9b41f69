// Package phases animates a control loop step whose events cause each other, such as a deletion and the reconcile that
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
	informer // from the watch to the queue
	get      // a worker takes a key, and reads
	done
)

func stageOf(op trace.Op) stage {
	switch op {
	case trace.Restart:
		return restart
	case trace.WriteSend, trace.ServerPut, trace.ServerDel:
		return server
	case trace.ReflEvent, trace.FIFOPush, trace.FIFOReplace,
		trace.FIFOBegin, trace.StorePut, trace.StoreDel,
		trace.NoteTake, trace.QueueAdd:
		return informer
	case trace.QueueGet, trace.CacheGet, trace.CacheList:
		return get
	case trace.LimitWhen, trace.HeapAdd, trace.ReconcileEnd, trace.QueueDone:
		return done
	}
	return none
}

// phase is a run of transitions at one stage.
type phase struct {
	stage  stage
	events []trace.Event
	ms     float64
}

func (p phase) end() uint64 { return p.events[len(p.events)-1].Seq }

// cut divides step n into phases. It never divides a transition.
func cut(line *model.Timeline, n int) (all []phase) {
	events := line.Events(n)
	first, next, current := 0, 0, none
	for _, end := range line.Parts(n) {
		start, at := next, none
		for ; next < len(events) && events[next].Seq <= end; next++ {
			if at == none {
				at = stageOf(events[next].Op)
			}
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

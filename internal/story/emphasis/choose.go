package emphasis

import (
	"cmp"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/text/listsort"
)

const (
	maxEvents = 256 // a default subject comes from this many events at the end of a step
	maxTokens = 3   // if a step does the same to more keys, their zone is the subject
)

// choose returns the parts that the scenario names, or else those where the step's most important
// event happened. It also reports whether they show a fault.
func choose(all parts, step Step) (chosen parts, fault bool) {
	names, fault := strings.CutPrefix(step.Subject, "!")
	for name := range strings.SplitSeq(names, ",") {
		if name != "" {
			chosen = chosen.with(all.nearest(name, stepState{step.State}))
		}
	}
	if chosen != nil {
		return chosen, fault
	}
	chosen, failed := happened(all, step)
	return chosen, fault || failed
}

// with adds the parts that are not listed yet.
func (all parts) with(more parts) parts {
	for _, p := range more {
		if !slices.Contains(all, p) {
			all = append(all, p)
		}
	}
	return all
}

// happened returns the parts that show the most important event. An event whose result is no longer
// drawn, such as a delta that was popped again, yields to the next.
func happened(all parts, step Step) (found parts, fault bool) {
	s := stepState{step.State}
	events := slices.Clone(step.Events[max(0, len(step.Events)-maxEvents):])
	listsort.Stable(events, func(a, b trace.Event) int { return weight(a) - weight(b) })
	slices.Reverse(events) // of equally important events, the last one comes first
	for _, e := range events {
		name := s.partOf(e)
		found = all.named(name)
		if found == nil && e.Op == trace.StoreDel { // the layout has no room for removed objects
			found = all.named("store")
		}
		if found == nil {
			continue
		}
		alike := map[string]bool{} // some of them may be counted rather than drawn
		for _, other := range events {
			if other.Op == e.Op && e.Op != trace.QueueGet && e.Op != trace.QueueDone {
				found = found.with(all.named(s.partOf(other)))
				alike[s.partOf(other)] = true
			}
		}
		if what, which, _ := strings.Cut(name, " "); max(len(found), len(alike)) > maxTokens && what == "key" {
			found = all.nearest(s.zoneOfKey(which), s)
		} else if max(len(found), len(alike)) > maxTokens {
			found = all.nearest(what, s)
		}
		return found, isFault(e)
	}
	for _, e := range events {
		if found = all.nearest(s.partOf(e), s); found != nil {
			return found, isFault(e)
		}
	}
	// Only time passed, or the layout omits what happened.
	if len(s.Heap) > 0 {
		found = all.nearest("heap", s)
	}
	for _, name := range []string{"reflector", "store", "queue"} {
		if found == nil && (name != "reflector" || s.Refl.State != "") {
			found = all.named(name)
		}
	}
	return found, false
}

// weight is the importance of an event. A violated invariant outweighs the call that violated it.
// Storing the same version again, as a resync does up to client-go 0.35, changes nothing visible.
func weight(e trace.Event) int {
	switch {
	case e.Op == trace.Broken:
		return 100
	case e.Op == trace.StorePut && e.A != 0 && e.A == e.B:
		return 0
	}
	return e.Op.Weight()
}

func isFault(e trace.Event) bool {
	switch e.Op {
	case trace.Broken, trace.Crash, trace.QueueStray, trace.QueueDropped, trace.FIFORefuse, trace.StoreTouch, trace.WorkerPanic:
		return true
	}
	return e.Code() != 0
}

// stepState is the state after a step.
type stepState struct{ *state.State }

// partOf returns the name of the part that shows an event, or "".
func (s stepState) partOf(e trace.Event) string {
	key, actor := s.Text(e.Key), s.Recorder().ActorName(e.Actor)
	switch e.Op {
	case trace.Broken, trace.Crash:
		return "error"
	case trace.Restart:
		return "store"
	case trace.QueueBlocked, trace.QueueOver:
		return "worker " + actor
	case trace.QueueShut, trace.QueueDropped, trace.QueuePause, trace.QueueResume:
		return "queue"
	case trace.HeapDue, trace.HeapNow, trace.WorkerPanic:
		return "key " + key
	case trace.HeapSend:
		return "channel"
	case trace.HeapWake, trace.HeapReceive:
		return "loop"
	case trace.FactoryInformer, trace.FactoryStart:
		return "factory " + s.Text(e.Val)
	case trace.LimitForget:
		return "failures"
	case trace.LimitToken:
		return "bucket"
	case trace.FIFOEnd, trace.FIFOInit, trace.FIFOSynced, trace.StoreRV:
		return "store"
	case trace.FIFOTransform, trace.FIFORefuse, trace.FIFOSkip:
		return "fifo"
	case trace.IndexLookup:
		return "lookup"
	case trace.WorkerRead:
		return "read"
	}
	switch e.Op.Info().Group {
	case trace.GroupQueue:
		return "key " + key
	case trace.GroupHeap, trace.GroupLimiter:
		return "heap " + key
	case trace.GroupFIFO:
		if f := &s.FIFO; len(f.Tape)+len(f.Trays)+len(f.Out) == 0 {
			return ""
		}
		return "fifo " + cmp.Or(key, keyless)
	case trace.GroupStore:
		return "store " + key
	case trace.GroupIndex:
		return "index"
	case trace.GroupHandler:
		if parts := s.Recorder().Parts(); int(e.Part) < len(parts) {
			return "handler " + parts[e.Part].Name
		}
	case trace.GroupReflector:
		return "reflector"
	case trace.GroupServer:
		if e.Op == trace.ServerPut {
			return "server " + key
		}
		return "server"
	case trace.GroupWorker:
		return "worker " + actor
	}
	return ""
}

// zoneOfKey returns the zone that holds a key.
func (s stepState) zoneOfKey(name string) string {
	id, _ := s.Find(name)
	k, _ := s.Key(id)
	_, delayed := s.Waiting(id)
	switch {
	case k.Bits&trace.Processing != 0:
		return "processing"
	case delayed && k.Bits == 0:
		return "heap"
	}
	return "queue"
}

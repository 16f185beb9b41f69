package state

import (
	"sort"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/core/trace"
)

// restater records events that rebuild one component's state in a projection.
type restater struct {
	*projector
	s    *State
	part uint16 // of the original trace
}

func (j *projector) restate(r *replica, c trace.ComponentID) {
	latest := map[string]uint16{} // by the first word of the kind
	for i, p := range j.from.Parts() {
		if j.from.ComponentOf(uint16(i)) == c {
			word, _, _ := strings.Cut(p.Kind, " ")
			latest[word] = uint16(i)
		}
	}
	s := r.state
	of := func(kind string) restater { return restater{j, s, latest[kind]} }
	if latest["heap"] == 0 {
		latest["heap"] = latest["queue"]
	}
	of("server").server()
	of("reflector").reflector()
	of("fifo").fifo()
	of("store").store()
	for i := range s.Listeners {
		if l := &s.Listeners[i]; j.parts[l.Part] != 0 {
			restater{j, s, l.Part}.listener(l)
		}
	}
	of("limiter").limiter()
	of("queue").workers(r.readFrom)
	of("queue").queue(of("heap"))
	of("heap").channels()
	world := of("world")
	world.factory()
	world.others()
	world.structure()
	for _, b := range s.Broken {
		world.note(s.At, trace.Event{Op: trace.Broken, Key: b.Key}, b.Sentence)
	}
	if s.Crash != "" {
		world.note(s.CrashedAt, trace.Event{Op: trace.Crash, Key: s.Crashed}, s.Crash)
	}
	if s.Walked(trace.Gap) {
		world.emit(s.At, trace.Event{Op: trace.Gap})
	}
	world.emit(s.At, trace.Event{Op: trace.Step}) // returns the clock to the present
}

func (r restater) emit(at int64, e trace.Event) {
	e.At, e.Part = at, r.part
	r.put(e)
}

func (r restater) note(at int64, e trace.Event, val string) {
	e.At, e.Part, e.Val = at, r.part, r.to.Intern(val)
	r.record(e)
}

func (r restater) rv(object trace.ID) int64 { return trace.Number(r.from.Object(object).RV) }

func bit(set bool) uint8 {
	if set {
		return 1
	}
	return 0
}

func (r restater) items(op trace.Op, shelf *Shelf) {
	for _, it := range shelf.Items {
		e := trace.Event{Op: op, Key: it.Key, Val: it.Object, A: r.rv(it.Object)}
		if r.emit(it.At, e); it.Touched {
			e.Op = trace.StoreTouch
			r.emit(it.At, e)
		}
	}
}

func (r restater) server() {
	if v, now := &r.s.Server, r.s.At; v.Known {
		r.items(trace.ServerPut, &v.Objects)
		r.emit(now, trace.Event{Op: trace.ServerSkip, A: v.RV})
		if v.Compacted != 0 {
			r.emit(now, trace.Event{Op: trace.ServerCompact, A: v.Compacted})
		}
		if v.Link != "up" {
			r.note(now, trace.Event{Op: trace.ServerLink}, v.Link)
		}
	}
}

func (r restater) reflector() {
	if r.part == 0 {
		return
	}
	f, now := &r.s.Refl, r.s.At
	if f.Trouble != "" {
		r.note(now, trace.Event{Op: trace.ReflClosed, Before: uint8(f.Code >> 8), After: uint8(f.Code)}, f.Trouble)
	}
	r.note(now, trace.Event{Op: trace.ReflState}, f.State)
	r.note(now, trace.Event{Op: trace.ReflRV}, f.RV)
	if len(f.Collected.Items) > 0 && f.paged {
		var refs []trace.Ref
		for _, it := range f.Collected.Items {
			refs = append(refs, trace.Ref{Key: it.Key, Object: it.Object})
		}
		r.note(now, trace.Event{Op: trace.ReflPage, A: r.list(refs), B: int64(len(refs))}, "")
	} else {
		for _, it := range f.Collected.Items {
			r.emit(it.At, trace.Event{Op: trace.ReflEvent, Key: it.Key, A: it.RV, B: trace.WatchAdded})
		}
	}
	if n := len(r.s.API); n > 0 && (f.Open || r.s.API[n-1].Answer == "") {
		call := r.s.API[n-1]
		e := trace.Event{Op: trace.ReflWatch, B: int64(bit(call.Initial))}
		if call.Verb == "LIST" {
			e = trace.Event{Op: trace.ReflList, A: call.Page}
		}
		r.note(call.At, e, call.RV)
	}
	if f.Open {
		r.emit(now, trace.Event{Op: trace.ReflWatchUp})
	}
	if f.ArmedFor != 0 {
		r.note(f.ArmedAt, trace.Event{Op: trace.ReflArm, A: f.ArmedFor}, "backoff")
	}
	if f.CheckEvery != 0 {
		r.note(f.CheckAt-f.CheckEvery, trace.Event{Op: trace.ReflArm, A: f.CheckEvery}, "resync")
	}
}

func (r restater) deltas(deltas []Delta) {
	for _, d := range deltas {
		e := trace.Event{Op: trace.FIFOPush, Key: d.Key, Val: d.Object, A: trace.Number(d.RV), B: d.Type, After: bit(d.Unknown) * trace.Unknown}
		switch d.Type {
		case trace.DeltaReplacedAll:
			r.note(r.s.At, trace.Event{Op: trace.FIFOReplace, A: r.list(d.List), B: int64(len(d.List))}, d.RV)
			continue
		case trace.DeltaSyncAll, trace.DeltaBookmark:
			e.Op = trace.FIFOMark
		}
		r.emit(r.s.At, e)
	}
}

func (r restater) fifo() {
	f, now := &r.s.FIFO, r.s.At
	if f.Kind == "" {
		return
	}
	r.emit(now, trace.Event{Op: trace.FIFOInit, A: f.Left, B: int64(bit(f.Populated))})
	if f.Synced {
		r.emit(now, trace.Event{Op: trace.FIFOSynced})
	}
	if f.Transform != "" {
		r.note(now, trace.Event{Op: trace.FIFOTransform}, f.Transform)
	}
	if f.Busy {
		r.deltas(f.Out)
		r.emit(now, trace.Event{Op: trace.FIFOBegin, A: int64(len(f.Out)), After: bit(f.Held)})
	}
	r.deltas(f.Tape)
	for _, t := range f.Trays {
		r.deltas(t.Deltas)
	}
}

func (r restater) store() {
	s := r.s
	r.items(trace.StorePut, &s.Store)
	if s.StoreRV != "" {
		r.note(s.At, trace.Event{Op: trace.StoreRV}, s.StoreRV)
	}
	for _, x := range s.Indexers {
		r.note(s.At, trace.Event{Op: trace.IndexDeclare}, x.Name+"="+x.Path)
	}
	for _, p := range s.Index {
		for _, key := range p.Keys {
			r.note(s.At, trace.Event{Op: trace.IndexAdd, Key: key}, p.Name)
		}
	}
}

func (r restater) listener(l *Listener) {
	now := r.s.At
	push := func(n Note) {
		r.emit(now, trace.Event{Op: trace.NotePush, Key: n.Key, Val: n.Object, A: n.RV, B: n.Old, Before: n.Kind, After: n.Flags})
	}
	if l.Busy {
		push(l.Hand)
		r.emit(now, trace.Event{Op: trace.NoteTake, Key: l.Hand.Key})
	}
	for _, n := range l.Pending {
		push(n)
	}
	r.emit(now, trace.Event{Op: trace.HandlerAdd, A: l.Outstanding})
	if l.Asked != 0 || l.Period != 0 || l.Due != 0 {
		r.emit(now, trace.Event{Op: trace.HandlerPeriod, A: l.Asked, B: l.Period})
		r.emit(now, trace.Event{Op: trace.HandlerDue, A: l.Due})
	}
	if l.Synced {
		r.emit(now, trace.Event{Op: trace.NoteSynced})
	}
	if l.Gone {
		r.emit(now, trace.Event{Op: trace.HandlerDel})
	}
}

func (r restater) limiter() {
	s := r.s
	for i := range s.Keys {
		if k := &s.Keys[i]; k.Failures != 0 || k.Delay != 0 {
			r.emit(s.At, trace.Event{Op: trace.LimitWhen, Key: k.ID, A: k.Delay, B: k.Failures})
		}
	}
	if l := s.FastSlow; l.Valid() {
		r.note(s.At, trace.Event{Op: trace.LimitFastSlow, A: int64(l.Fast), B: int64(l.Slow)}, strconv.Itoa(l.Attempts))
	}
	if b := s.Bucket; b != (Bucket{}) {
		r.note(s.At, trace.Event{Op: trace.LimitToken, A: b.Last, B: b.Every}, strconv.Itoa(b.Burst))
	}
}

const ready = trace.Queued | trace.Dirty

func (r restater) priority(key trace.ID, priority int64, bits uint8) {
	if priority != 0 {
		r.emit(r.s.At, trace.Event{Op: trace.QueuePriority, Key: key, A: priority, Before: bits, After: bits})
	}
}

// take passes a key through the empty queue, so that the depth metric stays balanced.
func (r restater) take(key trace.ID, actor uint16, at int64) {
	k, _ := r.s.Key(key)
	r.emit(at, trace.Event{Op: trace.QueueAdd, Key: key, After: ready})
	r.emit(at, trace.Event{Op: trace.QueueGet, Key: key, Actor: actor, Before: ready, After: k.Bits & trace.Processing})
}

func (r restater) workers(readFrom map[uint16]uint16) {
	s := r.s
	held := map[trace.ID]bool{}
	for _, w := range s.Workers {
		held[w.Key] = held[w.Key] || w.Busy
	}
	for i := range s.Keys {
		if k := &s.Keys[i]; k.Bits&trace.Processing != 0 && !held[k.ID] { // its worker is unknown, or left without Done
			if r.take(k.ID, k.Actor, k.Since); k.Actor != 0 {
				r.note(s.At, trace.Event{Op: trace.WorkerEnd, Actor: k.Actor}, quit)
			}
		}
	}
	for _, w := range s.Workers {
		if w.Busy {
			r.priority(w.Key, w.Priority, 0)
			r.take(w.Key, w.Actor, w.Since)
		}
		if store, ok := readFrom[w.Actor]; w.Read && (!ok || r.parts[store] != 0) {
			r.emit(w.ReadAt, trace.Event{Op: trace.WorkerRead, Actor: w.Actor, Key: w.ReadKey, A: w.ReadRV})
		}
		if w.Result == panicked {
			r.emit(w.Since, trace.Event{Op: trace.WorkerPanic, Actor: w.Actor, A: w.Back})
		} else {
			r.note(w.Since, trace.Event{Op: trace.WorkerEnd, Actor: w.Actor, Key: w.Key}, w.Result)
		}
		if w.Blocked {
			r.emit(s.At, trace.Event{Op: trace.QueueBlocked, Actor: w.Actor})
		} else if w.Over {
			r.emit(s.At, trace.Event{Op: trace.QueueOver, Actor: w.Actor})
		}
	}
}

func (r restater) queue(delay restater) {
	s := r.s
	var entries []trace.Event
	for _, key := range s.Queue {
		k, _ := s.Key(key)
		entries = append(entries, trace.Event{Op: trace.QueueAdd, Seq: k.turn, At: k.Since, Key: key, Before: k.Bits &^ ready, After: k.Bits | trace.Queued})
	}
	for _, w := range s.Heap {
		k, _ := s.Key(w.Key)
		entries = append(entries, trace.Event{Op: trace.HeapAdd, Seq: k.turn, At: w.Since, Key: w.Key, A: w.Due, B: w.Order})
	}
	// In a priority queue, a delayed entry keeps its place among the ready ones if an Add ends its delay.
	if r.from.Parts()[r.part].Kind == trace.PriorityKind {
		sort.SliceStable(entries, func(a, b int) bool { return entries[a].Seq < entries[b].Seq })
	}
	for _, e := range entries {
		k, _ := s.Key(e.Key)
		if r.priority(e.Key, k.Priority, k.Bits&^ready); e.Op == trace.HeapAdd {
			delay.emit(e.At, e)
		} else {
			r.emit(e.At, e)
		}
	}
	for i := range s.Keys {
		switch k := &s.Keys[i]; k.Bits & ready {
		case trace.Dirty:
			r.emit(s.At, trace.Event{Op: trace.QueueAdd, Key: k.ID, Before: k.Bits &^ ready, After: k.Bits})
		case 0: // the state may lie between a priority and its entry
			r.priority(k.ID, k.Priority, k.Bits)
		}
	}
	if s.Paused {
		r.emit(s.At, trace.Event{Op: trace.QueuePause})
	}
	if s.Shut {
		r.emit(s.At, trace.Event{Op: trace.QueueShut, A: int64(bit(s.Drain))})
	}
}

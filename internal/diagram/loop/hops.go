package loop

import (
	"slices"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
)

// hop is a token's way from one place to the next.
type hop struct {
	from, to string
	holder   objectRef // the token, unless the event is a read or a write
	event    trace.Event
	write    analysis.WriteID
	which    int64 // see flow.Card

	crossed, failed bool
	isCall          bool // it is an Add or an AddAfter
	merges          bool // and its key is already there
}

// beat is one change of state. Its causes arrive before the change, and its effects set out after it.
type beat struct {
	first, last     uint64 // its events
	causes, effects []hop
	resumes         bool // the beats before it were left out
}

// hopReader turns the events of a step into beats.
type hopReader struct {
	*frame
	beats []beat
	due   trace.Event // the latest HeapDue

	isSample bool // some beats were dropped
}

// readBeats returns the changes that the diagram shows, in order, and whether it left out any trip.
func (f *frame) readBeats() (beats []beat, isSample bool) {
	r := f.readHops()
	beats, isSample = sample(joinTrains(r.beats))
	return beats, isSample || r.isSample
}

func (f *frame) readHops() *hopReader {
	r := &hopReader{frame: f}
	for seq := f.From + 1; seq <= f.To; seq++ {
		if e := f.rec.Event(seq); e.Flag&trace.Restated == 0 && f.concerns(&e) {
			r.read(e)
		}
		if len(r.beats) >= maxReadBeats {
			r.compact()
		}
	}
	return r
}

// concerns reports whether an event belongs to a drawn component. A simulation's can change within a step.
func (f *frame) concerns(e *trace.Event) bool {
	id := f.rec.ComponentOf(e.Part)
	isDrawn := func(r *row) bool { return r.informer == id || r.resource == id }
	return f.simulated || f.controllerIndex(id) >= 0 || slices.ContainsFunc(f.rows, isDrawn)
}

// read is the table of trips: it says which token each operation moves, from where, and to where.
func (r *hopReader) read(e trace.Event) {
	at := r.rec.ComponentOf(e.Part)
	h := hop{holder: objectRef{at, e.Key}, event: e}
	switch e.Op {
	case trace.ServerPut, trace.ServerDel, trace.Restart:
		r.change(e.Seq)
	case trace.Annotation:
		r.annotated(h)
	case trace.FIFOReplace:
		refs := r.rec.Refs(&e)
		for _, ref := range refs[:min(len(refs), maxTrain+1)] {
			h.holder.key = ref.Key
			r.move(h, r.serverOf(at), placeOf(watchPlace, at))
		}
	case trace.FIFOPush:
		if isFromCache := e.Unknown() || e.Type() == trace.DeltaSync; !r.simulated && !isFromCache {
			h.which, h.crossed = e.RV(), e.Type() == trace.DeltaDeleted
			r.move(h, r.serverOf(at), placeOf(watchPlace, at))
		}
	case trace.StorePut, trace.StoreDel:
		if isResync := e.Op == trace.StorePut && e.A == e.B; !isResync {
			h.which, h.crossed = e.A, e.Op == trace.StoreDel
			r.move(h, placeOf(watchPlace, at), placeOf(cachePlace, at))
		}
	case trace.NotePush, trace.NoteTake, trace.NoteDone:
		r.notified(h)
	case trace.HeapDue:
		r.due = e
	case trace.QueueAdd, trace.QueueFetch, trace.HeapAdd, trace.HeapEarlier:
		r.added(h)
	case trace.QueueGet:
		r.move(h, placeOf(queuePlace, at), placeOf(workerPlace, at))
	case trace.QueueDone:
		if e.After&trace.Queued != 0 {
			r.move(h, placeOf(heldPlace, at), placeOf(queuePlace, at))
		} else {
			r.change(e.Seq)
		}
	case trace.CacheGet, trace.CacheList:
		r.fetched(h, placeOf(cachePlace, at))
	case trace.WriteSend, trace.WriteDone:
		r.written(h)
	}
}

func (r *hopReader) serverOf(informer trace.ComponentID) string {
	return placeOf(serverPlace, r.rec.ResourceOf(informer))
}

// change returns the beat of an event. That is a new one, unless the latest beat includes the event.
func (r *hopReader) change(seq uint64) *beat {
	if n := len(r.beats); n > 0 && r.beats[n-1].last >= seq {
		return &r.beats[n-1]
	}
	b := beat{first: seq, last: seq}
	for b.last < r.To && r.rec.Event(b.last+1).Flag&trace.First == 0 { // no state exists within a transition
		b.last++
	}
	r.beats = append(r.beats, b)
	return &r.beats[len(r.beats)-1]
}

func (r *hopReader) move(h hop, from, to string) *beat {
	h.from, h.to = from, to
	b := r.change(h.event.Seq)
	b.causes = coupled(b.causes, h)
	return b
}

// follow adds an effect to the latest beat.
func (r *hopReader) follow(h hop, from, to string) {
	if r.beats == nil {
		r.change(h.event.Seq)
	}
	h.from, h.to = from, to
	b := &r.beats[len(r.beats)-1]
	b.last = max(b.last, h.event.Seq)
	b.effects = coupled(b.effects, h)
}

func (r *hopReader) annotated(h hop) {
	at := h.holder.component
	if r.rec.Text(h.event.Val) == "pending" {
		h.which = h.event.A
		r.follow(h, r.serverOf(at), placeOf(watchPlace, at))
	} else if uncached(r.rec, &h.event) {
		r.fetched(h, placeOf(serverPlace, at))
	}
}

// isByWorker reports whether a drawn controller's reconcile caused an event, and returns that controller.
func (r *hopReader) isByWorker(seq uint64) (trace.ComponentID, bool) {
	scope := scopeOf(r.rec, seq)
	id := r.rec.ComponentOf(scope.Part)
	return id, scope.Op == trace.QueueGet && (r.simulated || r.controllerIndex(id) >= 0)
}

func (r *hopReader) fetched(h hop, from string) {
	if _, ok := r.isByWorker(h.event.Seq); ok {
		r.move(h, from, readPlace)
	}
}

// notified brings an event from the cache to a handler's gate, and through it unless a predicate filters it.
func (r *hopReader) notified(h hop) {
	e := &h.event
	i := slices.IndexFunc(r.rec.Edges(), func(edge trace.Edge) bool { return edge.Listener == e.Part })
	if i < 0 || !r.simulated && r.controllerIndex(r.rec.Edges()[i].To) < 0 {
		return
	}
	hasGate := len(r.rec.Edges()[i].Predicates) > 0
	switch {
	case e.Op == trace.NotePush:
		h.crossed = state.NoteOf(e).Kind == trace.NoteDelete
		r.move(h, placeOf(cachePlace, h.holder.component), placeOf(gatePlace, e.Part))
	case e.Op == trace.NoteTake && hasGate && r.callOf(e.Part, e.Seq).FilteredBy == 0:
		r.move(h, placeOf(gatePlace, e.Part), placeOf(handlerPlace, e.Part))
	case e.Op == trace.NoteDone && r.callOf(e.Part, e.Seq).Enqueued == 0:
		r.change(e.Seq)
	case e.Op == trace.NoteDone && r.beats != nil:
		r.beats[len(r.beats)-1].last = max(r.beats[len(r.beats)-1].last, e.Seq)
	}
}

// added brings a key from whoever called the queue. A key that a worker holds does not enter the lane.
func (r *hopReader) added(h hop) {
	e, at := &h.event, h.holder.component
	to := placeOf(queuePlace, at)
	h.isCall, h.merges = true, isDirty(e.Before)
	if e.Op == trace.HeapAdd || e.Op == trace.HeapEarlier {
		to, h.merges = placeOf(heapPlace, at), e.Op == trace.HeapEarlier
	} else if e.After&trace.Processing != 0 {
		to = placeOf(heldPlace, at)
	}
	caller := scopeOf(r.rec, e.Seq)
	if caller.Op == trace.Enqueue {
		h.failed = caller.Before == trace.CallAddRateLimited
		caller = scopeOf(r.rec, caller.Seq)
	}
	isDue := r.due.Key == e.Key && r.rec.ComponentOf(r.due.Part) == at
	switch {
	case isDue:
		h.failed = false
		b := r.move(h, placeOf(heapPlace, at), to)
		b.first = min(b.first, r.due.Seq)
		r.due = trace.Event{}
	case caller.Op == trace.NoteTake:
		r.move(h, placeOf(handlerPlace, caller.Part), to)
	case caller.Op == trace.QueueGet:
		r.move(h, placeOf(workerPlace, r.rec.ComponentOf(caller.Part)), to)
	case caller.Op == trace.Annotation:
		r.move(h, channelPlace, to)
	default:
		r.change(e.Seq)
	}
}

// written brings a write to its object, or to the API server and back if it is rejected. A recorded write waits at
// the exit of Reconcile until its response shows what happened. A simulated one takes no time.
func (r *hopReader) written(h hop) {
	e, sent := &h.event, h.event.Seq
	if e.Op == trace.WriteDone {
		sent = r.rec.CauseOf(e.Seq)
	}
	controller, ok := r.isByWorker(sent)
	if !ok {
		return
	}
	h.write = r.writeAt(sent)
	effect, from := r.effect(h.write), placeOf(workerPlace, controller)
	isInstant := r.simulated && sent > r.From && effect != analysis.InFlight
	switch {
	case isInstant && e.Op == trace.WriteDone:
		return
	case isInstant:
		r.change(sent).last = uint64(r.Analysis.Writes[h.write].Answered)
	case e.Op == trace.WriteSend:
		effect = analysis.InFlight
	default:
		from = requestPlace
	}
	switch effect {
	case analysis.InFlight, analysis.NoResponse:
		r.move(h, from, requestPlace)
	case analysis.Rejected:
		r.move(h, from, doorPlace)
		h.failed = true
		r.follow(h, doorPlace, requestPlace)
	default:
		r.move(h, from, placeOf(serverPlace, h.holder.component))
		r.announce(h)
	}
}

// announce sends a recorded write's event to the watches of its kind. A recording has no operation for that.
func (r *hopReader) announce(write hop) {
	w := &r.Analysis.Writes[write.write]
	for _, row := range r.rows {
		if !r.simulated && row.resource == w.Resource {
			h := hop{holder: objectRef{row.informer, w.Object}, event: write.event, which: w.RV}
			r.follow(h, placeOf(serverPlace, w.Resource), placeOf(watchPlace, row.informer))
		}
	}
}

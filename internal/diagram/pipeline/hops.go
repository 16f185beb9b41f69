package pipeline

import (
	"slices"
	"strings"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
)

// hop is the way of one token between two places. Without a place to come from, the token changes where it is.
type hop struct {
	key      trace.ID
	from, to string
	source   int64 // which of the key's items it leaves; see flow.Card.Which
	target   int64 // and which it becomes

	isKey, crossed, hollow, failed bool // see diagram.Token

	isCall    bool // it is a request to the workqueue, such as Add
	merges    bool // the place to which it leads already has the key
	isDelayed bool // the delay heap has the key
}

// hopTable gives the hops of each operation that moves a token. A row reads the state before the event.
var hopTable = map[trace.Op]func(*hopReader, trace.Event){
	trace.ServerPut:  inPlace(ServerPart),
	trace.ServerDel:  inPlace(ServerPart),
	trace.ReflEvent:  (*hopReader).watched,
	trace.ReflPage:   listHops(ServerPart, ReflectorPart),
	trace.ReflListed: (*hopReader).listed,

	trace.FIFOPush:    (*hopReader).pushed,
	trace.FIFOReplace: func(r *hopReader, e trace.Event) { listHops(r.writer(), FIFOPart)(r, e) },
	trace.FIFORefuse:  objectHop(ReflectorPart, FIFOPart),
	trace.StorePut:    (*hopReader).stored,
	trace.StoreDel:    (*hopReader).deleted,
	trace.IndexDel:    (*hopReader).unindexed,
	trace.IndexAdd:    (*hopReader).indexed,
	trace.NotePush:    (*hopReader).notified,

	trace.QueueAdd:     (*hopReader).added,
	trace.QueueDropped: callHop(gatePlace),
	trace.QueueFetch:   (*hopReader).fetched,
	trace.QueueGet:     (*hopReader).taken,
	trace.QueueDone:    (*hopReader).done,
	trace.QueueStray:   (*hopReader).done,

	trace.Step:        func(r *hopReader, _ trace.Event) { r.limited = 0 },
	trace.LimitWhen:   func(r *hopReader, e trace.Event) { r.limited = e.Key },
	trace.HeapAdd:     callHop(HeapPart),
	trace.HeapEarlier: callHop(HeapPart),
	trace.HeapIgnored: (*hopReader).ignored,
	trace.HeapSend:    callHop(ChannelPart),
	trace.HeapReceive: leaves(ChannelPart),
	trace.HeapDue:     leaves(HeapPart),
}

// hopReader turns events into hops.
type hopReader struct {
	s        *state.State
	hops     []hop
	left     map[trace.ID]string // the place that a key has left, until an event says where it arrives
	limited  trace.ID            // the key whose failure was just counted
	entries  []trace.Event       // the IndexDel events of the current object
	hasHeard bool                // the Reflector has got a list or an event
}

// writer returns where an object comes from that enters the FIFO. A program can also write to its own FIFO itself.
func (r *hopReader) writer() string {
	if r.s.Structure.Name != "" && !r.hasHeard {
		return ""
	}
	return ReflectorPart
}

// stored moves an object to the store. A program's own Reflector can write to it without a FIFO.
func (r *hopReader) stored(e trace.Event) {
	from := FIFOPart
	if r.s.Structure.Name != "" && !r.s.FIFO.Busy {
		from = r.writer()
	}
	objectHop(from, StorePart)(r, e)
}

func (r *hopReader) add(h hop) { r.hops = append(r.hops, h) }

func inPlace(place string) func(*hopReader, trace.Event) { return objectHop("", place) }

func objectHop(from, to string) func(*hopReader, trace.Event) {
	return func(r *hopReader, e trace.Event) {
		r.add(hop{key: e.Key, from: from, to: to, source: e.RV(), target: e.RV()})
	}
}

func keyHop(from, to string) func(*hopReader, trace.Event) {
	return func(r *hopReader, e trace.Event) {
		r.add(hop{key: e.Key, from: from, to: to, source: int64(e.Actor), target: int64(e.Actor), isKey: true})
	}
}

func listHops(from, to string) func(*hopReader, trace.Event) {
	return func(r *hopReader, e trace.Event) {
		for _, ref := range r.s.Recorder().Refs(&e) {
			r.add(hop{key: ref.Key, from: from, to: to})
		}
	}
}

func leaves(place string) func(*hopReader, trace.Event) {
	return func(r *hopReader, e trace.Event) { r.left[e.Key] = place }
}

// callHop brings a key from whoever calls the queue.
func callHop(to string) func(*hopReader, trace.Event) {
	return func(r *hopReader, e trace.Event) {
		from, source := r.caller(e)
		delete(r.left, e.Key)
		h := hop{key: e.Key, from: from, to: to, source: source, isKey: true, isCall: true, failed: r.limited == e.Key}
		if to != HeapPart && (from == ProcessingPart || from == BothPart) {
			h.from = callerPlace // the workers' track leads to the delay heap
		}
		_, h.isDelayed = r.s.Waiting(e.Key)
		k, _ := r.s.Key(e.Key)
		h.merges = to == HeapPart && h.isDelayed || to == QueuePart && k.Bits&trace.Dirty != 0
		r.add(h)
		r.limited = 0
	}
}

func (r *hopReader) caller(e trace.Event) (place string, which int64) {
	if place := r.left[e.Key]; place != "" {
		return place, 0
	}
	name := r.s.Recorder().ActorName(e.Actor)
	for i := range r.s.Listeners {
		if l := &r.s.Listeners[i]; l.Name == name {
			return "handler " + name, l.Hand.RV
		}
	}
	k, _ := r.s.Key(e.Key)
	isWorker := slices.ContainsFunc(r.s.Workers, func(w state.Worker) bool { return w.Actor == e.Actor })
	isRequeue := e.Actor == 0 && e.Op.Group() == trace.GroupHeap && k.Bits&trace.Processing != 0 // a scenario can omit the worker
	if isWorker || isRequeue {
		return heldPlace(r.s, k.Bits), int64(e.Actor)
	}
	return callerPlace, 0
}

// heldPlace returns where a worker has a key. The sets of a priority queue do not overlap.
func heldPlace(s *state.State, bits uint8) string {
	if bits&trace.Dirty != 0 && bits&trace.Processing != 0 && !s.Priorities() {
		return BothPart
	}
	return ProcessingPart
}

func (r *hopReader) watched(e trace.Event) {
	r.hasHeard = true
	if e.Type() != trace.WatchError {
		r.add(hop{key: e.Key, from: ServerPart, to: ReflectorPart, crossed: e.Type() == trace.WatchDeleted})
	}
}

// listed moves a list that arrives in one piece. The event counts the objects and does not name them.
func (r *hopReader) listed(e trace.Event) {
	r.hasHeard = true
	if e.Code() != 0 || r.s.Refl.InHand > 0 || !isCurrentList(r.s, int(e.A), r.s.Text(e.Val)) {
		return
	}
	for _, item := range r.s.Server.Objects.Items {
		r.add(hop{key: item.Key, from: ServerPart, to: ReflectorPart})
	}
}

// pushed moves a delta. The FIFO makes a tombstone and a Sync itself, from the cached object.
func (r *hopReader) pushed(e trace.Event) {
	h := hop{key: e.Key, from: r.writer(), to: FIFOPart, crossed: e.Type() == trace.DeltaDeleted, hollow: e.Unknown()}
	if e.Unknown() || e.Type() == trace.DeltaSync && !isReplacing(r.s) {
		h.from = ""
		if cached, ok := r.s.Store.Get(e.Key); ok && r.version(cached.Object) == r.version(e.Val) {
			h.from = StorePart
		}
	}
	r.add(h)
}

func (r *hopReader) version(object trace.ID) string { return r.s.Recorder().Object(object).RV }

// deleted removes an object. A ReplacedAll has no delta for it, so then nothing travels.
func (r *hopReader) deleted(e trace.Event) {
	h := hop{key: e.Key, to: StorePart, crossed: true}
	if r.s.Structure.Name == state.LoneIndexer && r.s.Refl.InHand == 0 { // a list has no token for what it lacks
		h.from = r.writer()
	}
	for _, delta := range r.s.FIFO.Out {
		if delta.Key == e.Key && delta.Type == trace.DeltaDeleted {
			h.from = FIFOPart
			h.source = trace.Number(delta.RV)
			h.hollow = delta.Unknown
		}
	}
	r.add(h)
}

func (r *hopReader) unindexed(e trace.Event) {
	// If a batch holds a key twice, the key never joins the entries of its earlier version.
	to := IndexPart + " " + r.s.Text(e.Val)
	if r.s.Engine().Repeats && len(r.s.FIFO.Out) > 1 {
		if i := slices.IndexFunc(r.hops, func(h hop) bool { return h.key == e.Key && h.to == to }); i >= 0 {
			r.hops = slices.Delete(r.hops, i, i+1)
			return
		}
	}
	r.entries = append(slices.DeleteFunc(r.entries, func(old trace.Event) bool { return old.Key != e.Key }), e)
}

// indexed moves a key to an entry, from its old entry in the same index or else from its object.
func (r *hopReader) indexed(e trace.Event) {
	entry := r.s.Text(e.Val)
	index, _, _ := strings.Cut(entry, "=")
	from := StorePart
	for _, old := range r.entries {
		if old.Key == e.Key && strings.HasPrefix(r.s.Text(old.Val), index+"=") {
			from = IndexPart + " " + r.s.Text(old.Val)
		}
	}
	if to := IndexPart + " " + entry; to != from { // otherwise a batch has undone its own change
		keyHop(from, to)(r, e)
	}
}

func (r *hopReader) notified(e trace.Event) {
	parts := r.s.Recorder().Parts()
	if int(e.Part) >= len(parts) {
		return
	}
	note := state.NoteOf(&e)
	h := hop{key: e.Key, from: StorePart, to: "handler " + parts[e.Part].Name, target: note.RV}
	h.crossed = note.Kind == trace.NoteDelete
	h.hollow = h.crossed && note.Flags&trace.NoteUnknown != 0
	r.add(h)
}

// added brings a key to the queue. A key that a worker holds only becomes dirty, so it never enters the lane.
func (r *hopReader) added(e trace.Event) {
	if e.After&trace.Queued == 0 && e.After&trace.Processing != 0 {
		callHop(BothPart)(r, e)
	} else {
		callHop(QueuePart)(r, e)
	}
}

// fetched brings a delayed entry of a priority queue to the lane, because an Add has made it ready.
func (r *hopReader) fetched(e trace.Event) {
	leaves(HeapPart)(r, e)
	callHop(QueuePart)(r, e)
}

// ignored brings a delay to the entry that makes it unnecessary.
func (r *hopReader) ignored(e trace.Event) {
	if _, waits := r.s.Waiting(e.Key); waits {
		callHop(HeapPart)(r, e)
	} else {
		callHop(QueuePart)(r, e)
	}
	h := &r.hops[len(r.hops)-1]
	h.hollow, h.merges = true, true
}

func (r *hopReader) taken(e trace.Event) { keyHop(QueuePart, heldPlace(r.s, e.After))(r, e) }

func (r *hopReader) done(e trace.Event) {
	if e.Pushed() { // also a stray Done, whose key no worker had
		keyHop(BothPart, QueuePart)(r, e)
	} else {
		keyHop("", ProcessingPart)(r, e)
	}
}

// Package analysis joins the facts in a trace: it finds the causes of each reconcile, the write behind
// each watch event, and problems such as hot loops. It treats simulations and recordings alike, does no
// I/O, and reads each event once.
//
// Links that can arrive in either order, such as a write's response and its watch event, are resolved
// when they are queried. The result therefore does not depend on how a growing trace was split.
package analysis

import (
	"cmp"
	"strconv"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/faults"
)

// Analysis holds the tables that are derived from one trace. The tables are read only, and Advance can
// move them. An Analysis is not safe for concurrent use.
type Analysis struct {
	Rec *trace.Recorder

	Controllers []Controller
	Keys        []Key
	Reconciles  []Reconcile
	Causes      []Cause
	Calls       []Call
	Changes     []Change
	Writes      []Write
	Reads       []Read
	Faults      []Fault
	Supplement

	Provoked faults.Log // the plan and the skips of run --provoke

	WatchOutages []WatchOutage // has no empty first row

	Gaps    []Gap      // has no empty first row
	Dropped int64      // the events that are known to be missing
	Notices []trace.ID // remarks by the recorder, such as a limit that it reached
	// StuckAfter is how long a reconcile may run before it is reported, in ns.
	StuckAfter int64
	// Peers are the recording's other processes with the same API server, in order of start. FirstPeer
	// started first, and can be this process. Offset is how much later this one started, in ns. See Join.
	FirstPeer *Analysis
	Peers     []*Analysis
	Offset    int64

	seq         Seq // the last event read
	end         int64
	unexplained int
	rows        []*[rowPage]uint32 // by Seq: the table row that the event created
	components  []component
	keys        map[uint64]uint32 // (controller, name) to KeyID
	scopes      map[uint16]Seq    // by actor, for traces that do not record causes
	informers   []*informer
	listeners   []*listener
	listenerOf  []*listener // by part
	objects     []object
	objectOf    map[string]objectID   // by UID
	inLane      map[laneKey][]CauseID // lane 0 holds the requests that are being handed over
	foreign     map[string]bool       // see foreignManagers
	foreignAt   Seq

	writeWaits   map[ReconcileID]writeWait
	inconsistent int
	keysByObject map[objectName][]KeyID // of the keys up to namedKeys
	namedKeys    KeyID

	// Genuine sets these.
	missingFromCut []FindingName
	emptyCut       bool // the whole recording has findings, and the cut has none of them
}

const rowPage = 1 << 10

// component is the state of one trace component. Component 0 can have all roles at once.
type component struct {
	controller ControllerID
	informer   *informer
	server     *server
	resource   trace.ComponentID // that the informer watches, if resolved
	resolved   bool
	layer      layer
}

// New returns an analysis that has read no events yet.
func New(rec *trace.Recorder) *Analysis {
	return &Analysis{
		Rec: rec, StuckAfter: DefaultStuckAfter,
		Controllers: []Controller{{}}, Keys: []Key{{}}, Reconciles: []Reconcile{{}}, Causes: []Cause{{}},
		Calls: []Call{{}}, Changes: []Change{{}}, Writes: []Write{{}}, Reads: []Read{{}}, Faults: []Fault{{}},
		keys: map[uint64]uint32{}, scopes: map[uint16]Seq{}, objects: []object{{}}, objectOf: map[string]objectID{},
		components: []component{{}}, inLane: map[laneKey][]CauseID{}, Supplement: newSupplement(),
	}
}

// Of returns the analysis of all events in rec.
func Of(rec *trace.Recorder) *Analysis {
	a := New(rec)
	a.Update()
	return a
}

// Update reads the events that were recorded since the last call.
func (a *Analysis) Update() {
	for !a.Advance(1 << 30) {
	}
}

// Advance reads at most n more events and reports whether none are left.
func (a *Analysis) Advance(n int) (done bool) {
	for id, c := range a.Rec.Components() {
		if id == len(a.components) {
			a.components = append(a.components, component{})
		}
		a.components[id].resolved = false // a recorder can describe a component late
		if c.Kind == trace.ControllerComponent {
			a.controller(trace.ComponentID(id))
		}
	}
	last := Seq(min(a.Rec.Len(), uint64(Latest-1)))
	if forgotten := Seq(a.Rec.Oldest() - 1); forgotten > a.seq {
		lost := int64(forgotten - a.seq)
		a.seq = forgotten
		a.gap(&trace.Event{A: lost})
	}
	for ; n > 0 && a.seq < last; n-- {
		a.seq++
		e := a.Rec.Event(uint64(a.seq))
		a.apply(&e)
		a.end = max(a.end, e.At)
	}
	a.nameControllers()
	return a.seq >= last
}

func (a *Analysis) apply(e *trace.Event) {
	if a.applyLayer(e) {
		return
	}
	if e.Flag&trace.Restated != 0 {
		a.restate(e)
		return
	}
	switch e.Op {
	case trace.Enqueue:
		a.enqueue(e)
	case trace.QueueAdd, trace.QueueFetch:
		a.add(e)
	case trace.HeapAdd, trace.HeapEarlier, trace.HeapIgnored, trace.HeapNow, trace.HeapDue, trace.QueueDropped:
		a.delay(e)
	case trace.QueuePriority, trace.QueueRaise:
		k := a.key(e)
		a.Keys[k].priority = int32(e.A)
		if e.Op == trace.QueuePriority {
			a.Keys[k].lowest = int32(e.A)
		}
	case trace.QueueShut:
		c := a.controller(a.Rec.ComponentOf(e.Part))
		a.Controllers[c].shut = cmp.Or(a.Controllers[c].shut, a.seq)
	case trace.QueuePause, trace.QueueResume:
		a.pause(e)
	case trace.LimitWhen, trace.LimitForget:
		a.limit(e)
	case trace.QueueGet:
		a.get(e)
	case trace.QueueDone:
		a.done(e)
	case trace.ReconcileBegin, trace.ReconcileEnd, trace.WorkerEnd, trace.WorkerPanic, trace.Stack, trace.CacheWait:
		a.describe(e)
	case trace.StorePut, trace.StoreDel:
		a.store(e)
	case trace.ObjectDiff:
		a.diff(e)
	case trace.NotePush:
		a.push(e)
	case trace.NoteTake:
		a.beginCall(e)
	case trace.NoteDone, trace.HandlerPredicate, trace.HandlerMap:
		a.continueCall(e)
	case trace.HandlerAdd:
		l := a.listener(e.Part)
		l.added = cmp.Or(l.added, a.seq)
	case trace.HandlerDel:
		l := a.listener(e.Part)
		l.added = 0
		a.clearBacklog(l)
	case trace.CacheGet, trace.CacheList, trace.WorkerRead:
		a.read(e)
	case trace.WriteSend:
		a.send(e)
	case trace.WriteDone:
		a.answer(e)
		a.setFieldManager(e)
	case trace.ServerPut, trace.ServerDel:
		a.commit(e)
	case trace.ReflList, trace.ReflListed, trace.ReflWatch, trace.ReflWatchUp, trace.ReflEvent, trace.ReflClosed,
		trace.ReflError, trace.ReflState, trace.FIFOSynced:
		a.reflect(e)
	case trace.Gap:
		a.gap(e)
	case trace.Restart, trace.Crash:
		a.end = max(a.end, e.At)
		a.reset(a.Rec.ComponentOf(e.Part), a.seq)
	case trace.Annotation:
		if e.Part == 0 && a.Recorded() && len(a.Notices) < maxNotices {
			a.Notices = append(a.Notices, e.Val)
		} else if text := a.Rec.Text(e.Val); text == "APIReader.Get" || text == "APIReader.List" {
			a.liveRead(e, text == "APIReader.List")
		} else {
			a.annotateQueue(e)
		}
	default:
		a.applySupplement(e)
	}
}

const maxNotices = 20

// restate takes from a snapshot only what the analysis does not know already.
func (a *Analysis) restate(e *trace.Event) {
	switch e.Op {
	case trace.QueueGet:
		if k := a.key(e); a.Keys[k].open == 0 {
			a.get(e)
		}
	case trace.QueueAdd:
		if k := a.key(e); a.Keys[k].dirty == 0 {
			a.markDirty(a.newCause(Cause{Key: k}), e.At)
		}
	case trace.HeapAdd:
		if k := a.key(e); a.Keys[k].delayed == 0 {
			a.Keys[k].delayed = a.newCause(Cause{Key: k, Due: e.A})
		}
	case trace.StorePut:
		a.store(e)
	case trace.QueuePause:
		a.pause(e)
	}
}

func (a *Analysis) gap(e *trace.Event) {
	a.Gaps = append(a.Gaps, Gap{a.seq, e.A, e.Val})
	a.Dropped += e.A
	// The gap event has the time at which recording resumed, so open work ends before it.
	a.reset(a.Rec.ComponentOf(e.Part), max(a.seq-1, 1))
}

// reset ends all open work of a component, or of every component if only is 0.
func (a *Analysis) reset(only trace.ComponentID, at Seq) {
	affected := a.components
	if only != 0 {
		affected = affected[only:][:1]
	}
	for i := range affected {
		c := &affected[i]
		if c.controller != 0 {
			a.resetController(c.controller, at)
		}
		if c.informer != nil {
			c.informer.stopped = cmp.Or(c.informer.stopped, at)
		}
		if c.server != nil {
			for _, w := range c.server.inFlight {
				a.Writes[w].effect = NoResponse
			}
			c.server.inFlight = nil
		}
		c.informer = nil
	}
	for _, l := range a.listeners {
		if only == 0 || a.Rec.ComponentOf(l.part) == only {
			a.clearBacklog(l)
			l.open = 0
		}
	}
	clear(a.scopes)
	clear(a.inLane)
}

func (a *Analysis) nameControllers() {
	seen, latest := map[string]int{}, map[string]ControllerID{}
	for i := 1; i < len(a.Controllers); i++ {
		c := &a.Controllers[i]
		c.Name = cmp.Or(a.Rec.Components()[cmp.Or(c.namedBy, c.Component)].Name, "queue")
		c.First = ControllerID(i)
		if c.Hidden {
			continue
		}
		if before := &a.Controllers[latest[c.Name]]; a.replaces(c, before) {
			c.First = before.First
		}
		latest[c.Name] = ControllerID(i)
		if seen[c.Name]++; seen[c.Name] > 1 {
			c.Name += " (" + strconv.Itoa(seen[c.Name]) + ")"
		}
	}
}

// replaces reports whether c is a new instance of an earlier controller with the same name.
func (a *Analysis) replaces(c, before *Controller) bool {
	now, then := &a.Rec.Components()[c.Component], &a.Rec.Components()[before.Component]
	if c.Direct || before.Direct { // each test has its own
		return c.Direct == before.Direct
	}
	stopped := before.ShutDown()
	if stopped == 0 || now.ObjectKind != then.ObjectKind {
		return false
	}
	return len(c.Reconciles) == 0 || a.Reconciles[c.Reconciles[0]].Start > stopped
}

// Recorded reports whether the trace comes from an instrumented process.
func (a *Analysis) Recorded() bool { return a.Rec.Process.Start != "" }

// has reports whether an event has been read and is still kept.
func (a *Analysis) has(seq Seq) bool { return uint64(seq) >= a.Rec.Oldest() && seq <= a.seq }

// Event returns an event, or the zero Event if seq is 0 or no longer kept.
func (a *Analysis) Event(seq Seq) trace.Event {
	if !a.has(seq) {
		return trace.Event{}
	}
	return a.Rec.Event(uint64(seq))
}

// At returns the time of an event in ns since the start, or 0 for Seq 0.
func (a *Analysis) At(seq Seq) int64 { return a.Event(seq).At }

// End returns the time of the last event read.
func (a *Analysis) End() int64 { return a.end }

// Until returns the time of an event, or End if it has not happened.
func (a *Analysis) Until(seq Seq) int64 {
	if seq == 0 {
		return a.end
	}
	return a.At(seq)
}

// Unexplained counts the reconciles that have no known cause.
func (a *Analysis) Unexplained() int { return a.unexplained }

// Outages counts the periods in which events are missing. A full disk leaves two adjacent gaps: one
// where recording stopped, and one where it resumed.
func (a *Analysis) Outages() (n int) {
	for i, g := range a.Gaps {
		if i == 0 || g.Seq > a.Gaps[i-1].Seq+1 {
			n++
		}
	}
	return n
}

// setRow remembers the table row that belongs to the current event.
func (a *Analysis) setRow(row uint32) {
	for len(a.rows) <= int(a.seq/rowPage) {
		a.rows = append(a.rows, new([rowPage]uint32))
	}
	a.rows[a.seq/rowPage][a.seq%rowPage] = row
}

// row returns the table row of an event, or 0 if the event's op is not op.
func (a *Analysis) row(seq Seq, op trace.Op) uint32 {
	if int(seq/rowPage) >= len(a.rows) || !a.has(seq) || a.Rec.Event(uint64(seq)).Op != op {
		return 0
	}
	return a.rows[seq/rowPage][seq%rowPage]
}

// cause returns the recorded cause of the current event.
func (a *Analysis) cause() Seq { return Seq(a.Rec.CauseOf(uint64(a.seq))) }

// scope returns the event that began the handler call or reconcile in which e happened.
func (a *Analysis) scope(e *trace.Event) Seq {
	if cause := a.cause(); cause != 0 {
		return cause
	}
	return a.scopes[e.Actor]
}

// setScope notes what an actor is working on. A recording reuses actor names across queues, so only
// its recorded causes count.
func (a *Analysis) setScope(actor uint16, scope Seq) {
	if actor != 0 && !a.Recorded() {
		a.scopes[actor] = scope
	}
}

// withRoom doubles a full table. append grows a large slice by a quarter, which copies each row five times.
func withRoom[T any](table []T) []T {
	if len(table) < cap(table) {
		return table
	}
	return append(make([]T, 0, 2*len(table)), table...)
}

func pair(high, low uint32) uint64 { return uint64(high)<<32 | uint64(low) }

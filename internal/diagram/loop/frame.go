package loop

import (
	"cmp"
	"slices"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
)

// frame holds everything that the diagram shows, without positions.
type frame struct {
	Moment
	history
	language
	subject
	asked  bool // the user asks why, so the causal chain is drawn
	view   View
	rec    *trace.Recorder
	why    Why
	roster Roster
	states map[trace.ComponentID]*state.State // shared by the frames of a replay, or nil

	changed, read map[objectRef]bool // in this step
	deleted       []objectRef        // from the API server, in this step
	controllers   []controller
	sources       []source // all that belong to the controllers
	rows          []*row   // the sources that are drawn
	lastWrite     analysis.WriteID
	writes        int // like lastWrite; see countWrites

	moreControllers int

	inMotion bool // it is a state on the way to the end of a step
	isSample bool // that motion leaves out some trips
}

type objectRef struct {
	component trace.ComponentID
	key       trace.ID
}

// source is a kind of object. Either component can be 0.
type source struct{ informer, resource trace.ComponentID }

// row is a source with its state.
type row struct {
	source
	kind          string
	cache, server *state.State // empty if the component is 0
	handlers      []handler
	ahead         []watchEvent // of a recording: what the responses have shown, and the cache lacks
	external      bool         // it stands for a system outside the cluster
}

type handler struct {
	trace.Edge
	target   int // index in frame.controllers
	listener state.Listener
	call     analysis.Call // the last call in this step, or zero
}

type controller struct {
	*state.State
	id       trace.ComponentID
	returned trace.Event // the last ReconcileEnd in this step, or zero
	lastRead trace.Event // by a reconcile that is running or ended in this step, or zero
	received int         // events from a source.Channel in this step

	usedHeap, heldDirty bool // at some time in this step
}

func newFrame(m Moment, v View) *frame {
	rec := m.System.Recorder()
	m.To = min(m.To, rec.Len())
	m.Run = cmp.Or(m.Run, &Run{})
	if m.To >= rec.Oldest() {
		m.Now = max(m.Now, rec.Event(m.To).At)
	}
	f := &frame{Moment: m, history: readHistory(m), language: language(v.Lang), view: v, rec: rec, roster: m.Roster(),
		changed: map[objectRef]bool{}, read: map[objectRef]bool{}}
	f.From = min(max(f.From, f.first-1), f.To)
	if c := v.Controller; c != 0 && int(c) < len(f.components) && !slices.Contains(f.roster.Controllers, c) {
		f.view.Controller = f.roster.Find(f.roster.Controllers, baseName(rec, c)) // the same controller in this run
	}
	f.asked = !v.NoBadges && (v.Why || v.Key != "" || v.Steps != nil || v.Cause > 0)
	b := frameBuilder{f}
	if !f.asked {
		f.subject = b.chooseSubject()
	}
	f.why = b.explain()
	f.lastWrite = f.causingWrite()
	b.chooseControllers()
	b.findSources()
	b.chooseRows()
	b.markStep()
	b.resolveSubject()
	b.chooseWrite()
	b.chooseReads()
	return f
}

// frameBuilder chooses what a new frame shows.
type frameBuilder struct{ *frame }

// chooseControllers prefers the explained controller, and then the one whose write triggered it.
func (f frameBuilder) chooseControllers() {
	all := f.roster.Controllers
	limit := MaxControllers
	if f.view.Only {
		limit = 1
	}
	var chosen []trace.ComponentID
	for _, id := range append([]trace.ComponentID{f.why.Controller, controllerOf(f.Analysis, f.Analysis.Writes[f.lastWrite].Reconcile)}, all...) {
		if len(chosen) < limit && slices.Contains(all, id) && !slices.Contains(chosen, id) {
			chosen = append(chosen, id)
		}
	}
	for _, id := range all {
		if slices.Contains(chosen, id) {
			f.addController(id)
		} else if !f.view.Only {
			f.moreControllers++
		}
	}
}

func (f frameBuilder) addController(id trace.ComponentID) {
	s := f.System.At(id, f.To)
	// The priority queue keeps the entry of a key that is being processed, but Get skips it.
	s.Queue = slices.DeleteFunc(s.Queue, func(key trace.ID) bool { k, _ := s.Key(key); return k.Bits&trace.Processing != 0 })
	f.controllers = append(f.controllers, controller{State: s, id: id})
}

// controllerIndex returns the index of a component in f.controllers, or -1.
func (f *frame) controllerIndex(id trace.ComponentID) int {
	for i := range f.controllers {
		if f.controllers[i].id == id {
			return i
		}
	}
	return -1
}

// findSources lists the informers that feed the controllers. A missing watch is often the bug, so a recording also
// has the caches that they only read, and a simulation has every kind that it uses.
func (f frameBuilder) findSources() {
	if f.simulated {
		for id, c := range f.rec.Components() {
			if id := trace.ComponentID(id); c.Kind == trace.ResourceComponent {
				f.sources = append(f.sources, source{f.roster.Find(f.roster.Informers, baseName(f.rec, id)), id})
			}
		}
		return
	}
	var informers []trace.ComponentID
	for _, e := range f.rec.Edges() {
		if id := f.rec.ComponentOf(e.Listener); id != 0 && f.controllerIndex(e.To) >= 0 && !slices.Contains(informers, id) {
			informers = append(informers, id)
		}
	}
	for _, c := range f.controllers {
		for _, id := range f.Analysis.Controllers[f.Analysis.ControllerOf(c.id)].Caches {
			if id != 0 && !slices.Contains(informers, id) {
				informers = append(informers, id)
			}
		}
	}
	if len(f.controllers) == 0 {
		informers = f.roster.Informers
	}
	for _, id := range informers {
		f.sources = append(f.sources, source{id, f.rec.ResourceOf(id)})
	}
	f.findOutside()
}

// chooseRows prefers the subject, the informer in the numbered chain, the explained controller's own kind, the kinds
// that were active last in this step, those that were drawn before, and then those that the drawn controllers watch.
func (f frameBuilder) chooseRows() {
	most := f.view.maxInformers()
	chosen, n := make([]bool, len(f.sources)), 0
	choose := func(id trace.ComponentID) {
		for i, s := range f.sources {
			matches := id != 0 && (s.informer == id || s.resource == id)
			if matches && !chosen[i] && n < most {
				chosen[i], n = true, n+1
			}
		}
	}
	for _, s := range f.sources {
		id := cmp.Or(s.informer, s.resource)
		if slices.ContainsFunc(f.parts, func(p part) bool { return p.kind == label(f.rec, id) }) {
			choose(id)
		}
	}
	for _, step := range f.why.chain() {
		choose(step.Informer)
	}
	for _, e := range f.rec.Edges() {
		if e.To == f.why.Controller && e.Kind == "For" {
			choose(f.rec.ComponentOf(e.Listener))
		}
	}
	for seq := f.To; seq > f.From && len(f.sources) > most; seq-- {
		choose(f.rec.ComponentOf(f.rec.Event(seq).Part))
	}
	for _, s := range f.Run.drawn {
		choose(cmp.Or(s.informer, s.resource))
	}
	for _, e := range f.rec.Edges() {
		if f.controllerIndex(e.To) >= 0 {
			choose(f.rec.ComponentOf(e.Listener))
		}
	}
	for i, s := range f.sources {
		if !chosen[i] && n < most {
			chosen[i], n = true, n+1
		}
		if chosen[i] {
			f.rows = append(f.rows, f.newRow(s))
		}
	}
}

func (f frameBuilder) newRow(s source) *row {
	r := &row{source: s, cache: f.stateOf(s.informer), server: f.stateOf(s.resource)}
	if s.resource != 0 {
		r.kind = label(f.rec, s.resource)
		r.external = isExternal(f.rec, s.resource)
	}
	if s.informer == 0 {
		if !f.simulated {
			f.inferOutside(r)
		}
		return r
	}
	r.kind = label(f.rec, s.informer)
	if !f.simulated && !r.server.Server.Known {
		f.inferServer(r)
	}
	for _, e := range f.rec.Edges() {
		h := handler{Edge: e, target: f.controllerIndex(e.To)}
		if f.rec.ComponentOf(e.Listener) != s.informer || h.target < 0 {
			continue
		}
		for _, l := range r.cache.Listeners {
			if l.Part == e.Listener {
				h.listener = l
			}
		}
		r.handlers = append(r.handlers, h)
	}
	return r
}

// stateOf returns the state of an informer or a resource, which is empty for 0. Do not modify it.
func (f frameBuilder) stateOf(id trace.ComponentID) *state.State {
	if id == 0 {
		return state.New(f.rec)
	}
	if f.states == nil {
		return f.System.At(id, f.To)
	}
	if f.states[id] == nil {
		f.states[id] = f.System.At(id, f.To)
	}
	return f.states[id]
}

// markStep notes what the current step changed.
func (f frameBuilder) markStep() {
	for seq := f.From + 1; seq <= f.To; seq++ {
		e := f.rec.Event(seq)
		ref := objectRef{f.rec.ComponentOf(e.Part), e.Key}
		switch e.Op {
		case trace.ServerPut, trace.StorePut, trace.StoreDel, trace.NoteTake:
			f.changed[ref] = e.Flag&trace.Restated == 0
		case trace.ServerDel:
			f.deleted, f.changed[ref] = append(f.deleted, ref), true
		case trace.CacheGet:
			f.read[ref] = true
		case trace.Annotation:
			if uncached(f.rec, &e) {
				f.read[ref] = true
			}
			if i := f.controllerIndex(ref.component); i >= 0 && f.rec.Text(e.Val) == "channel" {
				f.controllers[i].received++
			}
		case trace.HeapAdd, trace.HeapDue:
			if i := f.controllerIndex(ref.component); i >= 0 {
				f.controllers[i].usedHeap = true
			}
		case trace.QueueAdd, trace.QueueFetch, trace.QueueDone:
			if i := f.controllerIndex(ref.component); i >= 0 && (isHeldDirty(e.Before) || isHeldDirty(e.After)) {
				f.controllers[i].heldDirty = true
			}
		case trace.ReconcileEnd:
			if i := f.controllerIndex(ref.component); i >= 0 {
				f.controllers[i].returned = e
			}
		}
	}
	a := f.Analysis
	for _, call := range a.Calls[f.callsUpTo(f.From):f.callsUpTo(f.To)] {
		for _, r := range f.rows {
			for i := range r.handlers {
				if r.handlers[i].Listener == call.Listener && call.End != 0 && uint64(call.End) <= f.To {
					r.handlers[i].call = call
				}
			}
		}
	}
}

// chooseWrite selects the subject's write, or else the step's last, but prefers any other to one that
// changed nothing.
func (f frameBuilder) chooseWrite() {
	a := f.Analysis
	first, end := analysis.WriteID(f.writesUpTo(f.From)), analysis.WriteID(f.writesUpTo(f.To))
	if !f.simulated && first > 0 && uint64(a.Writes[first-1].Answered) > f.From { // in flight, or answered in this step
		first--
	}
	for id := first; id < end; id++ {
		drawn := f.controllerIndex(controllerOf(a, a.Writes[id].Reconcile)) >= 0
		hidesAnother := f.lastWrite >= first && f.effect(id) == analysis.NoOp && f.effect(f.lastWrite) != analysis.NoOp
		isSubject := uint64(a.Writes[id].Sent) == f.sent
		mayReplace := isSubject || !hidesAnother || f.inMotion
		if drawn && mayReplace {
			f.lastWrite = id
		}
		if drawn && isSubject {
			break
		}
	}
	if f.lastWrite < first {
		return
	}
	if f.writes = f.countWrites(first, end); f.writes > 1 && f.effect(f.lastWrite) != analysis.Rejected {
		f.writes = f.countWrites(analysis.WriteID(f.writesUpTo(f.first)), end)
	}
}

// countWrites counts the writes from first up to end that are like the chosen one. If a step repeats a
// write that succeeds, the diagram shows the controller's total. Rejected writes are the retries of one step.
func (f frameBuilder) countWrites(first, end analysis.WriteID) (n int) {
	a := f.Analysis
	chosen := &a.Writes[f.lastWrite]
	sent, effect := f.rec.Event(uint64(chosen.Sent)), f.effect(f.lastWrite)
	for id := first; id < end; id++ {
		other := f.rec.Event(uint64(a.Writes[id].Sent))
		sameCall := other.Part == sent.Part && other.Before == sent.Before && other.Val == sent.Val && a.Writes[id].Object == chosen.Object
		if sameCall && f.effect(id) == effect && controllerOf(a, a.Writes[id].Reconcile) == controllerOf(a, chosen.Reconcile) {
			n++
		}
	}
	return n
}

// chooseReads finds each controller's last read, unless its reconcile ended before this step.
func (f frameBuilder) chooseReads() {
	for i := range f.controllers {
		c := &f.controllers[i]
		read := f.components[c.id].lastRead
		if read.Op == trace.None {
			continue
		}
		scope := scopeOf(f.rec, read.Seq)
		r := f.reconcileOf(c.id, scope.Key)
		running := r.End == 0 || uint64(r.End) > f.To
		// Beside another reconcile's write, a finished read would look like its cause.
		misleads := f.about(writePart, "") && f.Analysis.Reconciles[f.Analysis.Writes[f.lastWrite].Reconcile].Start != r.Start
		if uint64(r.Start) == scope.Seq && (running || uint64(r.End) > f.From && !misleads) {
			c.lastRead = read
		}
	}
}

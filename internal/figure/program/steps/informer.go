package steps

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/informerscope/informerscope/core/lookup"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/figure/program"
	"github.com/informerscope/informerscope/internal/recorder/instrument/hookruntime"
)

// informerState is the part of a structure that only an informer has.
type informerState struct {
	runs      bool
	popper    int64                   // the goroutine that pops the FIFO
	listeners []uint16                // their parts, in the order of their first events
	applied   map[uint64]appliedWrite // see appliedWrites
	unwatched map[string]int          // by key: the program's writes that the watch has not delivered yet
}

// handlerCall is a handler that is running.
type handlerCall struct {
	informer *structure
	name     string
}

// informerWork is a step in which an informer works by itself.
type informerWork struct {
	informer    *structure
	step        Step
	facts       []fact
	first       *action
	changes     []Message // about the fields of an updated object
	overwritten []string  // the keys that a batch has held several times
}

func (r *run) castInformer(s *structure) {
	c := r.Trace.Components()[s.component()]
	queues := r.queuesOf(s)
	if queues == nil {
		queues = r.idleQueuesOf(s)
	}
	for i := range max(1, len(queues)) {
		scene := r.newScene("fifo")
		scene.setKind(c.ObjectKind)
		r.showSource(scene, s, "informer")
		listeners := 0
		for i, part := range r.Trace.Parts() {
			if isOwn := r.Trace.ComponentOf(uint16(i)) == s.component(); isOwn && part.Kind == "listener" {
				listeners++
			} else if isOwn {
				scene.tap(partKey{kind: part.Kind})
			}
		}
		if listeners == 1 { // the diagram does not name it, and it may have no buffer
			scene.Wording["outcome.calls"], scene.Wording["outcome.pending"] = say("handler.gets"), say("handler.pending")
			scene.Wording["outcome.slow"] = say("handler.slow")
		}
		if queues != nil {
			scene.View = "all"
			r.showQueue(scene, queues[i])
		}
	}
	r.emit(s, r.firstObjects(s)...)
}

// showSource makes an informer or a Reflector part of a scene, with the server that it watches. box names the
// message for the title of its box.
func (r *run) showSource(scene *Scene, s *structure, box string) {
	scene.informer, s.unwatched, s.applied = s, map[string]int{}, r.appliedWrites(s)
	s.showIn(scene)
	scene.tap(serverPart)
	// The recording has neither every write nor the length of a backoff.
	scene.Wording["stage.server.none"], scene.Wording["stage.refl.backoff"] = Message{}, Message{}
	scene.Wording["diagram.informer"] = say("box."+box, "name", s.title)
	scene.Wording["diagram.informer.store"] = scene.Wording["diagram.informer"]
	scene.Wording["loop.part.informer"] = say("closed."+box, "name", s.title)
	if source := sourceOf(r.Trace.Components()[s.component()]); source != "" {
		scene.Wording["loop.server"], scene.Wording["diagram.server.etcd"] = say("source."+source), Message{}
		scene.Wording["diagram.server.cache"] = Message{ID: "diagram.server.writes"}
		for _, id := range []string{"op.server.put", "op.server.delete", "stage.told.write"} {
			scene.Wording[id] = say(source + "." + id)
		}
	}
}

// queuesOf returns the queues to which an informer's handlers add keys.
func (r *run) queuesOf(s *structure) (queues []*structure) {
	for _, edge := range r.Trace.Edges() {
		if q := r.components[edge.To]; q != nil && r.Trace.ComponentOf(edge.Listener) == s.component() && !slices.Contains(queues, q) {
			queues = append(queues, q)
		}
	}
	return queues
}

// idleQueuesOf returns the queue of an informer that adds no key, if the same lines also create an informer that fills
// its queue. The cases of a table-driven test do that.
func (r *run) idleQueuesOf(s *structure) []*structure {
	informers := r.createdLike(s)
	for i, other := range informers {
		filled := r.queuesOf(other)
		if len(filled) != 1 {
			continue
		}
		if queues := r.createdLike(filled[0]); len(queues) == len(informers) && queues[i] == filled[0] {
			return []*structure{queues[slices.Index(informers, s)]}
		}
	}
	return nil
}

// createdLike returns the informers or the queues that come from the same line as one of them, the oldest first.
func (r *run) createdLike(s *structure) []*structure {
	siteOf := func(s *structure) program.Site {
		return *cmp.Or(r.SiteOf(r.Trace.Components()[s.component()].Site), &program.Site{})
	}
	alike := slices.DeleteFunc(slices.Clone(r.ordered), func(other *structure) bool { return other.Name != s.Name || siteOf(other) != siteOf(s) })
	slices.SortFunc(alike, func(a, b *structure) int { return cmp.Compare(a.Component, b.Component) })
	return alike
}

// sourceOf returns what an informer watches, or "" for an API server.
func sourceOf(informer trace.Component) string {
	switch {
	case informer.Cluster == "":
		return "ListWatch"
	case strings.HasPrefix(informer.Cluster, "fake"):
		return "fake"
	}
	return ""
}

// background takes events that no call of the user's code has caused.
func (r *run) background(a *action) {
	if a.events[0].Op == trace.WriteSend {
		r.write(a)
		return
	}
	switch s := r.structureOf(a.events[0]); {
	case s == nil || s.scenes == nil:
	case s.Name == hookruntime.QueueStructure:
		r.queueEvents(s, a)
	case s.Name == hookruntime.ReflectorStructure:
		r.reflectorEvents(s, a)
	case s.runs:
		r.informerEvents(s, a)
	}
}

// informerFacts returns the drawn events of an informer.
func (r *run) informerFacts(s *structure, events []trace.Event) (facts []fact) {
	for _, e := range events {
		if !isDrawn(e.Op) || r.structureOf(e) != s || s.refused[e.Seq] {
			continue
		}
		f := r.factOf(e)
		write, isApplied := s.applied[e.Seq]
		if isWrite := e.Op == trace.StorePut || e.Op == trace.StoreDel; isWrite && !isApplied {
			continue
		}
		if e.Op == trace.StorePut {
			f.b = write.replaces
		}
		if e.Op.Group() == trace.GroupIndex && strings.HasPrefix(f.text, lookup.NamespaceIndex+"=") && !s.readsNamespaces() {
			continue // a factory gives every informer this index
		}
		if f.part.kind == "listener" {
			if !slices.Contains(s.listeners, e.Part) {
				s.listeners = append(s.listeners, e.Part)
			}
			f.part.number = slices.Index(s.listeners, e.Part) + 1
		}
		facts = append(append(facts, r.served(s, e)...), f)
	}
	return facts
}

// readsNamespaces reports whether the program looks objects up in the index of namespaces, also through a lister.
func (s *structure) readsNamespaces() bool {
	return slices.ContainsFunc(s.calls, func(c *call) bool {
		isListedIn := c.Name == "ListAllByNamespace" && c.argument(0).Text != ""
		return isListedIn || isLookup(c.Name) && c.argument(0).Text == lookup.NamespaceIndex
	})
}

// pause is the time without events after which an informer's work is a new step.
const pause = int64(20 * time.Millisecond)

// informerEvents adds events to the step of an informer's work. That step ends with the call of a handler, so that
// it shows one change from the watch to the user's code.
func (r *run) informerEvents(s *structure, a *action) {
	facts := r.informerFacts(s, a.events)
	if len(facts) == 0 {
		return
	}
	if w := r.work; w != nil {
		isOtherInformer, hasPaused := w.informer != s, a.at-w.first.at > pause
		if isOtherInformer || hasPaused || w.endsBefore(facts) {
			r.closeWork(false)
		}
	}
	if has(facts, trace.FIFOBegin) {
		s.popper = a.goroutine
	}
	if has(facts, trace.NoteDone) {
		delete(r.handlers, a.goroutine)
	}
	isRegistration := has(facts, trace.HandlerAdd) && s.scene.state.Refl.State == ""
	if r.work == nil && (isRegistration || !has(facts, beginsWork...)) {
		r.emit(s, facts...) // it completes the step before, or comes before the informer's start
		r.extend()
		return
	}
	if r.work == nil {
		r.work = &informerWork{informer: s, first: a, step: Step{Scene: s.scene}}
	}
	r.work.facts = append(r.work.facts, facts...)
	r.work.overwritten = append(r.work.overwritten, r.overwrittenKeys(s, a.events)...)
	if !has(r.work.facts, trace.ReflListed) {
		r.work.changes = append(r.work.changes, r.changedFields(a.events)...)
	}
	if i := slices.IndexFunc(facts, func(f fact) bool { return f.op == trace.NoteTake }); i >= 0 {
		r.handlers[a.goroutine] = handlerCall{s, handlerName(facts[i].part.number)}
		r.work.step.Walks = a.goroutine != s.popper // only a shared informer has the listener that the listings show
		r.work.callsHandler(r.noteMethod(a.events), facts[i].key, a.handler)
		r.closeWork(false)
	}
}

// endsBefore reports whether some facts are about another change than the step so far. A list is a step of its own.
func (w *informerWork) endsBefore(facts []fact) bool {
	if has(w.facts, trace.ReflListed) {
		return has(facts, trace.NoteTake, trace.ReflEvent)
	}
	if has(facts, trace.ReflEvent) && has(w.facts, trace.ReflEvent, trace.StorePut, trace.StoreDel) {
		return !w.streams()
	}
	fifo := &w.step.Scene.state.FIFO
	hasEarlierDeltas := fifo.Busy || len(fifo.Tape)+len(fifo.Trays) > 0
	if hasEarlierDeltas && has(w.facts, trace.ReflEvent) && has(facts, trace.FIFOBegin, trace.StorePut, trace.StoreDel) {
		return true
	}
	for _, f := range facts {
		isOther := func(earlier fact) bool { return earlier.key != "" && earlier.key != f.key }
		if f.op == trace.NoteTake && slices.ContainsFunc(w.facts, isOther) {
			return true
		}
	}
	return false
}

// streams reports whether the reflector gets its list as watch events.
func (w *informerWork) streams() bool {
	return slices.ContainsFunc(w.facts, func(f fact) bool { return f.op == trace.ReflWatch && f.b != 0 })
}

// beginsWork lists the ops that do not only complete earlier ones.
var beginsWork = []trace.Op{trace.HandlerAdd, trace.HandlerDel, trace.ReflState, trace.ReflList, trace.ReflListed, trace.ReflEvent, trace.ReflClosed,
	trace.FIFOPush, trace.FIFOMark, trace.FIFOReplace, trace.FIFOBegin, trace.StorePut, trace.StoreDel, trace.IndexAdd, trace.IndexDel, trace.NotePush, trace.NoteTake}

func has(facts []fact, ops ...trace.Op) bool {
	return slices.ContainsFunc(facts, func(f fact) bool { return slices.Contains(ops, f.op) })
}

// tellEvent makes a watch event the caption, unless it has reached the cache or a handler.
func (w *informerWork) tellEvent(event fact) {
	kind, _ := (&trace.Event{Op: event.op, B: event.b}).TypeName()
	if !has(w.facts, trace.StorePut, trace.StoreDel, trace.NoteTake) {
		w.step.Before, w.step.OwnCaption = []Message{say("event", "type", kind).about(event.key)}, true
		if has(w.facts, trace.FIFOPush) {
			w.step.After = []Message{say("event.queued")}
		}
	}
}

// closeWork ends the step of an informer's work, if there is one. Work that shows nothing joins the step before.
func (r *run) closeWork(isLast bool) {
	w := r.work
	if r.work = nil; w == nil {
		return
	}
	stops := slices.ContainsFunc(w.facts, func(f fact) bool { return f.op == trace.ReflState && f.text == "Stopped" || f.op == trace.ReflClosed })
	shows := has(w.facts, trace.ReflList, trace.ReflListed, trace.ReflEvent, trace.FIFOPush, trace.FIFOMark, trace.FIFOReplace,
		trace.StorePut, trace.StoreDel, trace.NoteTake, trace.HandlerAdd, trace.HandlerDel)
	switch {
	case isLast && !shows: // whether an informer stops before the process ends is a matter of chance
	case !shows && !stops && len(r.Steps) > 1:
		r.emit(w.informer, w.facts...)
		r.extend()
	default:
		created := r.SiteOf(r.Trace.Components()[w.informer.component()].Site)
		if w.step.Label == "" && created != nil && has(w.facts, trace.ReflListed) {
			w.step.Lines = []Line{{Site: *created, Method: "Run", Starts: true, Result: say("result.listed")}}
		}
		if w.overwritten != nil { // the changed fields are those between two versions, of which the cache never had one
			w.changes = []Message{say("overwritten").about(w.overwritten...)}
		}
		w.step.After = append(w.changes, w.step.After...)
		if i := slices.IndexFunc(w.facts, func(f fact) bool { return f.op == trace.ReflEvent && f.key != "" }); i >= 0 && !w.streams() {
			w.tellEvent(w.facts[i])
		}
		w.step.Label = cmp.Or(w.step.Label, "informer")
		r.change(w.first, w.informer, w.step, w.facts...)
	}
}

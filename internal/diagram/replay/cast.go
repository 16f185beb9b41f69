package replay

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
	"github.com/informerscope/informerscope/internal/diagram/running"
)

// cast is the parts of one instance of a controller. It implements running.Recording.
type cast struct {
	src   Source
	a     *analysis.Analysis
	facts *facts
	names

	controller    analysis.ControllerID
	begins        analysis.Seq
	queue, delays trace.ComponentID
	workers       int
	informers     []*informer // in the order of their rows
	byComponent   []*informer
	counted       int // the handler calls that are part of the informers' activity
}

type informer struct {
	running.Informer
	listeners []uint16
	isPrimary bool
	activity  int
}

func newCast(src Source, f *facts, controller analysis.ControllerID) *cast {
	s := &cast{src: src, a: src.Analysis, facts: f, names: names{inks: map[string]draw.Ink{}}}
	s.become(controller)
	return s
}

// become selects an instance. Keys keep their colours.
func (s *cast) become(controller analysis.ControllerID) {
	*s = cast{src: s.src, a: s.a, facts: s.facts, names: names{inks: s.inks}, controller: controller}
	for id, begins := range s.instances {
		if id == controller {
			s.begins = begins
		}
	}
	s.update()
}

// isTrace reports whether the source is one informer with simulated workers.
func (s *cast) isTrace() bool { return len(s.a.Rec.Components()) == 1 }

func (s *cast) isSimulated() bool { return s.src.IsChain || s.isTrace() && s.a.Rec.HasPart("world") }

func (s *cast) hasQueue() bool { return s.controller != 0 && !s.a.Controllers[s.controller].Direct }

func (s *cast) informer(id trace.ComponentID) *informer {
	if int(id) >= len(s.byComponent) {
		return nil
	}
	return s.byComponent[id]
}

// draws reports whether the graph shows a component. Component 0 stands for all.
func (s *cast) draws(id trace.ComponentID) bool {
	isQueue := id == s.queue || id == s.delays
	return id == 0 || isQueue || s.informer(id) != nil
}

// update reads what the recording has gained, and reports whether the description has changed.
func (s *cast) update() bool {
	before := s.describe(0)
	c := &s.a.Controllers[s.controller]
	s.queue, s.delays = c.Component, c.DelayComponent()
	s.workers = max(1, c.Workers, s.a.Rec.Components()[c.Component].Workers, s.src.Workers)
	s.chooseInks()
	s.findInformers()
	if !s.src.IsChain {
		s.rankInformers()
	}
	now := s.describe(0)
	return now.Workers != before.Workers || now.Delays != before.Delays || !slices.Equal(now.Informers, before.Informers)
}

func (s *cast) findInformers() {
	rec := s.a.Rec
	add := func(id trace.ComponentID) *informer {
		for len(s.byComponent) <= int(id) {
			s.byComponent = append(s.byComponent, nil)
		}
		if s.byComponent[id] == nil {
			s.byComponent[id] = &informer{}
			s.informers = append(s.informers, s.byComponent[id])
		}
		inf := s.byComponent[id]
		inf.ID, inf.Kind = id, s.a.ObjectKind(id)
		if rec.Components()[id].MetadataOnly {
			inf.Kind += " (metadata)"
		}
		return inf
	}
	edges := slices.DeleteFunc(slices.Clone(rec.Edges()), func(e trace.Edge) bool { return s.a.ControllerOf(e.To) != s.controller })
	if s.isTrace() || s.controller == 0 {
		for part, p := range rec.Parts() {
			if p.Kind == "listener" {
				edges = append(edges, trace.Edge{Listener: uint16(part)})
			} else if p.Kind == "store" {
				add(rec.ComponentOf(uint16(part)))
			}
		}
	}
	for _, e := range edges {
		inf := add(rec.ComponentOf(e.Listener))
		if !slices.Contains(inf.listeners, e.Listener) {
			inf.listeners = append(inf.listeners, e.Listener)
		}
		inf.isPrimary = inf.isPrimary || e.Kind == "For"
		if e.Listener == inf.listeners[0] {
			inf.Handler = handlerName(e, rec.Parts()[e.Listener].Name)
		} else {
			first, _, _ := strings.Cut(inf.Handler, " +")
			inf.Handler = first + " +" + strconv.Itoa(len(inf.listeners)-1)
		}
	}
	for _, id := range s.a.Controllers[s.controller].Caches {
		if rec.Components()[id].Kind == trace.InformerComponent {
			add(id).HasIdleHandler = hasIdleHandler(rec, id)
		}
	}
}

// hasIdleHandler reports whether an informer has a handler without an edge. A client-go handler gets one only with
// its first key.
func hasIdleHandler(rec *trace.Recorder, informer trace.ComponentID) bool {
	for i, part := range rec.Parts() {
		isOfPart := func(e trace.Edge) bool { return e.Listener == uint16(i) }
		if part.Kind == "listener" && rec.ComponentOf(uint16(i)) == informer && !slices.ContainsFunc(rec.Edges(), isOfPart) {
			return true
		}
	}
	return false
}

// handlerName returns the builder's method, or the name of the user's function if it has one.
func handlerName(e trace.Edge, listener string) string {
	function := listener
	switch e.Kind {
	case "For", "Owns":
		return e.Kind
	case "Watches":
		function = e.Mapper
	}
	name := strings.TrimSuffix(function[strings.LastIndexByte(function, '.')+1:], "-fm")
	isAnonymous := name == "" || strings.Trim(name, "{func0123456789,}") == ""
	if isAnonymous || strings.HasPrefix(name, "EnqueueRequest") || e.Kind == "" {
		return cmp.Or(e.Kind, "Handler") // a set of functions has the name of only one of them
	}
	return name
}

// rankInformers puts the controller's own kind first, and then the busiest. In a growing recording, an informer moves
// up only if it is twice as busy, so that the rows rarely change places.
func (s *cast) rankInformers() {
	const listed, enqueuingListed, perEvent, perEnqueuingEvent = 1, 2, 4, 16
	lead := 2
	if s.counted == 0 {
		lead = 1
	}
	for ; s.counted < len(s.a.Calls); s.counted++ {
		call := &s.a.Calls[s.counted]
		switch inf := s.informer(s.a.Rec.ComponentOf(call.Listener)); {
		case inf == nil || !slices.Contains(inf.listeners, call.Listener):
		case call.Kind != analysis.ByEvent && call.Enqueued > 0:
			inf.activity = max(inf.activity, enqueuingListed)
		case call.Kind != analysis.ByEvent: // a cache with objects still comes before an empty one
			inf.activity = max(inf.activity, listed)
		case call.Enqueued > 0:
			inf.activity += perEnqueuingEvent
		default:
			inf.activity += perEvent
		}
	}
	overtakes := func(a, b *informer) bool { return !b.isPrimary && (a.isPrimary || a.activity > lead*b.activity) }
	for i := range s.informers {
		for j := i; j > 0 && overtakes(s.informers[j], s.informers[j-1]); j-- {
			s.informers[j], s.informers[j-1] = s.informers[j-1], s.informers[j]
		}
	}
}

func (s *cast) describe(opened trace.ComponentID) running.Controller {
	c := running.Controller{
		Queue: s.queue, Delays: s.delays, Priorities: s.src.System.Priorities(s.queue), HasNoQueue: !s.hasQueue(),
		Workers: s.workers, Opened: opened, IsSimulated: s.isSimulated(), IsChain: s.src.IsChain,
	}
	c.IsOpened = !c.IsChain && (c.IsSimulated || s.informer(opened) != nil)
	for _, inf := range s.informers {
		c.Informers = append(c.Informers, inf.Informer)
	}
	return c
}

// State implements running.Recording.
func (s *cast) State(c trace.ComponentID, seq uint64) *state.State { return s.src.System.Peek(c, seq) }

// results has the outcomes that a worker's card shows.
var results = map[analysis.Outcome]running.Result{
	analysis.Succeeded: running.ResultOK, analysis.Panicked: running.ResultPanic,
	analysis.RequeueAfter: running.ResultRequeue, analysis.Requeued: running.ResultRequeue,
	analysis.Failed: running.ResultError, analysis.Terminal: running.ResultError,
}

// Work implements running.Recording.
func (s *cast) Work(name trace.ID, seq uint64) running.Work {
	a := s.a
	key := a.KeyOf(s.controller, name)
	r := &a.Reconciles[a.ReconcileAt(key, analysis.Seq(seq))]
	work := running.Work{Takes: -1, Result: results[r.Outcome]}
	if len(a.Gaps) == 0 && !a.Rec.Process.Cut { // otherwise some are missing
		work.Number = int(r.Number)
	}
	if r.Outcome == analysis.Succeeded && !r.Reported {
		work.Result = running.ResultDone
	} else if r.Outcome == analysis.Failed && !r.Reported && r.Handled == 0 {
		work.Result = running.ResultRetry
	}
	if r.End != 0 && r.Outcome != analysis.Lost {
		work.Takes = time.Duration(a.At(r.End) - a.At(r.Start))
	}
	if returned := cmp.Or(r.Returned, r.End); r.Start != 0 && (returned == 0 || uint64(returned) > seq) {
		r = &a.Reconciles[a.ReconcileAt(key, r.Start-1)]
	}
	work.Failing = endedInFailure(r)
	return work
}

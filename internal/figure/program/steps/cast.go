package steps

import (
	"cmp"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/figure/program"
	"github.com/informerscope/informerscope/internal/recorder/instrument/hookruntime"
	"github.com/informerscope/informerscope/scenarios/viewname"
)

// structure is a queue, a rate limiter, a store, a FIFO, a Reflector or an informer.
type structure struct {
	program.Record
	scenes []*Scene // that show it
	scene  *Scene   // the one that showed it last
	calls  []*call
	ops    map[trace.Op]int // counts its events

	isCalled bool
	title    string // of an informer or a Reflector: its kind; of a queue: its name. A number tells equal ones apart.
	hasPeers bool   // the process has another queue, or another informer or Reflector

	known   *structure     // of a FIFO: its knownObjects, or else the store that a Reflector's objects reach through it
	owner   *structure     // of a limiter: the queue that asks it
	limiter *limiter       // of a queue or a limiter
	workers map[int64]bool // the goroutines that take its items, and whether each is that of a test
	drainer int64          // the goroutine that waits in ShutDownWithDrain, or 0

	entries map[entry]bool // of a store's indexes
	informerState
	reflectorLinks
}

func (s *structure) component() trace.ComponentID { return trace.ComponentID(s.Component) }

func (r *run) newStructure(record program.Record) *structure {
	s := &structure{Record: record, ops: map[trace.Op]int{}, workers: map[int64]bool{}, entries: map[entry]bool{}}
	r.ordered = append(r.ordered, s)
	if s.Component != 0 {
		r.components[s.component()] = s
	}
	return s
}

var drawn = []string{hookruntime.QueueStructure, hookruntime.LimiterStructure, hookruntime.InformerStructure, hookruntime.StoreStructure, hookruntime.ReflectorStructure}

func (r *run) leaveUndrawn(name string) {
	if name = strings.ToUpper(name[:min(1, len(name))]) + name[min(1, len(name)):]; !slices.Contains(r.Undrawn, name) {
		r.Undrawn = append(r.Undrawn, name)
	}
}

func (r *run) define(record program.Record) {
	if !slices.Contains(drawn, record.Name) && !hookruntime.IsFIFO(record.Name) {
		r.leaveUndrawn(record.Name)
		return
	}
	s := r.newStructure(record)
	r.structures[record.ID] = s
	if known := r.structures[record.Known]; known != nil && known.Name == hookruntime.StoreStructure {
		s.known = known
	}
}

// structureOf returns the queue or the informer of an event, or nil.
func (r *run) structureOf(e trace.Event) *structure {
	id := r.Trace.ComponentOf(e.Part)
	if s := r.components[id]; s != nil || id == 0 {
		return s
	}
	name := map[string]string{trace.InformerComponent: hookruntime.InformerStructure, trace.ControllerComponent: hookruntime.QueueStructure}[r.Trace.Components()[id].Kind]
	if name == "" {
		return nil
	}
	return r.newStructure(program.Record{Name: name, Component: int64(id)})
}

// cast finds out how the actions use each structure, and creates the scenes.
func (r *run) cast(actions []*action) {
	for _, a := range actions {
		if a.kind == takesEffect {
			a.call.of.calls = append(a.call.of.calls, a.call)
			r.noteCall(a.call)
		}
		for _, e := range a.events {
			if s := r.structureOf(e); s != nil {
				s.ops[e.Op]++
				s.runs = s.runs || e.Op == trace.ReflState
				if e.Op == trace.QueueGet && a.call == nil {
					s.workers[a.goroutine] = false
				}
			}
		}
	}
	r.nameWorkers(actions)
	r.nameStructures()
	for _, s := range r.ordered {
		switch {
		case s.Name == hookruntime.ReflectorStructure:
			r.castReflector(s)
		case s.runs:
			r.castInformer(s)
		}
	}
	for _, s := range r.ordered {
		switch {
		case s.scenes != nil && (s.Name != hookruntime.StoreStructure || s.scene.informer != nil):
		case hookruntime.IsFIFO(s.Name) && !s.isCalled: // the first recordings have no calls of a FIFO or a RealFIFO
			r.leaveUndrawn(s.Name)
		case s.Name == hookruntime.QueueStructure:
			r.showQueue(r.newScene(s.queueView()), s)
		case hookruntime.IsFIFO(s.Name):
			r.castFIFO(s)
		case s.Name != hookruntime.LimiterStructure:
			r.castStore(s)
		case s.calls != nil && s.owner == nil:
			r.castLimiter(s)
		}
	}
}

// noteCall learns a structure's workers, and a queue's rate limiter.
func (r *run) noteCall(c *call) {
	s := c.of
	takesKey, takesItem := s.Name == hookruntime.QueueStructure && c.Name == "Get", c.pops() && c.Site != nil
	if takesKey || takesItem {
		s.workers[c.Goroutine] = c.Site != nil && c.Site.InTest
	}
	if c.Name == "AddRateLimited" || c.Name == "When" {
		s.limiter = cmp.Or(s.limiter, limiterOf(c))
	}
	for _, inner := range c.inner {
		if s.Name == hookruntime.QueueStructure && inner.of.Name == hookruntime.LimiterStructure {
			inner.of.owner = s
		}
	}
}

// queueView returns the picture for the way in which the program uses a queue.
func (s *structure) queueView() string {
	isRead := len(s.workers) > 0
	retries := s.limiter != nil && s.limiter.base > 0 && s.ops[trace.LimitWhen] > 1
	switch {
	case !isRead && s.ops[trace.LimitWhen] > 0 && s.ops[trace.QueueAdd] == s.ops[trace.HeapDue]:
		return viewname.Limiter
	case !isRead && s.ops[trace.HeapAdd] > 1:
		return viewname.Tree
	case retries:
		return "heap"
	}
	return "workqueue"
}

func (s *structure) showIn(scene *Scene) {
	s.scenes, s.scene = append(s.scenes, scene), cmp.Or(s.scene, scene)
	scene.main = cmp.Or(scene.main, s)
}

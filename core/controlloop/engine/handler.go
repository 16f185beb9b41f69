package engine

import (
	"slices"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/core/controlloop/apiserver"
	"github.com/informerscope/informerscope/core/controlloop/script"
	"github.com/informerscope/informerscope/core/machine"
	"github.com/informerscope/informerscope/core/trace"
)

// handler connects an informer to a controller.
type handler struct {
	script.Watch
	c        *controller
	index    int // in the controller's watches
	observes bool
	tap      trace.Tap
	listener *machine.Listener[object]
}

func (c *controller) addHandler(w script.Watch) {
	f := c.e.informer(w.Kind)
	name, same := c.Name+"."+w.Kind, 1
	for _, other := range c.handlers {
		if other.Kind == w.Kind {
			same++
		}
	}
	if same > 1 {
		name += strconv.Itoa(same)
	}
	h := &handler{Watch: w, c: c, index: len(c.handlers), observes: c.Observes(w), tap: c.e.addPart(f.component, name, "listener")}
	if h.tap.On() {
		edge := trace.Edge{Listener: h.tap.Part(), To: c.component, Kind: w.Builder, Mapper: h.mapper(), Site: c.site("SetupWithManager", w.Line)}
		for _, filter := range [...]script.Filter{c.Filter, w.Filter} {
			for _, group := range filter {
				edge.Predicates = append(edge.Predicates, predicateName(group))
			}
		}
		c.rec.AddEdge(edge)
	}
	h.listener = machine.NewListener(h.tap, f.meta)
	f.handlers, c.handlers = append(f.handlers, h), append(c.handlers, h)
	c.e.addActor(name, Handler, h.next, h.handle)
}

func (h *handler) mapper() string {
	switch h.Map {
	case script.SameName:
		return "EnqueueRequestForObject"
	case script.Owner, script.EveryOwner:
		return "EnqueueRequestForOwner"
	}
	return "EnqueueRequestsFromMapFunc"
}

func predicateName(group []script.Predicate) string {
	var parts []string
	for _, p := range group {
		if p.Key == "" {
			p.Name += "Predicate"
		}
		parts = append(parts, p.String())
	}
	if len(parts) == 1 {
		return parts[0]
	}
	return "Or(" + strings.Join(parts, ", ") + ")"
}

func (h *handler) next() (int64, string, bool) {
	// A map function that lists objects blocks until their informer has synced.
	lists := (h.Map == script.All || h.Map == script.ReferencedBy) && !h.c.e.variant.Cache(h.c.For()).Disabled
	return 0, "handle", h.listener.Len() > 0 && (!lists || h.c.e.informer(h.c.For()).shared.Synced())
}

func (h *handler) handle() {
	c, e := h.c, h.c.e
	e.rec.Site = c.site("SetupWithManager", h.Line)
	n, _ := h.listener.Take()
	e.rec.Cause = e.rec.Len()
	o, verb := subject(&n)
	r := Record{Type: "handled", Controller: c.Name, Watch: h.index, Verb: verb, Kind: h.Kind, Name: n.Key, Object: o, Outcome: "filtered"}
	if h.passes(c.Filter, &n) && h.observe(&n) && h.passes(h.Filter, &n) {
		r.Keys, r.Outcome = h.keys(&n), "unmapped"
		note(h.tap, trace.HandlerMap, n.Key, h.mapper(), int64(len(r.Keys)), 0)
	}
	chain := 0
	if !n.Initial && !n.Sync {
		chain = e.chainOf(o)
	} else if c.priority != nil {
		r.Priority = lowPriority
	}
	for _, name := range r.Keys {
		k := c.key(name)
		c.enqueue(k, trace.CallAdd, 0, r.Priority)
		r.Outcome, k.chain, e.deepest = "enqueued", max(k.chain, chain), max(e.deepest, chain)
		if chain >= MaxChain {
			e.halt(e.versions[o.RV].origin) // the writer; this controller may only be watching
		}
	}
	e.log(r)
	h.listener.Finish(false)
}

// observe lowers the owner's expectations. It is a predicate that passes every event.
func (h *handler) observe(n *machine.Note[object]) bool {
	o, verb := subject(n)
	if owner, _ := o.Controller(); h.observes && owner.Kind == h.c.For() && n.Kind != machine.NoteUpdate {
		h.c.key(owner.Name).expect(script.Op(verb), -1)
	}
	return true
}

func (h *handler) passes(filter script.Filter, n *machine.Note[object]) bool {
	for _, group := range filter {
		passed := int64(0)
		for _, p := range group {
			if passes(p, n) {
				passed = 1
			}
		}
		if h.tap.On() {
			note(h.tap, trace.HandlerPredicate, n.Key, predicateName(group), passed, 0)
		}
		if passed == 0 {
			return false
		}
	}
	return true
}

func passes(p script.Predicate, n *machine.Note[object]) bool {
	if o, _ := subject(n); p.Name == "LabelSelector" {
		return field(o, "labels."+p.Key) == p.Value
	}
	if n.Kind != machine.NoteUpdate {
		return true
	}
	switch p.Name {
	case "GenerationChanged":
		return n.Old.Generation != n.New.Generation
	case "ResourceVersionChanged":
		return n.Old.RV != n.New.RV
	case "LabelChanged":
		return differs(n.Old, n.New, apiserver.LabelPrefix)
	case "AnnotationChanged":
		return differs(n.Old, n.New, apiserver.AnnotationPrefix)
	}
	return field(n.Old, p.Key) != field(n.New, p.Key)
}

// keys maps the old and then the new object, without duplicates.
func (h *handler) keys(n *machine.Note[object]) (keys []string) {
	e, kind := h.c.e, h.c.For()
	switch h.Map {
	case script.SameName:
		return []string{n.Key}
	case script.All, script.ReferencedBy:
		objects := e.informer(kind).store.List()
		if e.variant.Cache(kind).Disabled {
			if e.resource(kind).forbids("list") {
				return nil
			}
			objects = e.server.List(kind, nil)
		}
		return names(e.matching(objects, func(o object) bool { return h.Map == script.All || field(o, h.Path) == n.Key }))
	}
	add := func(key string) {
		if key != "" && !slices.Contains(keys, key) {
			keys = append(keys, key)
		}
	}
	for _, o := range [...]object{n.Old, n.New} {
		switch {
		case o == nil:
		case h.Map == script.NamedIn:
			add(field(o, h.Path))
		default:
			for _, owner := range o.Owners {
				if owner.Kind == kind && (owner.Controller || h.Map == script.EveryOwner) {
					add(owner.Name)
				}
			}
		}
	}
	return keys
}

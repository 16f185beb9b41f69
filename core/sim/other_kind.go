package sim

import (
	"slices"
	"strings"

	"github.com/informerscope/informerscope/core/sim/internal/factory"
	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
)

// otherKind simulates a further kind in a World of its own, and summarises that World's events in the outer
// trace. The two share the clock, the resourceVersion and the connection to the API server.
type otherKind struct {
	outer, inner *World
	seen         *state.State // of inner, up to the last summarised event
}

// kindVerbs are the verbs that take kind=.
var kindVerbs = []string{"create", "update", "delete", "add-handler", "remove-handler"}

// takeKind takes "kind=Node" out of a command's arguments. The first argument is a name, and YAML follows a bar.
func takeKind(c *Command, words []string) []string {
	for i, word := range words {
		if word == "|" || !slices.Contains(kindVerbs, c.Verb) {
			break
		}
		if kind, ok := strings.CutPrefix(word, "kind="); ok && i > 0 && kind != "" {
			c.Kind = kind
			return slices.Delete(words, i, i+1)
		}
	}
	return words
}

// other returns the simulation of a kind, at the present time. A new one becomes part of w at its first command.
func (w *World) other(kind string) *otherKind {
	for _, o := range w.others {
		if o.inner.cfg.Kind == kind {
			return o.catchUp()
		}
	}
	period, _ := w.resyncOf(kind)
	// The outer World has accepted these settings.
	inner, _ := New(Config{Engine: w.cfg.Engine, Kind: kind, Cluster: true, Workers: []string{}, Seed: w.cfg.Seed + 1,
		Start: w.asks.start, Pages: w.asks.pages, Resync: period})
	o := &otherKind{outer: w, inner: inner, seen: state.New(inner.rec)}
	return o.catchUp()
}

// catchUp copies what the two Worlds share.
func (o *otherKind) catchUp() *otherKind {
	from, to := informerOf(o.outer), informerOf(o.inner)
	o.inner.now = o.outer.now
	to.latency = from.latency
	_ = to.server.Skip(trace.Number(from.server.RV())) // an error means that they are equal
	isCut := func(f *informer) bool { return f.server.Link() == "partition" }
	if isCut(from) && !isCut(to) {
		to.server.Partition()
	} else if !isCut(from) && isCut(to) {
		to.server.Heal()
	}
	o.inner.refresh()
	return o
}

func (w *World) allowsOther(c Command, bad badly) error {
	if err := w.factory.Check(c.Kind, w.cfg.ObjectKind()); err != nil {
		return bad("%v", err)
	}
	if w.Cluster() == nil || !slices.Contains(kindVerbs, c.Verb) {
		return bad("remove kind=%s", c.Kind)
	}
	o := w.other(c.Kind)
	if len(w.others) >= factory.MaxTypes && !slices.Contains(w.others, o) {
		return bad("the limit is %d kinds", factory.MaxTypes)
	}
	if c.Verb == "add-handler" {
		if !w.factory.Has(c.Kind) {
			return bad("the factory has no such informer: use InformerFor %s NAME", c.Kind)
		}
		if h, _ := parseHandler(c.Text, false); h.enqueue || h.asserts || h.takes > 0 {
			return bad("a handler of another kind can only observe: write %s=observe", h.name)
		}
	}
	c.Actor = ""
	return o.inner.Refuses(c)
}

// do runs a command once.
func (o *otherKind) do(c Command) error {
	if !slices.Contains(o.outer.others, o) {
		o.outer.others = append(o.outer.others, o)
	}
	c.Actor, c.Times = "", 0
	err := o.inner.Do(c)
	o.summarise()
	_ = o.outer.Cluster().Skip(trace.Number(o.inner.Cluster().RV())) // an error means that nothing was written
	return err
}

// start runs the informer as one actor, whose action is everything that is due.
func (o *otherKind) start() {
	_ = o.do(Command{Verb: "start"}) // the factory starts an informer only once
	o.outer.addActor(&actor{
		name: o.inner.cfg.Kind + "-informer", yields: true,
		next: func() (int64, string, bool) {
			at, ok := o.catchUp().inner.Next()
			return at, "runs", ok
		},
		run: func() { _ = o.catchUp().do(Command{Verb: "run", Text: "idle"}) }, // the next action does what is left
	})
}

// restart keeps only the objects on the API server.
func (o *otherKind) restart() {
	o.inner.asks = o.outer.asks
	o.inner.asks.resync, _ = o.outer.resyncOf(o.inner.cfg.Kind)
	o.inner.restart(Command{})
}

var summaries = map[trace.Op]trace.Case{
	trace.ServerPut: trace.OtherPut, trace.ServerDel: trace.OtherDelete,
	trace.ReflList: trace.OtherList, trace.ReflWatch: trace.OtherWatch,
	trace.StorePut: trace.OtherStore, trace.StoreDel: trace.OtherDrop,
	trace.HandlerAdd: trace.OtherRegister, trace.HandlerDel: trace.OtherUnregister,
	trace.NoteTake: trace.OtherOnUpdate,
}

// summarise records an OtherKind event for each new event that is in summaries.
func (o *otherKind) summarise() {
	from, to := o.inner.rec, o.outer.rec
	for _, e := range from.Since(o.seen.Seq + 1) {
		o.seen.Apply(e)
		what, rv := summaries[e.Op], e.RV()
		switch {
		case what == "", e.Op == trace.StorePut && rv == e.Old():
			continue
		case e.Op == trace.NoteTake:
			note := o.seen.Calls[len(o.seen.Calls)-1].Note
			what, rv = callOf(note), note.RV
		case e.Key == 0:
			rv = trace.Number(from.Text(e.Val))
		}
		// trace: other-kind
		summary := trace.OtherEvent(what, to.Intern(from.Text(e.Key)), rv)
		summary.At, summary.Part, summary.Flag = o.outer.now, o.outer.tap.Part(), trace.First
		summary.Val = to.Intern(o.inner.cfg.Kind)
		if e.Op.Group() == trace.GroupHandler {
			summary.Actor = to.ActorID(from.Parts()[e.Part].Name)
		}
		to.Append(summary)
	}
}

func callOf(n state.Note) trace.Case {
	switch {
	case n.Kind == trace.NoteAdd:
		return trace.OtherOnAdd
	case n.Kind == trace.NoteDelete:
		return trace.OtherOnDelete
	case n.Old == n.RV:
		return trace.OtherOnResync
	}
	return trace.OtherOnUpdate
}

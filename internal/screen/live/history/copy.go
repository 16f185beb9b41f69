package history

import (
	"cmp"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagram/running"
)

// Copy is an unbounded copy of the history. For a chain, it has a component for each informer and one for the workqueue.
type Copy struct {
	Recorder *trace.Recorder
	Facts    map[trace.ID]*running.Facts // by object of Recorder
	To       uint64                      // the last event that it has of the first informer's recorder

	first  *state.Projection // of that recorder
	joined []uint64          // the place in Recorder of each event of first; nil if they are the same
}

// Copy returns the events after one state of each informer.
func (l *Log) Copy(states []*state.State) *Copy {
	parts := make([]*state.Projection, len(states))
	for i, s := range states {
		parts[i] = s.Onward()
	}
	c := &Copy{Recorder: parts[0].Recorder, Facts: map[trace.ID]*running.Facts{}, To: parts[0].To, first: parts[0]}
	if len(parts) > 1 {
		c.join(l.Informers, parts)
	}
	facts := make([]map[[2]string]*running.Facts, len(l.Informers))
	for i, n := range l.Informers {
		facts[i] = n.FactsByVersion()
	}
	for e := range c.Recorder.Range(1, c.Recorder.Len()) {
		if e.Op == trace.StorePut {
			o, informer := c.Recorder.Object(e.Val), max(1, c.Recorder.ComponentOf(e.Part))-1
			c.Facts[e.Val] = facts[informer][[2]string{o.Key, o.RV}]
		}
	}
	return c
}

// First returns the events of the first informer and the workqueue, as a trace without components.
func (c *Copy) First() *trace.Recorder { return c.first.Recorder }

// Local returns the copy's event for one of the first informer's recorder.
func (c *Copy) Local(seq uint64) uint64 {
	seq = c.first.Local(seq)
	if c.joined == nil || seq == 0 {
		return seq
	}
	return c.joined[seq-1]
}

// Source returns the last event of the first informer's recorder, up to an event of the copy.
func (c *Copy) Source(seq uint64) uint64 {
	if c.joined != nil {
		after, _ := slices.BinarySearch(c.joined, seq+1)
		seq = uint64(after)
	}
	return c.first.Source(seq)
}

// join merges the informers' events by time, and links each Add to the notification that caused it.
func (c *Copy) join(informers []*Informer, parts []*state.Projection) {
	c.Recorder = trace.New(0)
	for _, n := range informers {
		c.Recorder.AddComponent(trace.Component{Kind: trace.InformerComponent, Resource: n.Kind.Resource(), ObjectKind: cmp.Or(n.Kind.Name, n.Kind.Plural)})
	}
	queue := c.Recorder.AddComponent(trace.Component{Kind: trace.ControllerComponent, Resource: informers[0].Kind.Resource()})
	all := make([]*copier, len(parts))
	causes := map[uint64]cause{} // by the Add in the first informer's recorder
	for i, n := range informers {
		all[i] = newCopier(parts[i].Recorder, c.Recorder, n, queue)
		for _, l := range n.links {
			if l.note >= parts[i].From {
				causes[l.add] = cause{all[i], parts[i].Local(l.note)}
			}
		}
	}
	for {
		var next *copier
		for _, from := range all { // the first informer comes last among equals, because the others cause its Adds
			if from.hasMore() && (next == nil || from.peek().At <= next.peek().At) {
				next = from
			}
		}
		if next == nil {
			c.joined = all[0].places
			return
		}
		var caused cause
		if e := next.peek(); next == all[0] && e.Op == trace.QueueAdd && e.Seq > parts[0].Start {
			caused = causes[parts[0].Source(e.Seq)]
		}
		next.copyNext(caused.place())
	}
}

// cause is an event of a child's informer.
type cause struct {
	of  *copier
	seq uint64
}

// place returns where the copy has the event, or 0 for the zero cause. It copies the event if that is still to do.
func (c cause) place() uint64 {
	if c.of == nil {
		return 0
	}
	for uint64(len(c.of.places)) < c.seq {
		c.of.copyNext(0)
	}
	return c.of.places[c.seq-1]
}

// copier copies the events of one informer, with their texts and objects.
type copier struct {
	from, to *trace.Recorder
	parts    []uint16 // 0 for a part that is left out
	objects  map[trace.ID]trace.ID
	places   []uint64 // the length of the copy after each event
}

func newCopier(from, to *trace.Recorder, n *Informer, queue trace.ComponentID) *copier {
	c := &copier{from: from, to: to, parts: make([]uint16, len(from.Parts())), objects: map[trace.ID]trace.ID{0: 0}}
	for i, part := range from.Parts() {
		switch kind, _, _ := strings.Cut(part.Kind, " "); kind {
		case "reflector", "fifo", "store", "listener":
			c.parts[i] = to.AddPartTo(trace.ComponentID(n.Index+1), part.Name, part.Kind).Part()
		case "queue", "heap", "limiter", "world":
			if n.Index == 0 {
				c.parts[i] = to.AddPartTo(queue, part.Name, part.Kind).Part()
			}
		}
		if part.Kind != "listener" {
			continue
		}
		edge := trace.Edge{Listener: c.parts[i], To: queue, Kind: "For"}
		if n.Index > 0 {
			edge.Kind = "Owns"
		}
		to.AddEdge(edge)
	}
	return c
}

func (c *copier) hasMore() bool { return uint64(len(c.places)) < c.from.Len() }

func (c *copier) peek() trace.Event { return c.from.Event(uint64(len(c.places)) + 1) }

// copyNext copies an event, with its cause in the copy or 0.
func (c *copier) copyNext(cause uint64) {
	if e := c.peek(); c.parts[e.Part] != 0 && e.Op != trace.Step {
		c.to.Link(c.to.Append(c.translate(e)), cause, 0)
	}
	c.places = append(c.places, c.to.Len())
}

func (c *copier) translate(e trace.Event) trace.Event {
	if e.Op.Lists() {
		refs := slices.Clone(c.from.Refs(&e))
		for i, ref := range refs {
			refs[i] = trace.Ref{Key: c.text(ref.Key), Object: c.object(ref.Object)}
		}
		e.A = c.to.AddList(refs)
	}
	if e.Op.Info().Object {
		e.Val = c.object(e.Val)
	} else {
		e.Val = c.text(e.Val)
	}
	e.Key, e.Part = c.text(e.Key), c.parts[e.Part]
	if e.Actor != 0 {
		e.Actor = c.to.ActorID(c.from.ActorName(e.Actor))
	}
	if c.to.Len() > 0 {
		e.At = max(e.At, c.to.Event(c.to.Len()).At)
	}
	return e
}

func (c *copier) text(id trace.ID) trace.ID { return c.to.Intern(c.from.Text(id)) }

func (c *copier) object(id trace.ID) trace.ID {
	if _, isCopied := c.objects[id]; !isCopied {
		c.objects[id] = c.to.AddObject(c.from.Object(id))
	}
	return c.objects[id]
}

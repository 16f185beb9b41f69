package state

import (
	"maps"
	"slices"

	"github.com/informerscope/informerscope/core/trace"
)

// Projection is one informer and one controller of a trace, as a trace of a single pipeline. Anything
// that reads a format 1 trace can read it. It does not follow a growing trace.
type Projection struct {
	// Recorder has its own IDs for texts, objects, parts and actors.
	Recorder *trace.Recorder
	// Start is the last of the events that rebuild the state before From, or 0 if none are needed. They
	// are not in time order, and do not restore counters or logs of earlier calls.
	Start uint64
	// From and To are the first and the last event of the original trace that the projection covers.
	From, To uint64

	sources []uint64 // by local Seq - Start - 1
}

// Local returns the Seq in the projection at which the state is that after the original event seq.
func (p *Projection) Local(seq uint64) uint64 {
	return p.Start + uint64(len(p.sources)-len(after(p.sources, seq)))
}

// Source returns the original Seq of an event of the projection. Up to Start, it returns From - 1.
func (p *Projection) Source(local uint64) uint64 {
	if local = min(local, p.Start+uint64(len(p.sources))); local <= p.Start {
		return p.From - 1
	}
	return p.sources[local-p.Start-1]
}

// Project returns the pipeline of an informer and a controller around the event seq. Either can be 0.
// It includes the informer's resource and the handlers that feed the controller, or all handlers if none
// does. If the trace has no Step events, each transition becomes a step.
//
// The projection covers at most radius of the pair's events on each side of seq, or all of them if radius
// is 0. It never extends across a snapshot that repairs a gap.
func (y *System) Project(informer, controller trace.ComponentID, seq uint64, radius int) *Projection {
	y.index()
	components := []trace.ComponentID{0}
	for _, c := range []trace.ComponentID{y.rec.ResourceOf(informer), informer, controller} {
		if int(c) < len(y.tracks) && !slices.Contains(components, c) {
			components = append(components, c)
		}
	}
	if radius <= 0 || uint64(radius) > y.indexed {
		radius = int(y.indexed)
	}
	events, base, last := y.window(components, seq, radius)
	for _, c := range components {
		base, last = y.betweenRepairs(c, events, seq, base, last)
	}
	events = after(events[:len(events)-len(after(events, last))], base)

	j := newProjector(y.rec, components, informer, controller)
	if base > 0 {
		for _, c := range components {
			j.restate(y.seek(c, base), c)
		}
	}
	p := &Projection{Recorder: j.to, Start: j.to.Len(), From: base + 1, To: last}
	var previous trace.Event
	for _, source := range events {
		e := y.rec.Event(source)
		if e.Op == trace.Snapshot || e.Flag&trace.Restated != 0 || e.Part != 0 && j.parts[e.Part] == 0 && e.Op != trace.Step {
			continue
		}
		e = pipelineEvent(e, y.rec)
		// A transition can begin with an event that the projection omits.
		if !y.steps && (e.Flag&trace.First != 0 || e.Seq != previous.Seq+1 || previous.Seq == 0) {
			j.step(e)
			p.sources = append(p.sources, source)
		}
		j.put(e)
		p.sources, previous = append(p.sources, source), e
	}
	return p
}

// Onward returns an unbounded copy of the events after s, in a trace without components. Its first events rebuild s,
// and all have the time of s. The recorder may have dropped the events up to s, but no later ones.
func (s *State) Onward() *Projection {
	j := newProjector(s.rec, []trace.ComponentID{0}, 0, 0)
	j.earliest = s.At
	j.restate(&replica{state: s}, 0)
	p := &Projection{Recorder: j.to, Start: j.to.Len(), From: s.Seq + 1, To: s.rec.Len()}
	for e := range s.rec.Range(p.From, p.To) {
		j.put(e)
		p.sources = append(p.sources, e.Seq)
	}
	return p
}

// betweenRepairs narrows the range after base up to last, so that no snapshot in it changes c.
func (y *System) betweenRepairs(c trace.ComponentID, events []uint64, seq, base, last uint64) (uint64, uint64) {
	r := replica{restated: maps.Clone(y.seek(c, base).restated)}
	for _, source := range after(events, base) {
		e := y.rec.Event(source)
		owner := y.rec.ComponentOf(e.Part)
		if e.Op == trace.Gap && (owner == 0 || owner == c) {
			r.restated = map[uint16]bool{}
		}
		if owner != c || r.restated == nil {
			continue
		}
		repairs := r.restores(&e)
		if e.Op == trace.Snapshot {
			r.restated[e.Part] = repairs
		}
		if repairs && source > seq {
			return base, min(last, source-1)
		} else if repairs {
			base = source
		}
	}
	return base, last
}

// projector copies events from one recorder to another.
type projector struct {
	from, to       *trace.Recorder
	parts          []uint16 // 0 for an omitted part
	actors         map[uint16]uint16
	texts, objects map[trace.ID]trace.ID
	world          uint16
	earliest       int64 // if not 0, earlier events get this time
}

func newProjector(from *trace.Recorder, components []trace.ComponentID, informer, controller trace.ComponentID) *projector {
	j := &projector{from: from, to: trace.New(0), parts: make([]uint16, len(from.Parts())),
		actors: map[uint16]uint16{}, texts: map[trace.ID]trace.ID{}, objects: map[trace.ID]trace.ID{}}
	feeds := map[uint16]bool{}
	for _, e := range from.Edges() {
		if e.To == controller && from.ComponentOf(e.Listener) == informer {
			feeds[e.Listener] = true
		}
	}
	j.world = j.to.AddPart("world", "world").Part()
	for i, p := range from.Parts() {
		switch part := uint16(i); {
		case i == 0, !slices.Contains(components, from.ComponentOf(part)), p.Kind == "listener" && len(feeds) > 0 && !feeds[part]:
		case p.Kind == "world":
			j.parts[i] = j.world
		default:
			j.parts[i] = j.to.AddPart(p.Name, p.Kind).Part()
		}
	}
	return j
}

func (j *projector) text(id trace.ID) trace.ID {
	if id == 0 {
		return 0
	}
	copied, ok := j.texts[id]
	if !ok {
		text := j.from.Text(id)
		if j.distinct(id, text) {
			copied = j.to.Fresh(text)
		} else {
			copied = j.to.Intern(text)
		}
		j.texts[id] = copied
	}
	return copied
}

// distinct reports whether id is not the interned ID of its text.
func (j *projector) distinct(id trace.ID, text string) bool {
	if !j.from.Alike() {
		return false
	}
	interned, _ := j.from.Lookup(text)
	return interned != id
}

func (j *projector) object(id trace.ID) trace.ID {
	copied, ok := j.objects[id]
	if !ok && id != 0 {
		copied = j.to.AddObject(j.from.Object(id))
		j.to.SetOwner(copied, j.from.Owner(id))
		j.objects[id] = copied
	}
	return copied
}

func (j *projector) actor(id uint16) uint16 {
	copied, ok := j.actors[id]
	if !ok {
		copied = j.to.ActorID(j.from.ActorName(id))
		j.actors[id] = copied
	}
	return copied
}

func (j *projector) list(refs []trace.Ref) int64 {
	copied := make([]trace.Ref, len(refs))
	for i, ref := range refs {
		copied[i] = trace.Ref{Key: j.text(ref.Key), Object: j.object(ref.Object)}
	}
	return j.to.AddList(copied)
}

// put records an event that has the IDs of the original trace.
func (j *projector) put(e trace.Event) {
	if e.Op.Lists() {
		e.A = j.list(j.from.Refs(&e))
	}
	if e.Val != 0 && e.Op.Info().Object {
		e.Val = j.object(e.Val)
	} else {
		e.Val = j.text(e.Val)
	}
	j.record(e)
}

// record is put for an event whose Val and list are already those of the projection.
func (j *projector) record(e trace.Event) {
	e.Key, e.Part, e.Actor = j.text(e.Key), j.parts[e.Part], j.actor(e.Actor)
	if e.Part == 0 || e.Op.Group() == trace.GroupWorker {
		e.Part = j.world
	}
	if j.earliest != 0 {
		e.At = max(e.At, j.earliest)
	}
	j.to.Append(e)
}

// step starts a step that is labelled after its first event, such as "W1 queue.get shop/web".
func (j *projector) step(first trace.Event) {
	label := first.Op.String()
	if first.Actor != 0 {
		label = j.from.ActorName(first.Actor) + " " + label
	}
	if first.Key != 0 {
		label += " " + j.from.Text(first.Key)
	}
	j.record(trace.Event{Op: trace.Step, At: first.At, Actor: first.Actor, Val: j.to.Intern(label), Flag: trace.First})
}

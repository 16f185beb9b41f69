package closeup

import (
	"cmp"
	"slices"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/layout"
)

// Trips returns the motion of a step, or of a part of one, which starts at a state. It takes at most
// diagram.MaxStepMs.
func (f *Figure) Trips(step Step, from *state.State, events []trace.Event) []diagram.Move {
	m := &motion{figure: f, step: step, events: events, state: from.Apart(), now: max(from.At, step.Began)}
	m.Token = f.tokenH
	m.show(m.paint(0), 0)
	f.structure.play(m)
	return m.Moves()
}

// motion puts the events of a step on a schedule. The still follows when the schedule ends.
type motion struct {
	diagram.Schedule
	figure *Figure
	step   Step

	events  []trace.Event
	applied int
	state   *state.State // after the applied events; it changes in place, also for sheets that were painted
	now     int64        // ns

	shown *sheet // the latest on the schedule
}

// advance applies the events before end.
func (m *motion) advance(end int) {
	for ; m.applied < end; m.applied++ {
		m.state.Apply(m.events[m.applied])
		m.now = max(m.now, m.state.At)
	}
}

// paint returns a pose of the current state.
func (m *motion) paint(phase int) *sheet {
	s := m.figure.sheet(m.step, m.state, m.now)
	s.phase = phase
	return m.figure.paint(s)
}

func (m *motion) show(s *sheet, at float64) {
	m.Show(s.Out, at)
	m.shown = s
}

// hold shows a sheet that no token brings, for a time.
func (m *motion) hold(s *sheet, ms float64) {
	m.show(s, m.End)
	m.End += ms
}

// maxChanges is how many changes of a step have trips. Those in the middle of a longer step appear at once.
const maxChanges = 24

// eachChange calls play for every atomic change that has one of some operations. At that time, m.shown is the
// state before the change, and m.state is the one after it.
func (m *motion) eachChange(ops []trace.Op, play func(events []trace.Event)) {
	var changes [][2]int
	first, matters := 0, false
	for i, e := range m.events {
		matters = matters || slices.Contains(ops, e.Op)
		if i+1 < len(m.events) && m.events[i+1].Flag&trace.First == 0 {
			continue
		}
		if matters {
			changes = append(changes, [2]int{first, i + 1})
		}
		first, matters = i+1, false
	}
	if len(changes) > maxChanges {
		changes = slices.Delete(changes, maxChanges/2, len(changes)-maxChanges/2)
	}
	for _, c := range changes {
		if m.applied < c[0] {
			m.advance(c[0])
			m.hold(m.paint(0), 0)
		}
		m.advance(c[1])
		play(m.events[c[0]:c[1]])
	}
}

// leg is the trip of one token.
type leg struct {
	token    diagram.Token
	from, to string         // places; if to is an item, it appears when the token arrives
	leaves   bool           // the item at from sets out itself, and not a copy
	way      []layout.Point // nil is the shortest way on the tracks
}

// keptInside returns a way on which a token of some width does not leave the picture, although a track is near its edge.
func (f *Figure) keptInside(way []layout.Point, w float64) []layout.Point {
	way = slices.Clone(way)
	for i := range way {
		way[i].X = max(w/2-1, min(way[i].X, f.W-w/2+1))
	}
	if way = slices.Compact(way); len(way) == 1 {
		return append(way, way[0])
	}
	return way
}

// route completes the legs between two sheets. It drops those whose places are not drawn.
func route(before, after *sheet, legs []leg) (train []diagram.Arrival) {
	for _, l := range legs {
		start, hasStart := before.places[l.from]
		end, hasEnd := after.places[l.to]
		if !hasStart || !hasEnd {
			continue
		}
		if l.way == nil {
			l.way = slices.Concat(before.tracks, after.tracks).Route(start, end)
		}
		if len(l.way) < 2 {
			continue
		}
		target := after.painted(l.to)
		if target.Key != "" && target.Label == "" { // it becomes a dot
			l.token = l.token.WithLabel("")
		}
		trip := diagram.Trip{ID: l.to, Token: l.token, From: l.from, To: l.to, Way: l.way}
		if inside := after.keptInside(l.way, after.widthOf(l.token)); !slices.Equal(inside, l.way) {
			trip.Way, trip.Mark = inside, l.way
		}
		if !slices.ContainsFunc(after.Out, func(s draw.Shape) bool { return s.ID == l.to }) { // it is only a place
			trip.ID = ""
		}
		arrival := diagram.Arrival{Trip: trip, Place: cmp.Or(target, trip.Token).Rect(trip.Way[len(trip.Way)-1], after.tokenH)}
		if l.leaves {
			arrival.Leaves = l.from
		}
		train = append(train, arrival)
	}
	return train
}

// bring sends a train of tokens across the shown sheet, and shows the next one when they arrive.
func (m *motion) bring(after *sheet, legs ...leg) {
	if train := route(m.shown, after, legs); train != nil {
		m.show(after, m.Bring(train, m.End))
	} else {
		m.hold(after, diagram.SettleMs/2)
	}
}

// request sends a call across the shown sheet to a place at which it stops for a moment and ends.
func (m *motion) request(l leg) {
	for _, a := range route(m.shown, m.shown, []leg{l}) {
		arrived := m.Travel(a.Trip, m.End)
		m.Wait(a.Trip, a.Place, arrived, m.End)
	}
}

// pulse makes a token of the shown sheet glow, if it is drawn.
func (m *motion) pulse(id string) {
	if at, isDrawn := m.shown.places[id]; isDrawn {
		t := m.shown.painted(id)
		m.Pulse(diagram.Trip{Token: t}, t.Rect(at, m.figure.tokenH), m.End)
	}
}

// follow sends a train of tokens within the shown sheet. Their items are hidden until they arrive, and a token
// that leaves its place waits there for its turn.
func (m *motion) follow(legs ...leg) {
	start := m.End
	for _, a := range route(m.shown, m.shown, legs) {
		if a.Leaves != "" {
			m.Wait(a.Trip, a.Token.Rect(a.Way[0], m.Token), m.Shown(), start)
		}
		m.Hide(a.ID, m.Shown(), m.Travel(a.Trip, start))
		start += diagram.TrainMs
	}
}

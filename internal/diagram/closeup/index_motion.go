package closeup

import (
	"slices"
	"strings"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/layout"
)

// keyMove is a key that joins an entry.
type keyMove struct {
	joins    trace.Event
	key      string
	from, to string // the IDs of its tokens; from is "" unless the same write took it out of another entry
}

// keyMoves pairs each IndexAdd with an IndexDel of the same write and the same index.
func keyMoves(events []trace.Event, text func(trace.ID) string) (moves []keyMove) {
	var left []string
	for _, e := range events {
		switch e.Op {
		case trace.StorePut, trace.IndexDeclare:
			left = nil
		case trace.IndexDel:
			left = append(left, text(e.Val))
		case trace.IndexAdd:
			m := keyMove{joins: e, key: text(e.Key), to: entryKeyID(text(e.Val), text(e.Key))}
			index, _, _ := strings.Cut(text(e.Val), "=")
			if i := slices.IndexFunc(left, func(entry string) bool { return strings.HasPrefix(entry, index+"=") }); i >= 0 {
				m.from = entryKeyID(left[i], m.key)
				left = slices.Delete(left, i, i+1)
			}
			moves = append(moves, m)
		}
	}
	return moves
}

// way returns the way around the column of keys, or nil if the sheet lacks one of its ends.
func (m keyMove) way(s *sheet) []layout.Point {
	from, hasFrom := s.places[m.from]
	to, hasTo := s.places[m.to]
	if !hasFrom || !hasTo {
		return nil
	}
	x := s.places[keysEnd].X + s.widthOf(s.painted(m.to))/2 + trackW
	x = min(x, max(s.places[keysEnd].X+trackW, s.places[cardsStart].X-s.tokenH/2))
	return []layout.Point{from, point(x, from.Y), point(x, to.Y), to}
}

// wayToObject returns the way along the arrow from a key in an entry to its object.
func wayToObject(s *sheet, id, key string) []layout.Point {
	from, to := s.places[id], s.places[objectID(key)]
	curve := along(point(s.places[keysEnd].X, from.Y), point(to.X-(s.widthOf(s.painted(objectID(key)))+s.tokenH)/2, to.Y))
	return slices.Concat([]layout.Point{from}, curve, []layout.Point{to})
}

func (x *indexer) play(m *motion) {
	ops := []trace.Op{trace.StorePut, trace.StoreDel, trace.IndexAdd, trace.IndexDel, trace.IndexResult}
	m.eachChange(ops, func(events []trace.Event) {
		if slices.ContainsFunc(events, func(e trace.Event) bool { return e.Op == trace.IndexResult }) {
			playLookup(m)
		} else {
			x.playWrite(m, events)
		}
	})
}

// playWrite shows the new objects first. Each key then leaves its old value, or comes from its object.
func (x *indexer) playWrite(m *motion, events []trace.Event) {
	after := m.paint(0)
	var legs []leg
	for _, move := range keyMoves(events, m.state.Text) {
		l := leg{token: m.step.Object(move.joins.Key), from: move.from, to: move.to, leaves: true, way: move.way(after)}
		l.token.IsKey = true
		if l.way == nil {
			l.from, l.leaves = objectID(move.key), false
			l.way = wayToObject(after, move.to, move.key)
			slices.Reverse(l.way)
		}
		legs = append(legs, l)
	}
	if legs != nil {
		x.pending = events
		m.hold(m.paint(objectsWritten), 1.5*diagram.SettleMs)
	}
	m.bring(after, legs...)
}

// playLookup goes from the value to its keys, and from each key to its object.
func playLookup(m *motion) {
	after := m.paint(0)
	query := after.lookup()
	var legs []leg
	for _, entry := range query.entries() {
		for _, key := range posting(after.state, entry) {
			name := m.state.Text(key)
			id := entryKeyID(entry, name)
			if _, isDrawn := after.places[id]; isDrawn && query.Method != trace.LookupKeys {
				l := leg{token: m.step.Object(key), from: id, to: objectID(name), way: wayToObject(after, id, name)}
				l.token.IsKey = true
				legs = append(legs, l)
			}
		}
	}
	if query.entries() != nil {
		m.hold(m.paint(valueFound), diagram.SettleMs)
		m.hold(m.paint(keysFound), diagram.SettleMs)
	}
	m.bring(after, legs...)
}

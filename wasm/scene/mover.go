package scene

import (
	"maps"
	"math"
	"slices"

	"github.com/informerscope/informerscope/internal/diagram/layout"
	"github.com/informerscope/informerscope/wasm/draw"
)

// anchor is an item that can move, with the centre of its first shape.
type anchor struct {
	x, y   float64
	pieces [draw.Focus + 1]bool
	shapes []draw.Shape
}

func (a *anchor) point() layout.Point { return layout.Point{X: a.x, Y: a.y} }

// anchors finds the items among shapes, by ID. The shapes of an item follow each other.
func anchors(shapes []draw.Shape) map[string]*anchor {
	all := map[string]*anchor{}
	for first, end := 0, 0; first < len(shapes); first = end {
		id := shapes[first].ID
		for end < len(shapes) && shapes[end].ID == id {
			end++
		}
		if !movable(id) || all[id] != nil {
			continue
		}
		box := around(shapes[first], 0)
		a := &anchor{x: box.cx(), y: box.cy(), shapes: shapes[first:end:end]}
		for i := range a.shapes {
			a.pieces[a.shapes[i].Piece] = true
		}
		all[id] = a
	}
	return all
}

// mover collects the moves between two pictures.
type mover struct {
	before, after map[string]*anchor
	moves         []Move
	done          map[string]bool
	cursor        float64 // when the next move starts, ms
}

func newMover(before, after []draw.Shape) *mover {
	return &mover{before: anchors(before), after: anchors(after), done: map[string]bool{}}
}

// add appends a move that starts at the cursor.
func (m *mover) add(move Move) *Move {
	move.StartMs += m.cursor
	m.moves = append(m.moves, move)
	return &m.moves[len(m.moves)-1]
}

// through returns a path through points.
func through(points ...layout.Point) []draw.Seg {
	segs := make([]draw.Seg, len(points))
	for i, p := range points {
		segs[i] = draw.Seg{Op: 'L', X: p.X, Y: p.Y}
	}
	segs[0].Op = 'M'
	return segs
}

// slide moves an item through some points to its place. A new item fades in at the first of them.
func (m *mover) slide(id string, via []layout.Point) *Move {
	m.done[id] = true
	from := m.before[id]
	to := m.after[id]
	move := Move{ID: id, Kind: Slide, DurMs: slideMs}
	if from == nil {
		m.add(Move{ID: id, Kind: Appear, DurMs: fillMs / 3})
	} else {
		via = slices.Concat([]layout.Point{from.point()}, via)
		for _, band := range []draw.Piece{draw.LeftShoulder, draw.RightShoulder} {
			if to.pieces[band] && !from.pieces[band] {
				m.add(Move{ID: id, Kind: Appear, Piece: band, StartMs: slideMs - fillMs, DurMs: fillMs})
			}
		}
	}
	move.Path = through(append(slices.Clip(via), to.point())...)
	return m.add(move)
}

// leave moves an item through some points while it fades.
func (m *mover) leave(id string, via []layout.Point, ms float64) *Move {
	m.done[id] = true
	from := m.before[id]
	move := Move{ID: id, Kind: Leave, Path: through(slices.Concat([]layout.Point{from.point()}, via)...), DurMs: ms}
	for _, s := range from.shapes {
		if s.Piece != draw.Focus {
			s.ID = ""
			move.Shapes = append(move.Shapes, s)
		}
	}
	return m.add(move)
}

// fadeOut removes an item where it stands.
func (m *mover) fadeOut(id string) {
	m.leave(id, []layout.Point{m.before[id].point()}, fillMs/2)
}

// rest moves the items that have no move yet: neighbours that close up, and items that come and go.
func (m *mover) rest() {
	end := Total(m.moves)
	m.cursor = 0
	for _, id := range slices.Sorted(maps.Keys(m.before)) {
		from := m.before[id]
		switch to := m.after[id]; {
		case m.done[id]:
		case to == nil:
			m.fadeOut(id)
		case math.Hypot(from.x-to.x, from.y-to.y) > 0.5:
			m.slide(id, nil)
		}
	}
	for _, id := range slices.Sorted(maps.Keys(m.after)) {
		if m.before[id] == nil && !m.done[id] {
			m.add(Move{ID: id, Kind: Appear, StartMs: max(0, end-fillMs), DurMs: fillMs})
		}
	}
}

// finish fits the moves into the time of a step.
func (m *mover) finish() []Move {
	if total := Total(m.moves); total > MaxMs {
		for i := range m.moves {
			m.moves[i].StartMs *= MaxMs / total
			m.moves[i].DurMs *= MaxMs / total
		}
	}
	return m.moves
}

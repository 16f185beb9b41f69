package diagram

import (
	"cmp"
	"slices"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/canvas/outline"
	"github.com/informerscope/informerscope/internal/diagram/layout"
)

// MarkLastTrip returns a still in which the tracks that one key took have its colour. That is the last outlined
// key that travelled, or else the last of all.
func MarkLastTrip(still []draw.Shape, moves []Move) []draw.Shape {
	all := slices.DeleteFunc(slices.Clone(moves), func(m Move) bool { return m.From == "" })
	slices.Reverse(all)
	isOutlined := func(m Move) bool {
		return m.ID != "" && slices.ContainsFunc(still, func(s draw.Shape) bool { return s.Piece == draw.Focus && s.ID == m.ID })
	}
	chosen := max(0, slices.IndexFunc(all, isOutlined))
	var trips []Move
	for i, m := range all {
		repeats := slices.ContainsFunc(trips, func(later Move) bool { return later.To == m.To })
		if m.Shapes[0].Key == all[chosen].Shapes[0].Key && !repeats && !endsAtAnother(m, all[:i], still) {
			heap := leftHeap(m, still)
			m.Path, m.Mark = pieces(m.marked(), func(r layout.Rect) bool { return isOnTrack(r, still) && !heap.Contains(r.Centre()) }), nil
			trips = append(trips, m)
		}
	}
	return marked(still, trips)
}

// leftHeap returns the delay heap if a trip ends in it at a place that its key no longer has, or else the zero value.
func leftHeap(trip Move, still []draw.Shape) layout.Rect {
	if len(trip.Path) == 0 {
		return layout.Rect{}
	}
	last := trip.Path[len(trip.Path)-1]
	end, heap := layout.Point{X: last.X, Y: last.Y}, layout.Rect{}
	for i := range still {
		s := &still[i]
		if s.ID == HeapZone && Bounds(s).Contains(end) {
			heap = Bounds(s)
		} else if IsBody(s) && s.Key == trip.Shapes[0].Key && Bounds(s).Contains(end) {
			return layout.Rect{}
		}
	}
	return heap
}

// endsAtAnother reports whether a trip's way ends at the token of another key, which came later from another place.
func endsAtAnother(trip Move, later []Move, still []draw.Shape) bool {
	if len(trip.Path) == 0 {
		return false
	}
	end := trip.Path[len(trip.Path)-1]
	return slices.ContainsFunc(later, func(other Move) bool {
		isAtEnd := func(s draw.Shape) bool {
			return s.Key == other.Shapes[0].Key && Bounds(&s).Contains(layout.Point{X: end.X, Y: end.Y})
		}
		return other.To == trip.To && other.From != trip.From && slices.ContainsFunc(still, isAtEnd)
	})
}

// marked returns a copy of shapes with the ways of some trips. They lie on the tracks, below all tokens.
func marked(shapes []draw.Shape, trips []Move) []draw.Shape {
	above := 0
	for i := range shapes {
		liesOnTracks := i == above && (shapes[i].ID == GateID || shapes[i].ID == HeapZone)
		if shapes[i].Part == TrackMark || liesOnTracks {
			above = i + 1
		}
	}
	ways, labels := make([]draw.Shape, 0, 2*len(trips)), labelBounds(shapes)
	missesLabels := func(r layout.Rect) bool { return !slices.ContainsFunc(labels, r.Overlaps) }
	for _, m := range trips {
		body := &m.Shapes[0]
		way := draw.Shape{Kind: draw.Path, Part: TrackMark, Segs: pieces(m.marked(), missesLabels), RoundCap: true}
		way.Stroke = cmp.Or(body.Stroke, body.Fill)
		way.StrokeWidth = body.H / 10
		isFree := func(tip layout.Rect) bool { // of tokens, of labels, and of a trip that could go the other way
			isShared := func(other Move) bool { return other.To != m.To && pieces(other.marked(), tip.Overlaps) != nil }
			isCovered := func(s draw.Shape) bool { return s.Key != "" && Bounds(&s).Overlaps(tip) }
			return missesLabels(tip) && !slices.ContainsFunc(trips, isShared) && !slices.ContainsFunc(shapes, isCovered)
		}
		head := way
		head.Segs = arrowhead(way.Segs, body.H, isFree)
		if body.Dash != [2]float64{} {
			way.Dash = [2]float64{4, 7}
		}
		ways = append(ways, way, head)
	}
	ways = slices.DeleteFunc(ways, func(s draw.Shape) bool { return s.Segs == nil })
	isReplaced := func(s draw.Shape) bool { // a way shows its own direction
		passes := func(way draw.Shape) bool { return pieces(way.Segs, Bounds(&s).Overlaps) != nil }
		return s.Part == SignMark && slices.ContainsFunc(ways, passes)
	}
	return slices.DeleteFunc(slices.Concat(shapes[:above], ways, shapes[above:]), isReplaced)
}

func labelBounds(shapes []draw.Shape) []layout.Rect {
	labels := make([]layout.Rect, 0, len(shapes)/2)
	for i := range shapes {
		if s := &shapes[i]; s.Kind == draw.Words && s.Key == "" {
			labels = append(labels, Bounds(s))
		}
	}
	return labels
}

// isOnTrack reports whether the middle of a piece lies on a track. A row can have moved since a token left it.
func isOnTrack(piece layout.Rect, shapes []draw.Shape) bool {
	middle := layout.Square(piece.Centre(), max(12, 2*min(piece.W, piece.H))) // a corner cuts a junction
	for i := range shapes {
		s := &shapes[i]
		if s.Part != TrackMark {
			continue
		}
		if s.Kind != draw.Path && Bounds(s).Overlaps(middle) || pieces(s.Segs, middle.Overlaps) != nil {
			return true
		}
	}
	return false
}

// pieces returns the pieces of a path whose bounds pass a test, or nil.
func pieces(path []outline.Seg, keep func(layout.Rect) bool) (kept []outline.Seg) {
	joined := false
	for i := 1; i < len(path); i++ {
		from, to := layout.Point{X: path[i-1].X, Y: path[i-1].Y}, layout.Point{X: path[i].X, Y: path[i].Y}
		stays := path[i].Op != 'M' && keep(layout.Square(from, 2).Union(layout.Square(to, 2)))
		if stays && !joined {
			kept = append(kept, outline.Seg{Op: 'M', X: from.X, Y: from.Y})
		}
		if stays {
			kept = append(kept, path[i])
		}
		joined = stays
	}
	return kept
}

// arrowhead returns a chevron in the middle of the longest straight piece where that is free, or nil.
func arrowhead(path []outline.Seg, token float64, isFree func(layout.Rect) bool) []outline.Seg {
	var from, to layout.Point
	for i := 1; i < len(path); i++ {
		a, b := layout.Point{X: path[i-1].X, Y: path[i-1].Y}, layout.Point{X: path[i].X, Y: path[i].Y}
		if path[i].Op == 'L' && distance(a, b) > distance(from, to) && isFree(layout.Square(towards(a, b, distance(a, b)/2), token/2)) {
			from, to = a, b
		}
	}
	if distance(from, to) < 1.5*token {
		return nil
	}
	tip := towards(from, to, distance(from, to)/2)
	back := towards(tip, from, token/6)
	dx, dy := tip.X-back.X, tip.Y-back.Y
	return draw.From(back.X-dy, back.Y+dx).To(tip.X, tip.Y).To(back.X+dy, back.Y-dx).Segs
}

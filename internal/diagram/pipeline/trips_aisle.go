package pipeline

import (
	"slices"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/flow"
	"github.com/informerscope/informerscope/internal/diagram/layout"
)

// neighbours returns the other tokens of the grid or the heap that holds an item. In a lane, there are none to
// avoid, because its tokens keep their order.
func (d *Diagram) neighbours(of flow.Item) (all []layout.Rect) {
	for i := range d.Items {
		item := &d.Items[i]
		isLane := !slices.Contains([]string{ServerPart, StorePart, IndexPart, HeapPart, closedInformer}, item.Part)
		if !isLane && item.Place == of.Place && item.Key != of.Key && item.Rect.H == d.token {
			all = append(all, item.Rect)
		}
	}
	return all
}

// keepToAisles keeps a token from sliding along a row of others. It then travels only as far as that row, and appears
// in its place.
func (t *planner) keepToAisles(tr *trip, before, after *Diagram) {
	var point diagram.Token // a wide token may pass over the rows beside its aisle
	size := min(t.Token, t.last.m.aisle-4)
	if free := point.Clearance(tr.Way, size, after.neighbours(tr.target)); free < diagram.Length(tr.Way) {
		tr.Way, tr.stopsShort = diagram.Until(tr.Way, free-1), true
	}
	back := diagram.Reversed(tr.Way)
	if free := point.Clearance(back, size, before.neighbours(tr.source)); free < diagram.Length(back) {
		tr.Way = diagram.Reversed(diagram.Until(back, free-1))
	}
	if !tr.Token.Request {
		t.keepInside(&tr.Trip, after)
	}
}

// keepInside keeps a wide token in the picture, and a key that moves between the sets in those.
func (t *planner) keepInside(tr *diagram.Trip, d *Diagram) {
	if len(tr.Way) == 0 {
		return
	}
	w := tr.Token.Width(t.Token)
	if tr.Mark == nil && w > t.Token { // the track lights up, and not the way of the token's middle
		tr.Mark = tr.Way
	}
	left, right := 0.0, d.W
	startsInSets := tr.From == QueuePart || tr.From == ProcessingPart || tr.From == BothPart
	if sets := d.queue.Dirty; sets.W > 0 && startsInSets {
		left, right = sets.X, sets.Right()
	}
	tr.Way = slices.Clone(diagram.Between(tr.Way, w, t.Token, left, right))
	for _, end := range [...]*layout.Point{&tr.Way[0], &tr.Way[len(tr.Way)-1]} {
		if w > t.Token {
			end.X = max(w/2, min(end.X, d.W-w/2))
		}
	}
}

// extendAisle draws the Indexer's aisle down to the rows that a train is about to add. Its tokens would otherwise
// run ahead of their track.
func (t *planner) extendAisle(train []trip, at float64) {
	top := t.shown.stops[StorePart].At
	drawn := top.Y
	for i := range t.shown.Items {
		if item := &t.shown.Items[i]; item.Part == StorePart {
			drawn = max(drawn, item.At.Y)
		}
	}
	needed := drawn
	for _, tr := range train {
		if tr.To == StorePart && tr.stopsShort {
			needed = max(needed, tr.target.At.Y)
		}
	}
	if _, isOpen := t.shown.Parts[StorePart]; !isOpen || needed == drawn {
		return
	}
	var aisle draw.Canvas
	diagram.PaintTrack(&aisle, t.last.trackWidth(), top, point(top.X, needed))
	firstTrack := slices.IndexFunc(t.held, func(s draw.Shape) bool { return s.Part == diagram.TrackMark })
	t.held = slices.Insert(slices.Clone(t.held), firstTrack, aisle.Out...)
	t.Show(t.held, max(at, t.Shown()))
}

// extendLanes gives the lanes the rows of the next state from a time on, so that tokens can move to them.
func (t *planner) extendLanes(after *Diagram, at float64) {
	isLane := func(s *draw.Shape) bool {
		return s.Part == diagram.TrackMark && s.Kind == draw.Rect && s.Fill == draw.Plate
	}
	for i := range after.Shapes {
		next := &after.Shapes[i]
		if !isLane(next) {
			continue
		}
		isLower := func(s draw.Shape) bool { return isLane(&s) && s.X == next.X && s.Y == next.Y && s.H < next.H }
		if now := slices.IndexFunc(t.held, isLower); now >= 0 {
			t.held = slices.Clone(t.held)
			t.held[now].H = next.H
			isCovered := func(s draw.Shape) bool {
				isPlainLabel := s.Kind == draw.Words && s.Key == "" && s.ID == ""
				return isPlainLabel && diagram.Bounds(&s).Overlaps(diagram.Bounds(next))
			}
			t.held = slices.DeleteFunc(t.held, isCovered)
			t.Show(t.held, max(at, t.Shown()))
		}
	}
}

package pipeline

import (
	"slices"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/flow"
	"github.com/informerscope/informerscope/internal/diagram/layout"
)

// settle slides the tokens that only make room or close a gap, so that they are in place when the next state is
// shown. A token without a way changes its place at once.
func (t *planner) settle(after *Diagram, travelling []string, end float64) {
	const most = 16
	var slides []diagram.Trip
	for _, old := range t.shown.Items {
		item, stays := after.sameItem(old.Item)
		isToken := old.Rect.H == t.Token && item.Rect.H == t.Token
		if !stays || !isToken || item.At == old.At || slices.Contains(travelling, old.ID) {
			continue
		}
		if way := t.slideWay(old.Item, item, after); way != nil && item.Label == old.Label {
			slides = append(slides, diagram.Trip{ID: old.ID, Token: old.Token, Way: way})
		}
	}
	if len(slides) <= most {
		t.Slide(slides, end)
	}
}

// slideWay returns the way along a row, within a lane or along the edges of the heap, or nil if there is none.
func (t *planner) slideWay(from, to flow.Item, after *Diagram) []layout.Point {
	joinsBoth := func(s draw.Shape) bool {
		reach := diagram.Bounds(&s).Inset(layout.Even(-4-(from.Rect.W-t.Token)/2, -4))
		return s.Part == diagram.TrackMark && reach.Contains(from.At) && reach.Contains(to.At) && (s.Kind == draw.Rect || reach.H < t.Token)
	}
	inRow := from.At.Y == to.At.Y && (slices.ContainsFunc(t.held, joinsBoth) || slices.ContainsFunc(after.Shapes, joinsBoth))
	inLane := from.Place == to.Place && (from.Place == QueuePart || from.Place == HeapPart)
	if inRow || inLane {
		return []layout.Point{from.At, to.At}
	}
	return nil
}

package pipeline

import (
	"slices"

	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/flow"
	"github.com/informerscope/informerscope/internal/diagram/layout"
)

// settle slides the tokens that only make room or close a gap, so that they are in place when the next state is
// shown. A token whose way is not free changes its place at once.
func (t *planner) settle(after *Diagram, travelling []string, end float64) {
	const most = 16
	var slides []diagram.Trip
	for _, old := range t.shown.Items {
		item, stays := after.sameItem(old.Item)
		isToken := old.Rect.H == t.Token && item.Rect.H == t.Token
		if !stays || !isToken || item.At == old.At || slices.Contains(travelling, old.ID) {
			continue
		}
		if item.Rect.W < old.Rect.W { // it makes room
			old.Token = old.Fit(t.Token, item.Rect.W)
		}
		slides = append(slides, diagram.Trip{ID: old.ID, Token: old.Token, Way: t.slideWay(old.Item, item, after)})
	}
	for len(slides) > 0 && len(slides) <= most {
		hidden := slices.Clone(travelling)
		for _, s := range slides {
			hidden = append(hidden, s.ID)
		}
		labels := diagram.Labels(t.shown.Shapes, hidden...)
		isBlocked := func(s diagram.Trip) bool {
			return s.Way == nil || s.Token.Clearance(s.Way, t.Token, labels) < diagram.Length(s.Way)
		}
		if !slices.ContainsFunc(slides, isBlocked) {
			t.Slide(slides, end)
			return
		}
		slides = slices.DeleteFunc(slides, isBlocked)
	}
}

// slideWay returns the way along a row, a worker's column or the edges of the heap, or nil if there is none.
func (t *planner) slideWay(from, to flow.Item, after *Diagram) []layout.Point {
	isHeld := from.Place == ProcessingPart || from.Place == BothPart
	inColumn := isHeld && from.At.X == to.At.X && len(route(t.shown, after, from.Stop, to.Stop)) == 2
	inRow := !isHeld && from.At.Y == to.At.Y && from.Siding == nil
	if inColumn || inRow || from.Place == HeapPart {
		return []layout.Point{from.At, to.At}
	}
	return nil
}

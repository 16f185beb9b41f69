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

func holdsObjects(place string) bool { return place == ServerPart || place == StorePart }

// keepToAisles keeps a token from sliding over others. If they stand in its way, it travels only between them, and
// appears in its place. It carries as much of its name as its way has room for.
func (t *planner) keepToAisles(tr *trip, before, after *Diagram) {
	atStart, atEnd := before.neighbours(tr.source), after.neighbours(tr.target)
	// A copy that crossed its own object would garble the name.
	if from := tr.source; holdsObjects(from.Place) && from.Rect.W > t.Token {
		atStart = append(atStart, from.Rect)
	}
	if old, existed := before.find(tr.To, tr.Token.Key, 0, true); existed && holdsObjects(tr.To) && old.Rect.W > t.Token {
		atEnd = append(atEnd, old.Rect)
	}
	if tr.To == HeapPart {
		atEnd = append(atEnd, diagram.Labels(after.Shapes, tr.target.ID)...)
	}
	clearWay := func() {
		if free := tr.Token.Clearance(tr.Way, t.Token, atEnd); free < diagram.Length(tr.Way) {
			tr.Way, tr.stopsShort = diagram.Until(tr.Way, free-1), true
		}
		back := diagram.Reversed(tr.Way)
		if free := tr.Token.Clearance(back, t.Token, atStart); free < diagram.Length(back) {
			tr.Way = diagram.Reversed(diagram.Until(back, free-1))
		}
	}
	if tr.Token.Request {
		clearWay()
		return
	}
	if !tr.Token.IsWhole() {
		labels := slices.Concat(diagram.Labels(before.Shapes), diagram.Labels(after.Shapes, tr.target.ID))
		tr.Token = tr.Token.FitWay(tr.Way, t.Token, after.W, slices.Concat(labels, atStart, atEnd))
		if tr.target.Rect.W > 0 { // it must not cover its new neighbour in a lane
			tr.Token = tr.Token.Fit(t.Token, min(tr.Token.Width(t.Token), tr.target.Rect.W))
		}
	}
	clearWay()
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

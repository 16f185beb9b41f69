package scene

import (
	"slices"
	"strings"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagram/layout"
	"github.com/informerscope/informerscope/internal/diagram/pipeline"
	"github.com/informerscope/informerscope/wasm/draw"
)

// Moves says how the picture of before becomes that of after. events are those of the step, and give the order
// in which items move along the arrows. The moves take MaxMs at most.
func Moves(before, after *state.State, events []trace.Event, v View) []Move {
	v.Prev = before
	view := v.pipeline()
	t := &transition{state: after}
	t.from = pipeline.DrawBefore(v.step(after), view)
	t.to = pipeline.Draw(v.step(after), view)
	scale := v.scaleOf(t.to)
	old := t.from.Shapes
	if k := v.scaleOf(t.from) / scale; k != 1 {
		old = scaled(old, k)
	}
	t.mover = newMover(old, t.to.Shapes)
	t.dropFinishedCalls()
	t.objects()
	if view.Plan == Tree {
		t.heapSwaps(before, events)
	}
	t.keys(events)
	t.rest()
	moves := t.finish()
	for i := 0; scale != 1 && i < len(moves); i++ {
		m := &moves[i]
		m.Path = draw.Shape{Kind: draw.Path, Segs: m.Path}.Scaled(scale).Segs
		m.Shapes = scaled(m.Shapes, scale)
	}
	return moves
}

// transition is the motion between two diagrams of a pipeline.
type transition struct {
	*mover
	from, to *pipeline.Diagram
	state    *state.State
}

// next lets the next move start while the last is under way.
func (t *transition) next() { t.cursor += slideMs * overlaps }

// dropFinishedCalls removes the handler calls of the step before without a fade. They would cover the text that
// takes their place.
func (t *transition) dropFinishedCalls() {
	for _, item := range t.from.Items {
		if item.Part == pipeline.HandlersPart && t.after[item.ID] == nil {
			t.done[item.ID] = true
		}
	}
}

// objectPath lists the parts that an object passes.
var objectPath = []string{pipeline.ServerPart, pipeline.ReflectorPart, pipeline.FIFOPart, pipeline.StorePart, pipeline.HandlersPart}

// objects brings each new or changed item of the informer from the nearest part before it that has its key.
func (t *transition) objects() {
	for stage, part := range objectPath {
		moves := len(t.moves)
		for _, item := range t.to.Items {
			if item.Part == part {
				t.arrive(item, stage)
			}
		}
		if len(t.moves) > moves {
			t.next()
		}
		if part == pipeline.StorePart {
			t.indexKeys()
		}
	}
}

func (t *transition) arrive(item pipeline.Item, stage int) {
	old, existed := find(t.from, func(old pipeline.Item) bool { return old.ID == item.ID })
	if existed && old.Version == item.Version {
		return
	}
	var via []layout.Point
	for ; stage > 0; stage-- {
		via = slices.Concat(t.to.Route(objectPath[stage-1], objectPath[stage]), via)
		isSource := func(other pipeline.Item) bool { return other.Part == objectPath[stage-1] && other.Key == item.Key }
		isUsedUp := func(other pipeline.Item) bool { return isSource(other) && t.after[other.ID] == nil }
		source, found := find(t.from, isUsedUp)
		if !found {
			source, found = find(t.to, isSource)
		} else if !t.done[source.ID] {
			t.fadeOut(source.ID)
		}
		if found {
			via = slices.Insert(via, 0, source.Rect.Centre())
			break
		}
	}
	if existed { // the old version stays until the new one arrives
		t.rename(item.ID, item.ID+"-")
		t.fadeOut(item.ID + "-")
		if via != nil {
			t.moves[len(t.moves)-1].StartMs += slideMs / 3
		}
	}
	if via == nil {
		t.done[item.ID] = true
		t.add(Move{ID: item.ID, Kind: Appear, DurMs: fillMs})
		return
	}
	t.slide(item.ID, via) // the arrows already show its way
}

// rename gives an item of the earlier diagram another ID.
func (t *transition) rename(old, id string) {
	t.before[id] = t.before[old]
	delete(t.before, old)
}

func find(d *pipeline.Diagram, match func(pipeline.Item) bool) (pipeline.Item, bool) {
	if i := slices.IndexFunc(d.Items, match); i >= 0 {
		return d.Items[i], true
	}
	return pipeline.Item{}, false
}

// indexKeys moves a key to its index value, from its old value or from its object.
func (t *transition) indexKeys() {
	for _, item := range t.to.Items {
		if item.Part != pipeline.IndexPart || t.before[item.ID] != nil {
			continue
		}
		index, _, _ := strings.Cut(item.ID, "=")
		source, found := find(t.from, func(old pipeline.Item) bool {
			isGone := t.after[old.ID] == nil && !t.done[old.ID]
			return isGone && old.Key == item.Key && strings.HasPrefix(old.ID, index+"=")
		})
		if found {
			t.fadeOut(source.ID)
		} else {
			source, found = find(t.to, func(o pipeline.Item) bool { return o.Part == pipeline.StorePart && o.Key == item.Key })
		}
		if found {
			t.slide(item.ID, []layout.Point{source.Rect.Centre()})
		}
	}
}

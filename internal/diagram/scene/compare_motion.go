package scene

import (
	"cmp"
	"slices"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/text/listsort"
)

// CompareTrips is like Trips, for two pictures of Compare. Both lists must have the same engines in the same order.
func CompareTrips(before, after []Engine, v View) []diagram.Move {
	return columnTrips(engineColumns(before, v), engineColumns(after, v))
}

// QueuesTrips is like CompareTrips, for two pictures of Queues.
func QueuesTrips(before, after []Queue, v View, under bool) []diagram.Move {
	return columnTrips(queueColumns(before, v, under), queueColumns(after, v, under))
}

// columnTrips plays all columns at once. A column keeps its earlier table until its tokens have arrived.
func columnTrips(before, after []*column) []diagram.Move {
	if len(before) != len(after) {
		return nil
	}
	var tokens []diagram.Move
	holds := make([][]diagram.Move, len(after))
	stills := make([][]draw.Shape, len(after))
	for i, c := range after {
		was := before[i]
		stills[i] = c.still()
		c.placeStructure(c.v.Plan, was.structure) // the room that the earlier table leaves
		for _, m := range Trips(was.s, c.s, between(was.s, c.s), c.v) {
			if m.Kind == diagram.Hold {
				m.Shapes = c.joined(m.Shapes, was.Out)
				holds[i] = append(holds[i], m)
				continue
			}
			m.ID = c.own(m.ID)
			m.Shapes = c.placed(m.Shapes)
			m.Path = c.placed([]draw.Shape{{Kind: draw.Path, Segs: m.Path}})[0].Segs
			if m.Mark != nil {
				m.Mark = c.placed([]draw.Shape{{Kind: draw.Path, Segs: m.Mark}})[0].Segs
			}
			tokens = append(tokens, m)
		}
	}
	return append(mergeHolds(holds, stills), tokens...)
}

// mergeHolds turns the states of each column into states of the whole picture, because a Hold replaces all of it.
func mergeHolds(holds [][]diagram.Move, stills [][]draw.Shape) (merged []diagram.Move) {
	const sameMs = 1e-6
	var ends []float64
	for _, m := range slices.Concat(holds...) {
		ends = append(ends, m.StartMs+m.DurMs)
	}
	listsort.Stable(ends, cmp.Compare)
	start := 0.0
	for _, end := range ends {
		if end-start < sameMs {
			continue
		}
		shown := slices.Clone(stills)
		for i := range holds {
			for _, m := range holds[i] {
				if diagram.Runs(&m, (start+end)/2) {
					shown[i] = m.Shapes
				}
			}
		}
		merged = append(merged, diagram.Move{Kind: diagram.Hold, StartMs: start, DurMs: end - start, Shapes: slices.Concat(shown...)})
		start = end
	}
	return merged
}

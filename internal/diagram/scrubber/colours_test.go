package scrubber

import (
	"slices"
	"testing"

	"github.com/informerscope/informerscope/core/sim"
	"github.com/informerscope/informerscope/core/sim/simtest"
	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
)

func TestARowHasTheColourOfItsKey(t *testing.T) {
	s := simtest.Fold(simtest.Play(t, sim.Config{Workers: []string{"W1"}}, "Add ns/a; Add ns/b; W1 Get"))
	legend := diagram.NewLegend([]string{"ns/b", "ns/a"})
	for _, rows := range []string{RowsKeys, RowsSeconds} {
		shapes := Biography(Bio{States: []*state.State{s, s, s}, Times: []int64{0, 1e9, 5e9}, Now: 2, Rows: rows, Ink: legend.Ink})
		for _, key := range []string{"ns/a", "ns/b"} {
			at := slices.IndexFunc(shapes, func(s draw.Shape) bool { return s.Key == key })
			if at < 0 {
				t.Fatalf("%s: %s has no area", rows, key)
			}
			area, ink, coloured := shapes[at], legend.Ink(key), 0
			for _, s := range shapes {
				if (s.Fill == ink || s.Hatch == ink) && area.Y <= s.Y && s.Y+s.H <= area.Y+area.H {
					coloured++
				}
			}
			if coloured != 2 {
				t.Errorf("%s: the area of %s has %d shapes in its colour, want the name and a bar", rows, key, coloured)
			}
		}
	}
}

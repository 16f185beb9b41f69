package scene

import (
	"math"
	"testing"

	"github.com/informerscope/informerscope/core/sim"
	"github.com/informerscope/informerscope/internal/diagram"
)

// A picture in another size moves as the one of natural size: the same things at the same time, on
// ways and with shapes that are as much smaller.
func TestAPictureOfAnotherSizeMovesAlike(t *testing.T) {
	const k = .5
	near := func(a, b float64) bool { return math.Abs(a*k-b) < 1e-6 }
	passing := 0
	everyMoment(t, func(m moment) {
		if m.view.Prev == nil || m.step%3 != int(m.view.Layout) { // the layouts take turns
			return
		}
		whole := Trips(m.view.Prev, m.now, m.events, m.view)
		half := diagram.ScaleMoves(Trips(m.view.Prev, m.now, m.events, m.view), k)
		if len(whole) != len(half) {
			t.Fatalf("%s: %d things move, in half the size %d", m.name, len(whole), len(half))
		}
		for i, a := range whole {
			b := half[i]
			if a.ID != b.ID || a.Kind != b.Kind || a.StartMs != b.StartMs || a.DurMs != b.DurMs || len(a.Path) != len(b.Path) || len(a.Shapes) != len(b.Shapes) {
				t.Errorf("%s: %s moves otherwise in half the size: %+v", m.name, a.ID, b)
				continue
			}
			for j := range a.Path {
				if !near(a.Path[j].X, b.Path[j].X) || !near(a.Path[j].Y, b.Path[j].Y) {
					t.Errorf("%s: the way of %s goes over %v, %v, in half the size over %v, %v", m.name, a.ID, a.Path[j].X, a.Path[j].Y, b.Path[j].X, b.Path[j].Y)
				}
			}
			for j := range a.Shapes {
				passing++
				ax0, ay0, ax1, ay1 := a.Shapes[j].Bounds()
				bx0, by0, bx1, by1 := b.Shapes[j].Bounds()
				if !near(ax0, bx0) || !near(ay0, by0) || !near(ax1, bx1) || !near(ay1, by1) {
					t.Errorf("%s: what passes by as %s is at %.1f, %.1f to %.1f, %.1f, in half the size at %.1f, %.1f to %.1f, %.1f", m.name, a.ID, ax0, ay0, ax1, ay1, bx0, by0, bx1, by1)
				}
			}
		}
	})
	if passing < 50 {
		t.Errorf("only %d shapes pass by", passing)
	}
}

// The mark of the last trip lies below every token.
func TestATrailCoversNoToken(t *testing.T) {
	ways := 0
	priorityWalks(t, 6, func(_ *sim.World, m moment) {
		hasToken := false
		for _, s := range Still(m.now, m.view) {
			hasToken = hasToken || diagram.IsBody(&s)
			if s.Part != diagram.TrackMark || !s.Stroke.IsToken() {
				continue
			}
			if ways++; hasToken {
				t.Errorf("%s: %v is painted over the tokens", m.name, s)
			}
		}
	})
	if ways < 200 {
		t.Errorf("only %d ways", ways)
	}
}

package page

import (
	"slices"
	"testing"

	"github.com/informerscope/informerscope/internal/ui/keymark"
)

func TestATitleGrowsToATargetOnlyIntoFreeSpace(t *testing.T) {
	at := func(id string, x, y float64) keymark.Spot {
		return keymark.Spot{ID: id, X0: x, X1: x + 40, Y0: y - 14, Y1: y}
	}
	titles := []keymark.Spot{at("dirty", 0, 50), at("queue", 10, 72), at("processing", 100, 72), at("heap", 200, 72)}
	growUpwards(titles, []keymark.Spot{at("key:a", 200, 52), at("key:b", 100, 90)}, minTarget)
	for i, want := range []float64{24, 14, 24, 14} {
		if got := titles[i].Y1 - titles[i].Y0; got != want {
			t.Errorf("%s is %v px high, want %v", titles[i].ID, got, want)
		}
	}
}

func TestASmallKeyGrowsToATargetOrIsLeftToTheCursor(t *testing.T) {
	at := func(id string, x, size float64) keymark.Spot {
		return keymark.Spot{ID: id, X0: x - size/2, X1: x + size/2, Y0: -size / 2, Y1: size / 2}
	}
	keys := []keymark.Spot{
		at("token", 0, 32), at("dot beside the token", 25, 14),
		at("lone dot", 100, 6),
		at("dot in a row", 200, 14), at("needed dot", 216, 14),
		at("scaled token", 300, 22), at("its neighbour", 325, 22),
	}
	want := []keymark.Spot{
		at("token", 0, 32), at("lone dot", 100, 24), at("needed dot", 216, 24), at("scaled token", 300, 24), at("its neighbour", 325, 24),
	}
	if got := keyTargets(keys, minTarget, func(id string) bool { return id == "needed dot" }); !slices.Equal(got, want) {
		t.Errorf("the buttons are\n%v, want\n%v", got, want)
	}
}

package page

import (
	"testing"

	"github.com/informerscope/informerscope/wasm/player"
)

func TestATitleGrowsToATargetOnlyIntoFreeSpace(t *testing.T) {
	at := func(id string, x, y float64) player.Spot {
		return player.Spot{ID: id, X0: x, X1: x + 40, Y0: y - 14, Y1: y}
	}
	titles := []player.Spot{at("dirty", 0, 50), at("queue", 10, 72), at("processing", 100, 72), at("heap", 200, 72)}
	growUpwards(titles, []player.Spot{at("key:a", 200, 52), at("key:b", 100, 90)}, minTarget)
	for i, want := range []float64{24, 14, 24, 14} {
		if got := titles[i].Y1 - titles[i].Y0; got != want {
			t.Errorf("%s is %v px high, want %v", titles[i].ID, got, want)
		}
	}
}

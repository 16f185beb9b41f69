package diagram

import (
	"testing"

	"github.com/informerscope/informerscope/internal/canvas/draw"
)

func TestAPictureShrinksWithItsTrips(t *testing.T) {
	tall := Picture{W: 100, H: 200, Shapes: []draw.Shape{{Kind: draw.Rect, W: 100, H: 200}}}
	tall.Acts = func() []Act { return Planned([]Move{{Kind: Travel, Path: draw.From(0, 0).V(200).Segs}}) }
	for room, want := range map[float64]float64{100: 100, 400: 200} {
		p := tall.Within(room, room)
		if got := [3]float64{p.H, p.Shapes[0].H, p.Trips()[0].Path[1].Y}; got != [3]float64{want, want, want} {
			t.Errorf("in %v px, the picture, its box and its trip measure %v, want %v", room, got, want)
		}
	}
}

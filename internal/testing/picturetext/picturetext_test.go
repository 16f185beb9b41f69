package picturetext

import (
	"maps"
	"testing"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/testing/goldentext"
)

func TestZonesHaveOrderAndStyleButNoCoordinates(t *testing.T) {
	for _, left := range []float64{0, 37} {
		words := func(x, y float64, text, id, zone string) draw.Shape {
			return draw.Shape{Kind: draw.Words, X: left + x, Y: y, ID: id, Zone: zone, Runs: []draw.Run{{Text: text}}}
		}
		got := Zones([]draw.Shape{
			{X: left, W: 200, H: 100, ID: "zone:dirty"},
			{X: left + 10, Y: 20, W: 100, H: 70},
			{X: left + 55, Y: 50, W: 20, H: 20, ID: "key:a", Stroke: draw.Err, Dash: [2]float64{2, 2}},
			words(60, 60, "a", "key:a", ""),
			words(20, 60, "b", "key:b", ""),
			words(20, 30, "Queue", "", "queue"),
			words(150, 60, "c", "key:c", ""),
			words(0, 120, "this step", "", ""),
		})
		want := goldentext.Facts{"queue": "Queue / b | a {dashed err}", "dirty": "c", "outside (this)": "this step"}
		if !maps.Equal(got, want) {
			t.Errorf("at x=%v: got %q, want %q", left, got, want)
		}
	}
}

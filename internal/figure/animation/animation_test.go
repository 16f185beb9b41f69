package animation

import (
	"bytes"
	"math/rand/v2"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/canvas/svgwriter"
	"github.com/informerscope/informerscope/internal/diagram"
)

func TestLayersPaintEveryFrameInItsOrder(t *testing.T) {
	for seed := range uint64(50) {
		random := rand.New(rand.NewPCG(seed, 0))
		var a Animation
		want, got := make([][]draw.Shape, 12), make([][]draw.Shape, 12)
		for ms := range want {
			for range random.IntN(10) {
				want[ms] = append(want[ms], draw.Shape{X: float64(random.IntN(6))})
			}
			a.Rest(want[ms], 1)
		}
		for _, l := range a.resting.layers {
			for interval := range slices.Chunk(l.visible, 2) {
				for ms := interval[0]; ms < interval[1]; ms++ {
					got[ms] = append(got[ms], l.shape)
				}
			}
		}
		if !reflect.DeepEqual(got, want) {
			t.Errorf("seed %d: the layers do not paint the frames", seed)
		}
	}
}

func TestAShapeIsWrittenOnce(t *testing.T) {
	box, token := draw.Shape{W: 90, H: 90, Fill: draw.Panel}, draw.Shape{ID: "a", W: 9, H: 9, Fill: draw.Text}
	var a Animation
	a.Play([]draw.Shape{box}, []diagram.Move{
		{Kind: diagram.Hold, DurMs: 300, Shapes: []draw.Shape{box, token}},
		{Kind: diagram.Hide, ID: "a", StartMs: 100, DurMs: 50},
	})
	a.SetStill([]draw.Shape{box})
	svg := a.SVG(svgwriter.Options{})
	for part, want := range map[string]int{"<rect": 2, `display="none"`: 1, `+0ms" dur="100ms"`: 1, `+150ms" dur="150ms"`: 1} {
		if got := strings.Count(svg, part); got != want {
			t.Errorf("%s occurs %d times, want %d", part, got, want)
		}
	}
}

func TestEveryPaintedFieldTellsShapesApart(t *testing.T) {
	for field := range reflect.TypeFor[draw.Shape]().Fields() {
		var s draw.Shape
		switch v := reflect.ValueOf(&s).Elem().FieldByIndex(field.Index); v.Kind() {
		case reflect.String:
			v.SetString("a")
		case reflect.Bool:
			v.SetBool(true)
		case reflect.Slice:
			v.Set(reflect.MakeSlice(v.Type(), 1, 1))
		case reflect.Array:
			v.Index(0).SetFloat(1)
		default:
			v.Set(reflect.ValueOf(1).Convert(v.Type()))
		}
		isPainted := !slices.Contains([]string{"ID", "Zone", "Part", "Piece"}, field.Name)
		if isPainted && bytes.Equal(AppendLook(nil, &s), AppendLook(nil, &draw.Shape{})) {
			t.Errorf("AppendLook ignores %s", field.Name)
		}
	}
}

package painter

import (
	"image"
	"math"
	"math/rand/v2"
	"reflect"
	"slices"
	"testing"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/canvas/outline"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/layout"
)

const testSide = 160

var testCanvas = image.Rect(0, 0, testSide, testSide)

func testLabel(text string, _, _ bool, size float64, _ bool) (label, bool) {
	return label{u: int(text[0]), w: 6 * len(text), h: 8, dy: -8, advance: size / 2.1}, true
}

// pixelSurface paints like a GPU. A pixel holds the sum of its colour channels.
type pixelSurface struct {
	pixels [testSide * testSide]float64
	drawn  int // stamps
}

func (s *pixelSurface) erase(areas []image.Rectangle) {
	for _, area := range areas {
		area = area.Intersect(testCanvas)
		for y := area.Min.Y; y < area.Max.Y; y++ {
			clear(s.pixels[y*testSide:][area.Min.X:area.Max.X])
		}
	}
}

func (s *pixelSurface) draw(clip image.Rectangle, stamps []stamp) {
	for _, st := range stamps {
		s.drawn++
		blend(s.pixels[:], testSide, clip, placed(st), func(v vertex) float32 { return v.r + v.g + v.b })
	}
}

// placed returns a stamp's triangles where they are drawn.
func placed(s stamp) (batches []batch) {
	for _, b := range s.batches {
		b.vertices = slices.Clone(b.vertices)
		for i := range b.vertices {
			b.vertices[i].x += s.dx
			b.vertices[i].y += s.dy
		}
		batches = append(batches, b)
	}
	return batches
}

func randomShape(r *rand.Rand) draw.Shape {
	x, y := r.Float64()*130-10, r.Float64()*130-10
	size := []float64{3, 3, 3, 6, 6, 30}[r.IntN(6)]
	return draw.Shape{
		Kind: draw.Kind(r.IntN(5)), X: x, Y: y, W: size, H: size, R: size / 2, Frac: .7, Size: 13,
		Fill: draw.TokenInk(r.IntN(3)), FillAlpha: .6, Stroke: draw.Ink(r.IntN(2)) * draw.Line2, StrokeWidth: 2,
		Segs: draw.From(x, y).To(x+size, y).To(x, y+size).Segs, Runs: []draw.Run{{Text: "a"}},
	}
}

// edit inserts, repeats, removes, reorders or changes a shape, in place.
func edit(r *rand.Rand, shapes []draw.Shape) []draw.Shape {
	i, j := r.IntN(len(shapes)), r.IntN(len(shapes))
	switch r.IntN(6) {
	case 0:
		return slices.Insert(shapes, i, randomShape(r))
	case 1:
		return slices.Insert(shapes, i, shapes[j])
	case 2:
		return slices.Delete(shapes, i, i+1)
	case 3:
		shapes[i], shapes[j] = shapes[j], shapes[i]
	case 4:
		shapes[i] = shapes[i].Shifted(.4, 2)
	default:
		shapes[i].Runs[0].Text += "b"
		shapes[i].Segs[1].X += 2
	}
	return shapes
}

func TestARetainedFrameEqualsAFreshOne(t *testing.T) {
	for seed := range uint64(8) {
		r := rand.New(rand.NewPCG(seed, 84))
		v := view{pal: []draw.Palette{draw.Light(), draw.HighContrast(true)}[seed%2], scale: 1 + r.Float64()/2, dx: 3.3, dy: 1.5}
		var shapes []draw.Shape
		for range 50 {
			shapes = append(shapes, randomShape(r))
		}
		var retained pixelSurface
		l := newLayers(v, testCanvas, testLabel)
		for frame := range 20 {
			for range []int{0, 1, 1, 3, 20}[r.IntN(5)] {
				shapes = edit(r, shapes)
			}
			l.show(diagram.Frame{Shapes: shapes})
			l.repair(&retained)
			var fresh pixelSurface
			whole := new(mesh).build(v.pal.Suit(shapes), v.pal, v.scale, v.dx, v.dy, testLabel)
			fresh.draw(testCanvas, []stamp{{triangles: &triangles{batches: whole}}})
			for i, want := range fresh.pixels {
				if got := retained.pixels[i]; math.Abs(got-want) > 1.0/255 {
					t.Fatalf("seed %d, frame %d: pixel %d,%d is %.3f, want %.3f", seed, frame, i%testSide, i/testSide, got, want)
				}
			}
			if len(l.resting.byPlace) > len(shapes) {
				t.Fatalf("seed %d, frame %d: %d shapes are kept for %d", seed, frame, len(l.resting.byPlace), len(shapes))
			}
		}
	}
}

// departure returns 400 dots. One disappears after 500 ms, while a tagged token travels for a second.
func departure() *diagram.Playback {
	var dots, token draw.Canvas
	for i := range 400 {
		dots.Box(float64(i%20*8), float64(i/20*8), 4, 4, 2, draw.TokenInk(i), draw.None, 0)
	}
	dots.Out[210].ID = "leaves"
	diagram.Token{Label: "a", Ink: draw.TokenInk(0)}.Paint(&token, layout.Point{X: 20.3, Y: 20}, diagram.SmallToken)
	return diagram.NewPlayback(dots.Out, []diagram.Move{
		{Kind: diagram.Travel, DurMs: 1000, Shapes: token.Out, Path: draw.From(20.3, 20).To(90, 47).Segs},
		{Kind: diagram.Hide, ID: "leaves", StartMs: 500, DurMs: 500},
	})
}

func TestAFramePaintsOnlyWhatChanged(t *testing.T) {
	play, l := departure(), newLayers(view{pal: draw.Light(), scale: 1}, testCanvas, testLabel)
	for _, want := range []struct{ ms, updates, drawn int }{{0, 1, 400}, {300, 1, 0}, {600, 2, 0}, {700, 2, 0}, {1000, 3, 1}} {
		var s pixelSurface
		l.show(play.At(float64(want.ms)))
		l.repair(&s)
		if l.resting.updates != want.updates || s.drawn != want.drawn {
			t.Errorf("%d updates and %d dots drawn, want %+v", l.resting.updates, s.drawn, want)
		}
	}
	ms := 0.0
	if n := testing.AllocsPerRun(20, func() { ms++; l.show(play.At(ms)) }); n > 0 {
		t.Errorf("a frame allocates %v times, want 0", n)
	}
}

func TestATagMovesWithItsBody(t *testing.T) {
	const scale = 1.3
	play, l := departure(), newLayers(view{pal: draw.Light(), scale: scale}, testCanvas, testLabel)
	var first point
	for ms := 0.0; ms < 1000; ms += 16 {
		f := play.At(ms)
		l.show(f)
		body, tag := placed(l.passing[0])[0].vertices[0], placed(l.passing[1])[0].vertices[0]
		gap := point{X: float64(tag.x - body.x), Y: float64(tag.y - body.y)}
		if ms == 0 {
			first = gap
		}
		isSharp := tag.x == float32(int(tag.x)) && tag.y == float32(int(tag.y))
		if !isSharp || gap.Sub(first).Len() > .001 {
			t.Fatalf("%v ms: the tag is at %v,%v, %v from its body; want whole pixels and %v", ms, tag.x, tag.y, gap, first)
		}
		exact := new(mesh).build(f.Shapes[len(f.Resting()):], draw.Light(), scale, 0, 0, nil)[0].vertices[0]
		if off := max(body.x-exact.x, exact.x-body.x, body.y-exact.y, exact.y-body.y); off > .501 {
			t.Fatalf("%v ms: the body is %v pixels off its track", ms, off)
		}
	}
}

// Changing any number or flag of a shape must give the same triangles as a mesh that has seen nothing.
func TestAReusedShapeHasTheTrianglesOfANewOne(t *testing.T) {
	for _, kind := range []draw.Kind{draw.Rect, draw.Circle, draw.Arc, draw.Path, draw.Words} {
		base := draw.Shape{Kind: kind, X: 30, Y: 30, W: 40, H: 30, R: 9, Frac: .4, Fill: draw.Dirty, Stroke: draw.Text, StrokeWidth: 2, Dash: [2]float64{3, 3},
			Hatch: draw.Text, HatchPitch: 6, HatchWidth: 1, ClipX: 25, ClipY: 25, ClipW: 30, ClipH: 30, ClipR: 8,
			Size: 13, Runs: []draw.Run{{Text: "a"}, {Text: "b"}},
			Segs: []outline.Seg{{Op: 'M', X: 20, Y: 20}, {Op: 'L', X: 60, Y: 25}, {Op: 'L', X: 40, Y: 60}, {Op: 'Z'}}}
		last := func(shapes ...draw.Shape) []batch {
			l := newLayers(view{pal: draw.Light(), scale: 1}, testCanvas, testLabel)
			for i := range shapes {
				l.show(diagram.Frame{Shapes: shapes[i : i+1]})
			}
			return placed(l.resting.shapes[0].stamp)
		}
		for i := range reflect.TypeOf(base).NumField() {
			s := base
			switch field := reflect.ValueOf(&s).Elem().Field(i); field.Kind() {
			case reflect.Float64:
				field.SetFloat(field.Float() + .01)
			case reflect.Uint8:
				field.SetUint(field.Uint() + 1)
			case reflect.Bool:
				field.SetBool(true)
			case reflect.Array:
				field.Index(0).SetFloat(5)
			case reflect.Slice:
				field.Set(field.Slice(0, max(field.Len()-1, 0)))
			}
			if !reflect.DeepEqual(last(base, s), last(s)) {
				t.Errorf("kind %v: wrong triangles after a change of %s", kind, reflect.TypeOf(base).Field(i).Name)
			}
		}
	}
}

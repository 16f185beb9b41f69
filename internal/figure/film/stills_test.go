package film_test

import (
	"fmt"
	"regexp"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/canvas/svgwriter"
	"github.com/informerscope/informerscope/internal/diagram/scene"
	"github.com/informerscope/informerscope/internal/figure/film"
	"github.com/informerscope/informerscope/internal/testing/golden"
	"github.com/informerscope/informerscope/internal/testing/sweep"
	"github.com/informerscope/informerscope/scenarios"
)

var looks = []film.Look{{Lang: "en", Layout: "wide"}, {Lang: "en", Layout: "embed"}, {Lang: "zh", Layout: "phone"}}

func recordNewest(t *testing.T, l *scenarios.Lesson) *film.Film {
	t.Helper()
	f, err := film.Record(l, l.Engines[len(l.Engines)-1])
	if err != nil {
		t.Fatal(err)
	}
	return f
}

// The files in testdata/stills show one step of each kind of diagram. Open them after -update.
func TestEachDiagramMatchesItsSVGFile(t *testing.T) {
	for _, c := range []struct {
		diagram, lesson string
		step            int
	}{
		{"workqueue", "dirty-and-processing", 5},
		{"heap", "backoff-ladder", 7},
		{"tree", "inside-the-heap", 4},
		{"fifo", "half-replaced", 4},
		{"store", "late-index", 3},
		{"all", "own-write", 6},
		{"loop", "duplicate-children", 4},
	} {
		f := recordNewest(t, scenarios.Find(c.lesson))
		for _, look := range looks {
			p := f.Panel(c.step, look)
			svg := svgwriter.SVG(p.Shapes, svgwriter.Options{W: p.W, H: p.H, Margin: scene.Margin, Title: p.Title, Desc: p.Desc, Theme: "light", Fixed: true, Bg: true})
			name := fmt.Sprintf("testdata/stills/%s-%s-%s.svg", c.diagram, look.Layout, look.Lang)
			golden.Holds(t, name, shapeStart.ReplaceAllString(svg, "\n$0")[1:]+"\n")
		}
	}
}

// shapeStart matches where a line break helps a diff and does not change the drawing.
var shapeStart = regexp.MustCompile(`<(svg|title|desc|defs|g|rect|path|circle|text)\b`)

// unresolved matches the key of a missing message, and a placeholder that was not filled.
var unresolved = regexp.MustCompile(`^(page|stage|zone|bio|refl|ordinal|loop)\.[a-z.]+$|\{[a-z]+\}`)

func TestEveryStepOfEveryLessonKeepsTheLayoutInvariants(t *testing.T) {
	for _, l := range scenarios.List() {
		f := recordNewest(t, l)
		for step := range f.Last() + 1 {
			for _, look := range sweep.InTurn(looks, step) {
				for _, fault := range layoutFaults(f.Panel(step, look)) {
					t.Errorf("render %s --step %d --layout %s --lang %s: %s", l.ID, step, look.Layout, look.Lang, fault)
				}
			}
		}
	}
}

// layoutFaults lists the shapes that leave the diagram, and the labels that cannot be read.
func layoutFaults(p film.Picture) (faults []string) {
	const minTextSize = 11.9
	var labels []draw.Shape
	for _, s := range p.Shapes {
		x0, y0, x1, y1 := s.Bounds()
		inside := x0 >= -scene.Margin && y0 >= -scene.Margin && x1 <= p.W+scene.Margin && y1 <= p.H+scene.Margin
		if !inside {
			faults = append(faults, "outside the diagram: "+s.String())
		}
		if s.Kind != draw.Words {
			continue
		}
		if s.Size < minTextSize {
			faults = append(faults, "too small: "+s.String())
		}
		for _, run := range s.Runs {
			if unresolved.MatchString(strings.TrimSpace(run.Text)) {
				faults = append(faults, "not translated: "+s.String())
			}
		}
		for _, other := range labels {
			if overprints(s, other) {
				faults = append(faults, s.String()+" overlaps "+other.String())
			}
		}
		labels = append(labels, s)
	}
	if len(labels) == 0 {
		faults = append(faults, "the diagram has no label")
	}
	return faults
}

// overprints reports whether two labels overlap by more than the blank space around their letters.
func overprints(a, b draw.Shape) bool {
	ax0, ay0, ax1, ay1 := a.Bounds()
	bx0, by0, bx1, by1 := b.Bounds()
	width, height := min(ax1, bx1)-max(ax0, bx0), min(ay1, by1)-max(ay0, by0)
	return width > 1 && height > min(a.Size, b.Size)/2
}

func TestLayoutFaultsAreFound(t *testing.T) {
	label := func(text string, x, size float64) draw.Shape {
		return draw.Shape{Kind: draw.Words, X: x, Y: 50, Size: size, Runs: []draw.Run{{Text: text}}}
	}
	for want, bad := range map[string]draw.Shape{
		"outside": label("queue", 190, 14), "too small": label("queue", 100, 9), "not translated": label("zone.queue", 100, 14), "overlaps": label("queue", 20, 14),
	} {
		faults := layoutFaults(film.Picture{W: 200, H: 100, Shapes: []draw.Shape{label("dirty", 10, 14), bad}})
		if len(faults) != 1 || !strings.Contains(faults[0], want) {
			t.Errorf("got %q, want one fault with %q", faults, want)
		}
	}
}

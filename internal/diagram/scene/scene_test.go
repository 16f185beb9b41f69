package scene_test

import (
	"math"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/pipeline"
	"github.com/informerscope/informerscope/internal/diagram/scene"
	"github.com/informerscope/informerscope/internal/testing/golden"
	"github.com/informerscope/informerscope/internal/text"
)

// Goldens: shapes as text. Read the diff after -update as if a stranger wrote it.
func TestPicturesAreAsTheGoldensSay(t *testing.T) {
	keep := map[string]bool{"s02": true, "s02-done": true, "s04": true, "s07": true, "s14": true, "fifo-classic": true,
		"s02-embed": true, "s02-phone": true, "bio-s02": true, "mini": true, "trail-get": true, "tree": true, "compare": true, "phone-compare": true, "broken-line": true, "broken-free": true, "broken-two": true, "broken-left": true, "phone-broken-free": true, "slope": true, "bio-s04": true, "life-both": true, "life-due": true, "life-waits-zh": true, "tree-pop": true, "embed-tree": true, "phone-tree": true, "move-done": true}
	for _, p := range pictures() {
		if !keep[p.name] {
			continue
		}
		shapes, _, _ := p.draw()
		golden.Holds(t, filepath.Join("testdata", p.name+".txt"), draw.Lines(shapes))
	}
}

func firstDiff(got, want string) string {
	g, w := strings.Split(got, "\n"), strings.Split(want, "\n")
	for i := range g {
		if i >= len(w) || g[i] != w[i] {
			other := "(end)"
			if i < len(w) {
				other = w[i]
			}
			return "got  " + g[i] + "\nwant " + other
		}
	}
	return "the golden has more lines"
}

func TestSameStateGivesTheSameShapes(t *testing.T) {
	a, b := pictures(), pictures()
	for i := range a {
		x, _, _ := a[i].draw()
		y, _, _ := b[i].draw()
		if draw.Lines(x) != draw.Lines(y) {
			t.Errorf("%s: two builds of one state differ\n%s", a[i].name, firstDiff(draw.Lines(x), draw.Lines(y)))
		}
	}
}

// Nothing is clipped: every text of every picture stays inside its stage.
func TestNoTextLeavesTheStage(t *testing.T) {
	for _, p := range pictures() {
		for _, lang := range []string{"en", "zh"} {
			p.lang = lang
			shapes, w, h := p.draw()
			for _, s := range shapes {
				if s.Kind != draw.Words {
					continue
				}
				x0, y0, x1, y1 := s.Bounds()
				if x0 < -12 || y0 < -2 || x1 > w+12 || y1 > h+2 {
					t.Errorf("%s %s: %v covers %.0f,%.0f to %.0f,%.0f, want inside %.0fx%.0f", p.name, lang, s, x0, y0, x1, y1, w, h)
				}
				for _, r := range s.Runs {
					if strings.HasPrefix(r.Text, "stage.") || strings.HasPrefix(r.Text, "zone.") || strings.Contains(r.Text, "{") {
						t.Errorf("%s %s: %q is a message that was not found or not filled", p.name, lang, r.Text)
					}
				}
				if s.Size < 11.9 {
					t.Errorf("%s %s: %v is smaller than 12 px", p.name, lang, s)
				}
			}
		}
	}
}

// steps plays a script and gives what Moves needs for each of its steps.
func eachStep(p *script, do func(i int, events []trace.Event)) {
	from := uint64(1)
	for i := 1; i < len(p.steps); i++ {
		var events []trace.Event
		for _, e := range p.rec.Since(from) {
			if e.Seq <= p.steps[i].Seq {
				events = append(events, e)
			}
		}
		from = p.steps[i].Seq + 1
		do(i, events)
	}
}

func TestMovesEndInTheNextPictureAndStayWithinAStep(t *testing.T) {
	for name, p := range map[string]*script{"s02": s02done(), "s07": s07(), "s14": s14(), "s04": s04(), "crowd": crowd(20, 3, 5), "relist": relist("ordered"), "array": arrayFix(), "pop": arrayPop(9)} {
		for _, v := range []scene.View{{}, {Plan: pipeline.All}, {Plan: pipeline.Heap}, {Plan: pipeline.Tree}, {Plan: pipeline.Tree, Layout: scene.Embed}, {Plan: pipeline.Store}, {Plan: pipeline.FIFO},
			{Layout: scene.Embed}, {Layout: scene.Phone}, {Layout: scene.Live}} {
			eachStep(p, func(i int, events []trace.Event) {
				v := v
				v.Prev = p.steps[i-1]
				moves := scene.Trips(p.steps[i-1], p.steps[i], events, v)
				if total := diagram.Total(moves); total > diagram.MaxStepMs+.001 {
					t.Errorf("%s step %d %+v: moves take %.0f ms, want at most %.0f", name, i, v, total, diagram.MaxStepMs)
				}
				after := scene.Build(p.steps[i], v)
				if got, want := draw.Lines(diagram.At(after, moves, diagram.MaxStepMs)), draw.Lines(after); got != want {
					t.Errorf("%s step %d: At the end differs from Build\n%s", name, i, firstDiff(got, want))
				}
				near := diagram.At(after, moves, diagram.Total(moves)-.01)
				for _, s := range after {
					isInPlace := func(n draw.Shape) bool { return n.Key == s.Key && math.Hypot(n.X-s.X, n.Y-s.Y) <= 2 }
					if diagram.IsBody(&s) && !slices.ContainsFunc(near, isInPlace) {
						t.Errorf("%s step %d, layout %d, plan %q: just before the end, %v is not in its place", name, i, v.Layout, v.Plan, s)
					}
				}
			})
		}
	}
}

// Stills and reduced motion mark the way of the key in its colour.
func TestTrailsShowWhereTheKeyCameFrom(t *testing.T) {
	p := s02()
	v := scene.View{Prev: p.steps[1]}
	moves := scene.Trips(p.steps[1], p.steps[2], p.rec.Since(p.steps[1].Seq + 1)[:p.steps[2].Seq-p.steps[1].Seq], v)
	token := shapeOf(scene.Build(p.steps[2], v), "key:a")
	start := firstTrip(t, moves, 1).Path[0]
	isWay := func(s draw.Shape) bool { return s.Kind == draw.Path && s.Stroke == token.Fill && s.Segs[0] == start }
	if !slices.ContainsFunc(scene.Still(p.steps[2], v), isWay) {
		t.Errorf("the still marks no way from %v", start)
	}
}

// firstTrip checks how many moves join two parts, and returns the first.
func firstTrip(t *testing.T, moves []diagram.Move, want int) diagram.Move {
	t.Helper()
	trips := slices.DeleteFunc(slices.Clone(moves), func(m diagram.Move) bool { return m.From == "" })
	if len(trips) != want {
		t.Fatalf("%d trips, want %d", len(trips), want)
	}
	return trips[0]
}

// A merged Add ends at the gate. The waiting key stays in its place and counts it.
func TestAMergedAddRaisesTheCount(t *testing.T) {
	p := s02()
	eachStep(p, func(i int, events []trace.Event) {
		if i != 4 {
			return
		}
		v := scene.View{Prev: p.steps[3]}
		shapes, moves := scene.Build(p.steps[4], v), scene.Trips(p.steps[3], p.steps[4], events, v)
		trip := firstTrip(t, moves, 20) // a request and a pulse for each
		during := diagram.At(shapes, moves, trip.StartMs+trip.DurMs/2)
		if was, is := shapeOf(during, "key:a"), shapeOf(shapes, "key:a"); trip.To != "gate" || was.X != is.X || was.Y != is.Y {
			t.Errorf("the Add goes to %q, and the key from %v to %v", trip.To, was, is)
		}
		if strings.Contains(draw.Lines(during), "×") || !strings.Contains(draw.Lines(shapes), "×11") {
			t.Error("the count does not rise to 11 as the Adds arrive")
		}
	})
}

// Density: 12 tokens, 60 chips, squares above, and "+n" is exact: every key is somewhere.
func TestEveryQueuedKeyHasAPlace(t *testing.T) {
	for _, n := range []int{1, 3, 4, 12, 24, 60} {
		p := crowd(n, 1, 0)
		got := map[string]bool{}
		for _, s := range scene.Build(p.s, scene.View{Layout: scene.Live}) {
			if strings.HasPrefix(s.ID, "key:") {
				got[s.ID] = true
			}
		}
		if len(got) != n+1 {
			t.Errorf("%d keys in the line and one in work: %d tokens, want %d", n, len(got), n+1)
		}
	}
}

func shapeOf(shapes []draw.Shape, id string) draw.Shape {
	return shapes[slices.IndexFunc(shapes, func(s draw.Shape) bool { return s.ID == id })]
}

// The arrow back into the queue would answer a lesson's question.
func TestTheDoneArrowIsDrawnOnceAKeyTookIt(t *testing.T) {
	for p, want := range map[*script]bool{s02(): false, s02done(): true} {
		if got := slices.Contains(diagramLabels(p.s, scene.View{}), "Done"); got != want {
			t.Errorf("the arrow is drawn: %v, want %v", got, want)
		}
	}
}

func TestHitPrefersTheTokenToItsZone(t *testing.T) {
	shapes := scene.Build(s02().s, scene.View{Text: text.For("en").Text})
	for _, id := range []string{"key:a", "key:b", "zone:queue", "zone:dirty", "zone:processing", "base:W1"} {
		s := shapeOf(shapes, id)
		if got := draw.Hit(shapes, s.X+3, s.Y+s.H-3); got != id {
			t.Errorf("a corner of %s hits %q", id, got)
		}
	}
}

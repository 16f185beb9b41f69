package loadgraph

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/informerscope/informerscope/core/load"
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/layout"
)

func TestEverythingFitsAtEverySize(t *testing.T) {
	large := load.Defaults()
	large.Objects, large.Workers, large.Work = 120_000, load.MaxWorkers, 3*time.Second
	large.ChangeAt, large.Duration = time.Second, 10*time.Second
	limited := large
	limited.Handler = load.LimitedAdd
	results := []*load.Result{load.Simulate(large), load.Simulate(limited)}
	for seed := range int64(16) {
		results = append(results, randomRun(seed))
	}
	sizes := [][2]float64{{1400, Height(1400)}, {900, 300}, {720, 260}, {445, 300}, {420, 260}, {620, 200}, {305, 200}, {340, Height(340)}}
	for i, result := range results {
		g := New(result)
		for range 20 + 3*i {
			play(g, 5)
		}
		for _, size := range sizes {
			for _, lang := range []string{"en", "zh"} {
				v := view(size[0], size[1], lang)
				v.X, v.Y, v.Sparse = 50, 20, i%3 == 2
				f, name := frameOf(g, v), fmt.Sprint("run ", i, size, lang)
				checkBoxes(t, name, f, g.painter)
				checkLabels(t, name, f, g.painter)
			}
		}
	}
}

// inked returns the area that a shape covers in our own font.
func inked(s *draw.Shape) rect {
	if s.Kind != draw.Words {
		return diagram.Bounds(s).Inset(layout.Even(1, 1))
	}
	w := draw.Width(s.Runs, s.Size)
	return rect{X: s.X - w*float64(s.Anchor)/2, Y: s.Y - 0.7*s.Size, W: w, H: 0.7 * s.Size}
}

func checkBoxes(t *testing.T, name string, f diagram.Frame, p *painter) {
	boxes := map[string]rect{"queue": p.lane, "heap": p.heap, "worker": p.processing, "cache": p.informer, "flag": p.flagRow}
	for i := range f.Shapes {
		s := &f.Shapes[i]
		box, ok := boxes[s.ID]
		if !ok {
			box = p.key.area
		}
		if both := box.Union(inked(s)); both.W+both.H > box.W+box.H+0.01 {
			t.Fatalf("%s: %s %s at %v leaves %v", name, s.ID, wordsOf(*s), inked(s), box)
		}
	}
}

func checkLabels(t *testing.T, name string, f diagram.Frame, p *painter) {
	words, n := wordsOf(f.Shapes...), p.counts
	needed := []string{" " + load.Count(n.queued), " " + load.Count(n.delayed) + "|", " " + load.Count(n.busy), "= " + load.Count(p.key.scale)}
	if n.stage != unmarked {
		needed = append(needed, load.Span(p.view.Text, n.wait))
	}
	for _, want := range needed {
		if !strings.Contains(words, want) || strings.Contains(words, "loadgraph.") {
			t.Errorf("%s: %q or a message is missing from %s", name, want, words)
		}
	}
	var labels []rect
	for i := range f.Shapes {
		if s := &f.Shapes[i]; s.Kind == draw.Words {
			if s.Size < 13 || slices.ContainsFunc(labels, inked(s).Overlaps) {
				t.Errorf("%s: %s is too small, or overlaps another label", name, wordsOf(*s))
			}
			labels = append(labels, inked(s))
		}
	}
	for i := range f.Shapes {
		s := &f.Shapes[i]
		isBackground := s.ID == "scenery" || s.ID == "flag" || strings.HasPrefix(s.ID, "zone:") && s.ID != diagram.GateID
		if s.Kind != draw.Words && !isBackground && slices.ContainsFunc(labels, inked(s).Overlaps) {
			t.Errorf("%s: %s at %v covers a label", name, s.ID, inked(s))
		}
	}
}

func TestTwoRunsShareTheirScale(t *testing.T) {
	few := load.Defaults()
	few.Objects = 30
	left, right := view(445, 300, "en"), view(445, 300, "en")
	right.X, right.Prefix = 455, "fix-"
	f := Frame([]*Graph{New(load.Simulate(load.Defaults())), New(load.Simulate(few))}, []View{left, right})
	if words := wordsOf(f.Shapes...); strings.Count(words, "1 dot = 3 keys") != 2 || len(withID(f, "fix-queue")) != 10 {
		t.Errorf("the second queue has %d dots, and the labels are %s", len(withID(f, "fix-queue")), words)
	}
}

func TestFastRoundsDoNotFlashColours(t *testing.T) {
	s := load.Defaults()
	s.Poll, s.Duration = time.Minute, 20*time.Minute
	g := New(load.Simulate(s))
	for _, speed := range []time.Duration{1000, 10} {
		play(g, speed)
		isColoured := slices.ContainsFunc(withID(frameOf(g, desktop), "queue"), func(s draw.Shape) bool { return s.Fill.IsToken() })
		if isColoured != (speed == 10) {
			t.Errorf("at speed %d, the queue has colours: %v", speed, isColoured)
		}
	}
}

package router_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram/flow"
	"github.com/informerscope/informerscope/internal/diagram/pipeline"
	"github.com/informerscope/informerscope/internal/screen/router"
	"github.com/informerscope/informerscope/internal/screen/stage"
	"github.com/informerscope/informerscope/internal/testing/stages"
	"github.com/informerscope/informerscope/scenarios"
)

func shapesWith(p *router.Router, prefix string) (found []draw.Shape) {
	pic, _ := p.Canvas.Picture()
	for _, s := range pic.Shapes {
		if strings.HasPrefix(s.ID, prefix) && (s.Kind == draw.Rect || strings.HasPrefix(s.ID, "open:")) && s.Piece == draw.Whole {
			found = append(found, s)
		}
	}
	return found
}

func TestBoxesStayStillThroughALesson(t *testing.T) {
	w := stages.Windows[0]
	samePlace := func(a, b draw.Shape) bool { return [4]float64{a.X, a.Y, a.W, a.H} == [4]float64{b.X, b.Y, b.W, b.H} }
	for _, l := range scenarios.List() {
		if l.Program() != nil {
			continue
		}
		p := opened("#s="+l.ID, router.Resized{W: w.W, H: w.H, BoxW: w.StageW, BoxH: w.StageH})
		firstOf := map[string][]draw.Shape{} // by view
		for n := range p.Head().Line.Last() + 1 {
			p.Update(noon, stage.Seek{N: n})
			view := l.Items[n].View
			if firstOf[view] == nil {
				firstOf[view] = shapesWith(p, "zone:")
			}
			first := firstOf[view]
			if len(first) == 0 || !slices.EqualFunc(first, shapesWith(p, "zone:"), samePlace) {
				t.Errorf("%s: the boxes move at step %d", l.ID, n)
			}
		}
	}
}

func TestASmallEmbedDrawsEveryItemOfTheSubject(t *testing.T) {
	for _, c := range []struct {
		link, prefix string
		want         int
	}{
		{"s=two-fifos&step=5&engine=classic", "delta:", 4},
		{"s=two-fifos&step=5&engine=atomic", "delta:", 4},
		{"s=two-fifos&step=5&compare=all", "delta:", 16},
		{"s=slow-handler&step=3", "run:", 2},
		{"s=slow-handler&step=3", "pop:slow", 1},
		{"s=slow-handler&step=3", "slot:slow:", 4},
		{"s=slow-handler&step=3&view=fifo", "note:slow:", 6}, // one running, five pending
	} {
		p := opened("#embed&"+c.link, router.Resized{W: 640, H: 360, BoxW: 632, BoxH: 240})
		if got := len(shapesWith(p, c.prefix)); got != c.want {
			t.Errorf("%s draws %d items, want %d", c.link, got, c.want)
		}
	}
}

func TestASmallEmbedDrawsTheHeapAsATree(t *testing.T) {
	for _, lang := range scenarios.Languages {
		p := opened("#embed&s=inside-the-heap&predict=0&lang="+lang, router.Resized{W: 640, H: 360, BoxW: 632, BoxH: 240})
		for n := range p.Head().Line.Last() + 1 {
			p.Update(noon, stage.Seek{N: n})
			if got, want := len(shapesWith(p, "slot:")), len(p.Shown().Heap); got != want {
				t.Errorf("%s, step %d: the array has %d entries, want %d", lang, n, got, want)
			}
		}
		if got := len(shapesWith(p, "key:")); got != 5 {
			t.Errorf("%s: the last step is about the queue, and draws %d of its 5 keys", lang, got)
		}
	}
}

func TestASmallEmbedKeepsWhatTheStepIsAbout(t *testing.T) {
	for link, want := range map[string]string{
		"s=retry-keeps-priority&step=kept": "priority −100",
		"s=first-light&step=moved":         "entry deleted",
	} {
		p := opened("#embed&"+link, router.Resized{W: 640, H: 360, BoxW: 632, BoxH: 240})
		pic, _ := p.Canvas.Picture()
		inCard := func(s draw.Shape) bool {
			isFooter := strings.HasPrefix(labelOf(s), "this step")
			return !isFooter && !strings.HasPrefix(labelOf(s), "queue") && strings.Contains(labelOf(s), want)
		}
		if !slices.ContainsFunc(pic.Shapes, inCard) {
			t.Errorf("%s does not say %q: %s", link, want, wordsIn(pic))
		}
	}
}

func TestTheAPIServerNamesEtcdAndTheWatchCache(t *testing.T) {
	for _, w := range stages.Windows {
		pic, _ := opened("#s=watch-cache&step=1"+w.Link, router.Resized{W: w.W, H: w.H, BoxW: w.StageW, BoxH: w.StageH}).Canvas.Picture()
		if got := wordsIn(pic); !strings.Contains(got, "etcd") || !strings.Contains(got, "watch cache") {
			t.Errorf("%v×%v: the diagram says %q", w.W, w.H, got)
		}
	}
}

func TestLinksInTheDiagramOpenBoxesAndLists(t *testing.T) {
	window := router.Resized{W: 1366, H: 768, BoxW: 840, BoxH: 476}
	click := func(p *router.Router, prefix string) {
		pic, _ := p.Canvas.Picture()
		x0, y0, x1, y1 := shapesWith(p, prefix)[0].Bounds()
		p.Update(noon, stage.Click{Hit: draw.Hit(pic.Shapes, (x0+x1)/2, (y0+y1)/2)})
	}
	p := opened("#s=pipeline-under-load&step=5", window)
	for _, want := range []int{0, 1} { // close the Informer, and open it again
		click(p, pipeline.PlanPrefix)
		if got := len(shapesWith(p, "zone:store")); got != want {
			t.Errorf("the plan %s has %d Indexers, want %d", p.Plan(), got, want)
		}
	}
	p = opened("#s=everyone-waits&step=5", window)
	click(p, flow.MorePrefix+"queue")
	if p.Hash.Zone != "queue" {
		t.Errorf("the count of hidden keys opens %q, want the queue", p.Hash.Zone)
	}
}

// BenchmarkFirstPicture opens a lesson, which lays out all its steps.
func BenchmarkFirstPicture(b *testing.B) {
	for _, id := range []string{"dirty-and-processing", "gone-relist", "pipeline-under-load"} {
		b.Run(id, func(b *testing.B) {
			for b.Loop() {
				opened("#s="+id, router.Resized{W: 1366, H: 768, BoxW: 842, BoxH: 478}).Canvas.Picture()
			}
		})
	}
}

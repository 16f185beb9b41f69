package router_test

import (
	"math"
	"slices"
	"testing"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/loop"
	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/router"
	"github.com/informerscope/informerscope/internal/screen/stage"
	"github.com/informerscope/informerscope/internal/ui/effect"
)

// openingOf returns the animation of a box that a message opens, or nil.
func openingOf(p *router.Router, m screen.Msg) *effect.Move {
	defer p.Update(noon, stage.Arrived{})
	for _, e := range p.Update(noon, m) {
		if move, ok := e.(effect.Move); ok && move.What == "open" {
			return &move
		}
	}
	return nil
}

func TestABoxOpensWhenALessonLooksInsideIt(t *testing.T) {
	p := opened("#s=status-loop", router.Started{})
	for _, c := range []struct {
		link string
		box  draw.Ink // None if no box opens
	}{
		{"#s=three-adds-one-job", draw.Dirty},
		{"#s=dirty-and-processing", draw.None}, // the queue is open already
		{"#s=gone-relist", draw.OK},
		{"#s=one-hot-key&step=2", draw.None},
		{"#s=gone-relist&motion=none", draw.None},
	} {
		move := openingOf(p, screen.Opened{Hash: c.link})
		if (move == nil) != (c.box == draw.None) {
			t.Fatalf("%s: the animation is %v", c.link, move)
		} else if move == nil {
			continue
		}
		last := move.Frame(move.Ms)
		final := last[slices.IndexFunc(last, func(s draw.Shape) bool { return s.Stroke == c.box && s.Part == diagram.BoxMark })]
		width := func(ms float64) float64 {
			shapes := move.Frame(ms)
			return shapes[slices.IndexFunc(shapes, func(s draw.Shape) bool { return s.Stroke == c.box && s.StrokeWidth > 2 })].W
		}
		if !slices.ContainsFunc(move.Frame(0), func(s draw.Shape) bool { return labelOf(s) == "Reconcile" }) || width(0) > move.W/2 || math.Abs(width(move.Ms-1)-final.W) > 1 {
			t.Errorf("%s: the box grows from %v to %v px of %v", c.link, width(0), width(move.Ms-1), move.W)
		}
	}

	p = opened("#s=control-loop&step=4", router.Started{})
	if openingOf(p, stage.Click{Hit: loop.Hit{Kind: "open", Component: p.Loop.Panel().Diagram.Roster.Controllers[0]}.ID()}) == nil {
		t.Error("a click on the queue does not open it in view")
	}
	if openingOf(p, router.Escape{}) != nil || p.Plan() != loop.Plan {
		t.Error("Esc does not return to the control loop at once")
	}
}

func TestAnOpeningFollowsItsStageAndShowsEachBoxOnce(t *testing.T) {
	p := opened("#s=resync-is-not-relist", router.Resized{W: 1366, H: 768, BoxW: 826, BoxH: 484}, router.Started{}, screen.Opened{Hash: "#s=pipeline-under-load"})
	var move effect.Move
	for _, e := range p.Update(noon, router.Resized{W: 1366, H: 768, BoxW: 842, BoxH: 484}) {
		if m, ok := e.(effect.Move); ok {
			move = m
		}
	}
	if pic, _ := p.Canvas.Picture(); move.What != "open" || move.W != pic.W {
		t.Fatalf("the move %q is %v wide, and the diagram after it %v", move.What, move.W, pic.W)
	}
	const overviewMs, openingMs = 900, 900
	queues := 0
	for _, s := range move.Frame(overviewMs + openingMs/4) {
		if labelOf(s) == "Workqueue" {
			queues++
		}
	}
	if queues != 1 {
		t.Errorf("%d boxes are called Workqueue", queues)
	}
}

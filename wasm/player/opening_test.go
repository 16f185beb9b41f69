package player

import (
	"math"
	"slices"
	"testing"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram/loop"
	"github.com/informerscope/informerscope/internal/diagram/pipeline"
)

// openingOf returns the animation of a box that a message opens, or nil.
func openingOf(p *Player, m Msg) *Move {
	defer p.Update(noon, Arrived{})
	for _, e := range p.Update(noon, m) {
		if move, ok := e.(Move); ok && move.What == "open" {
			return &move
		}
	}
	return nil
}

func TestABoxOpensWhenALessonLooksInsideIt(t *testing.T) {
	p := opened("#s=status-loop", Started{})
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
		move := openingOf(p, Opened{Hash: c.link})
		if (move == nil) != (c.box == draw.None) {
			t.Fatalf("%s: the animation is %v", c.link, move)
		} else if move == nil {
			continue
		}
		last := move.Frame(move.Ms)
		final := last[slices.IndexFunc(last, func(s draw.Shape) bool { return s.Stroke == c.box && s.Part == pipeline.BoxMark })]
		width := func(ms float64) float64 {
			shapes := move.Frame(ms)
			return shapes[slices.IndexFunc(shapes, func(s draw.Shape) bool { return s.Stroke == c.box && s.StrokeWidth > 2 })].W
		}
		if !slices.ContainsFunc(move.Frame(0), func(s draw.Shape) bool { return labelOf(s) == "Reconcile" }) || width(0) > move.W/2 || math.Abs(width(move.Ms-1)-final.W) > 1 {
			t.Errorf("%s: the box grows from %v to %v px of %v", c.link, width(0), width(move.Ms-1), move.W)
		}
	}

	p = opened("#s=control-loop&step=4", Started{})
	if openingOf(p, Click{Hit: loop.Hit{Kind: "open", Component: p.Loop().Diagram.Roster.Controllers[0]}.ID()}) == nil {
		t.Error("a click on the queue does not open it in view")
	}
	if openingOf(p, Escape{}) != nil || p.Plan() != loop.Plan {
		t.Error("Esc does not return to the control loop at once")
	}
}

func TestAnOpeningFollowsItsStageAndShowsEachBoxOnce(t *testing.T) {
	p := opened("#s=resync-is-not-relist", Resized{W: 1366, H: 768, BoxW: 826, BoxH: 484}, Started{}, Opened{Hash: "#s=pipeline-under-load"})
	var move Move
	for _, e := range p.Update(noon, Resized{W: 1366, H: 768, BoxW: 842, BoxH: 484}) {
		if m, ok := e.(Move); ok {
			move = m
		}
	}
	if pic, _ := p.Picture(); move.What != "open" || move.W != pic.W {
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

package router_test

import (
	"slices"
	"testing"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram/pipeline"
	"github.com/informerscope/informerscope/internal/screen/router"
)

var desktop = router.Resized{W: 1366, H: 768, BoxW: 840, BoxH: 476}

func shapesOf(p *router.Router, id string) []draw.Shape {
	pic, _ := p.Canvas.Picture()
	return slices.DeleteFunc(slices.Clone(pic.Shapes), func(s draw.Shape) bool { return s.ID != id })
}

func TestTheResyncClockShowsTheWaitForTheNextCheck(t *testing.T) {
	p := opened("#s=resync-periods&step=2&predict=0", desktop)
	var ticks []draw.Shape
	var due, resync float64
	for _, s := range shapesOf(p, "clock:B") {
		switch {
		case s.Kind == draw.Words:
			ticks = append(ticks, s)
		case s.Kind == draw.Circle && s.Fill == draw.Wait:
			resync = s.X
		case s.Kind == draw.Circle:
			due = s.X
		}
	}
	at := func(label string) float64 {
		return ticks[slices.IndexFunc(ticks, func(s draw.Shape) bool { return labelOf(s) == label })].X
	}
	near := func(a, b float64) bool { return a-b < 1 && b-a < 1 }
	if !near(resync, at("30 s")) || !near(due, (at("20 s")+at("30 s"))/2) {
		t.Errorf("B is due at x=%v and resynced at x=%v, but 20 s and 30 s are at %v and %v", due, resync, at("20 s"), at("30 s"))
	}
	if len(shapesOf(p, "clock:C")) > 0 {
		t.Error("C has no resync, but has a clock")
	}
}

func TestTheRulerShowsWhyAWatchIsGone(t *testing.T) {
	for link, wantGone := range map[string]bool{"#s=gone-relist&step=4": true, "#s=gone-relist&step=9": false, "#s=bookmark&step=4": false} {
		p := opened(link, desktop)
		pointer, hatch := shapesOf(p, pipeline.PointerID), shapesOf(p, pipeline.CompactedID)
		if len(pointer) != 1 || len(hatch) != 1 {
			t.Fatalf("%s has %d pointers and %d hatched stretches", link, len(pointer), len(hatch))
		}
		left, _, right, _ := pointer[0].Bounds()
		if gone := (left+right)/2 < hatch[0].X+hatch[0].W; gone != wantGone {
			t.Errorf("%s: the Reflector is in the compacted history: %t, want %t", link, gone, wantGone)
		}
	}
	if len(shapesOf(opened("#s=first-light&step=3", desktop), pipeline.PointerID)) > 0 {
		t.Error("a lesson that is not about versions has the ruler")
	}
}

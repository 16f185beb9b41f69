package router_test

import (
	"fmt"
	"math"
	"slices"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/loop"
	"github.com/informerscope/informerscope/internal/diagram/pipeline"
	"github.com/informerscope/informerscope/internal/diagram/scene"
	"github.com/informerscope/informerscope/internal/screen/router"
	"github.com/informerscope/informerscope/internal/screen/stage"
	"github.com/informerscope/informerscope/internal/story/stepview"
	"github.com/informerscope/informerscope/scenarios"
)

// tokenLooks returns the colour and the tag of each key that has a tagged token. In the loop, its box names its kind.
func tokenLooks(shapes []draw.Shape) map[string]string {
	looks := map[string]string{}
	for i := 1; i < len(shapes); i++ {
		body, tag := shapes[i-1], shapes[i]
		if diagram.IsBody(&body) && body.Fill.IsToken() && tag.Kind == draw.Words && tag.Key == body.Key {
			looks[body.Key] = fmt.Sprint(body.Fill, " ", strings.TrimPrefix(labelOf(tag), "Pod/"))
		}
	}
	return looks
}

const namesake = `id: namesake
title: A child that is named like its owner

kind Widget spec.replicas:int
object Widget web spec.replicas=1

controller widget {
  For Widget
  Owns Pod
  Reconcile {
    w = Get Widget
    try Create Pod name=name owner=w
  }
}

start
run write
run handled
`

func TestAnOpenPipelineHasTheTokensOfItsLoop(t *testing.T) {
	own, err := scenarios.Parse("namesake.iq", namesake)
	if err != nil {
		t.Fatal(err)
	}
	for _, l := range []*scenarios.Lesson{own, scenarios.Find("owns")} {
		h, err := stage.NewLesson(l, "", 0)
		if err != nil {
			t.Fatal(err)
		}
		compared := map[string]bool{}
		for n := range h.Line.Last() + 1 {
			v := scene.View{Plan: pipeline.All}
			outside := tokenLooks(stepview.At(h.Line, n, v, "en").Draw().Shapes)
			pods := h.Line.Open(n, loop.Selection{Informer: "Pod"})
			if pods == h.Line {
				continue
			}
			for key, look := range tokenLooks(stepview.At(pods, n, v, "en").Draw().Still()) {
				compared[look] = true
				if want, drawn := outside[key]; drawn && look != want {
					t.Errorf("%s, step %d: %s is %s inside and %s in the loop", l.ID, n, key, look, want)
				}
			}
		}
		if keys := h.Line.Loop(0, 0).Legend().Keys(); slices.Contains(keys, "Pod/web") != (l == own) {
			t.Errorf("%s has the tokens %q", l.ID, keys)
		}
		if len(compared) < 2 {
			t.Errorf("%s: the Pods and their owner's key look alike: %v", l.ID, compared)
		}
	}
}

func TestABoxOpensFromItsPlaceAndKeepsItsTokens(t *testing.T) {
	for _, size := range []router.Resized{laptopWindow, phoneWindow} {
		p := animated("#s=owns&predict=0&step=4", size)
		outside := p.Loop.Panel().Diagram.Around(loop.Selection{Informer: "Pod"})
		move := openingOf(p, stage.Click{Hit: loop.Hit{Kind: "open", Component: p.Loop.Panel().Diagram.Roster.Informers[1]}.ID()})
		if !slices.Contains(p.Canvas.Zones(), "store") {
			t.Errorf("at %v px, the open Informer has only %q", size.W, p.Canvas.Zones())
		}
		box, k := outside.Boxes[diagram.Informer], move.W/outside.W
		isInformer := func(s draw.Shape) bool {
			return s.Stroke == draw.OK && s.StrokeWidth > 2 && math.Hypot(s.X-k*box.X, s.Y-k*box.Y)+math.Abs(s.W-k*box.W) < 3
		}
		if !slices.ContainsFunc(move.Frame(0), isInformer) {
			t.Errorf("at %v px, the Informer does not start at %v", size.W, box)
		}
		for ms := 0.0; ms <= move.Ms; ms += 50 {
			opaque := 0
			for _, s := range move.Frame(ms) {
				if diagram.IsBody(&s) && s.Key == "web-0" && s.Alpha == 0 {
					opaque++
				}
			}
			if opaque < 2 {
				t.Fatalf("at %v px and %v ms, %d tokens show web-0, want the API server's and the cache's", size.W, ms, opaque)
			}
		}
	}
}

func TestAHotLoopMovesWhileItsQueueIsOpen(t *testing.T) {
	most := 0
	for p := animated("#s=status-loop&predict=0&view=workqueue", laptopWindow); !p.Head().Last(); {
		before := p.Head().Now.Recorder()
		frames := len(framesOf(p, stage.Proceed{}))
		reconciles := 0
		for _, e := range p.Head().Events() {
			if e.Op == trace.QueueGet && before == p.Head().Now.Recorder() {
				reconciles++
			}
		}
		if reconciles > 0 && frames < 10*min(reconciles, 5) {
			t.Errorf("step %d shows %d reconciles in %d frames", p.Head().Step, reconciles, frames)
		}
		most = max(most, reconciles)
	}
	if most < 2 {
		t.Error("no step has several reconciles")
	}
}

package live

import (
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram/running"
	"github.com/informerscope/informerscope/internal/ui/effect"
)

// settleTime is enough for a few events to pass through the graph.
const settleTime = running.Lag + 5*time.Second

func TestTheGraphMovesOnlyAfterAnEvent(t *testing.T) {
	s := (&session{objects: replicas("web", 3)}).connect(t, Link{})
	idle := s.GraphKey()
	s.elapse(time.Minute)
	if s.NeedsFrames() || s.GraphKey() != idle {
		t.Error("a quiet cluster needs frames")
	}
	s.event("DELETED", s.objects[0])
	s.elapse(tickMoving)
	if cached := s.graph.Counts().Cached; !s.NeedsFrames() || cached != 3 {
		t.Errorf("in transit: NeedsFrames is %t, and %d objects are drawn", s.NeedsFrames(), cached)
	}
	s.elapse(settleTime)
	if cached := s.graph.Counts().Cached; s.NeedsFrames() || cached != 2 {
		t.Errorf("afterwards: NeedsFrames is %t, and %d objects are drawn", s.NeedsFrames(), cached)
	}
}

func TestReducedMotionShowsThePresentWithoutFrames(t *testing.T) {
	s := (&session{}).connect(t, Link{})
	s.env.Still = func() bool { return true }
	s.event("ADDED", object{name: "a"})
	s.elapse(tickMoving)
	if got := s.tooltip("shop/a"); s.NeedsFrames() || !strings.Contains(got, "held by W") {
		t.Errorf("NeedsFrames is %t, and the tooltip is %q", s.NeedsFrames(), got)
	}
}

func TestAColourComesFromTheOwnerAndNotTheName(t *testing.T) {
	s := (&session{objects: []object{{name: "web-0", owner: "ReplicaSet/old"}}}).connect(t, Link{})
	s.event("ADDED", object{name: "web-1", owner: "ReplicaSet/new"})
	s.event("ADDED", object{name: "adopted", owner: "ReplicaSet/old"})
	s.elapse(time.Second)
	ink := s.Legend().Ink
	if ink("shop/web-0") != ink("shop/adopted") || ink("shop/web-0") == ink("shop/web-1") {
		t.Errorf("the colours are %v, %v and %v", ink("shop/web-0"), ink("shop/adopted"), ink("shop/web-1"))
	}
}

func TestATooltipFollowsAFailingKeyAsItIsDrawn(t *testing.T) {
	s := (&session{objects: []object{{name: "a"}}}).connect(t, Link{})
	s.send(Knob{"failure", 1})
	s.event("MODIFIED", s.objects[0], "spec.a=1")
	s.elapse(time.Second)
	if got := s.tooltip("shop/a"); len(s.State().Heap) != 1 || got != "shop/a · in the cache" {
		t.Errorf("%d keys are delayed, and the tooltip is %q", len(s.State().Heap), got)
	}
	s.elapse(running.Lag)
	if got := s.tooltip("shop/a"); !strings.HasSuffix(got, "in the delay heap · 1 simulated retry") {
		t.Errorf("after the lag, the tooltip is %q", got)
	}
}

func TestAPausedGraphShowsItsStep(t *testing.T) {
	s := (&session{objects: replicas("web", 3)}).connect(t, Link{})
	before := s.Step()
	s.event("ADDED", object{name: "a"})
	s.elapse(tickMoving)
	s.send(Toggle{})
	paused := slices.Clone(s.Frame(usualW, usualH).Shapes)
	s.event("ADDED", object{name: "b"})
	s.elapse(time.Second)
	if s.NeedsFrames() || !reflect.DeepEqual(paused, s.Frame(usualW, usualH).Shapes) {
		t.Error("the paused graph changes")
	}
	cached := []int{s.shownGraph().Counts().Cached}
	for _, m := range []Msg{Seek{before}, Resume{}} {
		s.send(m)
		s.elapse(settleTime)
		cached = append(cached, s.shownGraph().Counts().Cached)
	}
	if want := []int{4, 3, 5}; !slices.Equal(cached, want) {
		t.Errorf("paused, stepped back and resumed, the cache has %v objects, want %v", cached, want)
	}
}

func TestTheWatchIsCutWhileTheServerOrTheClusterIsUnreachable(t *testing.T) {
	const stale = `,"feeds":[{"resource":"pods","state":"stale","trouble":"UpstreamUnreachable"}]`
	s := (&session{}).connect(t, Link{})
	healthy := s.GraphKey()
	for _, response := range []effect.Got{{Reason: "refused"}, {Code: 200, Body: []byte(serverInfo + stale + "}")}} {
		response.Run, response.What = s.life, "info"
		s.send(response)
		if !s.graphView(usualW, usualH).Cut || s.GraphKey() == healthy {
			t.Errorf("code %d: the watch is not drawn as cut", response.Code)
		}
		if got := s.TransportFor("all").Position; got != s.t("live.notUpdating") {
			t.Errorf("code %d: the footer says %q", response.Code, got)
		}
		if response.Code == 0 {
			s.send(effect.Rang{Name: RetryTimer})
		} else {
			s.event("ADDED", object{name: "a"}) // before the next poll
		}
		if s.graphView(usualW, usualH).Cut {
			t.Errorf("code %d: the watch stays cut", response.Code)
		}
	}
}

func TestGraphSize(t *testing.T) {
	for _, c := range []struct{ stageW, stageH, unit, w, h float64 }{
		{0, 0, 1, usualW, usualH},
		{632, 240, 1, 624, 232},
		{382, 560, 1, 374, 552},
		{1264, 512, 2, 624, 248},
		{2652, 1200, 1, 1318, 592},
		{304, 200, 1, 600, 392},
	} {
		if w, h := GraphSize(c.stageW, c.stageH, c.unit); w != c.w || h != c.h {
			t.Errorf("%v: got %v × %v", c, w, h)
		}
	}
}

func TestLiveIsStaleUntilARestoredClusterIsListed(t *testing.T) {
	s := (&session{objects: replicas("web", 3)}).connect(t, Link{})
	isCut := func() bool {
		return strings.Contains(draw.Lines(s.Frame(usualW, usualH).Shapes), s.t("running.watch.cut"))
	}
	s.holdsList = true
	s.push(`{"type":"ERROR","object":{"kind":"Status","code":410,"reason":"Expired"}}`)
	s.elapse(4 * time.Second)
	s.wantHeadline("is listing again")
	if !isCut() {
		t.Error("the graph looks healthy before the list has arrived")
	}
	s.holdsList = false
	s.push(`{"type":"ERROR","object":{"kind":"Status","code":504,"details":{"causes":[{"reason":"ResourceVersionTooLarge"}]}}}`)
	s.elapse(4 * time.Second)
	s.wantHeadline("listed all Pods again")
	if isCut() || !s.watch.Initial || strings.Contains(s.watch.URL, "resourceVersion=3") {
		t.Errorf("cut is %t after the request %s", isCut(), s.watch.URL)
	}
}

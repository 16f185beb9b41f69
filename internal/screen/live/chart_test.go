package live

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram/eventchart"
	"github.com/informerscope/informerscope/internal/diagram/pipeline"
)

func withID(shapes []draw.Shape, id string) []draw.Shape {
	return slices.DeleteFunc(slices.Clone(shapes), func(s draw.Shape) bool { return s.ID != id })
}

func TestTheChartCountsTheEventsOfEveryKindAndNoList(t *testing.T) {
	s := (&shop{items: workload("web", 20)}).connect(t, Link{})
	if bars := withID(s.ScrubberFor(pipeline.All, 900, 84), eventchart.EventsID); len(bars) > 0 {
		t.Errorf("the initial lists have %d bars", len(bars))
	}
	s.put(deployment("web", rolling(20, 1, "2")), replicaSet("web-d448759d4", replicated(0, 1, "2")), pod("web-d448759d4-66bpz", crashing))
	s.elapse(3 * time.Second)
	seconds, _ := s.chartSeconds()
	if got := eventchart.Peak(seconds); got.Events != 3 || got.Failing != 1 {
		t.Errorf("the busiest second is %+v, want 3 events, of which 1 is failing", got)
	}
	if got := wordsOf(s.ScrubberFor(pipeline.All, 900, 84)); !strings.Contains(got, "events a second: at most 3") {
		t.Errorf("the chart says %q", got)
	}
}

func TestAClickBesideABarPausesBeforeOrAfterItsEvents(t *testing.T) {
	for _, age := range []time.Duration{20 * time.Second, 80 * time.Second, 200 * time.Second} {
		for _, width := range []float64{374, 1050} {
			s := (&session{}).connect(t, Link{Namespace: "shop"})
			s.event("ADDED", object{name: "new"})
			s.elapse(age)
			bar := withID(s.ScrubberFor(pipeline.All, width, 84), eventchart.EventsID)[0]
			for want, x := range []float64{bar.X - 6, bar.X + bar.W + 6} {
				s.send(SeekAt{X: x, Width: width})
				if got := len(s.State().Store.Items); got != want {
					t.Errorf("after %v, at %v of %v px, the cache has %d objects, want %d", age, x, width, got, want)
				}
			}
		}
	}
}

func TestAnEmptyChartIsNotDrawnAgain(t *testing.T) {
	s := (&session{objects: replicas("web", 30)}).connect(t, Link{Namespace: "shop"})
	s.elapse(6 * time.Minute)
	idle := s.ScrubKeyFor(pipeline.All)
	s.elapse(10 * time.Second)
	if s.ScrubKeyFor(pipeline.All) != idle {
		t.Error("the key of an empty chart changes")
	}
	s.event("ADDED", object{name: "new"})
	if s.ScrubKeyFor(pipeline.All) == idle {
		t.Error("an event does not change the key")
	}
}

func TestTheChartsWordsStayApartAndInside(t *testing.T) {
	for _, lang := range []string{"en", "zh"} {
		s := (&shop{session: session{lang: lang}, items: workload("web", 2)}).connect(t, Link{})
		for i := range 1200 {
			s.put(pod(fmt.Sprint("web-66d47686b4-c", i%7), crashing))
		}
		for range 3 { // each span
			for _, size := range [][2]float64{{1050, 84}, {374, 84}, {304, 84}, {330, 44}} {
				words := slices.DeleteFunc(s.ScrubberFor(pipeline.All, size[0], size[1]), func(s draw.Shape) bool { return s.Kind != draw.Words })
				if got := wordsOf(words); !strings.Contains(got, draw.Number(1200)) || !strings.Contains(got, s.t("history.queue", "keys", "")) {
					t.Errorf("%s at %v: the chart says %q", lang, size, got)
				}
				for i, a := range words {
					left, _, right, _ := a.Bounds()
					overlaps := func(b draw.Shape) bool {
						otherLeft, _, otherRight, _ := b.Bounds()
						return a.Y == b.Y && left < otherRight && otherLeft < right
					}
					if left < 0 || right > size[0] || slices.ContainsFunc(words[:i], overlaps) {
						t.Errorf("%s at %v: %q is outside the chart, or on other words", lang, size, wordsOf(words[i:i+1]))
					}
				}
			}
			s.elapse(70 * time.Second)
		}
	}
}

package replay

import (
	"math"
	"reflect"
	"strings"
	"testing"
	"time"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
	"github.com/informerscope/informerscope/internal/testing/synthetic"
)

func timelinePlayer(rec *trace.Recorder, isCutOff bool) *Player {
	a := analysis.Of(rec)
	return New(Source{Analysis: a, System: state.NewSystem(rec), IsCutOff: isCutOff}, Opening(a, nil))
}

func timelineLabels(p *Player) string {
	var labels []string
	for _, s := range new(Timeline).Shapes(p, 860, 60, "en") {
		if s.Kind == draw.Words {
			labels = append(labels, s.Runs[0].Text)
		}
	}
	return strings.Join(labels, "|")
}

func TestTimelineCallsOnlyIdleTimeIdle(t *testing.T) {
	type shop = *synthetic.Shop
	nothing := func(shop) {}
	gap := func(s shop) { s.Emit(trace.Event{Op: trace.Gap}, 0, 0) }
	shut := func(s shop) { s.Emit(trace.Event{Op: trace.QueueShut, Part: s.Widget.Queue}, 0, 0) }
	for name, c := range map[string]struct {
		before, after func(shop) // a pause of 8 s
		want          string
	}{
		"idle":    {nothing, nothing, "8 s idle, skipped"},
		"queued":  {func(s shop) { s.Create(narratedKey) }, nothing, ""},
		"running": {func(s shop) { s.Create(narratedKey); s.Widget.Start(narratedKey) }, nothing, ""},
		"gap":     {gap, gap, "events missing"},
		"stopped": {shut, nothing, "stopped"},
		"crash":   {func(s shop) { s.Emit(trace.Event{Op: trace.Crash}, 0, 0) }, nothing, "stopped"},
		"restart": {shut, func(s shop) { s.Controller("widget").Add(narratedKey) }, "restart|stopped"},
		"watch": {func(s shop) {
			s.Emit(trace.Event{Op: trace.ReflError, Part: s.Widgets.Reflector, Val: s.Rec.Intern("refused")}, 0, 0)
		}, nothing, "watch failing"},
	} {
		s := synthetic.NewShop()
		s.Create(narratedKey)
		s.Widget.Start(narratedKey).Succeed()
		c.before(s)
		s.Sleep(8 * time.Second)
		c.after(s)
		if got := timelineLabels(timelinePlayer(s.Rec, false)); got != c.want {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
	}
	p := synthetic.New()
	p.Sleep(0)
	p.Sleep(time.Minute)
	if got := timelineLabels(timelinePlayer(p.Rec, true)); got != "cut off|no workqueue recorded" {
		t.Errorf("a cut-off recording without a queue: %q", got)
	}
}

func TestTimelineMarksAFailureAtItsTime(t *testing.T) {
	s := synthetic.NewShop()
	s.Create(narratedKey)
	r := s.Widget.Start(narratedKey)
	s.Sleep(3 * time.Second)
	r.Fail("no")
	s.Sleep(time.Second)
	bars, dots := 0, []float64{}
	for _, shape := range new(Timeline).Shapes(timelinePlayer(s.Rec, false), 600, 40, "en") {
		if shape.ID == "timeline:bar" {
			bars++
		}
		if shape.Kind == draw.Circle {
			dots = append(dots, shape.X)
		}
	}
	if len(dots) != 1 || math.Abs(dots[0]-450) > timelinePitch || bars < 74 {
		t.Errorf("%d bars, and failures at %v", bars, dots)
	}
}

func TestTimelineOfAGrowingRecordingEndsLikeTheWhole(t *testing.T) {
	s := synthetic.NewShop()
	p := timelinePlayer(s.Rec, false)
	var growing Timeline
	for i := range 30 {
		s.Create(narratedKey)
		narratedLoop(s, i)
		s.Widget.Start(narratedKey).Succeed()
		s.Sleep(time.Duration(i*i) * time.Second)
		p.Source().Analysis.Update()
		p.Grow(true, false)
		if !reflect.DeepEqual(growing.Shapes(p, 860, 60, "en"), new(Timeline).Shapes(p, 860, 60, "en")) {
			t.Fatalf("round %d differs", i)
		}
	}
	if n := testing.AllocsPerRun(10, func() { growing.Shapes(p, 860, 60, "en") }); n > 0 {
		t.Errorf("an unchanged timeline makes %v allocations", n)
	}
}

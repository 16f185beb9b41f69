package analysis_test

import (
	"fmt"
	"testing"
	"time"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
	"github.com/informerscope/informerscope/internal/testing/synthetic"
)

func TestDeliberateWaitsAreNotBusyWorkers(t *testing.T) {
	for _, c := range []struct {
		begin, end   string
		work, queued time.Duration
	}{
		{"", "", time.Minute, time.Minute},
		{"AwaitWrite", "SawWrite", 0, 0},
		{"AwaitWrite", "", 0, 0},
	} {
		p := synthetic.New()
		web := p.Controller("web")
		web.Add("a")
		web.Add("b")
		r := web.Start("a")
		r.Emit(trace.Event{Op: trace.Annotation, Val: p.Rec.Intern(c.begin)}, 0)
		p.Sleep(time.Minute)
		r.Emit(trace.Event{Op: trace.Annotation, Val: p.Rec.Intern(c.end)}, 0)
		r.Succeed()
		r = web.Start("b")
		web.Add("c")
		p.Sleep(time.Hour)
		r.Succeed()
		web.Start("c")
		a := analysis.Of(p.Rec)
		seconds := func(ns int64) time.Duration { return time.Duration(ns).Round(time.Second) }
		got := fmt.Sprint(seconds(a.WorkTime(1)), seconds(a.Reconciles[2].Blocked), seconds(a.Reconciles[3].Blocked))
		if want := fmt.Sprint(c.work, c.queued, time.Hour); got != want {
			t.Errorf("%q then %q: got %s, want %s", c.begin, c.end, got, want)
		}
	}
}

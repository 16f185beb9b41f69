package analysis_test

import (
	"fmt"
	"testing"
	"time"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/anonymise"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/cut"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/explain"
	"github.com/informerscope/informerscope/internal/testing/synthetic"
)

// pausedTwice has a pause from 10 s to 20 s and one from 30 s to 90 s. Key b is queued from 40 s to 95 s.
func pausedTwice() *analysis.Analysis {
	p := synthetic.New()
	web := p.Controller("web")
	for _, step := range []func(){web.Resume, web.Pause, web.Resume, web.Pause} {
		step()
		p.Sleep(10 * time.Second)
	}
	web.Pause()
	web.Add("b")
	p.Sleep(50 * time.Second)
	web.Resume()
	p.Sleep(5 * time.Second)
	web.Start("b").Succeed()
	return analysis.Of(p.Rec)
}

func pausedSeconds(a *analysis.Analysis) (spans []string) {
	seconds := func(ns int64) time.Duration { return time.Duration(ns).Round(time.Second) }
	for from, to := range a.Pauses(1) {
		spans = append(spans, fmt.Sprint(seconds(a.At(from)), "-", seconds(a.Until(to))))
	}
	return spans
}

func TestWhyNamesAPause(t *testing.T) {
	const want = "The key waited 55 s in the queue, which was paused for 50 s"
	if got := explain.New(pausedTwice(), "en").Why(1).Wait.Title; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestCopiesKeepThePauses(t *testing.T) {
	a := pausedTwice()
	part := func(since, until time.Duration, keys ...analysis.KeyID) *trace.Recorder {
		return cut.Apply(a, cut.Filter{Since: int64(since), Until: int64(until), Keys: keys}, nil)
	}
	for name, c := range map[string]struct {
		rec  *trace.Recorder
		want string
	}{
		"the recording":         {a.Rec, "[10s-20s 30s-1m30s]"},
		"anonymised":            {anonymise.New().Copy(&trace.File{Recorder: a.Rec}).Recorder, "[10s-20s 30s-1m30s]"},
		"one key":               {part(0, time.Hour, 1), "[10s-20s 30s-1m30s]"},
		"after the pause began": {part(35*time.Second, time.Hour), "[40s-1m30s]"},
		"before it ends":        {part(35*time.Second, time.Minute, 1), "[40s-1m0s]"},
	} {
		if got := fmt.Sprint(pausedSeconds(analysis.Of(c.rec))); got != c.want {
			t.Errorf("%s has the pauses %s, want %s", name, got, c.want)
		}
	}
}

func TestOnlyASnapshotCarriesAPauseOverAGap(t *testing.T) {
	p := synthetic.New()
	web := p.Controller("web")
	web.Pause()
	p.Sleep(time.Second)
	gap := p.Emit(trace.Event{Op: trace.Gap}, 0, 0)
	restated := p.Rec.Append(trace.Event{Op: trace.QueuePause, Part: web.Queue, At: int64(2 * time.Second), Flag: trace.First | trace.Restated})
	if a := analysis.Of(p.Rec); a.PausedAt(1, analysis.Seq(gap)) || !a.PausedAt(1, analysis.Seq(restated)) {
		t.Errorf("got the pauses %s", pausedSeconds(a))
	}
}

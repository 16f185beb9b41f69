package replay

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/rules"
	"github.com/informerscope/informerscope/internal/testing/synthetic"
	"github.com/informerscope/informerscope/scenarios"
)

// stretchClip returns the clip of a finding, and checks that it has the example.
func stretchClip(t *testing.T, a *analysis.Analysis, f analysis.Finding) *Clip {
	t.Helper()
	e := ExampleOf(a, f)
	c, from, to := e.Controller, e.From, e.To
	clip, err := New(Source{Analysis: a, System: state.NewSystem(a.Rec)}, c).Clip(from, to)
	if err != nil || from >= to {
		t.Fatalf("%s: %v..%v: %v", f.Kind, from, to, err)
	}
	if at := time.Duration(a.At(f.Seq)); f.Seq != 0 && (at < from || at > to) {
		t.Errorf("%s: %v..%v lacks the example at %v", f.Kind, from, to, at)
	}
	return clip
}

func TestExampleOfAHotLoopHasAFewCycles(t *testing.T) {
	s := synthetic.NewShop()
	s.Create(narratedKey)
	for range 300 {
		narratedLoop(s, 1)
		s.Sleep(20 * time.Millisecond)
	}
	a := analysis.Of(s.Rec)
	f := rules.Find(a)[0]
	clip := stretchClip(t, a, f)
	cycles := a.Histogram(1, int64(clip.From), int64(clip.To), 1)[0]
	if cycles < 3 || clip.Length < 10*time.Second || clip.Length > stretchLongest {
		t.Errorf("%d cycles play for %v", cycles, clip.Length)
	}
	if cause := a.Causes[a.FirstCause(f.Reconcile)]; a.At(cause.Seq) <= int64(clip.From) {
		t.Errorf("the stretch starts at %v, after the cause", clip.From)
	}
}

func TestExampleOfEveryFindingOfTheLessonsFits(t *testing.T) {
	kinds := map[analysis.Kind]bool{}
	for _, l := range scenarios.List() {
		run, err := l.Run(l.Engines[len(l.Engines)-1])
		if err != nil {
			t.Fatal(err)
		}
		a := analysis.Of(run.Recorder)
		for _, f := range rules.Find(a) {
			stretchClip(t, a, f)
			kinds[f.Kind] = true
		}
	}
	if len(kinds) < 10 {
		t.Errorf("only these kinds were checked: %v", kinds)
	}
	stretchClip(t, analysis.Of(trace.New(0)), analysis.Finding{})
}

func TestOpeningPrefersAWarningToTheBusiest(t *testing.T) {
	s := synthetic.NewShop()
	busy := s.Controller("busy")
	busy.Add(narratedKey)
	busy.Start(narratedKey).Succeed()
	a := analysis.Of(s.Rec)
	for i, c := range []struct {
		finding analysis.Finding
		want    string
	}{
		{analysis.Finding{Severity: analysis.Note, Controller: 1}, "busy"},
		{analysis.Finding{Severity: analysis.Warning}, "busy"},
		{analysis.Finding{Severity: analysis.Warning, Controller: 1}, "widget"},
		{analysis.Finding{Severity: analysis.Warning, Informer: s.Rec.ComponentOf(s.Widgets.Reflector)}, "widget"},
	} {
		if got := a.Controllers[Opening(a, []analysis.Finding{c.finding})].Name; got != c.want {
			t.Errorf("case %d opens %q, want %q", i, got, c.want)
		}
	}
	if c := Opening(analysis.Of(trace.New(0)), nil); c != 0 {
		t.Errorf("an empty trace opens controller %d", c)
	}
}

func TestAFailingKeyIsInTheFirstAndTheLastFrame(t *testing.T) {
	const key = "shop/web"
	o := newOperator()
	heap := uint16(slices.IndexFunc(o.Rec.Parts(), func(p trace.Part) bool { return p.Kind == "heap" }))
	o.c.Add(key)
	for range 20 { // as in a real queue, the delay is recorded after Done
		r := o.c.Start(key)
		call := r.Emit(trace.Event{Op: trace.Enqueue, Before: trace.CallAddRateLimited}, 0)
		r.Done()
		o.Emit(trace.Event{Op: trace.HeapAdd, Part: heap, Key: o.Rec.Intern(key), A: o.Rec.Event(call).At + 1e9}, call, 0)
		o.Sleep(time.Second)
		o.c.Fire(key)
	}
	for _, example := range []analysis.ReconcileID{5, 19} {
		p := stretchClip(t, analysis.Of(o.Rec), analysis.Finding{Controller: 1, Key: 1, Reconcile: example}).Start()
		first := p.Counts().Delayed
		if p.Tick(MaxClip); first != 1 || p.Counts().Delayed != 1 {
			t.Errorf("reconcile %d: the heap has %d keys at first, and %d at last", example, first, p.Counts().Delayed)
		}
	}
}

func TestAnExampleIsToldWithoutOtherKeysOrTheShutdown(t *testing.T) {
	src := sampleSource(t)
	for _, f := range rules.Find(src.Analysis) {
		e := ExampleOf(src.Analysis, f)
		viewer := New(src, e.Controller)
		viewer.Focus(e)
		clip, err := viewer.Clip(e.From, e.To)
		if err != nil {
			t.Fatal(err)
		}
		var narrator Narrator
		namesKey := false
		for p := clip.Start(); p.IsPlaying(); p.Tick(100 * time.Millisecond) {
			s := narrator.Sentence(p, "en")
			if s.Key != 0 && s.Key != f.Key || strings.Contains(s.Rest, "context canceled") {
				t.Fatalf("%s of %s: the sentence is %q", f.Kind, src.Analysis.KeyLabel(f.Key), narratedText(s))
			}
			namesKey = namesKey || s.Key == f.Key
		}
		if !namesKey {
			t.Errorf("%s: no sentence is about its key", f.Kind)
		}
	}
}

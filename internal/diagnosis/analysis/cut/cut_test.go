package cut

import (
	"bytes"
	"math/rand/v2"
	"slices"
	"strconv"
	"testing"
	"time"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/rules"
	"github.com/informerscope/informerscope/internal/testing/synthetic"
	"github.com/informerscope/informerscope/scenarios"
)

// reopen writes a cut, reads it back, and replays it as the viewer does.
func reopen(t *testing.T, rec *trace.Recorder) *analysis.Analysis {
	t.Helper()
	var file bytes.Buffer
	if err := rec.WriteJSON(&file); err != nil {
		t.Fatal(err)
	}
	wasCut := rec.Process.Cut
	rec, err := trace.ReadJSON(&file)
	if err != nil || rec.Process.Cut != wasCut {
		t.Fatalf("the cut is invalid or does not say that it was cut: %v", err)
	}
	system := state.NewSystem(rec)
	for id := range rec.Components() {
		system.Complete(trace.ComponentID(id), rec.Len())
	}
	return analysis.Of(rec)
}

func TestEveryFindingSurvivesAlone(t *testing.T) {
	traces := map[string]*trace.Recorder{"workload": synthetic.Workload(50_000)}
	for _, l := range scenarios.List() {
		run, err := l.Run(l.Engines[len(l.Engines)-1])
		if err != nil {
			t.Fatal(err)
		}
		traces[l.ID] = run.Recorder
	}
	for name, rec := range traces {
		a := analysis.Of(rec)
		for _, f := range rules.Find(a) {
			small, err := Finding(t.Context(), a, f)
			if err != nil {
				t.Fatal(err)
			}
			cut := reopen(t, small)
			found := rules.Find(cut)
			if len(found) == 0 || slices.ContainsFunc(found, func(g analysis.Finding) bool { return cut.Signature(&g) != a.Signature(&f) }) {
				t.Errorf("%s: the cut for %s has %d findings", name, a.Signature(&f), len(found))
			}
			if name == "workload" && small.Len() > rec.Len()/10 {
				t.Errorf("the cut for %s keeps %d of %d events", f.Kind, small.Len(), rec.Len())
			}
		}
	}
}

func TestACutKeepsWritersAndCreatesNoFinding(t *testing.T) {
	a := analysis.Of(synthetic.Workload(8000))
	found, random := rules.Find(a), rand.New(rand.NewPCG(1, 0))
	writers := func(a *analysis.Analysis) map[int64]string {
		byVersion := map[int64]string{}
		for id, c := range a.Changes {
			if w, _ := a.Writer(analysis.ChangeID(id)); a.Rec.Event(uint64(max(c.Seq, 1))).Flag&trace.Restated == 0 && id > 0 {
				byVersion[c.RV] = a.KeyName(a.Reconciles[a.Writes[w].Reconcile].Key)
			}
		}
		return byVersion
	}
	truth := writers(a)
	for range 60 {
		f := Filter{Since: random.Int64N(a.End())}
		f.Until = f.Since + random.Int64N(a.End())
		switch key := a.Reconciles[1+random.IntN(len(a.Reconciles)-1)].Key; random.IntN(3) {
		case 0:
			f.Keys = []analysis.KeyID{key}
		case 1:
			f.Controllers = []analysis.ControllerID{a.Keys[key].Controller}
		}
		cut := reopen(t, Apply(a, f, found))
		for rv, writer := range writers(cut) {
			if writer != truth[rv] {
				t.Fatalf("%+v: version %d was written by %q, not %q", f, rv, truth[rv], writer)
			}
		}
		for _, g := range rules.Find(cut) {
			if !slices.ContainsFunc(found, func(h analysis.Finding) bool { return a.Signature(&h) == cut.Signature(&g) }) || cut.End() > f.Until {
				t.Fatalf("%+v: new finding %s, or the end is %d", f, cut.Signature(&g), cut.End())
			}
		}
	}
}

// loopWithSymptoms records a status loop whose reconciles also send a write that changes nothing. The loop
// starts late, so the needless writes alone are a warning before it.
func loopWithSymptoms() (*analysis.Analysis, int64) {
	const key = "shop/web"
	p := synthetic.New()
	widgets, services, c := p.Informer("Widget", ""), p.Informer("Service", ""), p.Controller("widget")
	c.Watch("For", widgets)
	services.Deliver(services.Put(key))
	widgets.Deliver(widgets.Put(key))
	var loopStart int64
	for i := range 2000 {
		r := c.Start(key)
		r.Update(services, key)
		if i < 20 {
			r.RequeueAfter(time.Second)
			c.Fire(key)
			loopStart = p.Rec.At
			continue
		}
		written := r.Update(widgets, key, synthetic.Field("status.lastSync"))
		r.Succeed()
		widgets.Deliver(written)
	}
	return analysis.Of(p.Rec), loopStart
}

func TestASymptomStaysUnderItsCause(t *testing.T) {
	a, loopStart := loopWithSymptoms()
	found := rules.Find(a)
	isLoop := func(found []analysis.Finding) bool {
		return len(found) == 1 && found[0].Kind == "hot-loop" && len(found[0].Symptoms) == 1 && found[0].Symptoms[0].Kind == "no-op-write"
	}
	if !isLoop(found) {
		t.Fatalf("the recording has %d findings, want a loop with one symptom", len(found))
	}
	small, err := Finding(t.Context(), a, found[0])
	if err != nil || !isLoop(rules.Find(reopen(t, small))) || small.Len() > a.Rec.Len()/20 {
		t.Errorf("the cut has %d of %d events, or other findings; error %v", small.Len(), a.Rec.Len(), err)
	}
	if before := rules.Find(reopen(t, Apply(a, Filter{Until: loopStart}, found))); len(before) > 0 {
		t.Errorf("the cut before the loop has the finding %s", before[0].Kind)
	}
	// A symptom that would be a note anyway must not appear on its own either.
	if alone := analysis.Of(small).Genuine(found[0].Symptoms); len(alone) > 0 {
		t.Errorf("the symptom %s is accepted without its cause", alone[0].Kind)
	}
}

// The example's key alone has too few needless writes, and all other keys run while that key waits.
func TestAnotherOccurrenceReplacesAnExampleThatNeedsTooMuch(t *testing.T) {
	p := synthetic.New()
	widgets, c := p.Informer("Widget", ""), p.Controller("widget")
	c.Watch("For", widgets)
	reconcile := func(key string, writes bool) {
		r := c.Start(key)
		if writes {
			r.Update(widgets, key)
		}
		r.RequeueAfter(time.Second)
	}
	const example = "shop/example"
	widgets.Deliver(widgets.Put(example))
	for i := range 60 {
		reconcile(example, i%3 == 1)
		for other := 0; i == 57 && other < 90; other++ {
			key := "shop/" + strconv.Itoa(other)
			widgets.Deliver(widgets.Put(key))
			for range 15 {
				reconcile(key, true)
				c.Fire(key)
			}
			c.Start(key).Succeed()
		}
		c.Fire(example)
	}
	c.Start(example).Succeed()
	a := analysis.Of(p.Rec)
	f := rules.Find(a)[0]
	small, err := Finding(t.Context(), a, f)
	if err != nil || f.Kind != "no-op-write" || small.Len() > smallEnough || !shows(small, a, &f) {
		t.Errorf("the cut for %s has %d of %d events; error %v", f.Kind, small.Len(), a.Rec.Len(), err)
	}
}

func TestOnlyAPartSaysThatItWasCut(t *testing.T) {
	a := analysis.Of(synthetic.Workload(5000))
	found := rules.Find(a)
	for name, c := range map[string]struct {
		filter Filter
		found  []analysis.Finding
		want   bool
	}{
		"everything":     {Filter{Until: a.End()}, found, false},
		"fewer findings": {Filter{Until: a.End()}, found[1:], true},
		"the first half": {Filter{Until: a.End() / 2}, found, true},
		"the last half":  {Filter{Since: a.End() / 2, Until: a.End()}, found, true},
		"one key":        {Filter{Until: a.End(), Keys: []analysis.KeyID{1}}, found, true},
	} {
		if got := reopen(t, Apply(a, c.filter, c.found)).Rec.Process.Cut; got != c.want {
			t.Errorf("%s: Cut = %t, want %t", name, got, c.want)
		}
	}
}

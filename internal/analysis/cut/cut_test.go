package cut

import (
	"bytes"
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/analysis"
	"github.com/informerscope/informerscope/internal/analysis/rules"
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
	rec, err := trace.ReadJSON(&file)
	if err != nil || !rec.Process.Cut {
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
			if !slices.Contains(signatures(a, found), cut.Signature(&g)) || cut.End() > f.Until {
				t.Fatalf("%+v: new finding %s, or the end is %d", f, cut.Signature(&g), cut.End())
			}
		}
	}
}

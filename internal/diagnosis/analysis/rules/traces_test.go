package rules_test

import (
	"bytes"
	"fmt"
	"math/rand/v2"
	"reflect"
	"slices"
	"testing"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/rules"
	"github.com/informerscope/informerscope/internal/testing/synthetic"
)

func TestGrowingTraceGivesTheSameResult(t *testing.T) {
	var file bytes.Buffer
	if err := synthetic.Write(&file, 5000); err != nil {
		t.Fatal(err)
	}
	d := trace.NewDecoder()
	live := analysis.New(d.File().Recorder)
	for chunk := range slices.Chunk(file.Bytes(), 997) {
		if _, err := d.Write(chunk); err != nil {
			t.Fatal(err)
		}
		live.Update()
		rules.Find(live)
	}
	whole := analysis.Of(d.File().Recorder)
	if !reflect.DeepEqual(live.Reconciles, whole.Reconciles) || !slices.Equal(sentences(live, "en"), sentences(whole, "en")) {
		t.Error("the results differ")
	}
	hot := whole.Keys[whole.Busiest(0)[0]].Reconciles
	if got, want := warnings(live), fmt.Sprintf("hot-loop/status %d [status.lastSync]", len(hot)-1); got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

// A file can be well formed and still make no sense.
func TestScrambledTraceKeepsTablesConsistent(t *testing.T) {
	for seed := range uint64(400) {
		random, o := rand.New(rand.NewPCG(seed, 1)), newOperator("Widget", "")
		findingCases[int(seed)%len(findingCases)].play(o, true)
		for range 200 {
			e := o.Rec.Event(1 + random.Uint64N(o.Rec.Len()))
			switch random.IntN(30) {
			case 0:
				e = trace.Event{Op: trace.Gap, Part: e.Part}
			case 1, 2:
				e.Part = uint16(random.IntN(len(o.Rec.Parts())))
			case 3:
				e.Key = 0
			case 4:
				e.Flag = trace.Restated
			}
			o.Emit(e, choose(random.IntN(2) == 0, o.Rec.CauseOf(e.Seq+1), o.Rec.Len()-random.Uint64N(9)), 0)
		}
		a := analysis.Of(o.Rec)
		sentences(a, "en")
		if a.Reconciles[0] != (analysis.Reconcile{}) || a.Causes[0] != (analysis.Cause{}) || a.Writes[0] != (analysis.Write{}) || a.Changes[0] != (analysis.Change{}) {
			t.Fatalf("seed %d: row 0 is not empty", seed)
		}
		for id := analysis.ReconcileID(1); int(id) < len(a.Reconciles); id++ {
			for _, c := range a.CausesOf(id) {
				if a.Causes[c].Reconcile != id || a.Causes[c].Key != a.Reconciles[id].Key {
					t.Fatalf("seed %d: reconcile %d has the cause %+v", seed, id, a.Causes[c])
				}
			}
		}
	}
}

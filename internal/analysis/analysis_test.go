package analysis_test

import (
	"bytes"
	"fmt"
	"math/rand/v2"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/analysis"
	"github.com/informerscope/informerscope/internal/testing/synthetic"
)

func kinds(a *analysis.Analysis, causes []analysis.CauseID) string {
	var list []string
	for _, id := range causes {
		list = append(list, a.Causes[id].Kind.String())
	}
	return strings.Join(list, " ")
}

func TestCausesAndPendingRequests(t *testing.T) {
	o := newOperator("Widget", "")
	pending := map[uint64]string{}
	expect := func(want string) { pending[o.Rec.Len()] = want }
	o.Add(web)
	expect("watch-event add")
	r := o.Start(web)
	expect("")
	o.objects.Deliver(o.objects.Server[web])
	r.RequeueAfter(time.Minute)
	expect("resync requeue-after")
	o.Start(web).Fail("unavailable") // the earlier retry replaces the timer
	expect("retry")
	o.Fire(web)
	o.Start(web).RequeueAfter(time.Minute)
	o.edit()
	o.Start(web).RequeueAfter(time.Hour) // the later timer is ignored
	expect("requeue-after")
	o.Fire(web)
	o.Start(web).Succeed()

	a := analysis.Of(o.Rec)
	for i, want := range []string{"watch-event add", "resync", "retry", "watch-event", "requeue-after"} {
		if got := kinds(a, a.CausesOf(analysis.ReconcileID(i+1))); got != want {
			t.Errorf("reconcile %d: got %q, want %q", i+1, got, want)
		}
	}
	for seq, want := range pending {
		if got := kinds(a, a.Pending(1, analysis.Seq(seq))); got != want {
			t.Errorf("pending at %d: got %q, want %q", seq, got, want)
		}
	}
	if got := kinds(a, a.Chain(5, 10)); got != "requeue-after retry resync" {
		t.Errorf("chain: %q", got)
	}
}

func TestGapDiscardsCausesAndSnapshotAddsNone(t *testing.T) {
	for gap, want := range map[bool]string{false: "watch-event", true: "unknown"} {
		o := newOperator("Widget", "")
		if gap {
			o.Emit(trace.Event{Op: trace.Gap, A: 9}, 0, 0)
		}
		o.Emit(trace.Event{Op: trace.QueueAdd, Part: o.Queue, Key: o.Rec.Intern(web), Flag: trace.Restated}, 0, 0)
		o.Start(web)
		if a := analysis.Of(o.Rec); kinds(a, a.CausesOf(1)) != want || a.Unexplained() != choose(gap, 1, 0) {
			t.Errorf("gap=%t: causes %q, %d unexplained", gap, kinds(a, a.CausesOf(1)), a.Unexplained())
		}
	}
}

func TestAdjacentGapsAreOneOutage(t *testing.T) {
	o := newOperator("Widget", "")
	for _, op := range []trace.Op{trace.Gap, trace.Gap, trace.Heartbeat, trace.Gap} {
		o.Emit(trace.Event{Op: op}, 0, 0)
	}
	if got := analysis.Of(o.Rec).Outages(); got != 2 {
		t.Errorf("%d outages, want 2", got)
	}
}

func TestWriteOutsideTheSelectorIsNotStale(t *testing.T) {
	o := newOperator("Widget", "a=b")
	r := o.Start(web)
	v := r.Create(o.objects, "shop/x-")
	r.List(o.objects)
	if analysis.Of(o.Rec).Stale(1) {
		t.Error("the list is stale, although the informer never receives the object")
	}
	if o.objects.Deliver(v); !analysis.Of(o.Rec).Stale(1) {
		t.Error("the list is not stale, although the object arrived later")
	}
}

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
		live.Findings()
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

func TestTimelineQueries(t *testing.T) {
	o := newOperator("Widget", "")
	for range 4 {
		r := o.Start(web)
		o.Sleep(time.Second)
		r.RequeueAfter(9 * time.Second)
		o.Fire(web)
	}
	a := analysis.Of(o.Rec)
	if got := fmt.Sprint(a.Between(a.Keys[1].Reconciles, 10.5e9, 25e9), a.Histogram(0, 0, 60e9, 4), a.Histogram(1, 5e9, 25e9, 1)); got != "[2 3] [2 1 1 0] [2]" {
		t.Errorf("Between and Histogram: %s", got)
	}
	for query, want := range map[string]string{"WEB": "[1] 0", "nothing": "[] 0", a.Rec.Text(a.Reconciles[3].ID)[:8]: "[1] 3"} {
		if got := fmt.Sprint(a.Search(query, 5)); got != want {
			t.Errorf("Search(%q) = %s, want %s", query, got, want)
		}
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

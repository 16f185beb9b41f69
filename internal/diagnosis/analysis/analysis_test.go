package analysis_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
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

func (o *operator) edit() { o.objects.Deliver(o.objects.Put(web, synthetic.Field("spec.size"))) }

func choose[T any](first bool, a, b T) T {
	if first {
		return a
	}
	return b
}

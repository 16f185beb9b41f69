package rules_test

import (
	"fmt"
	"testing"
	"time"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/explain"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/rules"
	"github.com/informerscope/informerscope/internal/testing/synthetic"
)

// A test suite starts a new manager for each test.
func TestARestartedControllerIsReportedOnce(t *testing.T) {
	for _, c := range []struct {
		name                string
		stops               bool
		errors              []string
		briefs, controllers string
	}{
		{"restarts", true, []string{"no quota", "no quota", "no quota"},
			"[widget · 1 key · 11 times · also in 2 other instances]", "[widget · started 3 times · 1 key · 33 reconciles · 33 failed]"},
		{"another error", true, []string{"no quota", "no route"},
			"[widget · 1 key · 11 times widget (2) · 1 key · 11 times]", "[widget · started 2 times · 1 key · 22 reconciles · 22 failed]"},
		{"two controllers with one name", false, []string{"no quota", "no quota"},
			"[widget · 1 key · 11 times widget (2) · 1 key · 11 times]",
			"[widget · 1 key · 11 reconciles · 11 failed widget (2) · 1 key · 11 reconciles · 11 failed]"},
	} {
		p := synthetic.New()
		for _, message := range c.errors {
			o := &operator{Process: p, Controller: p.Controller("widget"), objects: p.Informer("Widget", "")}
			o.Watch("For", o.objects)
			o.objects.Deliver(o.objects.Put(web))
			failOften(o, web, func(r *synthetic.Reconcile) { r.Fail(message) })
			if c.stops {
				o.Emit(trace.Event{Op: trace.QueueShut, Part: o.Queue}, 0, 0)
			}
		}
		a := analysis.Of(p.Rec)
		x := explain.New(a, "en")
		var briefs, controllers []string
		for _, f := range rules.Find(a) {
			briefs = append(briefs, x.Summary(f).Brief)
		}
		overview := x.Overview(a.Overview())
		for _, row := range overview.Sections[0].Rows {
			controllers = append(controllers, row.Text)
		}
		if fmt.Sprint(briefs) != c.briefs || fmt.Sprint(controllers) != c.controllers {
			t.Errorf("%s: findings %q and controllers %q, want %s and %s", c.name, briefs, controllers, c.briefs, c.controllers)
		}
		want := fmt.Sprintf("the largest of %d informers", len(c.errors))
		if rows := overview.Sections[1].Rows; len(rows) != 1 || rows[0].Text != "Widget · all namespaces · "+want {
			t.Errorf("%s: informers %+v, want one row with %q", c.name, rows, want)
		}
	}
}

func TestNotesMergeAcrossLinesAndTheWorstFindingLeads(t *testing.T) {
	vary(t, func(o *operator, is func(string) bool) {
		for i, key := range []string{"shop/a", "shop/b", "shop/c"} {
			o.WriteAt(90 + min(i, 1))
			o.Add(key)
			r := o.Start(key)
			r.Reject(o.objects, request{Verb: trace.VerbCreate, Key: key}, 403, "forbidden")
			r.Succeed()
		}
		o.Sleep(time.Second)
		if found := rules.Find(analysis.Of(o.Rec)); found[0].Count != choose(is("test binary"), 3, 2) {
			t.Errorf("the first finding counts %d", found[0].Count)
		}
	}, map[string]string{"": "warning lost-write/dropped; warning lost-write/dropped", "test binary": "note lost-write/dropped"})
}

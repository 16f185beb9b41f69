package analysis_test

import (
	"strings"
	"testing"
	"time"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/anonymise"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/explain"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/rules"
	"github.com/informerscope/informerscope/internal/testing/synthetic"
)

func clientGoShop() *synthetic.Shop {
	s := synthetic.NewShop()
	s.Widget.Plain = true
	s.Create("shop/web")
	return s
}

func TestAReportedErrorIsThatOfItsReconcile(t *testing.T) {
	type reconcile = *synthetic.Reconcile
	retryLater := func(s *synthetic.Shop) {
		site := s.Rec.AddSite(trace.Frame{Func: "main.handleErr", File: "main.go", Line: 9})
		s.Emit(trace.Event{Op: trace.Enqueue, Part: s.Widget.Queue, Key: s.Rec.Intern("shop/web"), Before: trace.CallAddRateLimited}, 0, site)
	}
	for name, c := range map[string]struct {
		play func(*synthetic.Shop, reconcile)
		want string
	}{
		"before Done":   {func(_ *synthetic.Shop, r reconcile) { r.HandleError("taken"); r.Fail("") }, "AddRateLimited · taken"},
		"after Done":    {func(_ *synthetic.Shop, r reconcile) { r.Fail(""); r.HandleError("taken") }, "AddRateLimited · taken"},
		"the last":      {func(_ *synthetic.Shop, r reconcile) { r.HandleError("first"); r.HandleError("taken"); r.Fail("") }, "AddRateLimited · taken"},
		"no retry":      {func(_ *synthetic.Shop, r reconcile) { r.HandleError("taken"); r.Succeed() }, "Done, no requeue · taken"},
		"a late retry":  {func(s *synthetic.Shop, r reconcile) { r.Done(); r.HandleError("taken"); retryLater(s) }, "AddRateLimited · taken"},
		"a later error": {func(s *synthetic.Shop, r reconcile) { r.Done(); retryLater(s); r.HandleError("taken") }, "AddRateLimited · taken"},
		"another's retry": {func(s *synthetic.Shop, r reconcile) {
			r.Done()
			r.HandleError("taken")
			s.Sleep(time.Minute)
			retryLater(s)
		}, "Done, no requeue · taken"},
	} {
		s := clientGoShop()
		c.play(s, s.Widget.Take("shop/web"))
		a := analysis.Of(s.Rec)
		if got := explain.New(a, "en").Outcome(1); got != c.want {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
		if errors := a.Overview().Controllers[0].Errors; len(errors) != 1 || a.Rec.Text(errors[0].Example) != "taken" {
			t.Errorf("%s: the overview has the errors %v", name, errors)
		}
	}
}

func TestAReportedErrorMakesRetriesAWarning(t *testing.T) {
	for message, want := range map[string]analysis.Severity{"": analysis.Note, "web is taken": analysis.Warning} {
		s := clientGoShop()
		for range 12 {
			r := s.Widget.Take("shop/web")
			if message != "" {
				r.HandleError(message)
			}
			r.Fail("")
			s.Widget.Fire("shop/web")
		}
		found := rules.Find(analysis.Of(s.Rec))
		if len(found) != 1 || found[0].Kind != "keeps-failing" || found[0].Severity != want || s.Rec.Text(found[0].Error) != message {
			t.Errorf("with the error %q: %+v", message, found)
		}
		hidden := analysis.Of(anonymise.New().Copy(&trace.File{Recorder: s.Rec}).Recorder)
		if got := hidden.Rec.Text(hidden.Reconciles[1].Error); strings.Contains(got, "taken") || (got == "") != (message == "") {
			t.Errorf("the anonymised form of %q is %q", message, got)
		}
	}
}

package rules_test

import (
	"testing"
	"time"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
	"github.com/informerscope/informerscope/internal/testing/synthetic"
)

func TestOneCallSiteGetsOneWarning(t *testing.T) {
	type ending func(*synthetic.Reconcile)
	returns := func(r *synthetic.Reconcile) { r.Fail("injected") }
	polls := func(r *synthetic.Reconcile) { r.RequeueAfter(time.Minute) }
	for name, c := range map[string]struct {
		endings []ending
		checks  bool
		want    string
	}{
		"a poll":                         {[]ending{polls}, false, "no-error"},
		"a requeue in the error's check": {[]ending{polls}, true, "retry"},
		"a poll and an error":            {[]ending{polls, returns}, false, "retry"},
		"a success and an error":         {[]ending{(*synthetic.Reconcile).Succeed, returns}, false, "retry"},
	} {
		s := synthetic.NewShop()
		for i, end := range c.endings {
			key := []string{web, "shop/db"}[i]
			s.Create(key)
			r := s.Widget.Start(key)
			s.Widget.WriteAt(4)
			written := r.Update(s.Widgets, key, synthetic.Field("spec.size"))
			s.Widget.WriteAt(7)
			r.InjectError(s.Widgets, request{Verb: trace.VerbUpdate, Key: key, Subresource: "status"})
			r.Path = choose(c.checks, s.Swallowing, s.Writes)
			end(r)
			s.Widgets.Deliver(written)
			s.ReturnEarly(key, 0)
		}
		if got := warnings(analysis.Of(s.Rec)); got != "abandoned-write/"+c.want+" 1 []" {
			t.Errorf("%s: got %s", name, got)
		}
	}
}

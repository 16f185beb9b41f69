package analysis_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/explain"
	"github.com/informerscope/informerscope/internal/testing/synthetic"
	"github.com/informerscope/informerscope/internal/text"
)

func TestOverviewGroupsErrorsAndCountsRequests(t *testing.T) {
	o := newOperator("Widget", "tier=web")
	for _, key := range []string{web, "blog/news"} {
		o.Add(key)
		r := o.Start(key)
		r.Reject(o.objects, request{Verb: trace.VerbPatch, Key: key}, 403, "forbidden")
		r.Fail("cannot patch " + key + ": forbidden")
	}
	got := fmt.Sprint(explain.New(analysis.Of(o.Rec), "en").Overview(analysis.Of(o.Rec).Overview()).Sections)
	for _, want := range []string{"2 × cannot patch shop/web: forbidden", "{1 Widget · all namespaces · tier=web", "2 · 2 failed [{2 Patch widgets · 403"} {
		if !strings.Contains(got, want) {
			t.Errorf("%s lacks %q", got, want)
		}
	}
}

func TestOverviewSaysWhatWasNotChecked(t *testing.T) {
	writeOutside := func(p *synthetic.Process) {
		id := p.Rec.AddComponent(trace.Component{Kind: trace.ResourceComponent, Resource: "secrets"})
		p.Emit(trace.Event{Op: trace.WriteSend, Part: p.Rec.AddPartTo(id, "secrets", "server").Part(), Before: trace.VerbCreate}, 0, 0)
	}
	for want, play := range map[string]func(p *synthetic.Process, c *synthetic.Controller){
		"[]": func(_ *synthetic.Process, c *synthetic.Controller) { c.Add(web); c.Start(web).Succeed() },
		"[{own-queue 1}]": func(p *synthetic.Process, c *synthetic.Controller) {
			pods := p.Informer("Pod", "")
			c.Watch("", pods).Filter = "ownQueue"
			pods.Deliver(pods.Put(web))
			writeOutside(p)
		},
		"[{no-manager 1}]": func(p *synthetic.Process, _ *synthetic.Controller) {
			p.Rec.Process.Program = "controller.test"
			writeOutside(p)
		},
		"[{outside 1}]": func(p *synthetic.Process, c *synthetic.Controller) {
			c.Add(web)
			c.Start(web).Succeed()
			writeOutside(p)
		},
		"[{mostly-lost 900} {older 0}]": func(p *synthetic.Process, c *synthetic.Controller) {
			p.Rec.Process.Hooks = 0
			c.Add(web)
			c.Start(web).Succeed()
			p.Emit(trace.Event{Op: trace.Gap, A: 900}, 0, 0)
		},
	} {
		p := synthetic.New()
		p.Rec.Process.Hooks = 2
		play(p, p.Controller("widget"))
		a := analysis.Of(p.Rec)
		var reasons []string
		for _, u := range a.Overview().Unchecked {
			reasons = append(reasons, fmt.Sprintf("{%s %d}", u.Reason, u.Count))
		}
		if got, want := fmt.Sprint(reasons), strings.Replace(strings.TrimSuffix(want, "]")+" {services 0}]", "[ ", "[", 1); got != want {
			t.Errorf("got %s, want %s", got, want)
		}
		for _, lang := range text.Langs() {
			if words := fmt.Sprint(explain.New(a, lang).Overview(a.Overview())); strings.Contains(words, "analysis.") {
				t.Errorf("a message is missing in %s", words)
			}
		}
	}
}

func TestAProcessThatEndsInAReconcileIsNoAllClear(t *testing.T) {
	for name, c := range map[string]struct {
		end   func(*operator, *synthetic.Reconcile)
		wants []string
	}{
		"finished": {func(_ *operator, r *synthetic.Reconcile) { r.Succeed() }, []string{"No findings", "other services"}},
		"killed in a write": {func(o *operator, r *synthetic.Reconcile) {
			r.Send(o.objects, request{Verb: trace.VerbUpdate, Key: web, Subresource: "status"})
		}, []string{"was not checked", "during reconcile #1 of shop/web", "killed", "Update Widget shop/web status, at widget_controller.go:88, had no response"}},
		"shut down": {func(o *operator, _ *synthetic.Reconcile) {
			o.Emit(trace.Event{Op: trace.QueueShut, Part: o.Queue}, 0, 0)
		}, []string{"shut down, and reconcile #1 of shop/web had not finished"}},
		"many reconciles": {func(o *operator, _ *synthetic.Reconcile) {
			for i := range 7 {
				o.Add(fmt.Sprint(i))
				o.Start(fmt.Sprint(i))
			}
		}, []string{"3 more reconciles"}},
	} {
		o := newOperator("Widget", "")
		o.Add(web)
		c.end(o, o.Start(web))
		a := analysis.Of(o.Rec)
		x := explain.New(a, "en")
		got := fmt.Sprint(x.Verdict(a.Overview()), x.Overview(a.Overview()).NotChecked)
		for _, want := range c.wants {
			if !strings.Contains(got, want) {
				t.Errorf("%s: %q lacks %q", name, got, want)
			}
		}
	}
}

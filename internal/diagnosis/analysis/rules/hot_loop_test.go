package rules_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/explain"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/rules"
	"github.com/informerscope/informerscope/internal/testing/synthetic"
)

var _ = addCases([]findingCase{
	{"status loop, or a user who keeps editing", "hot-loop/status 29 [status.lastSync]", func(o *operator, bug bool) {
		for range 30 {
			if write(o.Controller, o.objects, web, lastSync); !bug {
				o.edit()
			}
		}
	}},
	{"slow loop, or steps that settle", "hot-loop/self 14 [spec.step]", func(o *operator, bug bool) {
		for range 15 {
			o.Sleep(time.Minute)
			write(o.Controller, o.objects, web, synthetic.Field("spec.step"))
		}
		if !bug {
			o.Start(web).Succeed()
		}
	}},
	{"loop through a child, or a timer", "hot-loop/child 19 [metadata.annotations.at]", func(o *operator, bug bool) {
		pods := o.owned()
		pods.Deliver(pods.Put(web + "-0"))
		for range 20 {
			if write(o.Controller, pods, web+"-0", synthetic.Field("metadata.annotations.at")); !bug {
				o.Start(web).RequeueAfter(time.Second)
				o.Fire(web)
			}
		}
	}},
	{"updates that go round the children, or a rollout that is under way", "hot-loop/child 29 [spec.image]", func(o *operator, bug bool) {
		pods := o.owned()
		for i := range 30 {
			pods.Deliver(pods.Put(fmt.Sprint(web, "-", i)))
		}
		for i := range 30 {
			write(o.Controller, pods, fmt.Sprint(web, "-", choose(bug, i%3, i)), synthetic.Field("spec.image"))
		}
	}},
	{"many keys stamp the same two children, or each child once", "hot-loop/child 24 [data.updatedAt]", func(o *operator, bug bool) {
		children, stamp := o.Informer("ConfigMap", ""), synthetic.Field("data.updatedAt")
		for i := range 12 * 6 {
			children.Deliver(children.Put(fmt.Sprint("shop/app", i/6, "-", i%6)))
		}
		o.Watch("Owns", children)
		for round := range 3 {
			for i := range 12 {
				key, first := fmt.Sprint("shop/app", i), choose(bug, 0, 2*round)
				if round == 0 {
					o.Add(key)
				}
				r := o.Start(key)
				a, b := r.Update(children, fmt.Sprint(key, "-", first), stamp), r.Update(children, fmt.Sprint(key, "-", first+1), stamp)
				r.Succeed()
				children.Deliver(a)
				children.Deliver(b)
			}
		}
	}},
	{"one controller deletes what another creates, or a user does", "hot-loop/undo 20 []", func(o *operator, bug bool) {
		pods, other, child := o.owned(), o.Process.Controller("janitor"), web+"-0"
		if bug {
			other.Watch("Owns", pods)
		}
		for range 20 {
			r, created := o.Start(web), pods.Put(child)
			r.Send(pods, request{Verb: trace.VerbCreate, Key: child})(201, created, 0)
			r.Succeed()
			pods.Deliver(created)
			o.Start(web).Succeed()
			deleted := pods.Remove(child)
			if bug {
				r = other.Start(web)
				r.Send(pods, request{Verb: trace.VerbDelete, Key: child})(200, deleted, 0)
				r.Succeed()
			}
			pods.Deliver(deleted)
			if bug {
				other.Start(web).Succeed()
			}
		}
	}},
	{"unsorted list, or a growing one", "hot-loop/order 12 [status.nodes]", func(o *operator, bug bool) {
		for range 12 {
			write(o.Controller, o.objects, web, trace.Change{Path: []string{"status", "nodes"}, Kind: choose(bug, "reordered", "")})
		}
		o.Start(web).Succeed()
	}},
	{"endless creates, or one child per reconcile", "hot-loop/recreate 79 []", func(o *operator, bug bool) {
		pods := o.owned()
		for range 80 {
			r := o.Start(web)
			pods.Deliver(r.Create(pods, web+"-"))
			r.Succeed()
		}
		if !bug {
			o.Start(web).Succeed()
		}
	}},
	{"two controllers in a circle, or in a row", "hot-loop/mutual 18 [spec.b]", func(o *operator, bug bool) {
		gadgets, other := o.Informer("Gadget", ""), o.Process.Controller("gadget")
		other.Watch("For", gadgets)
		gadgets.Deliver(gadgets.Put(web))
		for range 20 {
			write(o.Controller, gadgets, web, synthetic.Field("spec.a"))
			if write(other, choose(bug, o.objects, gadgets), web, synthetic.Field("spec.b")); !bug {
				o.edit()
			}
		}
	}},
	{"six controllers in a circle, or a pipeline that a user starts", "hot-loop/cycle 14 [spec.step]", func(o *operator, bug bool) {
		controllers, informers := []*synthetic.Controller{o.Controller}, []*synthetic.Informer{o.objects}
		for i := range 5 {
			c, inf := o.Process.Controller(fmt.Sprint("stage", i)), o.Informer(fmt.Sprint("Stage", i), "")
			inf.Deliver(inf.Put(web))
			c.Watch("For", inf)
			controllers, informers = append(controllers, c), append(informers, inf)
		}
		for range 15 {
			for i, c := range controllers[:choose(bug, 6, 5)] {
				write(c, informers[(i+1)%6], web, synthetic.Field("spec.step"))
			}
			if !bug {
				o.edit()
			}
		}
	}},
	{"many keys loop slowly, or advance through phases", "hot-loop/status 24 [status.lastUpdateTime]", func(o *operator, bug bool) {
		for round := range 4 {
			for i := range 12 {
				key := fmt.Sprint("shop/w", i)
				if round == 0 {
					o.objects.Deliver(o.objects.Put(key))
					continue
				}
				r := o.Start(key)
				v := r.Update(o.objects, key, synthetic.Field(choose(bug, "status.lastUpdateTime", "status.phase")))
				r.Succeed()
				o.objects.Deliver(v)
			}
		}
	}},
	{"an apply changes a field, or returns another manager's change", "hot-loop/self 19 [spec.size]", func(o *operator, bug bool) {
		change := trace.Change{Path: []string{"spec", "size"}, Manager: choose(bug, "manager", "other")}
		o.objects.Deliver(o.objects.Put(web, trace.Change{Path: change.Path, Manager: "other"}))
		for range 20 {
			r := o.Start(web)
			respond := r.Send(o.objects, request{Verb: trace.VerbApply, Key: web})
			v := o.objects.Put(web, change)
			o.objects.Deliver(v)
			respond(200, v, 0)
			r.Succeed()
		}
	}},
})

func TestAdviceNoticesAValueThatCycles(t *testing.T) {
	for values, want := range map[int]bool{3: true, 30: false} {
		o := newOperator("Widget", "")
		o.Rec.Process.Values = true
		for i := range 30 {
			value := fmt.Sprint("v", i%values)
			write(o.Controller, o.objects, web, trace.Change{Path: []string{"status", "hash"}, Old: "before", New: value, NewHash: value})
		}
		a := analysis.Of(o.Rec)
		f := explain.New(a, "en").Summary(rules.Find(a)[0])
		if strings.Contains(f.Advice, "map") != want || !strings.Contains(fmt.Sprint(f.Facts), "status.hash: before → v") {
			t.Errorf("%d values: %q, %q", values, f.Advice, f.Facts)
		}
	}
}

func TestInterruptedHotLoopHasOneCountAndATypicalExample(t *testing.T) {
	const chains, length = 3, 30
	o := newOperator("Widget", "")
	for chain := range chains {
		o.objects.Deliver(o.objects.Put(web, synthetic.Field("spec.size")))
		for range length - 1 + chain { // the cancelled chain is the longest
			r := o.Start(web)
			o.objects.Deliver(r.Update(o.objects, web, synthetic.Field("status.lastSync")))
			r.Succeed()
		}
		if last := o.Start(web); chain < chains-1 {
			last.Succeed()
		} else {
			last.Fail("context canceled")
		}
	}
	a := analysis.Of(o.Rec)
	f := rules.Find(a)[0]
	if f.Kind != rules.HotLoop.Kind || f.Count != chains*length || f.KeyCount != f.Count || a.Reconciles[f.Reconcile].Outcome != analysis.Succeeded {
		t.Errorf("got %+v, whose example %v", f, a.Reconciles[f.Reconcile].Outcome)
	}
}

var _ = addCases([]findingCase{
	{"a condition is reset on every reconcile, or once", "hot-loop/flip 29 [status.ready]", func(o *operator, bug bool) {
		for range choose(bug, 30, 2) {
			r := o.Start(web)
			unknown := r.Update(o.objects, web, trace.Change{Path: []string{"status", "ready"}, OldHash: "t", NewHash: "u"})
			o.objects.Deliver(unknown)
			o.objects.Deliver(r.Update(o.objects, web, trace.Change{Path: []string{"status", "ready"}, OldHash: "u", NewHash: "t"}))
			r.Succeed()
		}
	}},
})

func TestLoopsOfTwoKeysThatAreNoUndo(t *testing.T) {
	vary(t, func(o *operator, is func(string) bool) {
		pods, janitor := o.Informer("Pod", ""), o.Process.Controller("janitor")
		handlers := map[*synthetic.Controller]*synthetic.Handler{o.Controller: o.Watch("Owns", pods), janitor: janitor.Watch("Owns", pods)}
		const child = web + "-0"
		step := func(c *synthetic.Controller, verb uint8, key string) {
			r, v := c.Start(web), choose(verb == trace.VerbDelete, pods.Remove, func(key string) version { return pods.Put(key) })(key)
			r.Send(pods, request{Verb: verb, Key: key, RV: 1})(200, v, 0)
			r.Succeed()
			handlers[c].Filter = "ownWrite"
			pods.Deliver(v)
			handlers[c].Filter = ""
		}
		pods.Deliver(pods.Put(web + "-0"))
		for i := range 20 {
			name := choose(is("it deletes the one before"), fmt.Sprint(web, "-", i+1), child)
			step(o.Controller, choose(is("updates"), trace.VerbUpdate, trace.VerbCreate), name)
			step(janitor, choose(is("updates"), trace.VerbUpdate, trace.VerbDelete), choose(is("it deletes the one before"), fmt.Sprint(web, "-", i), child))
		}
	}, map[string]string{
		"":                          "warning hot-loop/undo ~ keeps creating Pod shop/web-0, and controller janitor",
		"updates":                   "warning hot-loop/mutual",
		"it deletes the one before": "warning hot-loop/mutual",
	})
}

func TestRetriesInAChain(t *testing.T) {
	vary(t, func(o *operator, is func(string) bool) {
		for i := range 45 {
			r := o.Start(web)
			switch {
			case is("only retries"):
				r.Emit(trace.Event{Op: trace.ReconcileEnd, After: trace.ResultRequeue}, 0)
				r.Fail("")
				o.Fire(web)
			case is("every third fails") && i%3 == 1:
				r.Fail("no luck")
				o.Fire(web)
			default:
				v := r.Update(o.objects, web, lastSync)
				if is("the retry comes last") {
					o.objects.Deliver(v)
					r.Emit(trace.Event{Op: trace.ReconcileEnd, After: trace.ResultRequeue}, 0)
					r.Fail("")
					o.Fire(web)
					continue
				}
				r.Succeed()
				o.objects.Deliver(v)
			}
		}
	}, map[string]string{
		"only retries":         "",
		"every third fails":    "warning hot-loop/status ~ 29 reconciles ~ 29 shown",
		"the retry comes last": "warning hot-loop/status ~ 44 reconciles ~ 44 shown",
	})
}

func TestTheFieldsOfALoop(t *testing.T) {
	vary(t, func(o *operator, is func(string) bool) {
		pods := o.owned()
		pods.Deliver(pods.Put(web + "-0"))
		for i := range 30 {
			r, change := o.Start(web), synthetic.Field("status.nodes")
			change.Kind = choose(is("only the first is reordered") && i == 0, "reordered", "")
			changes := []trace.Change{change}
			if is("a rare field comes last") && i == 28 {
				changes = []trace.Change{synthetic.Field("status.rare"), change}
			}
			if is("the same field of a child") {
				changes[0].NewHash = "x"
				pods.Deliver(r.Update(pods, web+"-0", changes[0]))
			}
			v := r.Update(o.objects, web, changes...)
			v.Changes = choose(is("no field is recorded"), nil, v.Changes)
			o.objects.Deliver(v)
			if is("written twice with new values") {
				o.objects.Deliver(r.Update(o.objects, web, change))
			}
			r.Succeed()
		}
	}, map[string]string{
		"only the first is reordered":   "warning hot-loop/status",
		"a rare field comes last":       "warning hot-loop/status ~ Fields: status.nodes\n",
		"no field is recorded":          "warning hot-loop/status",
		"the same field of a child":     "warning hot-loop/child",
		"written twice with new values": "warning hot-loop/status",
	})
}

func TestOnlyALongLoopOfOneKeyIsProvenByAPart(t *testing.T) {
	for name, c := range map[string]struct {
		laps int
		lap  func(o *operator, pods *synthetic.Informer, other *synthetic.Controller)
	}{
		"short": {30, func(o *operator, _ *synthetic.Informer, _ *synthetic.Controller) {
			write(o.Controller, o.objects, web, lastSync)
		}},
		"creates children": {60, func(o *operator, pods *synthetic.Informer, _ *synthetic.Controller) {
			r := o.Start(web)
			pods.Deliver(r.Create(pods, web+"-"))
			r.Succeed()
		}},
		"two keys": {60, func(o *operator, pods *synthetic.Informer, other *synthetic.Controller) {
			write(o.Controller, pods, web+"-0", lastSync)
			write(other, o.objects, web, lastSync)
		}},
	} {
		o := newOperator("Widget", "")
		pods, other := o.owned(), o.Process.Controller("other")
		other.Watch("Owns", pods)
		pods.Deliver(pods.Put(web + "-0"))
		for range c.laps {
			c.lap(o, pods, other)
		}
		a := analysis.Of(o.Rec)
		if whole, part := warned(rules.Find(a)), warned(rules.FindInPart(a)); len(whole) != 1 || len(part) != 0 {
			t.Errorf("%s: the whole has %v, and as a part it has %v", name, whole, part)
		}
	}
}

func TestALapThroughTooManyKeysIsNotFollowed(t *testing.T) {
	vary(t, func(o *operator, is func(string) bool) {
		keys := choose(is("twenty keys"), 20, 5)
		key := func(i int) string { return fmt.Sprint("shop/k", i%keys) }
		for i := range keys {
			o.objects.Deliver(o.objects.Put(key(i)))
		}
		for i := range 15 * keys {
			r := o.Start(key(i))
			o.objects.Deliver(r.Update(o.objects, key(i+1), lastSync))
			r.Succeed()
		}
	}, map[string]string{"": "warning hot-loop/mutual", "twenty keys": ""})
}

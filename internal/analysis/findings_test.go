package analysis_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/analysis"
	"github.com/informerscope/informerscope/internal/analysis/explain"
	"github.com/informerscope/informerscope/internal/testing/synthetic"
)

var lastSync = synthetic.Field("status.lastSync")

func replicas(from, to int) trace.Change {
	return trace.Change{Path: []string{"spec", "replicas"}, Old: fmt.Sprint(from), New: fmt.Sprint(to)}
}

func choose[T any](bug bool, bad, good T) T {
	if bug {
		return bad
	}
	return good
}

// write runs one reconcile of web that updates an object, and delivers the event.
func write(c *synthetic.Controller, inf *synthetic.Informer, key string, change trace.Change) {
	r := c.Start(web)
	v := r.Update(inf, key, change)
	r.Succeed()
	inf.Deliver(v)
}

func (o *operator) edit() { o.objects.Deliver(o.objects.Put(web, synthetic.Field("spec.size"))) }

func (o *operator) owned() *synthetic.Informer {
	pods := o.Informer("Pod", "")
	o.Watch("Owns", pods)
	return pods
}

func (o *operator) list(code int64) {
	o.Emit(trace.Event{Op: trace.ReflList, Part: o.objects.Reflector}, 0, 0)
	o.Emit(trace.Event{Op: trace.ReflListed, Part: o.objects.Reflector, B: code}, 0, 0)
}

// findingCases each play a controller with a bug, and a similar one without it.
var findingCases = []struct {
	name string
	want string // the warnings: kind/variant, count and paths
	play func(o *operator, bug bool)
}{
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
	{"two controllers in a circle, or in a row", "hot-loop/mutual 19 [spec.a]; hot-loop/mutual 18 [spec.b]", func(o *operator, bug bool) {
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
	{"a field flips, or two writers count up", "fight/field 6 [spec.replicas]", func(o *operator, bug bool) {
		for i := range 6 {
			o.objects.Deliver(o.objects.Put(web, choose(bug, replicas(2, 5), replicas(2*i, 2*i+1))))
			write(o.Controller, o.objects, web, choose(bug, replicas(5, 2), replicas(2*i+1, 2*i+2)))
		}
	}},
	{"duplicates, or expectations", "stale-read/duplicate 1 []", func(o *operator, bug bool) {
		pods := o.owned()
		for i := range 2 {
			r := o.Start(web)
			if r.List(pods); i == 0 || bug {
				r.Create(pods, web+"-")
			}
			r.Succeed()
			o.edit()
		}
	}},
	{"a second head, or the first child of another group", "stale-read/duplicate 1 []", func(o *operator, bug bool) {
		pods := o.owned()
		for _, groups := range [][]string{{"-head-", "-worker-"}, {choose(bug, "-head-", "-proxy-")}} {
			r := o.Start(web)
			for _, group := range groups {
				r.List(pods)
				r.Create(pods, web+group)
			}
			r.Succeed()
			o.edit()
		}
	}},
	{"repeated conflicts, or one", "stale-read/conflict 4 []", func(o *operator, bug bool) {
		for range choose(bug, 5, 2) {
			r := o.Start(web)
			r.Update(o.objects, web, lastSync)
			r.Fail("conflict")
			o.Fire(web)
		}
	}},
	{"unconditional update, or an occasional one", "no-op-write/write 40 []", func(o *operator, bug bool) {
		for i := range 40 {
			r := o.Start(web)
			if bug || i%3 == 0 {
				r.Update(o.objects, web)
			}
			r.RequeueAfter(time.Second)
			o.Fire(web)
		}
	}},
	{"events during backoff, or none", "backoff-bypassed/events 11 [spec.size]", func(o *operator, bug bool) {
		for range 12 {
			o.Start(web).Fail("unavailable")
			choose(bug, o.edit, func() { o.Fire(web) })()
		}
	}},
	{"a failure writes its time, or that event is filtered", "backoff-bypassed/own 9 [status.lastSync]", func(o *operator, bug bool) {
		o.handler.Filter = choose(bug, "", "GenerationChangedPredicate")
		for range 10 {
			r := o.Start(web)
			o.objects.Deliver(r.Update(o.objects, web, lastSync))
			if r.Fail("unavailable"); !bug {
				o.Fire(web)
			}
		}
	}},
	{"one long reconcile, or always long", "stuck-worker/slow 1 []", func(o *operator, bug bool) {
		for i := range 4 {
			r := o.Start(web)
			o.Sleep(choose(bug && i > 0, time.Second, 15*time.Second))
			r.Succeed()
			o.edit()
		}
	}},
	{"a reconcile hangs, or its end is in a gap", "stuck-worker/running 1 []", func(o *operator, bug bool) {
		if o.Start(web); !bug {
			o.Emit(trace.Event{Op: trace.Gap}, 0, 0)
		}
		o.Sleep(time.Minute)
	}},
	{"a read waits for its informer", "stuck-worker/cache 1 []", func(o *operator, bug bool) {
		o.Start(web).Emit(trace.Event{Op: trace.CacheWait, Part: o.owned().Reflector}, 0)
		o.Sleep(choose(bug, time.Minute, time.Second))
	}},
	{"Done is missing", "stuck-worker/done 1 []", func(o *operator, bug bool) {
		r := o.Start(web)
		if r.Emit(trace.Event{Op: trace.LimitForget}, 0); !bug {
			r.Done()
		}
		o.Sleep(3 * time.Second)
	}},
	{"busy workers, or workers that start late", "saturated/busy 14 []", func(o *operator, bug bool) {
		o.Start(web).Succeed()
		for i := range 20 {
			o.Add(fmt.Sprint(i))
		}
		o.Sleep(time.Minute)
		for i := range 20 {
			r := o.Start(fmt.Sprint(i))
			o.Sleep(choose(bug, 350, time.Duration(10)) * time.Millisecond)
			r.Succeed()
		}
	}},
	{"a low priority starves", "saturated/starved 1 []", func(o *operator, bug bool) {
		o.Emit(trace.Event{Op: trace.QueuePriority, Part: o.Queue, Key: o.Rec.Intern("low"), A: -100}, 0, 0)
		o.Add("low")
		for range choose(bug, 10, 1) {
			r := o.Start(web)
			o.Sleep(time.Second)
			o.edit()
			r.Succeed()
		}
	}},
	{"success without Forget, or TerminalError", "never-forgotten/success 1 []", func(o *operator, bug bool) {
		o.Start(web).Fail("unavailable")
		o.Fire(web)
		r := o.Start(web)
		if !bug {
			r.Emit(trace.Event{Op: trace.ReconcileEnd, After: trace.ResultError | trace.ResultTerminal}, 0)
		}
		r.Done()
	}},
	{"a slow handler, or a burst", "slow-handler/backlog 31 []", func(o *operator, bug bool) {
		for range 30 {
			o.objects.Store(o.objects.Put(web), 0)
			o.objects.Store(o.objects.Put(web), 0)
			o.Sleep(choose(bug, time.Second, time.Millisecond))
			o.handler.Run()
		}
	}},
	{"frequent relists, or rare ones", "relist-storm/relist 6 []", func(o *operator, bug bool) {
		for range 6 {
			o.list(0)
			o.Sleep(choose(bug, time.Second, time.Hour))
		}
	}},
	{"forbidden, or permitted a moment later", "relist-storm/unsynced 2 []", func(o *operator, bug bool) {
		o.objects = o.Informer("Secret", "")
		o.list(403)
		o.list(choose[int64](bug, 403, 0))
	}},
}

func warnings(a *analysis.Analysis) string {
	var list []string
	for _, f := range a.Findings() {
		if f.Severity == analysis.Warning {
			list = append(list, fmt.Sprintf("%s/%s %d %v", f.Kind, f.Variant, f.Count, f.Paths))
		}
	}
	return strings.Join(list, "; ")
}

func TestFindings(t *testing.T) {
	untested := analysis.Kinds()
	for _, c := range findingCases {
		untested = slices.DeleteFunc(untested, func(k analysis.Kind) bool { return strings.HasPrefix(c.want, string(k)) })
		for _, bug := range []bool{true, false} {
			o := newOperator("Widget", "")
			c.play(o, bug)
			a := analysis.Of(o.Rec)
			if got, want := warnings(a), choose(bug, c.want, ""); got != want || a.Unexplained() != 0 {
				t.Errorf("%s, bug=%t: got %q, want %q; %d unexplained", c.name, bug, got, want, a.Unexplained())
			}
			checkSentences(t, a)
		}
	}
	if len(untested) > 0 {
		t.Errorf("no case for %v", untested)
	}
}

func TestWordingFollowsTheResponse(t *testing.T) {
	check := func(o *operator, want string) {
		a := analysis.Of(o.Rec)
		if got := fmt.Sprint(explain.New(a, "en").Finding(a.Findings()[0])); !strings.Contains(got, want) {
			t.Errorf("%q lacks %q", got, want)
		}
	}
	for code, want := range map[int64]string{400: "selectors", 403: "Grant list and watch", 404: "CRD", 500: "reachable"} {
		o := newOperator("Widget", "")
		o.objects = o.Informer("Secret", "")
		o.list(code)
		o.list(code)
		check(o, want)
	}
	o := newOperator("Widget", "")
	pods := o.owned()
	pod := pods.Put(web + "-0")
	for i := range 6 {
		r := o.Start(web)
		r.Get(pods, pod.Key)
		r.Send(pods, request{Verb: trace.VerbCreate, Key: pod.Key})(choose[int64](i > 0, 409, 201), choose(i > 0, version{}, pod), 0)
		r.Succeed()
		o.edit()
	}
	if check(o, "5 creates with AlreadyExists"); warnings(analysis.Of(o.Rec)) != "" {
		t.Error("AlreadyExists led to a warning")
	}
}

// sentences returns everything that package explain can say about an analysis.
func sentences(a *analysis.Analysis, lang string) (all []string) {
	x := explain.New(a, lang)
	steps := func(lists ...[]explain.Step) {
		for _, s := range slices.Concat(lists...) {
			all = append(all, s.Title, s.Detail)
		}
	}
	for _, f := range a.Findings() {
		text := x.Finding(f)
		all = append(append(all, text.Title, text.Brief, text.Headline, text.Detail, text.Advice), text.Evidence...)
	}
	for id := analysis.ReconcileID(1); int(id) < min(len(a.Reconciles), 200); id++ {
		why := x.Why(id)
		steps(append(why.Causes, []explain.Step{why.Wait})...)
		all = append(all, why.Title, fmt.Sprint(x.Did(id)), x.WhyKey(a.Reconciles[id].Key, a.Reconciles[id].End).Title)
	}
	for id := range a.Controllers {
		for _, trigger := range a.Triggers(analysis.ControllerID(id)) {
			all = append(all, x.Trigger(trigger))
		}
	}
	for _, id := range a.Ignored(0, analysis.Latest, 100) {
		steps(x.Ignored(id))
	}
	return all
}

func checkSentences(t *testing.T, a *analysis.Analysis) {
	t.Helper()
	for _, s := range append(sentences(a, "en"), sentences(a, "zh")...) {
		if strings.Contains(s, "analysis.") || strings.Contains(s, "{") {
			t.Fatalf("missing message or argument in %q", s)
		}
	}
}

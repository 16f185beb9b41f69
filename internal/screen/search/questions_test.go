package search

import (
	"slices"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/scenarios"
)

// Each question must find its step among the first three results. The step must assert the answer, so
// that the simulation shows it and not only a caption. The questions and answers are model-labelled.
func TestQuestionsLeadToStepsThatShowTheAnswer(t *testing.T) {
	for _, c := range []struct{ question, step, assertion string }{
		{"I update the status and now Reconcile is called forever", "status-loop@loop", "loop={web}"},
		{"What else does GenerationChangedPredicate filter out?", "generation-predicate@label", "events=[Update(web):filtered]"},
		{"With Owns, which key is queued when a child changes?", "owns@mapped", "d={web}"},
		{"What if I return an error and RequeueAfter together?", "reconcile-result@ignored", "heap=[web@5ms]"},
		{"I returned RequeueAfter twice, which timer wins?", "add-ends-the-wait@fetched", "heap=[]"},
		{"Why do I get the object has been modified?", "conflict@rejected", "writes=[Status.Update(web):Conflict]"},
		{"Why does my operator create the child twice?", "duplicate-children@duplicate", "count.Pod=2"},
		{"Which events do I get when I delete an object with a finalizer?", "finalizers@marked", "events=[Update(db):enqueued]"},
		{"What happens when an object stops matching my label selector?", "leaving-a-selector@left", "events=[Delete(web):enqueued]"},
		{"With MaxConcurrentReconciles 5, can one object be reconciled twice at once?", "one-hot-key@other", "d={a}  p={a:W1 b:W2 c:W3}"},
		{"Can two controllers reconcile the same object at once?", "controller-fight@concurrent", "app.p={web:W1}  scaler.p={web:W2}"},
		{"After a restart, does a new object wait behind all the existing ones?", "list-waits-its-turn@new", "q=[p4 p1:-100 p2:-100 p3:-100]"},
		{"1000 objects fail at once, when are they retried?", "reconcile-result@storm", "errors=120  t=32s  heap=[... web:-100@32.005s]"},
		{"A ConfigMap that 500 objects use changes, what is queued?", "fan-out@mapped", "q=[a1 a2 a3 a4]"},
		{"Do events from two informers arrive in order?", "informer-order@overtaken", "cache.Widget={web}  cache.Secret={}"},
		{"What do I see if an object is deleted and recreated with the same name?", "same-name@end", "calls=[OnUpdate(p4@12 p4@53)]"},
		{"The queue depth is 0, so why is my object not reconciled?", "the-bypass@gone", "q=[]  heap=[rs@16m45.595s]"},
		{"Does a non-leader replica fill its queue by default?", "finalizers@standby", "cache.Widget={}  q=[]"},
		{"What does a standby do with EnableWarmup?", "warm-standby@grows", "q=[p1 p2 p3]"},
		{"Does SyncPeriod list everything from the API server again?", "resync-is-not-relist@resync", "api=[]"},
		{"Is an object retried after a TerminalError?", "reconcile-result@terminal", "results=[db:TerminalError]  heap=[]"},
	} {
		if got := answers(Find(c.question)); !slices.Contains(got, c.step) {
			t.Errorf("%q finds %v, want %s", c.question, got, c.step)
		}
		step, err := parseStep(c.step)
		if err != nil {
			t.Fatal(err)
		}
		asserted := assertions(step.Lesson.Items[step.N])
		for want := range strings.SplitSeq(c.assertion, "  ") {
			if !slices.Contains(asserted, want) {
				t.Errorf("%s asserts %q, want %s", c.step, asserted, want)
			}
		}
	}
}

// assertions returns what a step asserts. The tests of package scenarios check that it is true.
func assertions(it scenarios.Item) (all []string) {
	for _, expect := range it.Expect {
		for _, want := range expect.Wants {
			all = append(all, want.String())
		}
	}
	return all
}

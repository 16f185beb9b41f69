package live

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/kube/health"
)

func TestTheEndOfAnotherRolloutLeavesTheHeadlineToOneThatIsStuck(t *testing.T) {
	s := (&shop{items: slices.Concat(workload("web", 2), workload("cart", 2))}).connect(t, Link{})
	s.put(deployment("cart", rolling(2, 1, "2")))
	s.badImage()
	s.put(pod("cart-66d47686b4-x2k4p", pending), deployment("cart", replicated(2, 2, "2")))
	s.settle()
	s.wantHeadline("Deployment web is rolling out")
}

func TestHeadlinesUseTheWordsOfKubectl(t *testing.T) {
	evicted := health.Status{State: health.Deleting, Reason: "Terminating", Evicted: true}
	node := item{resource: "nodes", name: "node-2", Status: ready}
	cordoned := item{resource: "nodes", name: "node-2", Status: health.Status{State: health.Cordoned, Reason: "SchedulingDisabled", Cordoned: true}}
	job := item{resource: "jobs", name: "report", Status: health.Status{State: health.NotReady, Reason: "Running", Counts: health.Completions, Wanted: 2}}
	failed, done := job, job
	failed.State, failed.Reason, failed.Ended = health.Failing, "BackoffLimitExceeded", true
	done.State, done.Reason, done.Ended, done.Have = health.Finished, "Complete", true, 2
	for _, c := range []struct {
		resource, headline, graph string
		changes                   []item
	}{
		{deploymentChain, "2 Pods were evicted from node-2.", "evicted from node-2",
			[]item{pod("web-66d47686b4-b0000", evicted), pod("web-66d47686b4-b0001", evicted), pod("web-66d47686b4-x2k4p", pending)}},
		{"pods", "Pod web-66d47686b4-b0000 was evicted from node-2.", "being deleted", []item{pod("web-66d47686b4-b0000", evicted)}},
		{"pods", "Pod web-66d47686b4-b0000 is in CrashLoopBackOff.", "failing", []item{pod("web-66d47686b4-b0000", crashing)}},
		{"pods", "2 Pods are in CrashLoopBackOff.", "failing", []item{pod("web-66d47686b4-b0000", crashing), pod("web-66d47686b4-b0001", crashing)}},
		{"pods", "Pod web-66d47686b4-b0000 has completed.", "finished", []item{pod("web-66d47686b4-b0000", health.Status{State: health.Finished, Ended: true})}},
		{"nodes", "Node node-2 is cordoned.", "node-2\ncordoned", []item{cordoned}},
		{"nodes", "Node node-2 is uncordoned.", "ready", []item{cordoned, node}},
		{"apps/v1/deployments", "Deployment web was scaled from 2 to 5", "web\n2/5", []item{deployment("web", replicated(2, 5, "1"))}},
		{"batch/v1/jobs,pods", "Job report is running: 0 of 2 completions.", "report\n0/2\nRunning", []item{job}},
		{"batch/v1/jobs,pods", "Job report has completed.", "report\n2/2\nComplete", []item{job, done}},
		{"batch/v1/jobs,pods", "Job report has failed: BackoffLimitExceeded. To see why, run informerscope why job/report -n shop", "BackoffLimitExceeded", []item{job, failed}},
	} {
		for _, lang := range []string{"en", "zh"} {
			s := &shop{items: append(workload("web", 2), node)}
			s.lang = lang
			s.connect(t, Link{Resource: c.resource}).put(c.changes...)
			s.settle()
			s.wantStates(c.headline, s.shapes())
			if _, _, line := s.Headline(); strings.ContainsAny(line+wordsOf(s.shapes()), "{}") || strings.Contains(line, "live.") {
				t.Errorf("a text is incomplete: %q %q", line, wordsOf(s.shapes()))
			}
			if lang == "en" {
				s.wantHeadline(c.headline)
				s.wantWords(c.graph)
			}
		}
	}
}

func TestAStatefulSetsPodChangesColourWithItsRevision(t *testing.T) {
	db := func(ordinal int, revision string) item {
		return item{resource: "pods", name: fmt.Sprint("db-", ordinal), owner: "StatefulSet/db", node: "node-1", Status: health.Status{State: health.Ready, Revision: revision}}
	}
	for _, resource := range []string{"pods", "apps/v1/statefulsets,pods"} {
		set := item{resource: "statefulsets", name: "db", Status: replicated(2, 2, "db-1f")}
		s := (&shop{items: []item{set, db(0, "db-1f"), db(1, "db-1f")}}).connect(t, Link{Resource: resource})
		old, before := s.look(db(1, "")).ink, s.Step()
		s.tell("DELETED", db(1, "db-1f"))
		s.put(db(1, "db-2c"))
		s.elapse(settleTime)
		if s.look(db(0, "")).ink != old || s.look(db(1, "")).ink == old {
			t.Errorf("%s: the Pods have the colours %v and %v, and had %v", resource, s.look(db(0, "")).ink, s.look(db(1, "")).ink, old)
		}
		if n := len(looksOf(s.shapes(), s.token(db(1, "")))); n > 3 { // the cache and two indexes
			t.Errorf("%s: the Pod is drawn %d times", resource, n)
		}
		if s.send(Seek{before}); s.look(db(1, "")).ink != old {
			t.Errorf("%s: the history does not have the earlier colour", resource)
		}
	}
}

func TestOldAndNewReplicaSetsDifferInTheirOwnView(t *testing.T) {
	a, b := replicaSet("web-66d47686b4", replicated(2, 2, "1")), replicaSet("web-d448759d4", replicated(1, 1, "2"))
	if s := (&shop{items: []item{a, b}}).connect(t, Link{Resource: "apps/v1/replicasets"}); s.look(a).ink == s.look(b).ink {
		t.Error("they share a colour")
	}
}

func TestAKindWithoutAStatusClaimsNothing(t *testing.T) {
	config := item{resource: "configmaps", name: "settings"}
	s := (&shop{items: []item{config}}).connect(t, Link{Resource: "configmaps"})
	if strings.Contains(wordsOf(s.shapes()), "ready") {
		t.Errorf("the graph says %q", wordsOf(s.shapes()))
	}
	s = (&shop{items: append(workload("web", 1), config)}).connect(t, Link{Resource: "apps/v1/deployments,configmaps"})
	if d := s.look(config); d.isSolid || d.isDashed {
		t.Errorf("beside ready objects, it is drawn as %+v", d)
	}
}

func TestOnlyARealFailureIsRed(t *testing.T) {
	s := (&shop{items: workload("web", 2)}).connect(t, Link{Resource: "pods"})
	if fresh := New(s.env, Link{}); fresh.Failing != 0 || fresh.retries {
		t.Error("simulated failures are on at first")
	}
	s.send(Knob{"failure", 1})
	s.put(pod("web-66d47686b4-b0000", ready))
	s.tell("DELETED", pod("web-66d47686b4-b0001", ready))
	hasRetry := false
	for range 60 {
		s.elapse(tickMoving)
		for _, shape := range s.shapes() {
			hasRetry = hasRetry || shape.Key != "" && shape.Kind != draw.Rect && shape.Stroke == draw.Wait
			if shape.Fill == draw.Err || shape.Stroke == draw.Err {
				t.Fatalf("a healthy cluster has a red shape: %+v", shape)
			}
		}
	}
	if !hasRetry {
		t.Error("a simulated failure has no badge")
	}
}

func TestRetryWhileNotReadyFillsTheHeapWithWhatReallyFails(t *testing.T) {
	broken, ended := pod("web-66d47686b4-x2k4p", crashing), pod("web-66d47686b4-zzzzz", health.Status{State: health.Failing, Ended: true})
	s := (&shop{items: append(workload("web", 2), broken, ended)}).connect(t, Link{Resource: "pods"})
	s.send(Knob{"failure", whileUnready})
	s.put(ended, pod("web-66d47686b4-b0000", ready))
	s.elapse(10 * time.Second)
	if heap := s.State().Heap; len(heap) != 1 || s.State().Text(heap[0].Key) != s.token(broken) {
		t.Fatalf("the heap has %v", heap)
	}
	s.put(pod(broken.name, ready))
	s.elapse(time.Minute)
	if key, _ := s.State().Key(s.State().Store.Items[2].Key); len(s.State().Heap) != 0 || key.Failures != 0 {
		t.Errorf("after the Pod became ready, the heap has %v", s.State().Heap)
	}
}

func TestARolloutPastItsDeadlineIsAFailure(t *testing.T) {
	s, stuck := (&shop{items: workload("web", 2)}).connect(t, Link{}), rolling(2, 1, "2")
	stuck.State, stuck.Reason = health.Failing, "ProgressDeadlineExceeded"
	s.put(deployment("web", stuck))
	s.settle()
	s.wantHeadline("1 Deployment is failing: ProgressDeadlineExceeded. To see why, run informerscope why deployment/web -n shop")

	s.isTerse = true
	s.wantHeadline("Deployment web is failing: ProgressDeadlineExceeded.")
	if _, rest, line := s.Headline(); strings.Contains(rest+line, "informerscope why") {
		t.Errorf("a projector has no room for the command in %q %q", rest, line)
	}
}

func TestARolloutThatEndsWithAnOldPodIsNotCalledDone(t *testing.T) {
	set := item{resource: "statefulsets", name: "db", Status: replicated(2, 2, "db-1f")}
	s := (&shop{items: []item{set}}).connect(t, Link{Resource: "apps/v1/statefulsets,pods"})
	set.Status = rolling(1, 1, "db-2c")
	s.put(set)
	set.Rolling, set.Revision = false, "db-1f"
	s.put(set)
	s.settle()
	s.wantHeadline("StatefulSet db has 1 of 2 Pods up to date, and 1 ready.")
	if got := wordsOf(s.shapes()); strings.Contains(got, "rolled") {
		t.Errorf("the graph says %q", got)
	}
}

func TestTheHeadlineIsAboutTheChainAndNamesOtherFailures(t *testing.T) {
	solo := workload("solo", 1)
	s := (&shop{items: slices.Concat(solo, workload("web", 1))}).connect(t, Link{})
	s.put(pod("web-66d47686b4-b0000", crashing))
	for _, o := range solo {
		s.tell("DELETED", o)
	}
	s.settle()
	s.wantHeadline("Deployment solo was deleted.")
	s.wantHeadline("deleted. web is failing: CrashLoopBackOff.")
	s.elapse(time.Minute)
	s.put(pod("web-66d47686b4-x2k4p", pending), item{resource: "pods", name: "db-0", owner: "StatefulSet/db", Status: ready})
	s.settle()
	s.wantHeadline("ReplicaSet web-66d47686b4 gained 1 Pod.")
	s.wantWords("not owned by")
}

package live

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagram/motiontest"
	"github.com/informerscope/informerscope/internal/diagram/replay"
	"github.com/informerscope/informerscope/internal/health"
	"github.com/informerscope/informerscope/internal/ui/effect"
	"github.com/informerscope/informerscope/wasm/draw"
	"github.com/informerscope/informerscope/wasm/text"
)

// addsSince returns the keys of the Adds after an event of the workqueue.
func (s *shop) addsSince(seq uint64) (keys []string) {
	rec := s.World().Recorder()
	for e := range rec.Range(seq+1, rec.Len()) {
		if e.Op == trace.QueueAdd {
			keys = append(keys, rec.Text(e.Key))
		}
	}
	return keys
}

func TestEachHandlerEnqueuesTheTopOwner(t *testing.T) {
	s := (&shop{items: slices.Concat(workload("web", 2), workload("cart", 1))}).connect(t, Link{})
	if len(s.opened) != 3 {
		t.Errorf("%d watches were opened, want one for each kind", len(s.opened))
	}
	s.wantHeadline("The informers have cached 2 Deployments, 2 ReplicaSets, 3 Pods.")
	before := s.World().Recorder().Len()
	s.put(deployment("web", replicated(2, 3, "1")), replicaSet("web-66d47686b4", replicated(2, 3, "1")), pod("web-66d47686b4-x2k4p", pending))
	s.settle()
	if got := s.addsSince(before); !slices.Equal(got, []string{"shop/web", "shop/web", "shop/web"}) {
		t.Errorf("the handlers added %q", got)
	}
	s.wantHeadline("Deployment web was scaled from 2 to 3, with 2 ready. 3 events since 12:00:15 needed 2 simulated reconciles.")
	s.wantWords("web\n")
	s.wantWords("2 → 3\n")
	s.wantStates("after a scale", s.shapes())
	s.elapse(10 * time.Second)
	s.wantWords("2 of 3 ready")
	if s.NeedsFrames() {
		t.Error("a quiet chain needs frames")
	}
}

func rolling(have, updated int, revision string) health.Status {
	return health.Status{State: health.NotReady, Counts: health.Replicas, Wanted: 2, Have: have, Updated: updated, Revision: revision, Rolling: true}
}

// badImage starts a rollout of web whose first Pod cannot start.
func (s *shop) badImage() (broken item) {
	broken = pod("web-d448759d4-66bpz", health.Status{State: health.Failing, Reason: "ImagePullBackOff"})
	s.put(replicaSet("web-d448759d4", replicated(0, 1, "2")), deployment("web", rolling(2, 1, "2")), pod(broken.name, pending), broken)
	s.settle()
	return broken
}

func TestARolloutToABadImageAndItsRollback(t *testing.T) {
	web, cart := workload("web", 2), workload("cart", 1)
	s := (&shop{items: slices.Concat(web, cart)}).connect(t, Link{})
	old := s.look(web[2]).ink
	if s.look(web[0]).ink != old || s.look(web[1]).ink != old || s.look(cart[0]).ink == old {
		t.Error("the colours do not say whose object it is")
	}
	broken := s.badImage()
	s.wantHeadline("Deployment web is rolling out: 1 of 2 Pods are new. 1 Pod is in ImagePullBackOff. To see why, run informerscope why pod/web-d448759d4-66bpz -n shop")
	s.wantStates("during the rollout", s.shapes())
	s.wantWords("rolling out 2 of 2 ready")
	s.wantWords("ImagePullBackOff")
	if now := s.look(broken).ink; now == old || now == s.look(cart[0]).ink || s.look(web[0]).ink != now || s.look(web[2]).ink != old {
		t.Error("the new revision has no colour of its own")
	}
	if got := s.tooltip(s.token(broken)); !strings.Contains(got, "66bpz · ImagePullBackOff · failing") {
		t.Errorf("the tooltip is %q", got)
	}
	s.elapse(time.Minute)
	s.wantHeadline("Pod web-d448759d4-66bpz is in ImagePullBackOff. To see why")

	reused := replicated(2, 2, "3")
	reused.Reused = true
	s.put(replicaSet("web-66d47686b4", reused), replicaSet("web-d448759d4", replicated(0, 0, "2")), deployment("web", replicated(2, 2, "3")))
	s.tell("DELETED", broken)
	s.settle()
	s.wantHeadline("Deployment web has rolled back: 2 of 2 Pods are ready.")
	s.wantWords("rolled back")
	if s.look(web[0]).ink != old {
		t.Error("the Deployment has not returned to the colour of its earlier revision")
	}
}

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
		{"batch/v1/jobs,pods", "Job report is running: 0 of 2 completions.", "0 of 2 done", []item{job}},
		{"batch/v1/jobs,pods", "Job report has completed.", "2 of 2 done", []item{job, done}},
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

func TestChildrenWithoutATopOwnerAreDrawn(t *testing.T) {
	early, orphan := pod("web-d448759d4-66bpz", ready), item{resource: "pods", name: "debug", Status: crashing}
	a := item{resource: "replicasets", name: "loop-a", owner: "Pod/loop-b", Status: replicated(1, 1, "")}
	b := item{resource: "pods", name: "loop-b", owner: "ReplicaSet/loop-a", Status: ready}
	foreign := item{resource: "replicasets", name: "other-1", owner: "Deployment/web", controller: "Deployment.example.com/web", Status: replicated(1, 1, "")}
	s := (&shop{items: workload("web", 1)}).connect(t, Link{})
	before := s.World().Recorder().Len()
	s.put(a, b, a, orphan, foreign, early)
	s.settle()
	s.wantStates("without owners", s.shapes())
	for _, o := range []item{a, b, orphan, foreign, early} {
		if ink := s.look(o).ink; ink != draw.Neutral {
			t.Errorf("%s has the colour %v", o.name, ink)
		}
	}
	if got := s.addsSince(before); got != nil {
		t.Errorf("the handlers added %q", got)
	}
	s.send(Toggle{})
	s.wantStates("paused", s.shapes())
	s.send(Resume{})

	owner := replicaSet("web-d448759d4", replicated(1, 1, "2"))
	s.put(owner)
	s.settle()
	if ink := s.look(early).ink; ink == draw.Neutral || ink != s.look(owner).ink {
		t.Errorf("after its owner arrived, the Pod has the colour %v", ink)
	}
}

func TestALinkListsACustomResourceAndItsChildren(t *testing.T) {
	fleet := item{resource: "fleets", name: "europe", Status: ready}
	items := append(workload("web", 1), fleet)
	items[0].owner, items[0].controller = "Fleet/europe", "Fleet.example.com/europe"
	s := (&shop{items: items}).connect(t, Link{Resource: "fleets.example.com, deployments,replicasets,pods,pods,", Namespace: "shop"})
	if got := s.watches["fleets"].URL + " " + s.watches["pods"].URL; !strings.HasPrefix(got, "apis/example.com/v1/fleets?") || !strings.Contains(got, " api/v1/namespaces/shop/pods?") {
		t.Errorf("the watches are %s", got)
	}
	before := s.World().Recorder().Len()
	s.put(pod("web-66d47686b4-b0000", crashing))
	s.settle()
	if got := s.addsSince(before); !slices.Equal(got, []string{"europe"}) {
		t.Errorf("the handler added %q", got)
	}
	for _, size := range sizes {
		s.wantStates(fmt.Sprint(size), s.Frame(size[0], size[1]).Shapes)
	}
	s.send(Choose{Resource: "nodes,fleets,deployments,replicasets,pods"})
	if got := s.teller().Tell(s.notice); got != "The link lists 5 resources. The limit is 4." || len(s.clients) != 4 {
		t.Errorf("the notice is %q", got)
	}
}

func TestAKindThatCannotBeWatchedIsNamedAndTheOthersWork(t *testing.T) {
	for _, c := range []struct{ link, resource, cause, remedy, row string }{
		{deploymentChain, "replicasets", "UpstreamForbidden", "needs the get, list and watch permissions", "ReplicaSet  forbidden"},
		{deploymentChain, "deployments", "UpstreamForbidden", "needs the get, list and watch permissions", "Deployment  forbidden"},
		{"apps/v1/deployments,example.com/v1/widgets,pods", "widgets", notServed, "--resources deployments,widgets.v1.example.com,pods", "widgets  not served"},
	} {
		s := &shop{items: workload("web", 1), refused: map[string]string{c.resource: c.cause}}
		if c.cause != notServed {
			s.info = fmt.Sprintf(`,"feeds":[{"resource":"%s.apps","state":"failed","trouble":%q}]`, c.resource, c.cause)
		}
		s.connect(t, Link{Resource: c.link, Namespace: "shop"})
		s.send(effect.Rang{Name: RetryTimer})
		if got := text.Plain(strings.Join(s.troubleTexts(), " ")); !strings.HasPrefix(got, "Cannot watch "+c.resource) || !strings.Contains(got, c.remedy) {
			t.Errorf("the notice is %q", got)
		}
		s.put(pod("web-66d47686b4-b0000", crashing))
		s.settle()
		s.wantHeadline("Pod web-66d47686b4-b0000 is in CrashLoopBackOff.")
		s.wantStates(c.resource, s.shapes())
		s.wantWords(c.row)
	}
}

func TestASingleKindThatIsNotServedNamesTheFlagAndTheNextTry(t *testing.T) {
	s := (&shop{refused: map[string]string{"secrets": notServed}}).connect(t, Link{Resource: "secrets"})
	s.send(effect.Rang{Name: RetryTimer})
	s.wantHeadline("Restart it with --resources secrets --metadata-only.")
	s.wantHeadline("The next try is in ")
}

func TestANamespaceThatDoesNotExistSaysSo(t *testing.T) {
	(&shop{}).connect(t, Link{Namespace: "shpo"}).wantHeadline("The namespace shpo does not exist. Choose another one, or create it. Did you mean shop?")
	(&shop{}).connect(t, Link{Namespace: "shop"}).wantHeadline("The informers have cached 0 Deployments")
	(&shop{refused: map[string]string{"namespaces": "UpstreamForbidden"}}).connect(t, Link{Namespace: "shpo"}).wantHeadline("The informers have cached")
}

func TestWithoutWebSocketsTheWatchesOfAChainTakeTurns(t *testing.T) {
	s := (&shop{items: workload("web", 1), sockets: true}).connect(t, Link{})
	s.put(pod("web-66d47686b4-b0000", pending))
	first := s.watches["pods"]
	s.send(WatchClosed{first.Run, first.Gen, "closed"})
	if next := s.watches["pods"].URL; len(s.opened) != 4 || !strings.Contains(next, fmt.Sprintf("resourceVersion=%d&", s.rv)) || !strings.HasSuffix(next, "timeoutSeconds=2") {
		t.Fatalf("after %d watches, the next is %s", len(s.opened), next)
	}
	s.put(pod("web-66d47686b4-b0000", crashing))
	s.settle()
	s.wantStates("after a turn", s.shapes())
	if refl := s.states()[2].Refl; refl.Watches > 2 || !refl.Open {
		t.Errorf("the reflector has noticed the turn: %+v", refl)
	}
}

func TestAPodsChangeIsFollowedToTheReconcileOfItsDeployment(t *testing.T) {
	s := (&shop{items: workload("web", 1)}).connect(t, Link{})
	captions := func(o item) (all string) {
		s.send(Resume{})
		s.put(o)
		s.settle()
		s.send(Follow{})
		for n := range s.following.replay.Steps {
			all += text.Plain(s.following.replay.Caption(n, s.Live.look())) + "\n"
		}
		if doc := s.following.replay.Doc(s.fileLook()); !s.following.replay.Ended() || len(doc.Steps) < 4 {
			t.Errorf("the file has %d steps", len(doc.Steps))
		}
		return all
	}
	got := captions(pod("web-66d47686b4-b0000", crashing))
	for _, want := range []string{"replaces the cached Pod", "passes on only the key of Deployment web.", "joins the queue", "It reads the Deployment from the cache", "has been handled"} {
		if !strings.Contains(got, want) {
			t.Errorf("the captions lack %q:\n%s", want, got)
		}
	}
	if got := captions(item{resource: "pods", name: "debug"}); !strings.HasSuffix(got, "finds no Deployment among its owners, so it adds no key.\n") {
		t.Errorf("the captions of an orphan are:\n%s", got)
	}
}

func TestSelectingAChildFetchesItAndShowsItsReason(t *testing.T) {
	broken := pod("web-66d47686b4-x2k4p", crashing)
	s := (&shop{items: append(workload("web", 1), broken)}).connect(t, Link{})
	s.Link.Token = s.token(broken)
	s.send(Inspect{})
	if got := s.requests[len(s.requests)-1]; got != "api/v1/namespaces/shop/pods/"+broken.name {
		t.Errorf("the request is %s", got)
	}
	if rows, total := s.stateRows(); total != 4 || rows[0].key != "shop/"+broken.name {
		t.Errorf("the list has %d objects, and starts with %+v", total, rows[0])
	}
	if node, isObject := s.InspectedState(); !isObject || node == nil {
		t.Error("the inspector has no state")
	}
}

func TestAChainsHistoryPlaysWithItsStatesAndCauses(t *testing.T) {
	s := (&shop{items: workload("web", 2)}).connect(t, Link{})
	before := s.Step()
	broken := s.badImage()
	want := s.look(broken)
	s.elapse(30 * time.Second)
	s.send(Seek{before})
	if _, isDrawn := drawnAs(s.shapes(), s.token(broken)); isDrawn {
		t.Error("the past has a later Pod")
	}
	s.send(Toggle{})
	var narrator replay.Narrator
	var last []draw.Shape
	var sentences string
	for s.hasPlayback() {
		last = slices.Clone(s.shapes())
		sentences += narrator.Sentence(s.playback.player, "en").Lead + "\n"
		s.elapse(tickMoving)
	}
	s.wantStates("at the end of the playback", last)
	if got, _ := drawnAs(last, s.token(broken)); got != want {
		t.Errorf("the playback draws the Pod as %+v, want %+v", got, want)
	}
	if !strings.Contains(sentences, "its ReplicaSet web-d448759d4") && !strings.Contains(sentences, "its Pod web-d448759d4") {
		t.Errorf("no sentence names a child as the cause:\n%s", sentences)
	}
}

var sizes = [][2]float64{{usualW, usualH}, {compactW, compactH}, {366, 560}}

// change makes a random change to one of some workloads. The result need not be what a controller would do.
func (s *shop) change(r *rand.Rand) {
	name := []string{"web", "cart", "payment-gateway"}[r.IntN(3)]
	revision := r.IntN(2)
	set := name + []string{"-66d47686b4", "-d448759d4"}[revision]
	states := []health.Status{ready, ready, pending, crashing, {State: health.Deleting, Evicted: true}, {State: health.Finished}}
	switch o := pod(fmt.Sprintf("%s-b%04d", set, r.IntN(3)), states[r.IntN(len(states))]); r.IntN(6) {
	case 0:
		s.put(deployment(name, replicated(r.IntN(3), 2, fmt.Sprint(revision+1))))
	case 1:
		s.put(replicaSet(set, replicated(r.IntN(3), r.IntN(3), fmt.Sprint(revision+1))))
	case 2:
		if len(s.items) > 0 {
			s.tell("DELETED", s.items[r.IntN(len(s.items))])
		}
	default:
		s.put(o)
	}
}

func TestEveryFrameOfARandomChainIsTrue(t *testing.T) {
	for seed := range uint64(6) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			r, size := rand.New(rand.NewPCG(seed, 0)), sizes[seed%3]
			s := (&shop{items: workload("web", 2)}).connect(t, Link{})
			s.clockStands = seed%2 == 0
			s.send(Knob{"failure", whileUnready})
			for range 6 {
				for range 25 {
					for range r.IntN(4) {
						s.change(r)
					}
					s.elapse(tickMoving)
					frame := s.Frame(size[0], size[1]).Shapes
					if fault := motiontest.SetFault(frame, false); fault != "" {
						t.Fatal(fault)
					}
				}
				s.elapse(settleTime)
				s.wantStates("live", s.Frame(size[0], size[1]).Shapes)
				s.wantStates("paused", s.Snapshot(size[0], size[1]))
				if got := s.graph.Counts().Cached; got != len(s.items) {
					t.Fatalf("%d objects are counted, want %d", got, len(s.items))
				}
			}
		})
	}
}

// largeShop has 5,000 Pods in 250 Deployments.
func largeShop(tb testing.TB, resource string) *shop {
	s := &shop{}
	for i := range 250 {
		s.items = append(s.items, workload(fmt.Sprint("service-", i), 20)...)
	}
	return s.connect(tb, Link{Resource: resource})
}

func TestOneFailingPodAmongThousandsIsDrawn(t *testing.T) {
	for _, resource := range []string{"pods", deploymentChain} {
		s, broken := largeShop(t, resource), pod("service-133-66d47686b4-b0007", crashing)
		s.put(broken)
		s.settle()
		for _, size := range sizes {
			if d, _ := drawnAs(s.Frame(size[0], size[1]).Shapes, s.token(broken)); !d.isRed {
				t.Errorf("%s at %v: the Pod is drawn as %+v", resource, size, d)
			}
		}
	}
}

func TestAPodThatReturnsWhileTheViewIsPausedIsDrawnOnce(t *testing.T) {
	s, p := (&shop{items: workload("web", 1)}).connect(t, Link{}), pod("web-66d47686b4-b0000", ready)
	s.send(Toggle{})
	s.tell("DELETED", p)
	s.elapse(settleTime)
	s.put(p)
	s.elapse(settleTime)
	s.send(Resume{})
	if n := len(looksOf(s.shapes(), s.token(p))); n != 1 {
		t.Errorf("the Pod is drawn %d times", n)
	}
}

func TestARolloutPastItsDeadlineIsAFailure(t *testing.T) {
	s, stuck := (&shop{items: workload("web", 2)}).connect(t, Link{}), rolling(2, 1, "2")
	stuck.State, stuck.Reason = health.Failing, "ProgressDeadlineExceeded"
	s.put(deployment("web", stuck))
	s.settle()
	s.wantHeadline("1 Deployment is failing: ProgressDeadlineExceeded. To see why, run informerscope why deployment/web -n shop")
}

package live

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram/replay"
	"github.com/informerscope/informerscope/internal/kube/health"
	"github.com/informerscope/informerscope/internal/text"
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
	s.wantWords("scaled 2 → 3\n")
	s.wantStates("after a scale", s.shapes())
	s.elapse(10 * time.Second)
	s.wantWords("web\n2/3\n")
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
	if s.look(web[0]).ink != old || s.look(web[1]).ink != old || s.look(cart[2]).ink != s.look(cart[0]).ink {
		t.Error("the colours do not say whose object it is")
	}
	broken := s.badImage()
	s.wantHeadline("Deployment web is rolling out: 1 of 2 Pods are new. 1 Pod is in ImagePullBackOff. To see why, run informerscope why pod/web-d448759d4-66bpz -n shop")
	s.wantStates("during the rollout", s.shapes())
	s.wantWords("web\n2/2\n")
	s.wantWords("ImagePullBackOff")
	if s.look(broken).ink != old || s.look(web[0]).ink != old || s.look(web[2]).ink != draw.Neutral {
		t.Error("the new revision must have the workload's colour, and the older one must be grey")
	}
	if got := s.tooltip(s.token(broken)); !strings.Contains(got, "66bpz · ImagePullBackOff · failing") {
		t.Errorf("the tooltip is %q", got)
	}
	s.elapse(time.Minute)
	s.wantHeadline("Deployment web is failing: ImagePullBackOff (1 Pod). To see why")

	reused := replicated(2, 2, "3")
	reused.Reused = true
	s.put(replicaSet("web-66d47686b4", reused), replicaSet("web-d448759d4", replicated(0, 0, "2")), deployment("web", replicated(2, 2, "3")))
	s.tell("DELETED", broken)
	s.settle()
	s.wantHeadline("Deployment web has rolled back: 2 of 2 Pods are ready.")
	s.wantWords("rolled back")
	if s.look(web[2]).ink != old {
		t.Error("the revision that the Deployment has returned to is still grey")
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
	if got := captions(item{resource: "pods", name: "debug"}); !strings.HasSuffix(got, "finds no Deployment among its cached owners, so it adds no key.\n") {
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
	if node, isObject := s.inspectedState(); !isObject || node == nil {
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
	plain := s.playback.player.Source()
	plain.Headline = nil // as at a moment that has left the history
	follower := replay.New(plain, s.playback.player.Controller())
	follower.SeekEvent(s.playback.player.Seq())
	follower.Play()
	var last []draw.Shape
	var sentences string
	for s.hasPlayback() {
		last = slices.Clone(s.shapes())
		sentences += narrator.Sentence(follower, "en").Lead + "\n"
		follower.Tick(tickMoving)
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

func TestARolloutBelowACustomResourceHasItsWordsAndItsColour(t *testing.T) {
	items := append(workload("web", 2), item{resource: "fleets", name: "europe", Status: ready})
	owned := func(o item) item {
		o.owner, o.controller = "Fleet/europe", "Fleet.example.com/europe"
		return o
	}
	items[0] = owned(items[0])
	old, fresh := items[2], pod("web-d448759d4-66bpz", pending)
	s := (&shop{items: items}).connect(t, Link{Resource: "fleets,deployments,replicasets,pods"})
	s.put(replicaSet("web-d448759d4", replicated(0, 1, "2")), owned(deployment("web", rolling(2, 1, "2"))), fresh)
	s.settle()
	s.wantHeadline("Deployment web is rolling out: 1 of 2 Pods are new.")
	if s.look(old).ink == s.look(fresh).ink {
		t.Error("both revisions have one colour")
	}
}

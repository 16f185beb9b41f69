package live

import (
	"strings"
	"testing"
	"time"

	"github.com/informerscope/informerscope/internal/diagram/running"
	"github.com/informerscope/informerscope/internal/kube/health"
)

func TestARolloutCountsItsOldPods(t *testing.T) {
	surging, starting := rolling(2, 2, "2"), rolling(0, 2, "2")
	surging.Old = 2
	for want, status := range map[string]health.Status{"2 of 4 Pods are new": surging, "0 of 2 Pods are ready": starting} {
		s := (&shop{items: workload("web", 2)}).connect(t, Link{})
		s.put(deployment("web", status))
		s.settle()
		s.wantHeadline("Deployment web is rolling out: " + want)
	}
}

func TestTheHeadlineLeadsWithTheSelectedWorkload(t *testing.T) {
	s := troubledShop(t, twelveWorkloads())
	s.elapse(time.Minute)
	s.send(selectRow{"shop/inventory-sync"})
	s.wantHeadline("Deployment inventory-sync has been stuck")
	s.wantHeadline("informerscope why pod/inventory-sync-")
}

// listed returns the text of the list of changes.
func (s *shop) listed() (names string) {
	for _, c := range s.list.rows {
		names += c.Informer.Label(c.Key) + " of " + c.OwnerLabel() + "; "
	}
	return names
}

func TestTheHeadlineAndTheListAreAboutTheSelectedRow(t *testing.T) {
	s := twoWorkloads(pod(cartPod, crashing), item{resource: "pods", name: "debug", Status: crashing}).connect(t, Link{Workload: "shop/web"})
	s.put(deployment("cart", rolling(2, 1, "2")), item{resource: "pods", name: "db-0", owner: "StatefulSet/db", Status: pending})
	s.settle()
	s.wantLead("No recent events for Deployment web. 2 of 2 ready. Try kubectl -n shop annotate deployments.apps web ")
	wantNoneOf(t, s.plainHeadline()+s.listed(), "cart", "debug", "db-0")

	s.put(deployment("web", replicated(2, 3, "1")), pod(cartPod, pending))
	s.settle()
	s.wantLead("Deployment web was scaled from 2 to 3, with 2 ready. The event at")
	wantNoneOf(t, s.plainHeadline()+s.listed(), "cart", "debug", "db-0")

	for _, pauses := range []bool{false, true} {
		if pauses {
			s.send(Toggle{})
		}
		for row, want := range map[string]string{"shop/cart": "cart", running.Unowned: "db-0", "": "web"} {
			s.send(selectRow{row})
			if got := s.listed(); !strings.Contains(got, want) {
				t.Errorf("with the row %q, the list is %q", row, got)
			}
			if row != "" {
				wantNoneOf(t, s.plainHeadline()+s.listed(), "web")
			}
		}
	}
}

func TestTheChangesOfOtherKindsOfWorkloadsAreNoNews(t *testing.T) {
	s := twoWorkloads().connect(t, Link{})
	s.put(deployment("web", replicated(2, 2, "1")))
	s.elapse(time.Minute)
	canary := item{resource: "replicasets", name: "canary-1", owner: "Rollout/canary", Status: replicated(0, 1, "")}
	s.put(item{resource: "pods", name: "db-0", owner: "StatefulSet/db", Status: pending}, canary)
	s.settle()
	s.put(pod("canary-1-x2k4p", crashing))
	s.settle()
	s.wantLead("The informers have cached")
	wantNoneOf(t, s.plainHeadline()+s.listed(), "db", "canary")

	s = (&shop{items: []item{cronJob("backup", ready)}}).connect(t, Link{Resource: cronJobChain})
	s.put(item{resource: "jobs", name: "migrate", Status: health.Status{State: health.NotReady, Reason: "Running", Counts: health.Completions, Wanted: 1}})
	s.settle()
	wantNoneOf(t, s.plainHeadline()+s.listed(), "migrate")
}

func TestANameThatExistsTwiceHasItsNamespace(t *testing.T) {
	inBank := func(all ...item) []item {
		for i := range all {
			all[i].namespace = "bank"
		}
		return all
	}
	for _, c := range []struct {
		resource         string
		changes          []item
		headline, listed string
	}{
		{"", inBank(deployment("web", replicated(2, 3, "1"))), "Deployment bank/web was scaled", "bank/web of"},
		{"", []item{deployment("web", rolling(2, 1, "2"))}, "Deployment shop/web is rolling out", "shop/web of"},
		{"", []item{deployment("cart", replicated(2, 3, "1"))}, "Deployment cart was scaled", "cart of"},
		{"", inBank(pod(webPod, crashing)), "Deployment bank/web is failing", "bank/" + webPod + " of"},
		{"pods", inBank(pod(webPod, crashing)), "Pod bank/" + webPod + " is in CrashLoopBackOff", "bank/" + webPod + " of"},
		{"pods", inBank(pod("web-66d47686b4-x2k4p", pending)), "ReplicaSet bank/web-66d47686b4 gained 1 Pod", "web-66d47686b4-x2k4p of bank/web-66d47686b4;"},
		{"pods", []item{{resource: "pods", name: "db-0", owner: "StatefulSet/db"}, {resource: "pods", name: "db-x2k4p", owner: "Job/db"}},
			"StatefulSet db gained 1 Pod, and Job db gained 1 Pod", "db-x2k4p of Job db; db-0 of StatefulSet db;"},
	} {
		s := twoWorkloads()
		s.items = append(s.items, inBank(workload("web", 2)...)...)
		s.connect(t, Link{Resource: c.resource}).put(c.changes...)
		s.settle()
		if s.wantLead(c.headline); !strings.HasPrefix(s.listed(), c.listed) {
			t.Errorf("the list is %q, want it to start with %q", s.listed(), c.listed)
		}
	}

	s := (&shop{items: append(workload("web", 1), inBank(workload("web", 1)...)...)}).connect(t, Link{})
	s.tell("DELETED", inBank(deployment("web", replicated(1, 1, "1")))[0])
	s.settle()
	s.wantLead("Deployment bank/web was deleted")
	s.put(deployment("web", replicated(1, 2, "1")))
	s.settle()
	s.wantLead("Deployment web was scaled")
}

func TestRecreateIsARolloutOnlyAfterANewTemplate(t *testing.T) {
	between := health.Status{State: health.NotReady, Reason: health.Recreate, Rolling: true, Counts: health.Replicas, Wanted: 2, Revision: "1"}
	edited, scaled := replicated(2, 2, "1"), between
	edited.State, edited.Outdated, scaled.Outdated = health.NotReady, true, true
	for want, statuses := range map[string][]health.Status{
		"Deployment web is rolling out: 0 of 2 Pods are new.":  {replicated(2, 2, "1"), edited, between},
		"Deployment web is rolling out: 0 of 2":                {between},
		"Deployment web was scaled from 0 to 2, with 2 ready.": {replicated(0, 0, "1"), scaled, between, replicated(2, 2, "1")},
		"Deployment web changed":                               {replicated(2, 2, "1"), between, replicated(2, 2, "1")},
	} {
		s := twoWorkloads(deployment("web", statuses[0])).connect(t, Link{})
		for _, status := range statuses[1:] {
			s.put(deployment("web", status))
		}
		s.settle()
		s.wantLead(want)
		if row := s.rowWords("shop/web"); strings.Contains(row, "roll") != strings.Contains(want, "roll") {
			t.Errorf("the headline is %q, and the row says %q", want, row)
		}
	}
}

func TestACommandAfterAnotherWorkloadSaysWhichItIsFor(t *testing.T) {
	s := twoWorkloads(pod(webPod, since(time.Hour, crashing)), deployment("cart", rolling(2, 1, "2"))).connect(t, Link{})
	s.wantHeadline("cart is rolling out: 1 of 2 Pods are new. To look into web, run informerscope why pod/" + webPod)
}

func TestTheHeadlineIgnoresTheProblemsOfOtherKindsOfWorkloads(t *testing.T) {
	foreign := item{resource: "pods", name: "db-0", owner: "StatefulSet/db", Status: crashing}
	s := (&shop{items: append(workload("web", 1), foreign)}).connect(t, Link{})
	if _, _, line := s.Headline(); strings.Contains(line, "db-0") {
		t.Errorf("the headline is %q", line)
	}
	s = (&shop{items: append(workload("web", 1), foreign, item{resource: "pods", name: "debug", Status: crashing})}).connect(t, Link{})
	s.wantHeadline("Pod debug is in CrashLoopBackOff")
}

func TestAFoldThatHidesAFailingPodDoesNotSayAllReady(t *testing.T) {
	s := troubledShop(t, append(twelveWorkloads(), item{resource: "pods", name: "debug", Status: crashing}))
	s.put(pod("cart-service-66d47686b4-b0000", pending))
	s.settle()
	if fold := s.picture([2]float64{compactW, compactH}).foldWords(); fold == "" || strings.Contains(fold, "all ready") {
		t.Errorf("the fold says %q", fold)
	}
}

func TestARowSaysAtOnceThatAPodIsUnschedulable(t *testing.T) {
	s := (&shop{items: workload("web", 2)}).connect(t, Link{})
	s.put(deployment("web", rolling(2, 1, "2")), pod("web-66d47686b4-x2k4p", health.Status{State: health.NotReady, Reason: "Unschedulable"}))
	s.settle()
	s.picture(usualSize).wantInRow(t, "shop/web", "Unschedulable")
}

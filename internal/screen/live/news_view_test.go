package live

import (
	"strings"
	"testing"
	"time"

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

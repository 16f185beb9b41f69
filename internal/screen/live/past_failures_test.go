package live

import (
	"strings"
	"testing"
	"time"

	"github.com/informerscope/informerscope/internal/kube/health"
)

const cronJobChain = "batch/v1/cronjobs,batch/v1/jobs,pods"

var evictedForGood = health.Status{State: health.Failing, Reason: "Evicted", Ended: true, Evicted: true}

func (s *shop) rowWords(key string) string {
	p := s.picture(usualSize)
	return p.wordsIn(p.row(key))
}

// wantNoneOf checks that a text has none of some words, in any case.
func wantNoneOf(t *testing.T, got string, words ...string) {
	t.Helper()
	for _, word := range words {
		if strings.Contains(strings.ToLower(got), word) {
			t.Errorf("%q has %q", got, word)
		}
	}
}

func TestAnOldEvictedPodIsNoPartOfAScaleUp(t *testing.T) {
	evicted := pod("web-66d47686b4-x2k4p", evictedForGood)
	scaleUp := []item{deployment("web", replicated(2, 3, "1")), replicaSet("web-66d47686b4", replicated(2, 3, "1")), pod("web-66d47686b4-n3w00", pending)}
	s := twoWorkloads(evicted).connect(t, Link{})
	if wantNoneOf(t, s.rowWords("shop/web"), "evicted"); !s.look(evicted).isRed {
		t.Errorf("the Pod is drawn as %+v", s.look(evicted))
	}
	s.wantHeadline("1 object has failed. To see why, run informerscope why pod/web-66d47686b4-x2k4p")
	for _, change := range scaleUp {
		s.put(change)
		s.elapse(1500 * time.Millisecond)
		wantNoneOf(t, s.rowWords("shop/web")+s.plainHeadline(), "evicted", "fail")
	}
	s.wantLead("Deployment web was scaled from 2 to 3")
	s.elapse(15 * time.Second)
	s.picture(usualSize).wantInRow(t, "shop/web", "ContainerCreating")

	s = twoWorkloads(append(scaleUp, evicted)...).connect(t, Link{})
	s.picture(usualSize).wantInRow(t, "shop/web", "ContainerCreating")

	s.send(selectRow{"shop/web"})
	s.elapse(time.Second)
	s.wantHeadline("informerscope why deploy")
	wantNoneOf(t, s.plainHeadline(), evicted.name, "fail")

	// The eviction and the scale-up are in one burst.
	s = twoWorkloads(pod(evicted.name, ready)).connect(t, Link{})
	s.put(evicted)
	s.elapse(time.Second)
	s.put(scaleUp...)
	s.settle()
	wantNoneOf(t, s.rowWords("shop/web")+s.plainHeadline(), "evicted", "fail")
}

func TestAPodThatItsNodeHasJustRejectedMarksTheRow(t *testing.T) {
	s := twoWorkloads(deployment("web", replicated(1, 2, "1")), replicaSet("web-66d47686b4", replicated(1, 2, "1")), pod(webPod, pending)).connect(t, Link{})
	s.put(pod(webPod, health.Status{State: health.Failing, Reason: "OutOfcpu", Ended: true}))
	s.settle()
	s.picture(usualSize).wantInRow(t, "shop/web", "OutOfcpu")
	s.wantHeadline("OutOfcpu")
}

func cronJob(name string, s health.Status) item {
	s.Counts = health.Active
	return item{resource: "cronjobs", name: name, Status: s}
}

func jobOf(cronJob, suffix string, s health.Status) item {
	s.Counts, s.Wanted = health.Completions, 1
	return item{resource: "jobs", name: cronJob + "-" + suffix, owner: "CronJob/" + cronJob, Status: s}
}

func TestACronJobFailsUntilItHasSucceededAgain(t *testing.T) {
	failed := jobOf("sync", "1", since(10*time.Minute, health.Status{State: health.Failing, Reason: "BackoffLimitExceeded", Ended: true}))
	next := jobOf("sync", "2", health.Status{State: health.NotReady, Reason: "Running"})
	before, after := openedAt.Add(-time.Hour).Unix(), openedAt.Add(-time.Minute).Unix()
	unsuccessful := health.Status{State: health.Failing, Reason: health.LastRunUnsuccessful}
	const fails, isOver = "CronJob sync is failing: BackoffLimitExceeded (1 Job). To see why, run informerscope why job/sync-1", "The informers have cached"
	for _, c := range []struct {
		items         []item
		row, headline string
	}{
		{[]item{cronJob("sync", unsuccessful), failed}, "BackoffLimitExceeded", fails},
		{[]item{cronJob("sync", unsuccessful)}, "LastRunUnsuccessful", "CronJob sync is failing: LastRunUnsuccessful. To see why, run informerscope why cronjob/sync"},
		{[]item{cronJob("sync", health.Status{Have: 1, LastSuccess: before}), failed, next}, "BackoffLimitExceeded", fails},
		{[]item{cronJob("sync", health.Status{Have: 1, LastSuccess: after}), failed, next}, "Running", isOver},
		{[]item{cronJob("sync", health.Status{State: health.NotReady, Reason: health.Suspended}), failed}, "Suspended", isOver},
	} {
		s := (&shop{items: append(c.items, cronJob("backup", ready))}).connect(t, Link{Resource: cronJobChain})
		s.picture(usualSize).wantInRow(t, "shop/sync", c.row)
		s.wantLead(c.headline)
		wantNoneOf(t, s.plainHeadline(), "annotate")
	}
}

func TestAJobThatTriesAgainIsRunning(t *testing.T) {
	attempt := item{resource: "pods", name: "once-x2k4p", owner: "Job/once", Status: health.Status{State: health.Failing, Reason: "Error", Ended: true}}
	for reason, want := range map[string]string{"Running": "Running", health.NoPods: "Error"} {
		job := item{resource: "jobs", name: "once", Status: health.Status{State: health.NotReady, Reason: reason, Counts: health.Completions, Wanted: 1}}
		s := (&shop{items: []item{job, attempt}}).connect(t, Link{Resource: "batch/v1/jobs,pods"})
		s.picture(usualSize).wantInRow(t, "shop/once", want)
	}
}

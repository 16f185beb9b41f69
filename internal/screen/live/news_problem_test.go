package live

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/informerscope/informerscope/internal/kube/health"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/internal/ui/effect"
)

// openedAt is when a session starts. It is ready 11 seconds later.
var openedAt = time.Date(2026, 11, 28, 12, 0, 0, 0, time.UTC)

// since returns a status that began some time before a session.
func since(ago time.Duration, s health.Status) health.Status {
	s.Since = openedAt.Add(-ago).Unix()
	return s
}

var unschedulable = health.Status{State: health.NotReady, Reason: "Unschedulable"}

// twoWorkloads returns the Deployments cart and web, with some objects replaced or added.
func twoWorkloads(changed ...item) *shop {
	items := slices.DeleteFunc(slices.Concat(workload("cart", 2), workload("web", 2)), func(o item) bool {
		return slices.ContainsFunc(changed, func(c item) bool { return c.name == o.name })
	})
	return &shop{items: append(items, changed...)}
}

func (s *session) plainHeadline() string {
	_, _, line := s.Headline()
	return text.Plain(line)
}

// wantLead checks the start of the headline.
func (s *session) wantLead(want string) {
	s.tb.Helper()
	if got := s.plainHeadline(); !strings.HasPrefix(got, want) {
		s.tb.Errorf("the headline is %q, want it to start with %q", got, want)
	}
}

const cartPod, webPod, otherWebPod = "cart-66d47686b4-b0000", "web-66d47686b4-b0000", "web-66d47686b4-b0001"

func TestWhatWasWrongBeforeThePageOpenedIsNews(t *testing.T) {
	stuck, crashed := since(15*time.Minute, unschedulable), since(12*time.Minute, crashing)
	noPods, late, paused := replicated(0, 2, "1"), rolling(2, 1, "2"), rolling(2, 1, "2")
	noPods.Reason, paused.Reason = health.NoPods, health.Paused
	late.State, late.Reason = health.Failing, "ProgressDeadlineExceeded"
	for _, c := range []struct {
		resource string
		items    []item
		en, zh   string
	}{
		{"", []item{pod(webPod, stuck), pod(otherWebPod, stuck)},
			"Deployment web has been stuck for 15 min: Unschedulable (2 Pods). To see why, run informerscope why pod/" + webPod, "Deployment web 已卡住 15 分钟：Unschedulable（2 个 Pod）。"},
		{"", []item{pod(webPod, since(time.Hour, health.Status{State: health.Deleting, Reason: "Completed", Ended: true}))},
			"Deployment web has been stuck for 60 min: Terminating (1 Pod).", "Terminating"},
		{"", []item{pod(webPod, since(time.Hour, health.Status{State: health.NotReady}))}, "Deployment web has been stuck for 60 min: not ready (1 Pod).", "未就绪"},
		{"", []item{deployment("web", since(15*time.Minute, noPods))}, "Deployment web has been stuck for 15 min: NoPods.", "NoPods"},
		{"", []item{deployment("web", since(15*time.Minute, rolling(2, 1, "2")))}, "Deployment web has been stuck for 15 min: 1 of 2 Pods are new.", "1 个是新版本"},
		{"", []item{deployment("web", since(15*time.Minute, replicated(1, 2, "1")))}, "Deployment web has been stuck for 15 min: 1 of 2 ready.", "已卡住"},
		{"", []item{deployment("web", since(5*time.Minute, late)), pod(webPod, stuck)}, "Deployment web has been stuck for 15 min: Unschedulable (1 Pod).", "已卡住 15 分钟"},
		{"", []item{deployment("web", since(11*time.Minute, late))}, "Deployment web has been stuck for 11 min: ProgressDeadlineExceeded.", "已卡住 11 分钟"},
		{"", []item{deployment("web", since(20*time.Minute, late)), pod(webPod, crashed)}, "Deployment web has been failing for 12 min: CrashLoopBackOff", "已故障"},
		{"", []item{pod(cartPod, stuck), pod(webPod, crashed)}, "Deployment web has been failing for 12 min: CrashLoopBackOff (1 Pod). Deployment cart has been stuck for 15 min: Unschedulable (1 Pod).",
			"Deployment cart 已卡住 15 分钟"},
		{"", []item{pod(cartPod, since(time.Hour, crashing)), pod(webPod, crashed)}, "Deployment web has been failing for 12 min: CrashLoopBackOff (1 Pod). 1 more is failing.", "另有 1 个出现故障"},
		{"", []item{deployment("cart", rolling(2, 1, "2")), pod(webPod, stuck)},
			"Deployment web has been stuck for 15 min: Unschedulable (1 Pod). Deployment cart is rolling out: 1 of 2 Pods are new.", "cart 正在滚动更新"},
		{"", []item{deployment("web", since(time.Minute, rolling(2, 1, "2")))}, "Deployment web is rolling out: 1 of 2 Pods are new.", "正在滚动更新"},
		{"", []item{pod(webPod, stuck), {resource: "pods", name: "debug", Status: crashed}}, "Deployment web has been stuck for 15 min: Unschedulable (1 Pod). To see", "已卡住"},
		{"", []item{deployment("web", paused)}, "The informers have cached", "已缓存"},
		{"", []item{pod(webPod, since(time.Hour, health.Status{State: health.Failing, Ended: true}))}, "The informers have cached 2 Deployments, 2 ReplicaSets, 4 Pods. In this view, 1 object has failed.", "已失败"},
		{"pods", []item{pod(webPod, stuck)}, "Pod " + webPod + " has been stuck for 15 min: Unschedulable.", "已卡住"},
		{"pods", []item{pod(webPod, stuck), pod(cartPod, since(time.Hour, unschedulable))}, "2 Pods have been stuck for 15 min: Unschedulable.", "2 个 Pod 已卡住"},
	} {
		s := twoWorkloads(c.items...).connect(t, Link{Resource: c.resource})
		s.wantLead(c.en)
		s.lang = "zh"
		s.wantHeadline(c.zh)
	}
}

func TestAnObjectGetsStuckWithoutAnEvent(t *testing.T) {
	s := twoWorkloads(pod(webPod, since(time.Minute, unschedulable))).connect(t, Link{})
	idle := s.GraphKey()
	s.elapse(30 * time.Second)
	if s.wantLead("The informers have cached"); s.GraphKey() != idle {
		t.Error("the graph is drawn again although nothing has changed")
	}
	s.elapse(30 * time.Second)
	s.wantLead("Deployment web has been stuck for 2 min")
	stuck := s.GraphKey()
	if s.elapse(30 * time.Second); stuck == idle || s.GraphKey() != stuck {
		t.Error("the graph is not drawn exactly once for the new state")
	}
	s.elapse(30 * time.Second)
	if s.wantLead("Deployment web has been stuck for 3 min"); s.GraphKey() == stuck || s.NeedsFrames() {
		t.Error("the graph keeps the earlier age, or needs frames")
	}
}

func TestAChangeAndAFailureAreBothNamed(t *testing.T) {
	s := twoWorkloads(pod(cartPod, since(12*time.Minute, crashing))).connect(t, Link{})
	s.put(deployment("web", rolling(2, 1, "2")))
	s.settle()
	s.wantLead("Deployment web is rolling out: 1 of 2 Pods are new. cart has been failing for 12 min: CrashLoopBackOff. To see why")

	s = twoWorkloads().connect(t, Link{})
	s.put(deployment("web", rolling(2, 1, "2")), pod(cartPod, since(-10*time.Second, crashing)))
	s.settle()
	s.wantLead("Deployment cart is failing: CrashLoopBackOff (1 Pod). Deployment web is rolling out")
}

func TestASmallHeadlineKeepsTheNamesAndDropsTheCommand(t *testing.T) {
	s := twoWorkloads(pod(cartPod, since(12*time.Minute, crashing)), deployment("web", rolling(2, 1, "2"))).connect(t, Link{})
	s.env.HeadlineRoom = func() float64 { return 80 }
	const want = "Deployment cart has been failing for 12 min: CrashLoopBackOff (1 Pod). Deployment web is rolling out: 1 of 2 Pods are new."
	if got := s.plainHeadline(); got != want {
		t.Errorf("the headline is %q, want %q", got, want)
	}
}

func TestAgesFollowTheClustersClock(t *testing.T) {
	timeOf := func(field string, ahead time.Duration) string {
		return fmt.Sprintf(`,%q:%q`, field, openedAt.Add(ahead).Format(time.RFC3339))
	}
	for info, want := range map[string]string{
		timeOf("time", -time.Hour):                                "The informers have cached",
		timeOf("time", 0) + timeOf("clusterTime", -time.Hour):     "The informers have cached",
		timeOf("time", 0) + timeOf("clusterTime", 30*time.Minute): "Deployment web has been stuck for 90 min",
		timeOf("time", 0) + `,"source":"replay"`:                  "The informers have cached",
	} {
		s := twoWorkloads(pod(webPod, since(time.Hour, unschedulable)))
		s.info = info
		s.connect(t, Link{}).wantLead(want)
	}
}

func TestAChainIsStaleUntilItsLastKindIsBack(t *testing.T) {
	s := twoWorkloads(pod(webPod, since(time.Minute, unschedulable))).connect(t, Link{})
	s.info = `,"feeds":[{"resource":"deployments.apps","state":"current"},{"resource":"pods","state":"stale","trouble":"Expired"}]`
	s.send(effect.Rang{Name: RetryTimer})
	s.elapse(2 * time.Minute)
	s.wantLead("Showing stale data")
	s.wantHeadline("is reloading this resource")
	if since(time.Minute, unschedulable).IsStuck(s.clusterTime()) {
		t.Error("a Pod got stuck while nothing was known of it")
	}

	s.info = ""
	s.send(effect.Rang{Name: RetryTimer})
	pods := s.watches["pods"]
	s.send(WatchFrame{pods.Run, pods.Gen, []byte(`{"type":"ERROR","object":{"kind":"Status","code":410,"reason":"Expired"}}`)})
	s.elapse(tickMoving)
	s.wantLead("The watch is closed.")
	s.elapse(time.Minute)
	s.wantLead("Deployment web has been stuck for 4 min")
}

func TestTheHeadlineCountsOnlyPodsThatAreNew(t *testing.T) {
	outdated, onDelete, paused := rolling(2, 2, "2"), replicated(2, 2, "2"), rolling(2, 1, "2")
	outdated.Outdated = true
	onDelete.Reason, onDelete.Updated, paused.Reason = health.OnDelete, 0, health.Paused
	for want, status := range map[string]health.Status{
		"Deployment web is rolling out. ":                                           outdated,
		"Deployment web is paused: 1 of 2 Pods are new.":                            paused,
		"Deployment web replaces a Pod only if you delete it: 0 of 2 Pods are new.": onDelete,
	} {
		s := twoWorkloads().connect(t, Link{})
		s.put(deployment("web", status))
		s.settle()
		s.wantLead(want)
	}
}

func TestNoWriteIsSuggestedToAnObjectThatIsNotReady(t *testing.T) {
	set := func(name string, have int) item {
		return item{resource: "statefulsets", name: name, Status: replicated(have, 2, "1")}
	}
	link := Link{Resource: "apps/v1/statefulsets,pods", Namespace: "shop"}
	(&shop{items: []item{set("a", 1), set("b", 2)}}).connect(t, link).wantHeadline("annotate statefulsets.apps b ")
	(&shop{items: []item{set("a", 1)}}).connect(t, link).wantHeadline("Each change appears")
	(&shop{items: []item{deployment(sampleName, replicated(1, 2, "1"))}}).connect(t, Link{Namespace: "shop"}).wantHeadline("Each change appears")
}

func TestCommandsNameTheServedCluster(t *testing.T) {
	for flags, want := range map[string]string{
		`"--context","kind-kind"`:                             " --context kind-kind",
		`"--context","a;b","--kubeconfig","/my **files/it's"`: ` --context 'a;b' --kubeconfig '/my **files/it'\''s'`,
		"\"--context\",\"a`b\"":                               "",
		`"--context","a\nb"`:                                  "",
	} {
		for command, s := range map[string]*shop{
			"informerscope why pod/" + webPod + " -n shop": twoWorkloads(pod(webPod, crashing)),
			"--image=nginx --replicas=2":                   twoWorkloads(),
		} {
			s.info = `,"flags":[` + flags + `]`
			got := s.connect(t, Link{}).plainHeadline()
			if want == "" && strings.Contains(got, command) || want != "" && !strings.HasSuffix(got, command+want) {
				t.Errorf("with the flags %s, the headline is %q", flags, got)
			}
			if s.isTerse = true; strings.Contains(s.plainHeadline(), "--context") {
				t.Errorf("an audience sees %q", s.plainHeadline())
			}
		}
	}
}

func TestTheWarningsAreThoseOfTheChosenNamespace(t *testing.T) {
	for namespace, want := range map[string]int{"": 3, "shop": 1, "edge": 0} {
		s := &session{info: `,"warnings":3,"namespaceWarnings":{"shop":1,"bank":2}`}
		if got := s.connect(t, Link{Namespace: namespace}).Warnings(); got != want {
			t.Errorf("%q has %d warnings, want %d", namespace, got, want)
		}
	}
}

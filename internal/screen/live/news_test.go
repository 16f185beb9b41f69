package live

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/informerscope/informerscope/internal/text"
)

func replicas(owner string, n int) (pods []object) {
	for i := range n {
		pods = append(pods, object{name: fmt.Sprint(owner, "-", i), owner: "ReplicaSet/" + owner, node: "node-a", phase: "Running"})
	}
	return pods
}

// rollout replaces two of three old Pods with three new ones, in 13 events.
func (s *session) rollout() {
	for i, pod := range replicas("web-new", 3) {
		s.event("ADDED", object{name: pod.name, owner: pod.owner, phase: "Pending"})
		s.event("MODIFIED", object{name: pod.name, owner: pod.owner, phase: "Pending", node: "node-b"}, "spec.nodeName=node-b")
		s.elapse(time.Second)
		pod.node = "node-b"
		s.event("MODIFIED", pod, "status.phase=Running", "status.conditions[Ready]=True")
		if old := replicas("web-old", 3)[i]; i < 2 {
			old.deleting = true
			s.event("MODIFIED", old, "metadata.deletionTimestamp=")
			s.elapse(time.Second)
			s.event("DELETED", old)
		}
	}
	s.elapse(2 * time.Second)
}

func TestTheHeadlineSaysWhatChanged(t *testing.T) {
	web, deployments := object{name: "web"}, Link{Resource: "apps/v1/deployments"}
	for name, c := range map[string]struct {
		link   Link
		do     func(*session)
		en, zh string
	}{
		"a rollout": {Link{}, (*session).rollout,
			"ReplicaSet web-new gained 3 Pods, and web-old lost 2 Pods. 13 events since 12:00:07 needed", "ReplicaSet web-new 新增了 3 个 Pod；web-old 减少了 2 个 Pod。"},
		"a replaced Pod": {Link{}, func(s *session) {
			s.event("DELETED", s.objects[0])
			s.event("ADDED", object{name: "web-old-x", owner: "ReplicaSet/web-old"})
		}, "ReplicaSet web-old gained 1 Pod and lost 1.", "新增了 1 个 Pod，减少了 1 个"},
		"a scale, and the status that follows": {deployments, func(s *session) {
			s.event("MODIFIED", web, "metadata.generation=2", "spec.replicas=5")
			s.event("MODIFIED", web, "status.replicas=5")
			s.event("MODIFIED", object{name: "db"}, "status.replicas=1")
		}, "Deployment web changed spec.replicas: 5. 1 more object changed.", "Deployment web 变更了 spec.replicas: 5"},
		"objects without owners": {Link{Resource: "networking.k8s.io/v1/networkpolicies"}, func(s *session) {
			s.event("ADDED", object{name: "a"})
			s.event("ADDED", object{name: "b"})
			s.event("DELETED", object{name: "a"})
		}, "2 NetworkPolicies were added, and NetworkPolicy a was deleted.", "新增了 2 个 NetworkPolicy；删除了 NetworkPolicy a。"},
		"a selector": {Link{Selector: "app=web"}, func(s *session) { s.event("DELETED", web) }, "Pod web was deleted or stopped matching.", "不再匹配"},
		"a deletion that waits": {Link{}, func(s *session) {
			s.event("MODIFIED", web, "metadata.deletionGracePeriodSeconds=30", "metadata.deletionTimestamp=")
		},
			"Pod web is being deleted. The event at 12:00:07 needed 1 simulated reconcile.", "Pod web 正在删除"},
		"Pods that are shutting down": {Link{}, func(s *session) {
			s.event("ADDED", replicas("web-new", 1)[0])
			for _, pod := range replicas("web-old", 3) {
				s.event("MODIFIED", pod, "metadata.deletionTimestamp=")
			}
		}, "gained 1 Pod, and 3 Pods are being deleted. 4 events", "3 个 Pod 正在删除"},
		"a scale up, and then down": {Link{}, func(s *session) {
			pods := replicas("web-new", 4)
			for _, pod := range pods {
				s.event("ADDED", pod)
			}
			for _, pod := range pods[1:] {
				s.event("MODIFIED", pod, "metadata.deletionTimestamp=")
			}
			s.event("DELETED", pods[3])
		}, "ReplicaSet web-new gained 4 Pods and lost 1, and 2 Pods are being deleted. 8 events", "2 个 Pod 正在删除"},
		"a label after a scale": {deployments, func(s *session) {
			s.event("MODIFIED", web, "spec.replicas=5")
			s.event("MODIFIED", web, "metadata.labels.tier=front")
		}, "Deployment web changed metadata.labels.tier: front.", "metadata.labels.tier: front"},
		"a small change during a rollout": {Link{}, func(s *session) {
			s.rollout()
			s.event("ADDED", replicas("cart", 1)[0])
		}, "web-new gained 3 Pods, and cart gained 1 Pod. 2 more objects changed.", "cart 新增了 1 个 Pod"},
		"markup in a name": {Link{}, func(s *session) { s.event("ADDED", object{name: "**a`b"}) }, "Pod ∗∗a'b was added.", "∗∗a'b"},
		"a pause between bursts": {Link{}, func(s *session) {
			s.rollout()
			s.elapse(20 * time.Second)
			s.event("ADDED", web)
		}, "Pod web was added. The event at", "新增了 Pod web。"},
		"a relist": {Link{}, func(s *session) {
			s.rollout()
			s.write("ADDED", web)
			s.push(`{"type":"ERROR","object":{"kind":"Status","code":410,"reason":"Expired"}}`)
			s.elapse(40 * time.Second)
		}, "The informer listed all Pods again", "重新列出了所有 Pod"},
	} {
		t.Run(name, func(t *testing.T) {
			s := (&session{objects: replicas("web-old", 3)}).connect(t, c.link)
			c.do(s)
			s.elapse(2 * time.Second)
			s.wantHeadline(c.en)
			s.lang = "zh"
			s.wantHeadline(c.zh)
		})
	}
}

func TestTheHeadlineCountsTheReconcilesThatRan(t *testing.T) {
	s := (&session{objects: replicas("web-old", 3)}).connect(t, Link{})
	before := s.samples[len(s.samples)-1].gets
	s.rollout()
	for range 5 {
		s.event("MODIFIED", replicas("web-new", 1)[0])
	}
	s.elapse(5 * time.Second)
	ran := s.samples[len(s.samples)-1].gets - before
	if ran >= 18 {
		t.Fatalf("no event was merged: %d reconciles", ran)
	}
	s.wantHeadline(fmt.Sprintf("18 events since 12:00:07 needed %d simulated reconciles", ran))
}

func TestABacklogIsNotInTheHeadline(t *testing.T) {
	s := (&session{}).connect(t, Link{})
	for _, pod := range replicas("web", 200) {
		s.event("ADDED", pod)
	}
	s.elapse(12 * time.Second)
	s.wantHeadline("ReplicaSet web gained 200 Pods.")
	if _, _, line := s.Headline(); strings.Contains(line, "queue") || !s.CanSkip() {
		t.Errorf("the headline is %q, and the backlog can be skipped: %t", line, s.CanSkip())
	}
}

func TestAQuietClusterInvitesAChange(t *testing.T) {
	for _, c := range []struct {
		link    Link
		info    string
		objects []object
		want    string
	}{
		{Link{Namespace: "shop"}, "", replicas("web", 2), "cached 2 Pods, and waits for a change. Try kubectl -n shop create deployment informerscope-demo --image=nginx --replicas=2"},
		{Link{Namespace: "shop"}, "", replicas(sampleName, 2), "Try kubectl -n shop scale deployment informerscope-demo --replicas=5"},
		{Link{Namespace: "shop"}, "", replicas(sampleName, 5), "Try kubectl -n shop delete deployment informerscope-demo"},
		{Link{Selector: "app=web"}, "", replicas("web", 1), "Try kubectl -n shop annotate pods web-0 informerscope-demo=1 --overwrite"},
		{Link{Resource: "networking.k8s.io/v1/networkpolicies"}, "", []object{{name: "$(a)"}, {name: "-b"}, {name: "c"}}, "annotate networkpolicies.networking.k8s.io c "},
		{Link{Namespace: "shop"}, "", []object{{name: sampleName + "-0", deleting: true}}, "Try kubectl -n shop create deployment"},
		{Link{Resource: "services", Namespace: "shop"}, "", []object{{name: "web"}}, "Try kubectl -n shop create service clusterip informerscope-demo --tcp=80"},
		{Link{Resource: "configmaps", Namespace: "shop"}, "", []object{{name: sampleName}}, "Try kubectl -n shop delete configmap informerscope-demo"},
		{Link{Resource: "configmaps", Selector: "a"}, "", []object{{name: "kube-root-ca.crt"}}, "Each change appears as an event"},
		{Link{Resource: "nodes"}, "", nil, "Each change appears as an event"},
		{Link{}, `,"source":"replay"`, replicas("web", 1), "Each change appears as an event"},
		{Link{}, `,"source":"demo","actions":["scale"]`, replicas("web", 1), "with the buttons"},
	} {
		(&session{objects: c.objects, info: c.info}).connect(t, c.link).wantHeadline(c.want)
	}
	s := (&session{}).connect(t, Link{})
	s.event("ADDED", object{name: "a"})
	s.elapse(35 * time.Second)
	s.wantHeadline("No event has arrived since 12:00:07. Try kubectl")
}

func TestTheNamespaceOutlastsAClusterWideResource(t *testing.T) {
	s := (&session{}).connect(t, Link{Namespace: "shop"})
	s.send(s.choice("nodes"))
	s.send(s.choice("apps/v1/deployments"))
	if s.Res.Namespace != "shop" || s.Link.Namespace != "shop" {
		t.Errorf("the view shows %+v, and the link is %+v", s.Res, s.Link)
	}
}

func TestOnlyTheDemoClusterIsChanged(t *testing.T) {
	cluster := (&session{}).connect(t, Link{})
	cluster.send(Act{"scale"})
	if requests := strings.Join(cluster.requests, " "); strings.Contains(requests, "demo") || strings.Contains(textOf(cluster.actionsWith(true)), "Scale") {
		t.Errorf("a real cluster got %s", requests)
	}
	demo := &session{info: `,"source":"demo","actions":["scale"]`, responses: map[string]string{actionWhat: `{"command":"kubectl scale x"}`}}
	demo.connect(t, Link{Namespace: "shop"})
	demo.click(demo.actionsWith(true), "demo-scale", "")
	if last := demo.requests[len(demo.requests)-1]; last != "informerscope/v1/demo/scale:do?namespace=shop" || !strings.Contains(textOf(demo.Acted()), "kubectl scale x") {
		t.Errorf("the request is %s, and the view says %q", last, textOf(demo.Acted()))
	}
}

func TestTheDefaultIndexesSuitTheResource(t *testing.T) {
	for _, c := range []struct {
		link    Link
		objects []object
		want    string
	}{
		{Link{}, replicas("web", 1), "byNode byNamespace byOwner"},
		{Link{Namespace: "shop"}, replicas("web", 600), "byNode byOwner"},
		{Link{Resource: "apps/v1/deployments", Namespace: "shop"}, []object{{name: "web"}}, "byNamespace"},
		{Link{Resource: "nodes"}, []object{{name: "a"}}, ""},
	} {
		s := (&session{objects: c.objects}).connect(t, c.link)
		var names []string
		for _, index := range s.State().Indexers {
			names = append(names, index.Name)
		}
		owned, _ := s.State().FindEntry("byOwner=web")
		if got := strings.Join(names, " "); got != c.want || strings.Contains(got, "byOwner") && len(owned.Keys) != len(c.objects) {
			t.Errorf("%+v has the indexes %q and %d owned objects, want %q", c.link, got, len(owned.Keys), c.want)
		}
	}
}

func TestNewOldAndDeletedPodsLookDifferentInAReplay(t *testing.T) {
	s := (&session{objects: replicas("web-old", 2)}).connect(t, Link{Namespace: "shop"})
	old := s.objects[0]
	old.deleting = true
	s.event("MODIFIED", old)
	s.event("ADDED", object{name: "web-new-0", phase: "Pending"})
	s.elapse(time.Second)
	s.send(Follow{})
	s.captions()
	drawn := text.Plain(s.drawn())
	for _, want := range []string{"web-old-0\nbeing deleted", "web-old-1\nRunning", "web-new-0\nnew, Pending", "API server\nreal", "simulated"} {
		if !strings.Contains(drawn, want) {
			t.Errorf("the diagram lacks %q:\n%s", want, drawn)
		}
	}
	if strings.Contains(drawn, "@") {
		t.Errorf("the diagram has a version without a word:\n%s", drawn)
	}
}

func TestAnOwnerWithoutAKindKeepsTheHeadlinesMarkup(t *testing.T) {
	s := (&session{}).connect(t, Link{Namespace: "shop"})
	s.event("ADDED", object{name: "a", owner: "/web"})
	s.event("ADDED", object{name: "b", owner: "/web"})
	s.elapse(2 * time.Second)
	if _, _, line := s.Headline(); !strings.HasPrefix(line, "**`web` gained") {
		t.Errorf("the headline is %q", line)
	}
}

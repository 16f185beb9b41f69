package demo

import (
	"context"
	"encoding/json"
	"reflect"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"

	"github.com/informerscope/informerscope/server/hub"
)

type runtimeObject struct{ key, uid, rv string }

// listed is what the demo itself says it has.
func listed(t *testing.T, d *Demo, resource, namespace, selector string) []runtimeObject {
	t.Helper()
	sel, err := labels.Parse(selector)
	if err != nil {
		t.Fatal(err)
	}
	objects, _, _ := d.store.c.List(resource, "")
	var all []runtimeObject
	for _, o := range objects {
		if (namespace == "" || namespace == o.Namespace) && sel.Matches(labels.Set(o.Labels)) {
			all = append(all, runtimeObject{o.Key(), o.UID, o.RV})
		}
	}
	return all
}

// Equal seeds and equal passing of time give equal objects, however the time passes.
func TestTheSameSeedGivesTheSameTown(t *testing.T) {
	a, b, other := New(3), New(3), New(4)
	a.start, b.start, other.start = time.Time{}, time.Time{}, time.Time{}
	a.Advance(warmUp + 5*time.Minute)
	for s := range 300 {
		b.Advance(warmUp + time.Duration(s+1)*time.Second)
	}
	other.Advance(warmUp + 5*time.Minute)
	show := func(d *Demo) (all string) {
		for _, r := range resources {
			page, err := d.List(context.Background(), hub.Collection{Resource: r}, hub.ListFrom{})
			if err != nil {
				t.Fatal(err)
			}
			for _, o := range page.Items {
				all += o.JSON()
			}
		}
		return all
	}
	if show(a) != show(b) {
		t.Error("two towns with one seed differ after five minutes")
	}
	if show(a) == show(other) {
		t.Error("two seeds give one town")
	}
}

// What goes on looks like Kubernetes: owners exist, pods are in phases that fit, and there is never a
// moment with fewer ready pods than a deployment wants while it is rolled out.
func TestTheTownIsBelievable(t *testing.T) {
	d := New(5)
	rollouts, crashed, terminating, jobs := map[string]bool{}, false, false, map[string]bool{}
	for s := range 600 {
		d.Advance(warmUp + time.Duration(s)*time.Second)
		uids := map[string]bool{}
		for _, name := range []string{"deployments", "replicasets", "statefulsets", "daemonsets", "jobs"} {
			objects, _, _ := d.store.c.List(name, "")
			for _, o := range objects {
				uids[o.UID] = true
			}
		}
		objects, _, _ := d.store.c.List("pods", "")
		for _, o := range objects {
			var p corev1.Pod
			decode(t, d.render(o), &p)
			owner := metav1.GetControllerOf(&p)
			if owner == nil || !uids[string(owner.UID)] {
				t.Fatalf("second %d: pod %s has no owner that exists: %v", s, o.Key(), owner)
			}
			if owner.Kind == "Job" {
				jobs[owner.Name] = true
			}
			switch p.Status.Phase {
			case corev1.PodPending:
				if p.Status.PodIP != "" {
					t.Errorf("second %d: pending pod %s has an address", s, o.Key())
				}
			case corev1.PodRunning, corev1.PodSucceeded:
				if p.Spec.NodeName == "" || p.Status.PodIP == "" || len(p.Status.ContainerStatuses) != 1 {
					t.Errorf("second %d: %s pod %s has node %q, address %q", s, p.Status.Phase, o.Key(), p.Spec.NodeName, p.Status.PodIP)
				}
			default:
				t.Errorf("second %d: pod %s is %q", s, o.Key(), p.Status.Phase)
			}
			for _, c := range p.Status.ContainerStatuses {
				if w := c.State.Waiting; w != nil && w.Reason == "CrashLoopBackOff" {
					crashed = crashed || c.RestartCount > 0 && c.LastTerminationState.Terminated != nil
				}
			}
			terminating = terminating || p.DeletionTimestamp != nil
		}
		objects, _, _ = d.store.c.List("deployments", "")
		for _, o := range objects {
			if ready, want := count(o.Fields["ready"]), count(o.Fields["replicas"]); ready < want && o.Name != "recommender" {
				t.Errorf("second %d: deployment %s has %d of %d pods ready", s, o.Key(), ready, want)
			}
			rollouts[o.Name+o.Fields["image"]] = true
		}
	}
	if len(rollouts) < 18 || !crashed || !terminating || len(jobs) < 15 {
		t.Errorf("in ten minutes: %d images, crash loop %v, graceful deletion %v, %d jobs; want at least 18, both, 15", len(rollouts), crashed, terminating, len(jobs))
	}
	if n := d.store.c.Len("pods"); n < 60 || n > 80 {
		t.Errorf("there are %d pods, want a town of 60 to 80", n)
	}
}

// Run lets time pass with the wall clock and ends with its context.
func TestRunIsLive(t *testing.T) {
	d := New(1)
	before := d.store.c.RV()
	ctx, cancel := context.WithCancel(context.Background())
	done := make(chan struct{})
	go func() { d.Run(ctx); close(done) }()
	deadline := time.After(15 * time.Second)
	for {
		d.store.mu.Lock()
		now, changed := d.store.c.RV(), d.store.changed
		d.store.mu.Unlock()
		if now != before {
			break
		}
		select {
		case <-changed:
		case <-deadline:
			t.Fatal("nothing has happened for 15 s")
		}
	}
	cancel()
	<-done
}

func decode(t *testing.T, body []byte, into any) {
	t.Helper()
	if err := json.Unmarshal(body, into); err != nil {
		t.Fatalf("%.200s: %v", body, err)
	}
}

func TestSkipMovesTheClockByItsArgument(t *testing.T) {
	skipped, advanced := New(1), New(1)
	before := listed(t, skipped, "pods", "", "")
	skipped.Skip(time.Minute)
	skipped.Skip(time.Minute)
	advanced.Advance(warmUp + 2*time.Minute)
	got, want := listed(t, skipped, "pods", "", ""), listed(t, advanced, "pods", "", "")
	if !reflect.DeepEqual(got, want) || reflect.DeepEqual(got, before) {
		t.Errorf("after two minutes the pods are %v, want %v", got, want)
	}
}

func TestRenderedObjectsNameTheirKind(t *testing.T) {
	d := New(1)
	for _, r := range resources {
		objects, _, _ := d.store.c.List(r.Resource, "")
		var got metav1.TypeMeta
		decode(t, d.render(objects[0]), &got)
		if got.Kind != r.Kind || got.APIVersion != r.APIVersion() {
			t.Errorf("%s: got %+v", r.Resource, got)
		}
	}
}

package demo

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/informerscope/informerscope/core/cluster"
	"github.com/informerscope/informerscope/server/gate"
	"github.com/informerscope/informerscope/server/hub"
)

// quietDemo returns a demo in which nothing happens without an action.
func quietDemo() *Demo {
	d := New(1)
	for _, a := range d.town.apps {
		a.rolls = false
	}
	d.Skip(time.Minute)
	return d
}

func act(t *testing.T, d *Demo, action, namespace string) string {
	t.Helper()
	command, err := d.Act(action, namespace)
	if err != nil {
		t.Fatalf("%s in %q: %v", action, namespace, err)
	}
	return command
}

// podsOf returns the Pods of an app, with those that are terminating.
func podsOf(d *Demo, name string) []*cluster.Object {
	d.store.mu.Lock()
	defer d.store.mu.Unlock()
	pods, _, _ := d.store.c.List("pods", "")
	return slices.DeleteFunc(slices.Clone(pods), func(o *cluster.Object) bool { return o.Labels["app"] != name })
}

func TestScaleAlternates(t *testing.T) {
	d := quietDemo()
	for _, replicas := range []int{6, 4, 6} {
		want := fmt.Sprint("kubectl -n shop scale deployment/frontend --replicas=", replicas)
		if got := act(t, d, actionScale, ""); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
		d.Skip(5 * time.Second)
		if got := len(podsOf(d, "frontend")); got != replicas {
			t.Errorf("got %d Pods, want %d", got, replicas)
		}
	}
}

func TestRolloutReplacesEveryPod(t *testing.T) {
	d := quietDemo()
	const image = "registry.k8s.io/coredns/coredns:1.13.0"
	if got := act(t, d, actionRollout, "kube-system"); got != "kubectl -n kube-system set image deployment/coredns coredns="+image {
		t.Errorf("got %q", got)
	}
	d.Skip(10 * time.Second)
	var images []string
	for _, pod := range podsOf(d, "coredns") {
		images = append(images, pod.Fields["image"])
	}
	if !slices.Equal(images, []string{image, image}) {
		t.Errorf("the Pods run %q", images)
	}
}

func TestADeletedPodIsReplaced(t *testing.T) {
	d := quietDemo()
	name := strings.TrimPrefix(act(t, d, actionDelete, "batch"), "kubectl -n shop delete pod ")
	if pod, err := d.store.c.Get("pods", "shop/"+name); err != nil || pod.Fields["deleting"] == "" {
		t.Fatalf("Pod %s is not terminating: %v, %v", name, pod, err)
	}
	d.Skip(5 * time.Second)
	pods := podsOf(d, "frontend")
	if len(pods) != 4 || slices.ContainsFunc(pods, func(o *cluster.Object) bool { return o.Name == name }) {
		t.Errorf("got %v, want four Pods other than %s", pods, name)
	}
}

func TestActRefusesWhatItCannotDo(t *testing.T) {
	d := quietDemo()
	act(t, d, actionRollout, "kube-system")
	before := d.store.c.RV()
	for _, action := range []string{actionScale, actionRollout, actionDelete, actionBadImage, actionUndo} {
		if _, err := d.Act(action, "kube-system"); !errors.Is(err, errBusy) {
			t.Errorf("%s during a rollout: got %v, want %v", action, err, errBusy)
		}
	}
	if _, err := d.Act("reboot", ""); !errors.Is(err, gate.ErrNotServed) {
		t.Errorf("an unknown action: got %v", err)
	}
	if d.store.c.RV() != before {
		t.Error("a refused action changed the cluster")
	}
}

func TestRunContinuesAnActionOnTheWallClock(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		d := quietDemo()
		go d.Run(t.Context())
		h := hub.New(t.Context(), d, nil)
		h.Changes(t.Context(), "", 0)
		time.Sleep(2 * time.Minute)
		act(t, d, actionRollout, "kube-system")
		countBound := func() (bound int) {
			synctest.Wait()
			for _, pod := range podsOf(d, "coredns") {
				if pod.Node != "" {
					bound++
				}
			}
			return bound
		}
		if got := countBound(); got != 2 {
			t.Errorf("%d Pods are bound at once, want only the 2 old ones", got)
		}
		time.Sleep(400 * time.Millisecond)
		if got := countBound(); got != 3 {
			t.Errorf("%d Pods are bound after 400ms, want 3", got)
		}
		if rows := fmt.Sprintf("%+v", h.Changes(t.Context(), "", 0).Rows); !strings.Contains(rows, kubectlSet) {
			t.Errorf("no change is attributed to %s: %s", kubectlSet, rows)
		}
	})
}

func TestAnActionPausesAutomaticRollouts(t *testing.T) {
	d := New(1)
	revisions := func() (sum int) {
		for _, a := range d.town.apps {
			sum += a.revision
		}
		return sum
	}
	before := revisions()
	for range 5 {
		act(t, d, actionJob, "")
		d.Skip(pauseAfterAction - time.Second)
	}
	if got := revisions() - before; got != 0 {
		t.Errorf("%d rollouts started during the pause", got)
	}
	d.Skip(time.Minute + time.Second)
	if revisions() == before {
		t.Error("no rollout started after the pause")
	}
}

package demo

import (
	"errors"
	"fmt"
	"math/rand/v2"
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
	for _, action := range d.Actions() {
		if _, err := d.Act(action, "kube-system"); !errors.Is(err, errBusy) {
			t.Errorf("%s during a rollout: got %v, want %v", action, err, errBusy)
		}
	}
	if _, err := d.Act("drain", ""); !errors.Is(err, gate.ErrNotServed) {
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
		h.Changes(t.Context(), 0)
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
		if rows := fmt.Sprintf("%+v", h.Changes(t.Context(), 0).Rows); !strings.Contains(rows, kubectlSet) {
			t.Errorf("no change is attributed to %s: %s", kubectlSet, rows)
		}
	})
}

func TestRapidActionsKeepTheDemoConsistent(t *testing.T) {
	namespaces := []string{"", "shop", "kube-system", "batch"}
	bugs := []string{bugFight, bugLoop, bugCascade}
	for seed := range uint64(8) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			random := rand.New(rand.NewPCG(seed, 0))
			d := New(seed)
			performed := 0
			for range 600 {
				switch choice := random.IntN(20); {
				case choice == 0:
					d.SetBug(bugs[random.IntN(len(bugs))], random.IntN(2) == 0)
					d.startBugs()
				case choice < 8:
					d.Skip(time.Duration(random.Int64N(int64(2 * time.Second))))
				default:
					_, err := d.Act(d.Actions()[random.IntN(3)], namespaces[random.IntN(len(namespaces))])
					if err == nil {
						performed++
					} else if !errors.Is(err, errBusy) {
						t.Fatal(err)
					}
				}
				checkConsistent(t, d)
			}
			if performed < 100 {
				t.Errorf("only %d actions were performed", performed)
			}
			checkSettles(t, d)
		})
	}
}

// checkConsistent checks the limits, and that every ReplicaSet has the Pods that its spec and status give.
func checkConsistent(t *testing.T, d *Demo) {
	t.Helper()
	const maxPods, maxReplicaSets, maxScheduled, maxReplicas = 60, 30, 100, 6
	pods, _, _ := d.store.c.List("pods", "")
	sets, _, _ := d.store.c.List("replicasets", "")
	if len(pods) > maxPods || len(sets) > maxReplicaSets || len(d.town.pending) > maxScheduled {
		t.Fatalf("%d Pods, %d ReplicaSets and %d scheduled steps", len(pods), len(sets), len(d.town.pending))
	}
	active, ready := map[string]int{}, map[string]int{}
	for _, pod := range pods {
		if _, err := d.store.c.Get(strings.ToLower(pod.OwnerKind)+"s", pod.Namespace+"/"+pod.Owner); err != nil {
			t.Fatalf("Pod %s has no owner", pod.Name)
		}
		if pod.Fields["deleting"] == "" {
			active[pod.Owner]++
		}
		if pod.Fields["ready"] != "" {
			ready[pod.Owner]++
		}
	}
	for _, set := range sets {
		got := [3]int{count(set.Fields["replicas"]), count(set.Fields["total"]), count(set.Fields["ready"])}
		want := [3]int{active[set.Name], active[set.Name], ready[set.Name]}
		if got != want || active[set.Name] > maxReplicas {
			t.Fatalf("ReplicaSet %s has replicas, total and ready %v, but its Pods give %v", set.Name, got, want)
		}
	}
}

// checkSettles checks that every Deployment reaches its spec once the actions stop.
func checkSettles(t *testing.T, d *Demo) {
	t.Helper()
	for _, a := range d.town.apps {
		a.rolls = false
	}
	d.Skip(time.Minute)
	for _, a := range d.town.apps {
		if !a.interactive {
			continue
		}
		o, _ := d.store.c.Get("deployments", a.key())
		got := [4]int{count(o.Fields["replicas"]), count(o.Fields["ready"]), count(o.Fields["updated"]), len(podsOf(d, a.name))}
		if a.want < 2 || got != [4]int{a.want, a.want, a.want, a.want} {
			t.Errorf("%s has replicas, ready, updated and Pods %v, want %d of each", a.name, got, a.want)
		}
	}
}

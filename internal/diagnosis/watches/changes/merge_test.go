package changes

import (
	"fmt"
	"testing"
)

func TestAWarningDoesNotIncludeTheObjectOfANote(t *testing.T) {
	w := newWorld(t)
	healthy, leaking := w.create("user", "Widget.example.com", "healthy", nil), w.create("user", "Widget.example.com", "leaking", nil)
	w.every(10*second, minPile, func(i int) {
		w.create("op", "Job.batch", fmt.Sprint("healthy-x", i), healthy).set(kcm, "status.completionTime", scanTime)
		w.wait(ms)
		w.create("op", "Job.batch", fmt.Sprint("leaking-x", i), leaking)
	})
	w.says("1. warning op keeps creating Job objects for Widget shop/leaking.", "2. note op keeps creating Job objects for Widget shop/healthy.")
	found := w.Findings()
	const id = "pile-up example.com Widget op Job"
	if found[0].ID() != id || found[1].ID() == id || ClassOf(found[1].ID()) != id {
		t.Errorf("the IDs are %q and %q", found[0].ID(), found[1].ID())
	}
}

func TestEachWorkloadHasItsOwnCrashLoop(t *testing.T) {
	w := newWorld(t)
	cart, search := w.create(kcm, "ReplicaSet.apps", "cart", nil), w.create(kcm, "ReplicaSet.apps", "search", nil)
	pods := []*thing{w.create(kcm, "Pod", "cart-1", cart), w.create(kcm, "Pod", "cart-2", cart), w.create(kcm, "Pod", "search-1", search)}
	w.every(second, 12, func(i int) {
		pods[i%3].set("kubelet/status", "status.containerStatuses", container(i/3, "", []string{"Error", "Error", "OOMKilled"}[i%3]))
	})
	w.says("1. warning A container keeps restarting in 2 Pod objects", "6 restarts] Read the log",
		"2. warning A container keeps restarting in Pod shop/search-1", "3 restarts] Container app runs out of memory")
}

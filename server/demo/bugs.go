package demo

import (
	"fmt"
	"maps"
	"strconv"
	"time"

	"github.com/informerscope/informerscope/core/cluster"
)

// The bugs that can be switched on. Their objects exist only from then on.
const (
	bugFight   = "fight"
	bugLoop    = "loop"
	bugCascade = "cascade"
)

const (
	fightEvery   = 1200 * time.Millisecond
	loopEvery    = 400 * time.Millisecond
	cascadeEvery = 6 * time.Second
	reloadAfter  = 300 * time.Millisecond
	secretHash   = "reloader.example.com/secret-hash"
	lastSync     = "cache.example.com/last-sync"
)

// Bugs implements gate.Bugs.
func (d *Demo) Bugs() map[string]bool {
	d.store.mu.Lock()
	defer d.store.mu.Unlock()
	return maps.Clone(d.town.bugs)
}

// SetBug implements gate.Bugs. The bugs are "fight", "loop" and "cascade". Run makes them happen.
func (d *Demo) SetBug(name string, on bool) bool {
	d.store.mu.Lock()
	defer d.store.mu.Unlock()
	if _, known := d.town.bugs[name]; !known {
		return false
	}
	d.town.bugs[name] = on
	d.wakeRun()
	return true
}

// startBugs creates the objects of the bugs that are on for the first time.
func (d *Demo) startBugs() {
	d.atPresent(func() {
		w := d.town
		if _, err := w.store.c.Get("deployments", "shop/web"); err != nil && w.bugs[bugFight] {
			web := &app{namespace: "shop", name: "web", image: "registry.example/shop/web", tag: 4, want: 2}
			w.apps = append(w.apps, web)
			w.deploy(web)
			w.after(fightEvery, func() { w.fight(web) })
		}
		if _, err := w.store.c.Get("services", "shop/sessions"); err != nil && w.bugs[bugLoop] {
			w.store.create("services", cluster.Object{Kind: "Service", Namespace: "shop", Name: "sessions", Annotations: map[string]string{lastSync: "never"},
				Fields: map[string]string{"app": "sessions", "ip": "10.96.0.40", "port": "6379"}})
			w.loop(d.start)
		}
		if _, err := w.store.c.Get("deployments", "shop/search"); err != nil && w.bugs[bugCascade] {
			search := &app{namespace: "shop", name: "search", image: "registry.example/shop/search", tag: 7, want: 1, secret: "search-env", secretHash: w.hash()}
			w.store.create("secrets", cluster.Object{Kind: "Secret", Namespace: search.namespace, Name: search.secret, Fields: map[string]string{"written": w.stamp()}})
			w.apps = append(w.apps, search)
			w.deploy(search)
			w.after(cascadeEvery, func() { w.cascade(search) })
		}
	})
}

// fight lets an autoscaler raise the replicas and a GitOps tool reset them. Once the bug is fixed, the
// autoscaler wins.
func (w *workload) fight(a *app) {
	const manifest, needed = 2, 5
	if a.want == manifest {
		w.resize(a, needed, autoscaler)
	} else if w.bugs[bugFight] {
		w.resize(a, manifest, gitops)
	}
	w.after(fightEvery, func() { w.fight(a) })
}

func (w *workload) resize(a *app, replicas int, manager string) {
	w.store.edit("deployments", a.key(), func(o *cluster.Object) {
		o.Fields["replicas"], o.Fields["scaler"] = strconv.Itoa(replicas), manager
		nextGeneration(o)
	})
	a.want = replicas
	w.syncApp(a)
}

// loop lets an operator write the current time in every reconcile.
func (w *workload) loop(start time.Time) {
	if w.bugs[bugLoop] {
		w.store.edit("services", "shop/sessions", func(o *cluster.Object) {
			o.Annotations[lastSync] = start.Add(w.now).UTC().Format("2006-01-02T15:04:05.000Z")
		})
	}
	w.after(loopEvery, func() { w.loop(start) })
}

// cascade lets a sync tool rewrite a Secret on a timer. Each time, a reloader restarts the Pods that use it.
func (w *workload) cascade(a *app) {
	if w.bugs[bugCascade] && !a.rolling {
		w.store.edit("secrets", a.namespace+"/"+a.secret, func(o *cluster.Object) { o.Fields["written"] = w.stamp() })
		w.after(reloadAfter, func() {
			a.secretHash = w.hash()
			w.replacePods(a, a.imageOf(a.tag))
		})
	}
	w.after(cascadeEvery, func() { w.cascade(a) })
}

func (w *workload) hash() string { return fmt.Sprintf("%016x%016x", w.rng.Uint64(), w.rng.Uint64()) }

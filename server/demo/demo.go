package demo

import (
	"context"
	"sync"
	"time"

	"github.com/informerscope/informerscope/core/cluster"
	"github.com/informerscope/informerscope/server/gate"
	"github.com/informerscope/informerscope/server/hub"
)

// kubernetesVersion is the version whose API the demo follows.
const kubernetesVersion = "v1.37.2"

// warmUp is how old the town is when it opens.
const warmUp = 10 * time.Minute

// resources are what the demo has.
var resources = builtIn("pods", "nodes", "namespaces", "services", "deployments", "replicasets", "statefulsets", "daemonsets", "jobs", "cronjobs")

func builtIn(names ...string) []gate.Resource {
	var found []gate.Resource
	for _, name := range names {
		for _, r := range gate.BuiltIn {
			if r.Resource == name {
				found = append(found, r)
			}
		}
	}
	return found
}

// Demo is a hub.Upstream. Run makes it live; without Run its objects stand still.
type Demo struct {
	store    *store
	town     *workload
	start    time.Time     // the workload's time 0 on the wall clock
	switched chan struct{} // tells Run that a bug was switched, or an action performed

	mu      sync.Mutex    // guards now, running and the workload's schedule; lock it before store.mu
	now     time.Duration // the latest time given to Advance
	running bool          // Run moves the clock
}

// New returns a demo that is ten minutes old now. Equal seeds and equal passing of time give equal objects.
func New(seed uint64) *Demo {
	d := &Demo{store: newStore(), start: time.Now().Add(-warmUp), switched: make(chan struct{}, 1)}
	d.town = newWorkload(d.store, seed)
	d.Advance(warmUp)
	return d
}

// Advance lets the workload's time go on to now, counted from its beginning.
func (d *Demo) Advance(now time.Duration) {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.advance(now)
}

func (d *Demo) advance(now time.Duration) {
	d.now = max(d.now, now)
	for {
		next, ok := d.town.next()
		if !ok || next > now {
			return
		}
		d.store.at(next, func() { d.town.advance(next) })
	}
}

// Skip lets the duration by pass at once. Tests use it as the clock, in place of Run.
func (d *Demo) Skip(by time.Duration) {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.advance(d.now + by)
}

// atPresent lets f change the workload at the current time: the wall clock's under Run, and otherwise the
// latest time given to Advance.
func (d *Demo) atPresent(f func()) {
	d.mu.Lock()
	defer d.mu.Unlock()
	if d.running {
		d.advance(time.Since(d.start))
	}
	d.store.at(d.now, func() {
		d.town.now = d.now
		f()
	})
}

// wakeRun makes Run start the bugs that are on, and read the schedule again.
func (d *Demo) wakeRun() {
	select {
	case d.switched <- struct{}{}:
	default:
	}
}

func (d *Demo) setRunning(running bool) {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.running = running
}

// Run lets time pass until ctx is done.
func (d *Demo) Run(ctx context.Context) {
	d.setRunning(true)
	defer d.setRunning(false)
	for {
		d.mu.Lock()
		next, ok := d.town.next()
		d.mu.Unlock()
		if !ok {
			return
		}
		wait := time.NewTimer(next - time.Since(d.start))
		select {
		case <-wait.C:
			d.Advance(time.Since(d.start))
		case <-d.switched:
			wait.Stop()
			d.startBugs()
		case <-ctx.Done():
			wait.Stop()
			return
		}
	}
}

// Resources implements hub.Upstream.
func (d *Demo) Resources() []gate.Resource { return resources }

// Unserved returns the resources that the hub diagnoses, but API clients do not see.
func (d *Demo) Unserved() []gate.Resource { return builtIn("secrets") }

// Info implements hub.Upstream.
func (d *Demo) Info(context.Context) gate.Info {
	return gate.Info{Source: "demo", Context: "demo", Version: kubernetesVersion, Upstream: gate.State{State: "up", Since: d.start.Add(warmUp).UTC()}}
}

// Identity implements hub.Upstream.
func (d *Demo) Identity(context.Context) (string, error) { return "demo", nil }

// List implements hub.Upstream. Every list is one page.
func (d *Demo) List(_ context.Context, of hub.Collection, from hub.ListFrom) (hub.Page, error) {
	d.store.mu.Lock()
	objects, rv, fault := d.store.c.List(of.Resource.Resource, from.RV)
	d.store.mu.Unlock()
	switch {
	case !fault.OK():
		return hub.Page{}, problem(fault)
	case from.Exact && from.RV != rv, from.Continue != "":
		return hub.Page{}, gate.ErrExpired
	}
	page := hub.Page{Form: hub.Form{Kind: of.Resource.Kind, APIVersion: of.Resource.APIVersion()}, RV: rv}
	for _, o := range objects {
		if of.Namespace == "" || of.Namespace == o.Namespace {
			page.Items = append(page.Items, d.object(o))
		}
	}
	return page, nil
}

// object is o as clients get it.
func (d *Demo) object(o *cluster.Object) *hub.Object {
	made, err := hub.ParseObject(d.render(o))
	if err != nil {
		panic("demo: what was rendered is an object: " + err.Error())
	}
	return made
}

// problem is what a client is told about the cluster's fault.
func problem(f cluster.Fault) *gate.Problem {
	switch {
	case f.Code == cluster.CodeExpired:
		return gate.ErrExpired
	case f.Reason == cluster.TooLarge:
		return gate.ErrTooLarge
	case f.Code == cluster.CodeThrottled:
		return gate.ErrThrottled
	case f.Code == cluster.Refused:
		return gate.ErrUnreachable
	}
	return gate.ErrUpstream
}

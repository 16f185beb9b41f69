package loop_test

import (
	"strings"
	"testing"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
	"github.com/informerscope/informerscope/internal/diagram/loop"
	"github.com/informerscope/informerscope/internal/testing/synthetic"
)

// podRun is a recording of a reconcile that reads Pods without watching them.
type podRun struct {
	*synthetic.Process
	pods      *synthetic.Informer
	reconcile *synthetic.Reconcile
}

func (r podRun) send(verb uint8, key string) func(int64, synthetic.Version, uint8) {
	return r.reconcile.Send(r.pods, synthetic.Request{Verb: verb, Key: key})
}

func (r podRun) create(key string) synthetic.Version {
	v := r.pods.Put(key)
	r.send(trace.VerbCreate, key)(201, v, 0)
	return v
}

func (r podRun) cached() synthetic.Version {
	v := r.pods.Put("shop/a")
	r.pods.Deliver(v)
	return v
}

func TestTheServerOfARecordingShowsWhatWasSeen(t *testing.T) {
	for _, c := range []struct {
		name string
		want string // the cache and the server, for each Pod
		run  func(podRun)
	}{
		{"watch event", "@101|@101", func(r podRun) { r.cached() }},
		{"create", "none|@101", func(r podRun) { r.create("shop/a") }},
		{"unanswered create", "", func(r podRun) { r.send(trace.VerbCreate, "shop/a") }},
		{"other namespace", "", func(r podRun) { r.create("other/a") }},
		{"dry run", "", func(r podRun) {
			r.reconcile.Send(r.pods, synthetic.Request{Verb: trace.VerbCreate, Key: "shop/a", Flags: trace.WriteDryRun})(201, r.pods.Put("shop/a"), 0)
		}},
		{"update", "@101 stale|@102", func(r podRun) {
			r.cached()
			r.reconcile.Update(r.pods, "shop/a", synthetic.Field("spec"))
		}},
		{"delete that returns the object", "@101 stale|none", func(r podRun) {
			v := r.cached()
			r.send(trace.VerbDelete, v.Key)(200, v, 0)
		}},
		{"delete and create", "@101 stale|@103", func(r podRun) {
			v := r.cached()
			r.pods.Remove(v.Key)
			r.send(trace.VerbDelete, v.Key)(200, synthetic.Version{UID: v.UID}, 0)
			r.create(v.Key)
		}},
		{"response after a newer event", "@102|@102", func(r podRun) {
			respond, v := r.send(trace.VerbCreate, "shop/a"), r.cached()
			r.cached()
			respond(201, v, 0)
		}},
		{"response after the deletion", "", func(r podRun) {
			respond, v := r.send(trace.VerbCreate, "shop/a"), r.cached()
			r.pods.Deliver(r.pods.Remove(v.Key))
			respond(201, v, 0)
		}},
		{"absent from a later list", "", func(r podRun) {
			r.create("shop/a")
			r.Emit(trace.Event{Op: trace.ReflList, Part: r.pods.Reflector}, 0, 0)
			r.Emit(trace.Event{Op: trace.ReflListed, Part: r.pods.Reflector}, 0, 0)
		}},
		{"before a gap", "", func(r podRun) {
			r.create("shop/a")
			r.Emit(trace.Event{Op: trace.Gap}, 0, 0)
		}},
	} {
		t.Run(c.name, func(t *testing.T) {
			r := podRun{Process: synthetic.New()}
			r.pods = r.InformerLike(trace.Component{ObjectKind: "Pod", Namespace: "shop"})
			controller := r.Controller("web")
			controller.Add("shop/web")
			r.reconcile = controller.Start("shop/web")
			r.reconcile.List(r.pods)
			c.run(r)

			m, got := loop.Moment{System: state.NewSystem(r.Rec), Analysis: analysis.Of(r.Rec)}, ""
			for m.To = 1; m.To <= r.Rec.Len(); m.To++ {
				got = ""
				for _, table := range loop.Build(m, loop.View{Lang: "en"}).Tables() {
					for _, row := range table.Rows {
						if !strings.Contains(table.Title, "Pod") {
							continue
						}
						cache := row.Cells[1]
						server, _, _ := strings.Cut(row.Cells[2], ",")
						if cache != "none" && strings.Fields(cache)[0] > server {
							t.Errorf("at event %d, the cache has %s and the server %s", m.To, cache, server)
						}
						got += cache + "|" + server
					}
				}
			}
			if got != c.want {
				t.Errorf("got %q, want %q", got, c.want)
			}
		})
	}
}

func TestACardOfARecordingHasTheOwnerAndTheValuesThatAreKnown(t *testing.T) {
	r := podRun{Process: synthetic.New()}
	r.pods = r.Informer("Pod", "")
	controller := r.Controller("web")
	controller.Add("shop/web")
	r.reconcile = controller.Start("shop/web")
	r.reconcile.List(r.pods)
	v := r.create("shop/a") // a response is recorded without its owner
	created := r.Rec.Len()
	v.OwnerUID = "web"
	r.pods.Deliver(v)
	r.pods.Deliver(r.pods.Put("shop/a", trace.Change{Path: []string{"status", "phase"}, New: "Running"}, synthetic.Field("spec.nodeName")))

	for at, want := range map[uint64][]string{created: {"none", "owner: web"}, r.Rec.Len(): {"status.phase: Running", "spec.nodeName: changed"}} {
		m := loop.Moment{System: state.NewSystem(r.Rec), Analysis: analysis.Of(r.Rec), To: at}
		got := loop.Build(m, loop.View{Lang: "en"}).Summary()
		for _, text := range want {
			if !strings.Contains(got, text) {
				t.Errorf("at event %d, want %q in %s", at, text, got)
			}
		}
	}
}

// newPodRun starts a reconcile of shop/web. Watch is the kind of the controller's handler for Pods, or "".
func newPodRun(watch string) podRun {
	r := podRun{Process: synthetic.New()}
	r.pods = r.InformerLike(trace.Component{ObjectKind: "Pod", Cluster: "home"})
	controller := r.Controller("web")
	if watch != "" {
		controller.Watch(watch, r.pods)
	}
	controller.Add("shop/web")
	r.reconcile = controller.Start("shop/web")
	r.reconcile.List(r.pods)
	return r
}

func (r podRun) summary() string {
	m := loop.Moment{System: state.NewSystem(r.Rec), Analysis: analysis.Of(r.Rec), To: r.Rec.Len()}
	return loop.Build(m, loop.View{Lang: "en"}).Summary()
}

func TestAMissingOwnerIsShownOnlyIfItIsKnownAndMatters(t *testing.T) {
	created := func(r podRun) { r.pods.Deliver(r.create("shop/a")) }
	for _, c := range []struct {
		name, watch string
		want        bool
		run         func(podRun)
	}{
		{"owned kind", "Owns", true, created},
		{"kind that is only read", "", true, created},
		{"kind with its own mapping", "Watches", false, created},
		{"another client's object", "Owns", false, func(r podRun) { r.cached() }},
		{"only a response", "Owns", false, func(r podRun) { r.create("shop/a") }},
		{"other namespace", "Owns", false, func(r podRun) { r.pods.Deliver(r.create("other/a")) }},
		{"update that may have added it", "Owns", false, func(r podRun) {
			created(r)
			r.reconcile.Update(r.pods, "shop/a", synthetic.Field("metadata"))
		}},
		{"removed by a transform", "", false, func(r podRun) {
			v := r.pods.Put("shop/a")
			r.pods.Deliver(v)
			v.OwnerUID = "web"
			r.send(trace.VerbCreate, v.Key)(201, v, 0)
		}},
	} {
		r := newPodRun(c.watch)
		c.run(r)
		if got := r.summary(); strings.Contains(got, "no controller owner") != c.want {
			t.Errorf("%s: want the note: %v, got %s", c.name, c.want, got)
		}
	}
}

func TestARecordingShowsWhatWasWrittenOnAnotherServer(t *testing.T) {
	r := newPodRun("")
	disks, leases := r.Unwatched("disks", "storage"), r.Unwatched("leases", "home")
	for _, c := range []struct {
		name        string
		to          *synthetic.Informer
		verb, flags uint8
		code        int64
		exists      bool
	}{
		{"create in the cluster", leases, trace.VerbCreate, 0, 201, false},
		{"dry run", disks, trace.VerbCreate, trace.WriteDryRun, 201, false},
		{"refused create", disks, trace.VerbCreate, 0, 503, false},
		{"create", disks, trace.VerbCreate, 0, 201, true},
		{"refused delete", disks, trace.VerbDelete, 0, 503, true},
		{"delete", disks, trace.VerbDelete, 0, 200, false},
	} {
		r.reconcile.Send(c.to, synthetic.Request{Verb: c.verb, Key: "scratch", Flags: c.flags})(c.code, synthetic.Version{Key: "scratch"}, 0)
		if got := r.summary(); strings.Contains(got, "scratch") != c.exists {
			t.Errorf("%s: want the object: %v, got %s", c.name, c.exists, got)
		}
	}
}

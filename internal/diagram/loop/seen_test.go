package loop_test

import (
	"strings"
	"testing"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/analysis"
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

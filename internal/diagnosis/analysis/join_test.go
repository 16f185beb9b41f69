package analysis_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
	"github.com/informerscope/informerscope/internal/testing/synthetic"
)

const web = "shop/web"

type (
	request = synthetic.Request
	version = synthetic.Version
)

// operator is one controller whose key web is queued.
type operator struct {
	*synthetic.Process
	*synthetic.Controller
	objects *synthetic.Informer
	handler *synthetic.Handler
}

func newOperator(kind, selector string) *operator {
	p := synthetic.New()
	o := &operator{Process: p, Controller: p.Controller("widget"), objects: p.Informer(kind, selector)}
	o.handler = o.Watch("For", o.objects)
	o.objects.Deliver(o.objects.Put(web))
	return o
}

func TestWriteToEvent(t *testing.T) {
	old, next := version{Key: web, UID: "uid-101", RV: 101}, version{Key: web, UID: "uid-101", RV: 102}
	status, child := version{Key: web, UID: old.UID}, version{Key: "shop/web-x7k2p", UID: "new", RV: 102}
	deleting := func(v version) version { v.Deleting = true; return v }
	removed := func(rv int64) version { return version{Key: web, UID: old.UID, RV: rv, Removed: true} }
	update, patch, remove := request{Verb: trace.VerbUpdate, Key: web, RV: 101}, request{Verb: trace.VerbPatch, Key: web}, request{Verb: trace.VerbDelete, Key: web}
	generate := request{Verb: trace.VerbCreate, Key: "shop/web-", Flags: trace.WriteGenerateName}
	for _, c := range []struct {
		name, kind, selector string
		request              request
		code                 int64
		returned             version
		flags                uint8
		events               []version
		want                 string // the effect, then the writer of each event
	}{
		{"generateName", "Widget", "", generate, 201, child, 0, []version{child}, "changed exact, own exact"},
		{"update", "Widget", "", update, 200, next, 0, []version{next}, "changed exact, own exact"},
		{"no-op update", "Widget", "", update, 200, old, 0, []version{next}, "no-op exact, other exact"},
		{"conflict", "Widget", "", update, 409, version{}, 0, []version{next}, "rejected exact, other exact"},
		{"patch", "Widget", "", patch, 200, next, 0, []version{next}, "changed probable, own probable"},
		{"no-op patch", "Widget", "", patch, 200, old, 0, []version{next}, "no-op exact, other exact"},
		{"apply creates", "Widget", "", request{Verb: trace.VerbApply, Key: child.Key}, 201, child, 0, []version{child}, "changed exact, own exact"},
		{"dry run", "Widget", "", request{Verb: trace.VerbPatch, Key: web, Flags: trace.WriteDryRun}, 200, next, 0, []version{next}, "dry-run exact, other exact"},
		{"delete returns Status", "Widget", "", remove, 200, status, 0, []version{next, removed(103)}, "changed exact, other exact, own exact"},
		{"delete behind a selector", "Widget", "a=b", remove, 200, status, 0, []version{removed(102)}, "changed exact, own probable"},
		{"delete unscheduled Pod", "Pod", "", remove, 200, deleting(removed(103)), 0, []version{deleting(next), removed(103)}, "changed exact, own probable, own exact"},
		{"delete with finalizer", "Widget", "", remove, 200, deleting(next), 0, []version{deleting(next), removed(103)}, "changed probable, own probable, other exact"},
		{"repeated delete", "Widget", "", remove, 200, deleting(old), 0, []version{removed(102)}, "no-op exact, other exact"},
		{"last finalizer", "Widget", "", update, 200, deleting(old), trace.WriteFinalized, []version{removed(102)}, "changed exact, own exact"},
		{"last finalizer, cache behind", "Widget", "", patch, 200, deleting(next), trace.WriteFinalized, []version{next, removed(103)}, "changed exact, other exact, own exact"},
		{"last finalizer of a Pod", "Pod", "", update, 200, deleting(old), trace.WriteFinalized, []version{removed(102)}, "changed probable, own probable"},
		// From Kubernetes 1.38, the response has the version of the DELETED event.
		{"last finalizer on 1.38", "Widget", "", update, 200, deleting(next), trace.WriteFinalized, []version{removed(102)}, "changed exact, own exact"},
		{"last finalizer of a Pod on 1.38", "Pod", "", update, 200, deleting(next), trace.WriteFinalized, []version{removed(102)}, "changed exact, own exact"},
		{"last finalizer of a selected Pod on 1.38", "Pod", "a=b", patch, 200, deleting(next), trace.WriteFinalized, []version{removed(102)}, "changed probable, own probable"},
		{"Pod in its grace period", "Pod", "", update, 200, deleting(next), trace.WriteFinalized, []version{next, removed(103)}, "changed exact, own exact, other exact"},
		{"delete collection", "Widget", "", request{Verb: trace.VerbDeleteCollection, Key: "shop"}, 200, version{}, 0, []version{next, removed(103)}, "changed probable, other exact, own probable"},
		{"delete another collection", "Widget", "", request{Verb: trace.VerbDeleteCollection, Key: "sho"}, 200, version{}, 0, []version{removed(102)}, "changed probable, other exact"},
		{"eviction", "Pod", "", request{Verb: trace.VerbCreate, Key: web, Subresource: "eviction"}, 201, version{}, 0, []version{deleting(next)}, "changed probable, own probable"},
		{"leave the selector", "Widget", "a=b", update, 200, next, 0, []version{removed(102)}, "changed exact, own exact left"},
		{"tombstone has the last known version", "Widget", "", update, 200, next, 0, []version{next, removed(102)}, "changed exact, own exact, other exact"},
		{"cancelled", "Widget", "", update, 0, version{}, 0, []version{next}, "no-response unknown, own unknown"},
		{"cancelled generateName", "Widget", "", generate, 0, version{}, 0, []version{child}, "no-response unknown, own unknown"},
	} {
		for early := range len(c.events) + 1 {
			o := newOperator(c.kind, c.selector)
			respond := o.Start(web).Send(o.objects, c.request)
			for _, v := range c.events[:early] {
				o.objects.Deliver(v)
			}
			respond(c.code, c.returned, c.flags)
			for _, v := range c.events[early:] {
				o.objects.Deliver(v)
			}
			a := analysis.Of(o.Rec)
			got := fmt.Sprint(a.Effect(1))
			for id := analysis.ChangeID(2); int(id) < len(a.Changes); id++ {
				w, confidence := a.Writer(id)
				if got += fmt.Sprintf(", %s %s", []string{"other", "own"}[w], confidence); a.LeftSelector(id) {
					got += " left"
				}
			}
			if got != c.want {
				t.Errorf("%s, %d events before the response: got %q, want %q", c.name, early, got, c.want)
			}
		}
	}
}

func TestEventIsNotForeignWhileAWriteIsInFlight(t *testing.T) {
	o := newOperator("Widget", "")
	respond, v := o.Start(web).Send(o.objects, request{Verb: trace.VerbUpdate, Key: web, RV: 101}), o.objects.Put(web)
	o.objects.Deliver(v)
	a := analysis.Of(o.Rec)
	if got := a.TriggerOf(2).Source; got != analysis.UnknownSource {
		t.Errorf("before the response: %v", got)
	}
	respond(200, v, 0)
	if a.Update(); a.TriggerOf(2).Source != analysis.OwnWrite || !slices.Equal(a.ChangesOf(1), []analysis.ChangeID{2}) {
		t.Errorf("after the response: %v, changes %v", a.TriggerOf(2).Source, a.ChangesOf(1))
	}
}

// Requests, responses and watch events overtake each other while another client also writes.
func TestExactLinksAreNeverWrong(t *testing.T) {
	exact := 0
	for seed := range uint64(300) {
		random, o := rand.New(rand.NewPCG(seed, 0)), newOperator("Widget", "")
		r, inf, sent := o.Start(web), o.objects, analysis.WriteID(0)
		var watch []version
		var later []func()
		truth, changed := map[int64]analysis.WriteID{}, map[analysis.WriteID]bool{}
		serve := func(id analysis.WriteID, q request) (int64, version) {
			v, exists := inf.Server[web]
			switch {
			case exists == (q.Verb == trace.VerbCreate), q.RV != 0 && q.RV != v.RV:
				return 409, version{}
			case q.Verb == trace.VerbDelete:
				watch, v.RV = append(watch, inf.Remove(web)), 0
			case exists && random.IntN(3) == 0:
				return 200, v
			default:
				v = inf.Put(web)
				watch = append(watch, v)
			}
			truth[watch[len(watch)-1].RV], changed[id] = id, true
			return 200, v
		}
		for range 200 {
			q := request{Key: web, Verb: trace.VerbCreate + uint8(random.IntN(5))}
			switch n := random.IntN(8); {
			case n == 0:
				serve(0, q)
			case n < 3:
				if sent++; q.Verb == trace.VerbUpdate {
					q.RV = inf.Cache[web].RV
				}
				id, respond := sent, r.Send(inf, q)
				later = append(later, func() {
					code, v := serve(id, q)
					if random.IntN(20) == 0 {
						code, v = 0, version{}
					}
					later = append(later, func() { respond(code, v, 0) })
				})
			case n == 3 && len(watch) > 0:
				o.Sleep(time.Duration(random.IntN(4)) * time.Second)
				inf.Deliver(watch[0])
				watch = watch[1:]
			case len(later) > 0:
				i := random.IntN(len(later))
				later[i]()
				later = slices.Delete(later, i, i+1)
			}
		}
		a := analysis.Of(o.Rec)
		for id, c := range a.Changes {
			if w, confidence := a.Writer(analysis.ChangeID(id)); confidence == analysis.Exact {
				if exact++; w != truth[c.RV] {
					t.Fatalf("seed %d: rv %d is linked to write %d, want %d", seed, c.RV, w, truth[c.RV])
				}
			}
		}
		for id := analysis.WriteID(1); id <= sent; id++ {
			if effect, confidence := a.Effect(id); confidence == analysis.Exact && (effect == analysis.Changed) != changed[id] {
				t.Fatalf("seed %d: write %d is exactly %v", seed, id, effect)
			}
		}
	}
	if exact < 2000 {
		t.Errorf("only %d exact links", exact)
	}
}

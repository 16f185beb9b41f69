package engine

import (
	"slices"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/core/controlloop/apiserver"
	"github.com/informerscope/informerscope/core/machine"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/kube/labelselector"
)

// informer is the shared informer of one kind.
type informer struct {
	e *simulation
	*resource
	component trace.ComponentID
	selector  labelselector.Selector
	meta      machine.Meta[object]

	reflectorTap, storeTap trace.Tap

	reflector *machine.Reflector[object]
	request   machine.Out[object] // the reflector's latest LIST, WATCH or backoff
	retryAt   int64
	watching  bool
	pending   []apiserver.Event // sent by the server and not yet delivered
	resyncAt  int64             // 0 is never
	resyncGen uint32

	fifo     machine.FIFO[object]
	store    *machine.Index[object]
	children map[string]*apiserver.ObjectSet // by the UID of the controlling owner; only the names are current
	shared   *machine.Informer[object]
	handlers []*handler
	syncedAt int64
}

func (e *simulation) findInformer(kind string) *informer {
	for _, f := range e.informers {
		if f.kind == kind {
			return f
		}
	}
	return nil
}

// informer returns the informer of a kind. It creates a missing one, and starts it if the manager is running.
func (e *simulation) informer(kind string) *informer {
	if f := e.findInformer(kind); f != nil {
		return f
	}
	f := &informer{e: e, resource: e.resource(kind), children: map[string]*apiserver.ObjectSet{}}
	if options := e.variant.Cache(kind); options.Label != "" {
		f.selector = labelselector.Equal(options.Label, options.Value)
	}
	f.meta = machine.Meta[object]{
		Key: func(o object) (string, error) { return o.Name, nil },
		RV:  rvText,
		UID: func(o object) string { return o.UID },
		Ref: func(_ *trace.Recorder, o object) trace.ID { return e.ref(o) },
	}
	f.component = e.addComponent(trace.Component{Kind: trace.InformerComponent, Name: kind, ObjectKind: kind, Selector: f.selector.String()})
	f.reflectorTap = e.addPart(f.component, kind+"-reflector", "reflector")
	fifoTap := e.addPart(f.component, kind+"-fifo", "fifo "+e.cfg.Informer.Name)
	f.storeTap = e.addPart(f.component, kind+"-store", "store")
	annotate(f.storeTap, "", "created", 0, 0)
	f.store = machine.NewIndex(f.storeTap, f.meta)
	f.addFieldIndex()
	f.fifo = machine.NewFIFO(e.cfg.Informer, machine.FIFOConfig[object]{Tap: fifoTap, Meta: f.meta, Known: f.store})
	f.shared = machine.NewInformer(f.meta, f.store, int64(e.cfg.Resync))
	e.informers = append(e.informers, f)

	e.addActor(kind+".watch", Watch, f.nextReceive, f.receive).Periodic = func() bool { return !f.watching && f.forbids("list") }
	e.addActor(kind+".cache", Cache, func() (int64, string, bool) { return 0, "update", f.fifo.Len() > 0 }, f.pop)
	if e.cfg.Resync > 0 {
		e.addActor(kind+".resync", Timer, func() (int64, string, bool) { return f.resyncAt, "fire", f.resyncAt != 0 }, func() {
			f.resyncAt = 0
			f.step(machine.In[object]{Kind: machine.ResyncFired, Gen: f.resyncGen})
		}).Periodic = func() bool { return true }
	}
	if e.running {
		f.start()
	}
	return f
}

func (f *informer) start() {
	for _, h := range f.handlers {
		id, _, _ := f.shared.AddHandler(f.e.now(), machine.DefaultResync)
		f.shared.Tap(id, h.tap)
	}
	f.reflector = machine.NewReflector(machine.ReflectorConfig[object]{Tap: f.reflectorTap, Meta: f.meta, Resync: f.shared.Start(), Seed: f.e.cfg.Seed})
	f.step(machine.In[object]{Kind: machine.Start})
}

// step gives the reflector an input and carries out its requests. The FIFO's methods cannot fail here,
// because every object has a key and there is no transform.
func (f *informer) step(in machine.In[object]) {
	now := f.e.now()
	for _, out := range f.reflector.Step(now, in) {
		switch out.Kind {
		case machine.DoList, machine.DoWatch, machine.ArmTimer:
			f.request, f.retryAt = out, now+out.After
		case machine.StoreReplace:
			f.request = out
			_ = f.fifo.Replace(out.List, out.RV)
		case machine.StorePush:
			_ = f.fifo.Push(out.Type, out.Obj)
		case machine.ArmResync:
			f.resyncAt, f.resyncGen = now+out.After, out.Gen
		case machine.StoreResync:
			if f.shared.ResyncTick(now) {
				f.resync()
			}
		case machine.Report:
			note(f.reflectorTap, trace.ReflError, "", out.Fault.Text, int64(out.Fault.Code), 0)
		}
	}
}

func (f *informer) resync() {
	f.e.log(Record{Type: "resync", Kind: f.kind})
	_ = f.fifo.Resync()
}

func (f *informer) nextReceive() (int64, string, bool) {
	if len(f.pending) > 0 {
		return f.e.versions[f.pending[0].Object.RV].at + f.lag, "deliver", true
	}
	return f.retryAt, "list", f.reflector != nil && !f.watching
}

func (f *informer) receive() {
	if !f.watching {
		f.listAndWatch()
		return
	}
	event := f.pending[0]
	f.pending = f.pending[1:]
	f.e.log(Record{Type: "delivered", Verb: string(event.Type), Kind: f.kind, Name: event.Object.Name, Object: event.Object})
	f.step(machine.In[object]{Kind: machine.WatchEvent, Gen: f.request.Gen, Obj: event.Object, RV: rvText(event.Object),
		Type: int64(slices.Index(trace.WatchNames[:], string(event.Type)))})
}

func (f *informer) listAndWatch() {
	e := f.e
	if f.request.Kind == machine.ArmTimer {
		f.step(machine.In[object]{Kind: machine.TimerFired, Gen: f.request.Gen})
	}
	if f.forbids("list") {
		r := f.denial("list")
		e.log(Record{Type: "listed", Kind: f.kind, Outcome: r.Reason})
		f.step(machine.In[object]{Kind: machine.ListAnswered, Gen: f.request.Gen, Fault: machine.Fault{Code: r.Code, Reason: r.Reason, Text: r.Message}})
		return
	}
	e.log(Record{Type: "listed", Kind: f.kind, Outcome: "ok"})
	f.step(machine.In[object]{Kind: machine.ListAnswered, Gen: f.request.Gen, List: e.server.List(f.kind, f.selector), RV: strconv.FormatInt(e.server.RV(), 10)})
	f.step(machine.In[object]{Kind: machine.Stored, Gen: f.request.Gen})
	f.step(machine.In[object]{Kind: machine.WatchOpened, Gen: f.request.Gen})
	f.watching = true
	if f.fifo.SyncEdge() {
		f.markSynced()
	}
}

// subject returns the newest object in a notification, and controller-runtime's name for the event.
func subject(n *machine.Note[object]) (object, string) {
	switch n.Kind {
	case machine.NoteAdd:
		return n.New, "Create"
	case machine.NoteUpdate:
		return n.New, "Update"
	}
	return n.Old, "Delete"
}

func (f *informer) pop() {
	batch, _ := f.fifo.Begin()
	f.shared.Begin(batch)
	for more := true; more; {
		var notes []machine.Note[object]
		notes, more, _ = f.shared.Next()
		for i := range notes {
			n := &notes[i]
			o, verb := subject(n)
			f.e.log(Record{Type: "cached", Verb: verb, Kind: f.kind, Name: n.Key, Object: o})
			f.e.countChange(n.Old, n.New)
			f.indexOwner(n)
			for _, h := range f.handlers { // all have the same resync period
				h.listener.Push(*n)
			}
		}
	}
	if f.fifo.End() || f.fifo.SyncEdge() {
		f.markSynced()
	}
}

func ownerUID(o object) string {
	if o == nil {
		return ""
	}
	owner, _ := o.Controller()
	return owner.UID
}

func (f *informer) indexOwner(n *machine.Note[object]) {
	before, after := ownerUID(n.Old), ownerUID(n.New)
	if before == after {
		return
	}
	if before != "" {
		f.children[before].Remove(n.Old)
	}
	if after == "" {
		return
	}
	if f.children[after] == nil {
		f.children[after] = &apiserver.ObjectSet{}
	}
	f.children[after].Put(n.New)
}

func (f *informer) markSynced() {
	f.syncedAt = f.e.now()
	f.e.log(Record{Type: "synced", Kind: f.kind})
	f.shared.MarkSynced()
	for _, h := range f.handlers {
		h.listener.Upstream()
	}
}

// matching filters objects in place and sorts them by name.
func (e *simulation) matching(objects []object, match func(object) bool) []object {
	e.work += len(objects)
	objects = slices.DeleteFunc(objects, func(o object) bool { return !match(o) })
	slices.SortFunc(objects, func(a, b object) int {
		e.work++
		return strings.Compare(a.Name, b.Name)
	})
	return objects
}

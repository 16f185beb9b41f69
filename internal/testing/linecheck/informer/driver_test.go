//go:build versions

package informer

import (
	"context"
	"reflect"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/features"
	"k8s.io/client-go/informers"
	"k8s.io/client-go/listers"
	"k8s.io/client-go/tools/cache"
	"k8s.io/utils/clock"

	"github.com/informerscope/informerscope/core/machine"
	"github.com/informerscope/informerscope/core/objectfields"
	"github.com/informerscope/informerscope/core/sim"
	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
)

// longestBackoff is longer than any wait between two cycles of a reflector.
const longestBackoff = 2 * time.Minute

// driver repeats the actions of a simulation on client-go.
type driver struct {
	t      *testing.T
	config sim.Config
	s      *state.State  // before the current action
	after  *state.State  // after it
	action []trace.Event // its events
	*program
}

// program is everything that a restart replaces.
type program struct {
	informer cache.SharedIndexInformer
	factory  informers.SharedInformerFactory
	server   *server
	clock    *manualClock
	ctx      context.Context
	cancel   context.CancelFunc

	specs      []string // of the handlers that are not registered yet
	handlers   []*handler
	deltasDone int // in the running processDeltas

	// A goroutine waits at one of these until its next action, or until ended is closed.
	reflector, loop, controller, unlocked, ended chan struct{}
}

type gates sim.Config

func (g gates) Enabled(f features.Feature) bool {
	return machine.EngineNamed(g.Engine).Gate(string(f)) || f == features.WatchListClient && g.Start == "stream"
}

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

// field returns the address of an unexported field, following pointers and interfaces.
func field[T any](of any, path ...string) *T {
	v := reflect.ValueOf(of)
	for _, name := range path {
		for v.Kind() != reflect.Struct {
			v = v.Elem()
		}
		v = v.FieldByName(name)
	}
	return (*T)(v.Addr().UnsafePointer())
}

func (d *driver) boot() {
	features.ReplaceFeatureGates(gates(d.config))
	d.program = &program{specs: slices.Clone(d.config.Handlers), factory: informers.NewSharedInformerFactory(nil, 0),
		reflector: make(chan struct{}), loop: make(chan struct{}), controller: make(chan struct{}),
		unlocked: make(chan struct{}), ended: make(chan struct{})}
	d.ctx, d.cancel = context.WithCancel(context.Background())
	d.server = &server{ctx: d.ctx, responses: make(chan response)}
	d.clock = &manualClock{d: d, backoff: make(chan time.Time), resync: make(chan time.Time)}
	context.AfterFunc(d.ctx, func() { close(d.clock.backoff) })
	d.informer = cache.NewSharedIndexInformer(d.server, &pod{}, d.config.Resync, indexers(d.config.Indexes...))
	*field[clock.Clock](d.informer, "clock") = d.clock
	*field[clock.Clock](d.informer, "processor", "clock") = d.clock
	if d.config.Transform != "" {
		transform := must(objectfields.ParseTransform(d.config.Transform))
		must(0, d.informer.SetTransform(func(o any) (any, error) {
			_, err := transform.Apply(o.(*pod).fields)
			return o, err
		}))
	}
}

func (d *driver) shutDown() {
	d.cancel()
	close(d.ended)
	time.Sleep(time.Hour) // a listener sleeps after a panic
	synctest.Wait()
}

func (d *driver) restart(arguments string) {
	d.shutDown()
	for _, word := range strings.Fields(arguments) {
		switch name, value, _ := strings.Cut(word, "="); name {
		case "start":
			d.config.Start = value
		case "resync":
			d.config.Resync = must(time.ParseDuration(value))
		}
	}
	d.boot()
}

func indexers(specs ...string) cache.Indexers {
	all := cache.Indexers{}
	for _, spec := range specs {
		index := must(objectfields.ParseIndex(spec))
		all[index.Name] = func(o any) ([]string, error) { return index.Func()(fieldsOf(o)) }
	}
	return all
}

// event returns the action's first event with an op, or the zero Event.
func (d *driver) event(op trace.Op) trace.Event {
	if at := slices.IndexFunc(d.action, func(e trace.Event) bool { return e.Op == op }); at >= 0 {
		return d.action[at]
	}
	return trace.Event{}
}

func (d *driver) has(op trace.Op) bool { return d.event(op).Op == op }

func (d *driver) act(action []trace.Event) {
	d.action, d.after = action, d.s.Clone()
	for _, e := range action {
		d.after.Apply(e)
	}
	for _, e := range action {
		d.repeat(e)
		synctest.Wait()
	}
	if hasEnded(d.after) {
		trySend(d.loop, struct{}{})
	}
	d.s = d.after
}

// repeat makes the call behind an event, unless client-go brings the event about by itself.
func (d *driver) repeat(e trace.Event) {
	switch e.Op {
	case trace.Step:
		d.step(d.s.Text(e.Val))
	case trace.HandlerAdd:
		d.addHandler(e)
	case trace.HandlerDel:
		if !e.Discards() && !hasEnded(d.s) {
			must(0, d.informer.RemoveEventHandler(d.handler(e).registration))
		}
	case trace.NoteTake, trace.NoteDone:
		d.release(d.handler(e).turn)
	case trace.IndexResult:
		d.lookUp(d.informer.GetIndexer(), d.after.Lookup)
	case trace.WorkerRead:
		name := must(cache.ParseObjectName(d.s.Text(e.Key)))
		lister := listers.New[*pod](d.informer.GetIndexer(), schema.GroupResource{})
		_, _ = listers.NewNamespaced(lister, name.Namespace).Get(name.Name)
	case trace.StoreTouch:
		o, _, _ := d.informer.GetStore().GetByKey(d.s.Text(e.Key))
		o.(*pod).fields.Node = d.s.Recorder().Object(e.Val).Node
	case trace.FactoryInformer:
		d.informerFor(d.s.Text(e.Val))
	}
}

func (d *driver) step(label string) {
	switch first, rest, _ := strings.Cut(label, " "); first {
	case "start":
		go d.informer.RunWithContext(d.ctx)
	case "start-factory":
		d.factory.StartWithContext(d.ctx)
	case "stop":
		d.stop()
	case "restart":
		d.restart(rest)
	case "add-handler":
		if !d.has(trace.OtherKind) {
			d.specs = append(d.specs, rest)
		}
	case "add-index":
		defer func() { _ = recover() }()         // the lines tell whether it failed
		if d.ctx.Err() == nil || hasEnded(d.s) { // in between, only the simulator refuses it
			_ = d.informer.AddIndexers(indexers(rest))
		}
	case "reflector":
		d.stepReflector(rest)
	case "controller":
		d.stepController(rest)
	case "resync":
		if d.has(trace.ReflArm) {
			send(d, d.clock.resync, time.Time{})
		} else if len(d.action) > 1 {
			must(0, d.controllerConfig().Resync())
		}
	}
}

func (d *driver) controllerConfig() *cache.Config {
	return field[cache.Config](d.informer, "controller", "config")
}

func (d *driver) stepReflector(what string) {
	switch what {
	case "list":
		send(d, d.server.responses, d.listResponse())
	case "watch":
		send(d, d.server.responses, response{err: d.fault(d.event(trace.ReflWatchUp))})
	case "replace":
		d.release(d.reflector)
	case "read":
		send(d, d.server.events, d.watchEvent())
	case "closed":
		close(d.server.events)
	case "timer":
		if !trySend(d.clock.backoff, time.Time{}) {
			time.Sleep(longestBackoff)
		}
	}
}

func (d *driver) stepController(what string) {
	isStopped := d.ctx.Err() != nil
	switch what {
	case "pop":
		d.deltasDone = 0
		if isStopped {
			d.drain()
		} else {
			d.release(d.loop)
		}
	case "store":
		d.release(d.controller)
	case "end":
		d.release(d.controller)
		trySend(d.unlocked, struct{}{})
		if isStopped && d.s.Engine().Drains && len(d.after.FIFO.Trays) == 0 {
			d.drain()
		}
	}
}

// drain calls Pop after the informer has stopped, as older versions do.
func (d *driver) drain() {
	config := d.controllerConfig()
	go config.Pop(cache.PopProcessFunc(config.Process))
}

func (d *driver) stop() {
	if fifo := d.s.FIFO; !fifo.Busy && len(fifo.Trays)+len(fifo.Tape) == 0 {
		trySend(d.loop, struct{}{}) // processLoop then waits in Pop
	}
	d.cancel()
}

// hasEnded reports whether the informer has stopped and finished its last Pop.
func hasEnded(s *state.State) bool {
	return s.Refl.State == "Stopped" && !s.FIFO.Busy && len(s.FIFO.Trays) == 0
}

func (d *driver) lookUp(indexer cache.Indexer, l state.Lookup) {
	switch l.Method {
	case trace.LookupIndexers:
		indexer.GetIndexers()
	case trace.LookupObject: // the trace has only the object's values
		functions := indexer.GetIndexers()
		if original := functions[l.Index]; original != nil {
			functions[l.Index] = func(any) ([]string, error) { return l.Computed, nil }
			defer func() { functions[l.Index] = original }()
		}
		_, _ = indexer.Index(l.Index, nil)
	case trace.LookupByIndex:
		_, _ = indexer.ByIndex(l.Index, l.Value)
	case trace.LookupKeys:
		_, _ = indexer.IndexKeys(l.Index, l.Value)
	case trace.LookupValues:
		indexer.ListIndexFuncValues(l.Index)
	default:
		must(0, cache.ListAllByNamespace(indexer, l.Value, must(labels.Parse(l.Selector)), func(any) {}))
	}
}

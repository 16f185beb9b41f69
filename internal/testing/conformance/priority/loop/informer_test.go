package loop

import (
	"context"
	"reflect"
	"slices"
	"sync"
	"testing/synctest"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/watch"
	toolscache "k8s.io/client-go/tools/cache"
	"sigs.k8s.io/controller-runtime/pkg/predicate"

	"github.com/informerscope/informerscope/core/controlloop/apiserver"
	"github.com/informerscope/informerscope/internal/kube/labelselector"
)

// private returns a nested field, whether or not it is exported.
func private(of any, names ...string) reflect.Value {
	v := reflect.ValueOf(of)
	for _, name := range names {
		for v.Kind() == reflect.Pointer || v.Kind() == reflect.Interface {
			v = v.Elem()
		}
		v = v.FieldByName(name)
		v = reflect.NewAt(v.Type(), v.Addr().UnsafePointer()).Elem()
	}
	return v
}

// informer is client-go's shared informer, with a gate before its input and before each handler.
type informer struct {
	toolscache.SharedIndexInformer
	m        *realManager
	kind     string
	selector labelselector.Selector
	lists    chan runtime.Object
	watcher  *watch.RaceFreeFakeWatcher

	listed  bool
	next    int      // index of the server's first event that has not been delivered
	inputs  []func() // delivered, but not yet passed to the informer
	resyncs int      // how many of inputs are resyncs
	changes listener // receives each change of the cache
}

type plainList struct{ *toolscache.ListWatch }

func (plainList) IsWatchListSemanticsUnSupported() bool { return true }

func (m *realManager) newInformer(_ toolscache.ListerWatcher, example runtime.Object, _ time.Duration, indexers toolscache.Indexers) toolscache.SharedIndexInformer {
	f := &informer{m: m, kind: example.(*object).GetKind(), lists: make(chan runtime.Object, 1), watcher: watch.NewRaceFreeFake()}
	if c := m.variant.Cache(f.kind); c.Label != "" {
		f.selector = labelselector.Equal(c.Label, c.Value)
	}
	f.SharedIndexInformer = toolscache.NewSharedIndexInformer(plainList{&toolscache.ListWatch{
		ListWithContextFunc: func(ctx context.Context, _ metav1.ListOptions) (runtime.Object, error) {
			select {
			case list := <-f.lists:
				return list, nil
			case <-ctx.Done():
				return nil, ctx.Err()
			}
		},
		WatchFuncWithContext: func(context.Context, metav1.ListOptions) (watch.Interface, error) { return f.watcher, nil },
	}}, newObject(f.kind), 0, indexers)
	must(f.AddEventHandler(&f.changes))
	m.informers[f.kind] = f // the cache holds its lock
	return f
}

// HasSynced skips the sync polls at startup, which the simulator leaves out. realController.synced
// applies the same condition without the delay.
func (f *informer) HasSynced() bool { return f.m.skipPolls.Load() || f.SharedIndexInformer.HasSynced() }

func (f *informer) AddEventHandlerWithOptions(h toolscache.ResourceEventHandler, options toolscache.HandlerOptions) (toolscache.ResourceEventHandlerRegistration, error) {
	predicates := private(h, "predicates").Interface().([]predicate.Predicate)
	w := predicates[len(predicates)-1].(*realWatch)
	w.handler = h
	w.ResourceEventHandlerRegistration = must(f.SharedIndexInformer.AddEventHandlerWithOptions(&w.listener, options))
	return w, nil
}

func (f *informer) receiveList() {
	list := f.m.server.list(f.kind, f.selector)
	f.listed, f.next = true, len(f.m.server.events)
	f.inputs = append(f.inputs, func() { f.lists <- list })
}

// peek returns the next event of the watch.
func (f *informer) peek() (apiserver.Event, bool) {
	for ; f.listed && f.next < len(f.m.server.events); f.next++ {
		if e, ok := f.m.server.events[f.next].Filter(f.selector); ok && e.Object.Kind == f.kind {
			return e, true
		}
	}
	return apiserver.Event{}, false
}

func (f *informer) receiveEvent() apiserver.Event {
	e, _ := f.peek()
	f.next++
	f.inputs = append(f.inputs, func() { f.watcher.Action(watch.EventType(e.Type), toReal(e.Object)) })
	return e
}

func (f *informer) receiveResync() {
	f.resyncs++
	f.inputs = append(f.inputs, func() {
		f.resyncs--
		check(private(f.SharedIndexInformer, "controller", "config", "Queue").Interface().(toolscache.Queue).Resync())
	})
}

func (f *informer) processUntil(done func() bool) {
	for ; len(f.inputs) > 0 && !done(); f.inputs = f.inputs[1:] {
		f.inputs[0]()
		synctest.Wait()
	}
}

type notification struct {
	verb     string
	old, new *object
	initial  bool
}

func (n notification) String() string {
	if n.verb == "" {
		return "no notification"
	}
	return n.verb + " " + describe(toSimulated(n.new))
}

func (n notification) sendTo(h toolscache.ResourceEventHandler) {
	switch n.verb {
	case "Create":
		h.OnAdd(n.new, n.initial)
	case "Update":
		h.OnUpdate(n.old, n.new)
	default:
		h.OnDelete(n.new)
	}
}

// listener holds an informer's notifications until the replay takes them.
type listener struct {
	mu      sync.Mutex
	pending []notification
}

func (l *listener) OnAdd(o any, initial bool) {
	l.add(notification{"Create", nil, o.(*object), initial})
}
func (l *listener) OnUpdate(old, o any) {
	l.add(notification{"Update", old.(*object), o.(*object), false})
}
func (l *listener) OnDelete(o any) { l.add(notification{"Delete", nil, o.(*object), false}) }

func (l *listener) add(n notification) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.pending = append(l.pending, n)
}

func (l *listener) first() notification {
	l.mu.Lock()
	defer l.mu.Unlock()
	if len(l.pending) == 0 {
		return notification{}
	}
	return l.pending[0]
}

func (l *listener) busy() bool { return l.first().verb != "" }

// take removes the first notification. A resync visits the cache in map order, so among the leading
// resync notifications it takes the one for name.
func (l *listener) take(name string) notification {
	l.mu.Lock()
	defer l.mu.Unlock()
	for i, n := range l.pending {
		if n.old != n.new || n.new.GetName() == name {
			if i > 0 && n.old != n.new {
				break
			}
			l.pending = slices.Delete(l.pending, i, i+1)
			return n
		}
	}
	return notification{}
}

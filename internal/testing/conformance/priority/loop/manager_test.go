package loop

import (
	"cmp"
	"context"
	"fmt"
	"net/http"
	"slices"
	"sync/atomic"
	"testing/synctest"

	"github.com/informerscope/informerscope/core/controlloop/apiserver"
	"github.com/informerscope/informerscope/core/controlloop/script"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/rest"
	toolscache "k8s.io/client-go/tools/cache"
	"k8s.io/client-go/util/workqueue"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	metrics "sigs.k8s.io/controller-runtime/pkg/metrics/server"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/source"
)

// realManager is a controller-runtime manager built from a variant. It listens on no port.
type realManager struct {
	ctrl.Manager
	server      *server
	clock       *clock
	variant     *script.Variant
	informers   map[string]*informer
	controllers []*realController
	skipPolls   atomic.Bool

	ctx    context.Context
	cancel func()
	exited chan error

	setupErr error // of a read before the start

	// signal is the manager's context. Canceling only this one leaves the reconciles at their gates.
	signal    context.Context
	terminate func()
}

func newManager(p *script.Program, v *script.Variant, queue string, s *server, now *clock) *realManager {
	m := &realManager{server: s, clock: now, variant: v, informers: map[string]*informer{}, exited: make(chan error, 1)}
	m.ctx, m.cancel = context.WithCancel(context.Background())
	m.signal, m.terminate = context.WithCancel(m.ctx)
	mapper, kinds, reads := meta.NewDefaultRESTMapper(nil), map[string]string{}, &client.CacheOptions{Unstructured: true}
	for _, k := range p.Kinds {
		gvk := gvkOf(k.Name)
		resource := gvk.GroupVersion().WithResource(apiserver.KindOf(k.Name).Resource())
		mapper.AddSpecific(gvk, resource, resource, meta.RESTScopeRoot)
		kinds[resource.Resource] = k.Name
		if v.Cache(k.Name).Disabled {
			reads.DisableFor = append(reads.DisableFor, newObject(k.Name))
		}
	}
	scheme := runtime.NewScheme()
	metav1.AddToGroupVersion(scheme, metav1.Unversioned)
	config := &rest.Config{Host: "http://127.0.0.1:0", Transport: gateThrottled(s.transport(kinds)), QPS: float32(cmp.Or(v.Client.QPS, -1)), Burst: v.Client.Burst}
	m.Manager = must(ctrl.NewManager(config, ctrl.Options{
		Scheme:         scheme,
		MapperProvider: func(*rest.Config, *http.Client) (meta.RESTMapper, error) { return mapper, nil },
		Cache:          cache.Options{NewInformer: m.newInformer},
		Client:         client.Options{Cache: reads},
		Metrics:        metrics.Options{BindAddress: "0"},
	}))
	// A manager that shuts down by itself waits for its workers, so the gates must open.
	check(m.Add(manager.RunnableFunc(func(ctx context.Context) error {
		if <-ctx.Done(); m.signal.Err() == nil {
			m.cancel()
		}
		return nil
	})))
	workers := 0
	for _, spec := range v.Controllers {
		c := m.addController(spec, cmp.Or(spec.Queue, queue))
		for range spec.Workers {
			workers++
			c.workers = append(c.workers, fmt.Sprint("W", workers))
		}
	}
	for _, c := range v.Caches {
		if c.Index != "" {
			check(m.GetFieldIndexer().IndexField(m.ctx, newObject(c.Kind), c.Index, func(o client.Object) []string {
				return c.IndexValues(value(o.(*object), c.Index))
			}))
		}
	}
	return m
}

// setUp makes the reads of SetupWithManager and returns the first error.
func (m *realManager) setUp() error {
	for _, c := range m.controllers {
		if s := c.Setup; s != nil {
			reader := client.Reader(m.GetClient())
			if s.Live {
				reader = m.GetAPIReader()
			}
			if err := reader.Get(m.ctx, client.ObjectKey{Name: s.Text}, newObject(s.Kind)); err != nil {
				return err
			}
		}
	}
	return nil
}

func (m *realManager) start(skipPolls bool) {
	if m.setupErr = m.setUp(); m.setupErr != nil {
		m.exited <- m.setupErr
		return
	}
	m.skipPolls.Store(skipPolls)
	go func() { m.exited <- m.Start(m.signal) }()
	synctest.Wait()
	m.skipPolls.Store(false)
}

func (m *realManager) stop() {
	m.cancel()
	<-m.exited
}

func (m *realManager) newGate() *gate { return &gate{pass: make(chan struct{}), stop: m.ctx.Done()} }

type realController struct {
	*script.Controller
	m         *realManager
	queue     *gatedQueue
	watches   []*realWatch
	events    chan event.GenericEvent
	workers   []string
	skipPolls bool

	started  *reconciliation // the latest
	attempts map[string]int
	expected map[expectation]int
}

type expectation struct {
	op  script.Op
	key string
}

func (c *realController) expect(op script.Op, key string, n int) {
	c.expected[expectation{op, key}] = max(c.expected[expectation{op, key}]+n, 0)
}

// realWatch is one For, Owns or Watches call. It is also the watch's last predicate, which lets
// informer.AddEventHandlerWithOptions find it.
type realWatch struct {
	script.Watch
	predicate.Predicate
	toolscache.ResourceEventHandlerRegistration
	listener
	c       *realController
	actor   string
	handler toolscache.ResourceEventHandler
	passed  bool // the latest event passed all predicates
}

func (w *realWatch) HasSynced() bool {
	return w.c.skipPolls && w.c.m.skipPolls.Load() || w.ResourceEventHandlerRegistration.HasSynced() && !w.first().initial
}

// synced reports whether controller-runtime would run the workers. TestWorkersWaitForEveryInformer
// checks this rule.
func (c *realController) synced() bool {
	for _, other := range c.m.controllers {
		for _, w := range other.watches {
			if !c.m.informers[w.Kind].HasSynced() || other == c && !w.HasSynced() {
				return false
			}
		}
	}
	return true
}

func (m *realManager) addController(spec *script.Controller, queue string) *realController {
	c := &realController{Controller: spec, m: m, queue: &gatedQueue{idle: m.newGate()}, attempts: map[string]int{}, expected: map[expectation]int{}}
	c.queue.idle.stop = m.signal.Done()
	m.controllers = append(m.controllers, c)
	options := controller.Options{SkipNameValidation: new(true), MaxConcurrentReconciles: spec.Workers, ReconciliationTimeout: spec.Timeout}
	if queue != "priority" {
		options.UsePriorityQueue = new(false)
	}
	if spec.Base > 0 {
		options.RateLimiter = workqueue.NewTypedItemExponentialFailureRateLimiter[request](spec.Base, spec.Max)
	}
	b := ctrl.NewControllerManagedBy(m.Manager).Named(spec.Name).WithOptions(options)
	for _, p := range predicates(spec.Filter) {
		b.WithEventFilter(p)
	}
	perKind := map[string]int{}
	for _, watch := range spec.Watches {
		w := &realWatch{Watch: watch, c: c, actor: spec.Name + "." + watch.Kind}
		if perKind[w.Kind]++; perKind[w.Kind] > 1 {
			w.actor += fmt.Sprint(perKind[w.Kind])
		}
		w.register(b)
		c.watches = append(c.watches, w)
	}
	if spec.Channel != 0 {
		c.events = make(chan event.GenericEvent)
		b.WatchesRawSource(source.Channel(c.events, &handler.EnqueueRequestForObject{}))
	}
	// Wrapping the built controller's constructor keeps controller-runtime's choice of queue and limiter.
	newQueue := private(must(b.Build(c)), "NewQueue").Addr().Interface().(*func(string, workqueue.TypedRateLimiter[request]) anyQueue)
	original := *newQueue
	*newQueue = func(name string, limiter workqueue.TypedRateLimiter[request]) anyQueue {
		return c.queue.wrap(original(name, limiter))
	}
	return c
}

func (w *realWatch) register(b *builder.Builder) {
	w.Predicate = predicate.NewPredicateFuncs(func(client.Object) bool {
		w.passed = true
		return true
	})
	all := append(predicates(w.Filter), w)
	if w.c.Observes(w.Watch) {
		all = slices.Insert(all, 0, w.c.observer())
	}
	switch o, filter := newObject(w.Kind), builder.WithPredicates(all...); {
	case w.Builder == "For":
		b.For(o, filter)
	case w.Map == script.Owner:
		b.Owns(o, filter)
	case w.Map == script.EveryOwner:
		b.Owns(o, filter, builder.MatchEveryOwner)
	case w.Map == script.SameName:
		b.Watches(o, &handler.EnqueueRequestForObject{}, filter)
	default:
		b.Watches(o, handler.EnqueueRequestsFromMapFunc(w.requests), filter)
	}
}

func (w *realWatch) requests(ctx context.Context, o client.Object) (requests []request) {
	if w.Map == script.NamedIn {
		if name := value(o.(*object), w.Path); name != "" {
			requests = append(requests, requestFor(name))
		}
		return requests
	}
	items, _ := sortedList(ctx, w.c.m.GetClient(), w.c.For()) // a map function cannot return an error
	for _, item := range items {
		if w.Map == script.All || value(&item, w.Path) == o.GetName() {
			requests = append(requests, requestFor(item.GetName()))
		}
	}
	return requests
}

func (c *realController) observer() predicate.Predicate {
	lower := func(op script.Op, o client.Object) bool {
		if ref := metav1.GetControllerOf(o); ref != nil && ref.Kind == c.For() {
			c.expect(op, ref.Name, -1)
		}
		return true
	}
	return predicate.Funcs{
		CreateFunc: func(e event.CreateEvent) bool { return lower(script.Create, e.Object) },
		DeleteFunc: func(e event.DeleteEvent) bool { return lower(script.Delete, e.Object) },
	}
}

func predicates(filter script.Filter) (all []predicate.Predicate) {
	for _, group := range filter {
		var alternatives []predicate.Predicate
		for _, p := range group {
			alternatives = append(alternatives, realPredicate(p))
		}
		all = append(all, predicate.Or(alternatives...))
	}
	return all
}

func realPredicate(p script.Predicate) predicate.Predicate {
	switch p.Name {
	case "GenerationChanged":
		return predicate.GenerationChangedPredicate{}
	case "ResourceVersionChanged":
		return predicate.ResourceVersionChangedPredicate{}
	case "LabelChanged":
		return predicate.LabelChangedPredicate{}
	case "AnnotationChanged":
		return predicate.AnnotationChangedPredicate{}
	case "LabelSelector":
		return must(predicate.LabelSelectorPredicate(metav1.LabelSelector{MatchLabels: map[string]string{p.Key: p.Value}}))
	case "FieldChanged":
		return predicate.Funcs{UpdateFunc: func(e event.UpdateEvent) bool {
			return value(e.ObjectOld.(*object), p.Key) != value(e.ObjectNew.(*object), p.Key)
		}}
	}
	panic("unknown predicate " + p.Name)
}

package priority

import (
	"context"
	"net/http"
	"reflect"
	"strconv"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/watch"
	"k8s.io/client-go/rest"
	toolscache "k8s.io/client-go/tools/cache"
	"k8s.io/client-go/util/workqueue"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/controller/priorityqueue"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	metricsserver "sigs.k8s.io/controller-runtime/pkg/metrics/server"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	"sigs.k8s.io/controller-runtime/pkg/source"
)

// operator is a real manager whose controller reconciles one Pod. It owns Secrets, and watches ConfigMaps
// and a channel. Only the informers' lists and watches are fake, and it opens no connection.
type operator struct {
	usePriorityQueue bool
	limiter          workqueue.TypedRateLimiter[reconcile.Request] // nil for the default
	outcomes         []outcome                                     // of the Pod's first reconciles; later ones succeed

	channel chan event.GenericEvent
	queue   workqueue.TypedRateLimitingInterface[reconcile.Request]

	mu      sync.Mutex
	pod     *corev1.Pod
	watches map[string]*watch.RaceFreeFakeWatcher // by kind
	calls   []reconcileCall
}

// outcome is what Reconcile returns.
type outcome struct {
	reconcile.Result
	err error
}

type reconcileCall struct {
	at       time.Time
	request  reconcile.Request
	failures int // the limiter's NumRequeues
}

// slowRequest occupies the worker for ten minutes.
var slowRequest = reconcile.Request{NamespacedName: client.ObjectKey{Name: "slow"}}

// onBothQueues runs test in virtual time, on the priority queue and on client-go's queue.
func onBothQueues(t *testing.T, name string, test func(*testing.T, *operator)) {
	for queue, usePriorityQueue := range map[string]bool{"priority": true, "client-go": false} {
		t.Run(name+"/"+queue, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				test(t, &operator{
					usePriorityQueue: usePriorityQueue,
					channel:          make(chan event.GenericEvent),
					pod:              &corev1.Pod{ObjectMeta: metav1.ObjectMeta{Namespace: "shop", Name: "web", ResourceVersion: "1"}},
					watches:          map[string]*watch.RaceFreeFakeWatcher{},
				})
			})
		})
	}
}

func (o *operator) Reconcile(_ context.Context, request reconcile.Request) (reconcile.Result, error) {
	if request == slowRequest {
		time.Sleep(10 * time.Minute)
		return reconcile.Result{}, nil
	}
	o.mu.Lock()
	defer o.mu.Unlock()
	call := reconcileCall{at: time.Now(), request: request}
	if o.limiter != nil {
		call.failures = o.limiter.NumRequeues(request)
	}
	var next outcome
	if len(o.calls) < len(o.outcomes) {
		next = o.outcomes[len(o.calls)]
	}
	o.calls = append(o.calls, call)
	return next.Result, next.err
}

// start runs the manager until the test ends. It returns a second after the start.
func (o *operator) start(t *testing.T) {
	mapper := meta.NewDefaultRESTMapper(nil)
	for _, kind := range []string{"Pod", "Secret", "ConfigMap"} {
		mapper.Add(corev1.SchemeGroupVersion.WithKind(kind), meta.RESTScopeNamespace)
	}
	mgr, err := manager.New(&rest.Config{Host: "http://127.0.0.1:0"}, manager.Options{
		MapperProvider: func(*rest.Config, *http.Client) (meta.RESTMapper, error) { return mapper, nil },
		Cache:          cache.Options{NewInformer: o.newInformer},
		Metrics:        metricsserver.Options{BindAddress: "0"},
	})
	if err != nil {
		t.Fatal(err)
	}
	pod := reconcile.Request{NamespacedName: client.ObjectKeyFromObject(o.pod)}
	toPod := func(context.Context, client.Object) []reconcile.Request { return []reconcile.Request{pod} }
	keepQueue := func(_ context.Context, q workqueue.TypedRateLimitingInterface[reconcile.Request]) error {
		o.queue = q
		return nil
	}
	err = builder.ControllerManagedBy(mgr).
		For(&corev1.Pod{}).
		Owns(&corev1.Secret{}).
		Watches(&corev1.ConfigMap{}, handler.EnqueueRequestsFromMapFunc(toPod)).
		WatchesRawSource(source.Channel(o.channel, &handler.EnqueueRequestForObject{})).
		WatchesRawSource(source.Func(keepQueue)).
		WithOptions(controller.Options{UsePriorityQueue: &o.usePriorityQueue, RateLimiter: o.limiter, SkipNameValidation: new(true)}).
		Complete(o)
	if err != nil {
		t.Fatal(err)
	}
	done := run(t.Context(), mgr.Start)
	t.Cleanup(func() {
		if err := <-done; err != nil {
			t.Errorf("the manager ended with %v", err)
		}
	})
	o.wait(time.Second)
	_, isWrapped := reflect.TypeOf(o.queue).Elem().FieldByName("TypedRateLimitingInterface")
	if _, ok := o.queue.(priorityqueue.PriorityQueue[reconcile.Request]); !ok || isWrapped == o.usePriorityQueue {
		t.Fatalf("the queue is a %T with UsePriorityQueue %t", o.queue, o.usePriorityQueue)
	}
}

// listThenWatch turns streaming lists off.
type listThenWatch struct{ *toolscache.ListWatch }

func (listThenWatch) IsWatchListSemanticsUnSupported() bool { return true }

func (o *operator) newInformer(_ toolscache.ListerWatcher, example runtime.Object, resync time.Duration, indexers toolscache.Indexers) toolscache.SharedIndexInformer {
	kind := reflect.TypeOf(example).Elem().Name()
	return toolscache.NewSharedIndexInformer(listThenWatch{&toolscache.ListWatch{
		ListWithContextFunc: func(context.Context, metav1.ListOptions) (runtime.Object, error) {
			o.mu.Lock()
			defer o.mu.Unlock()
			list := &corev1.PodList{ListMeta: metav1.ListMeta{ResourceVersion: o.pod.ResourceVersion}}
			if kind == "Pod" {
				list.Items = append(list.Items, *o.pod)
			}
			return list, nil
		},
		WatchFuncWithContext: func(context.Context, metav1.ListOptions) (watch.Interface, error) {
			o.mu.Lock()
			defer o.mu.Unlock()
			o.watches[kind] = watch.NewRaceFreeFake()
			return o.watches[kind], nil
		},
	}}, example, resync, indexers)
}

// watch returns the open watch of a kind.
func (o *operator) watch(kind string) *watch.RaceFreeFakeWatcher {
	o.mu.Lock()
	defer o.mu.Unlock()
	return o.watches[kind]
}

// update sends an event with a new version of the Pod, and waits until the controller has reacted.
func (o *operator) update(change func(*corev1.Pod)) {
	o.mu.Lock()
	o.pod = o.pod.DeepCopy()
	version, _ := strconv.Atoi(o.pod.ResourceVersion)
	o.pod.ResourceVersion = strconv.Itoa(version + 1)
	change(o.pod)
	o.watches["Pod"].Modify(o.pod)
	o.mu.Unlock()
	synctest.Wait()
}

func (o *operator) wait(d time.Duration) {
	time.Sleep(d)
	synctest.Wait()
}

func (o *operator) wantCalls(t *testing.T, want int) {
	t.Helper()
	o.mu.Lock()
	defer o.mu.Unlock()
	if len(o.calls) != want {
		t.Fatalf("the Pod was reconciled %d times, want %d: %v", len(o.calls), want, o.calls)
	}
}

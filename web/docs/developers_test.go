package docs

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	dynamicfake "k8s.io/client-go/dynamic/fake"
	"k8s.io/client-go/kubernetes/scheme"

	"github.com/informerscope/informerscope/core/cache"
	"github.com/informerscope/informerscope/core/clientgo"
	"github.com/informerscope/informerscope/core/informers"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/core/workqueue"
)

// The manual includes the bodies of these examples.

var web = &corev1.Pod{
	ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "web"},
	Spec:       corev1.PodSpec{NodeName: "n1"},
}

func reconcile(key string) error {
	if key == "default/broken" {
		return errors.New("not yet")
	}
	fmt.Println("reconciled", key)
	return nil
}

func Example_queue() {
	limiter := workqueue.DefaultTypedControllerRateLimiter[string]()
	queue := workqueue.NewTypedRateLimitingQueue(limiter)
	queue.Add("default/web")
	queue.Add("default/web") // already queued, so this does nothing
	queue.Add("default/broken")

	for range 2 {
		key, shutdown := queue.Get() // blocks until a key is available
		if shutdown {
			return
		}
		if err := reconcile(key); err != nil {
			queue.AddRateLimited(key) // retry with backoff
		} else {
			queue.Forget(key) // reset the backoff
		}
		queue.Done(key) // required after every Get
	}
	fmt.Println("failures:", queue.NumRequeues("default/broken"))
	queue.ShutDown()
	// Output:
	// reconciled default/web
	// failures: 1
}

func Example_informer() {
	ctx, cancel := context.WithCancel(context.Background())
	defer cancel()
	// In a real program, use dynamic.NewForConfig.
	client := dynamicfake.NewSimpleDynamicClient(scheme.Scheme, web)

	factory := informers.NewSharedInformerFactory(clientgo.Dynamic(client), 0)
	resource := corev1.SchemeGroupVersion.WithResource("pods")
	pods := informers.For[*corev1.Pod](factory, resource)
	handler, err := pods.Informer().AddTypedEventHandler(
		cache.TypedResourceEventHandlerFuncs[*corev1.Pod]{
			AddFunc: func(pod *corev1.Pod) { fmt.Println("added", pod.Name) },
		})
	if err != nil {
		panic(err)
	}
	factory.StartWithContext(ctx)
	if !cache.WaitFor(ctx, "pods", handler.HasSyncedChecker()) {
		return
	}
	list, err := pods.Lister().List(labels.Everything())
	if err != nil {
		panic(err)
	}
	fmt.Println("cached pods:", len(list))
	cancel()
	factory.Shutdown()
	// Output:
	// added web
	// cached pods: 1
}

func Example_engine() {
	client := dynamicfake.NewSimpleDynamicClient(scheme.Scheme)
	factory := informers.NewSharedInformerFactoryWithOptions(
		clientgo.Dynamic(client), 10*time.Minute, // resync
		informers.WithNamespace("default"),
		informers.WithEngine(cache.EngineClassic), // a DeltaFIFO
		informers.WithoutWatchList(),              // begin with a LIST
	)
	resource := corev1.SchemeGroupVersion.WithResource("pods")
	pods := informers.For[*corev1.Pod](factory, resource)
	fmt.Println(pods.Informer().HasSynced())
	// Output:
	// false
}

func Example_store() {
	byNode := func(obj any) ([]string, error) {
		return []string{obj.(*corev1.Pod).Spec.NodeName}, nil
	}
	indexers := cache.Indexers{"node": byNode}
	store := cache.NewIndexer(cache.MetaNamespaceKeyFunc, indexers)
	if err := store.Add(web); err != nil { // a pod on n1
		panic(err)
	}
	keys, err := store.IndexKeys("node", "n1")
	fmt.Println(keys, err)
	// Output:
	// [default/web] <nil>
}

func Example_trace() {
	seen := workqueue.NewTrace(1 << 16) // events buffered between calls to Drain
	config := workqueue.TypedQueueConfig[string]{Name: "web", Trace: seen}
	queue := workqueue.NewTypedWithConfig(config)
	queue.Add("default/web")
	key, _ := queue.Get()
	queue.Done(key)

	recorder := trace.New(0)
	if lost := seen.Drain(recorder); lost > 0 {
		fmt.Println("lost:", lost)
	}
	var file bytes.Buffer // or an *os.File
	if err := recorder.WriteJSON(&file); err != nil {
		panic(err)
	}
	for e := range recorder.Range(1, recorder.Len()) {
		fmt.Println(e.Op, recorder.Text(e.Key))
	}
	// Output:
	// queue.add default/web
	// queue.get default/web
	// queue.done default/web
}

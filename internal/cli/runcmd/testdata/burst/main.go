// This controller updates a ConfigMap ten times in one reconcile, while its informer is too busy to
// store the updates one by one. It then pauses its queue, if client-go can.
package main

import (
	"context"
	"fmt"
	"log"
	"os"
	"sync/atomic"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/watch"
	"k8s.io/client-go/dynamic"
	"k8s.io/client-go/tools/cache"
	"k8s.io/client-go/tools/clientcmd"
	"k8s.io/client-go/util/workqueue"
)

const updates = 10

func must[T any](value T, err error) T {
	if err != nil {
		log.Fatal(err)
	}
	return value
}

func main() {
	ctx := context.Background()
	time.AfterFunc(5*time.Minute, func() { log.Fatal("timed out") })
	config := must(clientcmd.BuildConfigFromFlags("", os.Args[1]))
	config.QPS = -1
	client := must(dynamic.NewForConfig(config)).Resource(schema.GroupVersionResource{Version: "v1", Resource: "configmaps"}).Namespace("default")
	configMap := &unstructured.Unstructured{Object: map[string]any{"apiVersion": "v1", "kind": "ConfigMap"}}
	configMap.SetGenerateName("burst-")
	key := "default/" + must(client.Create(ctx, configMap, metav1.CreateOptions{})).GetName()

	informer := cache.NewSharedIndexInformer(&cache.ListWatch{
		ListFunc:  func(o metav1.ListOptions) (runtime.Object, error) { return client.List(ctx, o) },
		WatchFunc: func(o metav1.ListOptions) (watch.Interface, error) { return client.Watch(ctx, o) },
	}, configMap, 0, cache.Indexers{})
	var lastVersion atomic.Value
	_ = informer.AddIndexers(cache.Indexers{"slow": func(o any) ([]string, error) {
		for o.(metav1.Object).GetLabels()["count"] == "1" && lastVersion.Load() != informer.LastSyncResourceVersion() {
			time.Sleep(time.Millisecond)
		}
		return nil, nil
	}})
	queue, handled := workqueue.NewNamedRateLimitingQueue(workqueue.DefaultControllerRateLimiter(), "burst"), make(chan bool, updates)
	must(informer.AddEventHandler(cache.ResourceEventHandlerFuncs{UpdateFunc: func(_, _ any) { queue.Add(key); handled <- true }}))
	go informer.Run(ctx.Done())
	cache.WaitForCacheSync(ctx.Done(), informer.HasSynced)

	queue.Add(key)
	queue.Get()
	cached, _, _ := informer.GetStore().GetByKey(key)
	object := cached.(*unstructured.Unstructured).DeepCopy()
	for n := 1; n <= updates; n++ {
		object.SetLabels(map[string]string{"count": fmt.Sprint(n)})
		object = must(client.Update(ctx, object, metav1.UpdateOptions{}))
	}
	lastVersion.Store(object.GetResourceVersion())
	for n := 0; n < updates; n++ {
		<-handled
	}
	queue.Done(key)
	queue.Get()
	queue.Done(key)
	if q, ok := queue.(interface{ Pause() }); ok {
		q.Pause()
	}
}

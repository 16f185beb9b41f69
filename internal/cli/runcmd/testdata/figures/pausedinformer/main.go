package main

import (
	"fmt"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/tools/cache"
	fake "k8s.io/client-go/tools/cache/testing"
	"k8s.io/client-go/util/workqueue"
)

func pod(name, node string) *corev1.Pod {
	return &corev1.Pod{ObjectMeta: metav1.ObjectMeta{Namespace: "shop", Name: name}, Spec: corev1.PodSpec{NodeName: node}}
}

func main() {
	const cart, search = "cart-7d9f8b6c54-x2kqp", "search-66f4c7b9d8-9vwln"
	queue := workqueue.NewTyped[string]()
	queue.Pause()

	// The informer is busy with the first Pod until later events have arrived, so it pops those as one batch.
	busy, goOn, handled := make(chan bool), make(chan bool), make(chan bool)
	pods := fake.NewFakeControllerSource()
	informer := cache.NewSharedIndexInformer(pods, &corev1.Pod{}, 0, cache.Indexers{
		"node": func(obj any) ([]string, error) {
			node := obj.(*corev1.Pod).Spec.NodeName
			if node == "node-0" {
				busy <- true
				<-goOn
			}
			return []string{node}, nil
		},
	})
	enqueue := func(obj any) {
		queue.Add(cache.MetaObjectToName(obj.(*corev1.Pod)).String())
		handled <- true
	}
	informer.AddEventHandler(cache.ResourceEventHandlerFuncs{
		AddFunc:    enqueue,
		UpdateFunc: func(_, obj any) { enqueue(obj) },
	})
	go informer.Run(make(chan struct{}))
	cache.WaitForCacheSync(nil, informer.HasSynced)

	pods.Add(pod(search, "node-0"))
	<-busy
	pods.Add(pod(cart, "node-1"))
	pods.Modify(pod(cart, "node-2"))
	pods.Modify(pod(cart, "node-3"))
	for informer.LastSyncResourceVersion() != "4" {
		time.Sleep(time.Millisecond)
	}
	close(goOn)
	for range 4 {
		<-handled
	}

	queue.Resume()
	key, _ := queue.Get()
	fmt.Println("Get returns", key)
	queue.Done(key)
	queue.Pause()
	queue.ShutDown()
	if _, isShutDown := queue.Get(); isShutDown {
		fmt.Println("Get returns shutdown")
	}
}

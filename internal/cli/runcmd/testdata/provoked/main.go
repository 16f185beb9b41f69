// This program is a client-go controller. Its arguments are two servers and the number of reconciles to wait
// for. Each reconcile prints its errors, and how many of its writes the cache of the first server lacks.
package main

import (
	"context"
	"fmt"
	"os"
	"strconv"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/watch"
	"k8s.io/client-go/dynamic"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/cache"
	"k8s.io/client-go/util/workqueue"
)

type queue interface {
	Add(any)
	Get() (any, bool)
	Done(any)
}

var (
	ctx      = context.Background()
	newQueue = func() queue { return workqueue.NewRateLimitingQueue(workqueue.DefaultControllerRateLimiter()) }
)

type server struct {
	client  dynamic.ResourceInterface
	store   cache.Store
	own     watch.Interface // like a test's
	created int
}

func connect(url string) *server {
	s := &server{client: dynamic.NewForConfigOrDie(&rest.Config{Host: url, QPS: -1}).Resource(schema.GroupVersionResource{Version: "v1", Resource: "pods"})}
	informer := cache.NewSharedInformer(&cache.ListWatch{
		ListFunc:  func(o metav1.ListOptions) (runtime.Object, error) { return s.client.List(ctx, o) },
		WatchFunc: func(o metav1.ListOptions) (watch.Interface, error) { return s.client.Watch(ctx, o) },
	}, &unstructured.Unstructured{}, 0)
	go informer.Run(nil)
	s.store = informer.GetStore()
	s.own, _ = s.client.Watch(ctx, metav1.ListOptions{})
	for !informer.HasSynced() {
		time.Sleep(time.Millisecond)
	}
	if err := s.create(); err != nil { // not in a reconcile
		panic(err)
	}
	s.await()
	return s
}

func (s *server) create() error {
	_, err := s.client.Create(ctx, &unstructured.Unstructured{Object: map[string]any{"apiVersion": "v1", "kind": "Pod"}}, metav1.CreateOptions{})
	if err == nil {
		s.created++
		<-s.own.ResultChan()
	}
	return err
}

func (s *server) unseen() int { return s.created - len(s.store.List()) }

func (s *server) await() {
	for s.unseen() > 0 {
		time.Sleep(time.Millisecond)
	}
}

func main() {
	first, second, q := connect(os.Args[1]), connect(os.Args[2]), newQueue()
	time.AfterFunc(time.Minute, func() { panic("a reconcile or an event never came") })
	reconciles, _ := strconv.Atoi(os.Args[3])
	for q.Add("web"); reconciles > 0; reconciles-- {
		key, _ := q.Get()
		before := second.create()
		err := first.create() // the call site
		after := second.create()
		second.await()
		fmt.Printf("failed=%t others=%v,%v unseen=%d\n", apierrors.IsInternalError(err), before, after, first.unseen())
		if err != nil {
			q.Add(key)
		}
		q.Done(key)
	}
	first.await()
}

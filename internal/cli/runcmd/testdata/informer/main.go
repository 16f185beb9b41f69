// This program feeds random changes, relists and resyncs to a real informer, and prints the
// handler's calls and the final store. With the argument "direct" the informer is not shared.
package main

import (
	"encoding/json"
	"fmt"
	"math/rand"
	"os"
	"sync"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/watch"
	"k8s.io/client-go/tools/cache"
	"k8s.io/client-go/util/workqueue"
)

type object = metav1.PartialObjectMetadata

var (
	random  = rand.New(rand.NewSource(1))
	objects = map[string]*object{}
	version int
)

func change(name string) watch.Event {
	version++
	o, kind := objects[name].DeepCopy(), watch.Modified
	if o == nil {
		o, kind = &object{ObjectMeta: metav1.ObjectMeta{Namespace: "ns", Name: name}}, watch.Added
	}
	o.ResourceVersion, o.Labels = fmt.Sprint(version), map[string]string{"color": fmt.Sprint(random.Intn(3))}
	if objects[name] = o; kind == watch.Modified && random.Intn(4) == 0 {
		kind = watch.Deleted
		delete(objects, name)
	}
	return watch.Event{Type: kind, Object: o.DeepCopy()}
}

func main() {
	watches := 0
	source := &cache.ListWatch{
		ListFunc: func(metav1.ListOptions) (runtime.Object, error) {
			for i := 0; i < 30; i++ {
				change(fmt.Sprint(random.Intn(20)))
			}
			list := &metav1.PartialObjectMetadataList{ListMeta: metav1.ListMeta{ResourceVersion: fmt.Sprint(version)}}
			for _, o := range objects {
				list.Items = append(list.Items, *o.DeepCopy())
			}
			return list, nil
		},
		WatchFunc: func(o metav1.ListOptions) (watch.Interface, error) {
			if o.SendInitialEvents != nil {
				return nil, fmt.Errorf("no streaming lists")
			}
			events := make(chan watch.Event, 501)
			for i := 0; i < 500; i++ {
				events <- change(fmt.Sprint(random.Intn(20)))
			}
			if watches++; watches == 1 {
				events <- watch.Event{Type: watch.Error, Object: &metav1.Status{Code: 410, Reason: metav1.StatusReasonExpired}}
			} else {
				events <- change("last")
			}
			return watch.NewProxyWatcher(events), nil
		},
	}
	var (
		mu    sync.Mutex
		store cache.Indexer
		out   struct{ Calls, Store []string }
	)
	call := func(kind int, o any) {
		mu.Lock()
		defer mu.Unlock()
		key, _ := cache.DeletionHandlingMetaNamespaceKeyFunc(o)
		if o, ok := o.(*object); ok {
			key += "@" + o.ResourceVersion
		}
		out.Calls = append(out.Calls, fmt.Sprint(kind, " ", key))
		if kind == 2 && o.(*object).Name == "last" { // a resync
			for _, o := range store.List() {
				out.Store = append(out.Store, "ns/"+o.(*object).Name+"@"+o.(*object).ResourceVersion)
			}
			workqueue.New().Add(key) // or the recorder may still postpone this call
			json.NewEncoder(os.Stdout).Encode(out)
			os.Exit(0)
		}
	}
	handler := cache.ResourceEventHandlerFuncs{
		AddFunc:    func(o any) { call(1, o) },
		UpdateFunc: func(_, o any) { call(2, o) },
		DeleteFunc: func(o any) { call(3, o) },
	}
	indexers := cache.Indexers{"color": func(o any) ([]string, error) { return []string{o.(*object).Labels["color"]}, nil }}
	if os.Args[1] == "direct" {
		var controller cache.Controller
		store, controller = cache.NewIndexerInformer(source, &object{}, time.Second, handler, indexers)
		controller.Run(make(chan struct{}))
	}
	informer := cache.NewSharedIndexInformer(source, &object{}, time.Second, indexers)
	store = informer.GetIndexer()
	informer.AddEventHandler(handler)
	informer.Run(make(chan struct{}))
}

package main

import (
	"context"
	"fmt"
	"log"
	"maps"
	"sync"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	coreinformers "k8s.io/client-go/informers/core/v1"
	"k8s.io/client-go/kubernetes"
	corelisters "k8s.io/client-go/listers/core/v1"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/cache"
	"k8s.io/client-go/util/workqueue"

	"github.com/informerscope/informerscope/examples/internal/demo"
)

const publishedAnnotation = "example.com/published-revision"

type publisher struct {
	client kubernetes.Interface
	lister corelisters.ConfigMapLister
	queue  workqueue.TypedRateLimitingInterface[cache.ObjectName]
	cdn    cdn
	bugs   demo.Bugs
}

func run(ctx context.Context, config *rest.Config, namespace string, bugs demo.Bugs) error {
	client, err := kubernetes.NewForConfig(config)
	if err != nil {
		return err
	}
	informer := coreinformers.NewFilteredConfigMapInformer(client, namespace, 0, cache.Indexers{}, func(o *metav1.ListOptions) {
		if bugs["relist-storm"] {
			// A label is not a selectable field, so the API server rejects every list.
			o.FieldSelector = "metadata.labels.publish=true" // BUG relist-storm
			return
		}
		o.LabelSelector = "publish=true"
	})
	p := &publisher{client: client, lister: corelisters.NewConfigMapLister(informer.GetIndexer()), bugs: bugs}
	p.queue = workqueue.NewTypedRateLimitingQueueWithConfig(workqueue.DefaultTypedControllerRateLimiter[cache.ObjectName](),
		workqueue.TypedRateLimitingQueueConfig[cache.ObjectName]{Name: "publisher"})
	context.AfterFunc(ctx, p.queue.ShutDown)

	if _, err := informer.AddEventHandler(cache.ResourceEventHandlerFuncs{
		AddFunc:    func(obj any) { p.queue.Add(cache.MetaObjectToName(obj.(*corev1.ConfigMap))) },
		UpdateFunc: func(old, obj any) { p.onUpdate(ctx, old.(*corev1.ConfigMap), obj.(*corev1.ConfigMap)) },
	}); err != nil {
		return err
	}
	var running sync.WaitGroup
	defer running.Wait()
	running.Go(func() { informer.RunWithContext(ctx) })
	if !cache.WaitForCacheSync(ctx.Done(), informer.HasSynced) {
		return nil // the context has ended
	}

	workers := 10
	if bugs["saturated"] {
		// Pages change faster than one worker can upload them.
		workers = 1 // BUG saturated
	}
	for range workers {
		running.Go(func() {
			for p.processNext(ctx) {
			}
		})
	}
	return nil
}

func (p *publisher) onUpdate(ctx context.Context, old, page *corev1.ConfigMap) {
	// A handler receives one notification at a time, so a network call delays all later ones.
	if p.bugs["slow-handler"] && !p.cdn.reachable(ctx) { // BUG slow-handler
		return
	}
	if !maps.Equal(old.Data, page.Data) {
		p.queue.Add(cache.MetaObjectToName(page))
	}
}

func (p *publisher) processNext(ctx context.Context) bool {
	key, shutdown := p.queue.Get()
	if shutdown {
		return false
	}
	defer p.queue.Done(key)

	switch err := p.reconcile(ctx, key); {
	case err != nil:
		log.Printf("cannot publish %s: %v", key, err)
		p.queue.AddRateLimited(key)
	case p.bugs["never-forgotten"]: // BUG never-forgotten
		// Without Forget, the key's backoff grows for as long as the process runs.
	default:
		p.queue.Forget(key)
	}
	return ctx.Err() == nil
}

func (p *publisher) reconcile(ctx context.Context, key cache.ObjectName) error {
	page, err := p.lister.ConfigMaps(key.Namespace).Get(key.Name)
	if apierrors.IsNotFound(err) {
		return nil
	}
	if err != nil {
		return err
	}
	revision := page.Data["revision"]
	if page.Annotations[publishedAnnotation] == revision {
		return nil
	}
	if err := p.upload(ctx, page); err != nil {
		return err
	}
	patch := fmt.Appendf(nil, `{"metadata":{"annotations":{%q:%q}}}`, publishedAnnotation, revision)
	_, err = p.client.CoreV1().ConfigMaps(key.Namespace).Patch(ctx, key.Name, types.MergePatchType, patch, metav1.PatchOptions{})
	return err
}

func (p *publisher) upload(ctx context.Context, page *corev1.ConfigMap) error {
	if p.bugs["stuck-worker"] {
		// Without a timeout, one lost response blocks this worker and this key forever.
		return p.cdn.upload(ctx, page.Name) // BUG stuck-worker
	}
	ctx, cancel := context.WithTimeout(ctx, time.Second)
	defer cancel()
	return p.cdn.upload(ctx, page.Name)
}

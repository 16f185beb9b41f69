package trial

import (
	"context"
	"fmt"
	"slices"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/watch"
	"k8s.io/client-go/tools/cache"
	"k8s.io/client-go/util/workqueue"

	"github.com/informerscope/informerscope/internal/diagram/running"
)

// pods is a ListerWatcher without streaming lists.
type pods struct{ *cache.ListWatch }

func (pods) IsWatchListSemanticsUnSupported() bool { return true }

func pod(key string, version int) *corev1.Pod {
	meta := metav1.ObjectMeta{Name: key, Generation: int64(version), ResourceVersion: fmt.Sprint(version)}
	return &corev1.Pod{ObjectMeta: meta, Spec: corev1.PodSpec{NodeName: nodeOf(key)}}
}

// inClientGo runs a script on client-go's informer and workqueue, and lists its reconciles. With inHandler, the event
// handler reconciles. Call it in a bubble.
func inClientGo(t *testing.T, s *Script, inHandler bool, backoff time.Duration) (log []string) {
	events, list, versions := watch.NewFake(), &corev1.PodList{}, map[string]int{}
	for _, key := range s.Pods {
		list.Items, versions[key] = append(list.Items, *pod(key, 1)), 1
	}
	byNode := func(o any) ([]string, error) { return []string{o.(*corev1.Pod).Spec.NodeName}, nil }
	informer := cache.NewSharedIndexInformer(pods{&cache.ListWatch{
		ListWithContextFunc:  func(context.Context, metav1.ListOptions) (runtime.Object, error) { return list, nil },
		WatchFuncWithContext: func(context.Context, metav1.ListOptions) (watch.Interface, error) { return events, nil },
	}}, &corev1.Pod{}, 0, cache.Indexers{"byNode": byNode})
	queue := workqueue.NewTypedRateLimitingQueue(workqueue.NewTypedItemExponentialFailureRateLimiter[string](backoff, maxBackoff))

	var mu sync.Mutex
	start := time.Now()
	reconcile := func(p *corev1.Pod) (ok bool) {
		var found []string
		if s.Part == running.IndexPart {
			found, _ = informer.GetIndexer().IndexKeys("byNode", p.Spec.NodeName)
			slices.Sort(found)
		}
		from := time.Since(start)
		time.Sleep(s.takes(p.Name, int(p.Generation)) + time.Duration(len(found))*s.perVisit)
		failed := p.Name == s.Subject && time.Since(start) < s.outage
		mu.Lock()
		defer mu.Unlock()
		log = append(log, fmt.Sprint(p.Name, p.Generation, from, time.Since(start), failed, found))
		return !failed
	}
	onUpdate := func(_, o any) {
		if p := o.(*corev1.Pod); inHandler {
			reconcile(p)
		} else {
			queue.Add(p.Name)
		}
	}
	if _, err := informer.AddEventHandler(cache.ResourceEventHandlerFuncs{UpdateFunc: onUpdate}); err != nil {
		t.Fatal(err)
	}
	go informer.RunWithContext(t.Context())
	for range s.workers {
		go func() {
			for key, isDown := queue.Get(); !isDown; key, isDown = queue.Get() {
				if o, _, _ := informer.GetStore().GetByKey(key); reconcile(o.(*corev1.Pod)) {
					queue.Forget(key)
				} else {
					queue.AddRateLimited(key)
				}
				queue.Done(key)
			}
		}()
	}
	for _, c := range s.Changes {
		time.Sleep(c.At - time.Since(start))
		synctest.Wait() // a change comes last at its time
		versions[c.Key]++
		events.Modify(pod(c.Key, versions[c.Key]))
	}
	time.Sleep(time.Minute)
	queue.ShutDown()
	mu.Lock()
	defer mu.Unlock()
	slices.Sort(log)
	return log
}

func TestTheRunsAgreeWithClientGo(t *testing.T) {
	type variant struct {
		part running.Part
		isOn bool
	}
	// client-go can also reconcile in a handler, and retry without a delay.
	variants := []variant{{running.QueuePart, false}, {running.HeapPart, false}}
	for _, part := range allParts {
		variants = append(variants, variant{part, true})
	}
	for _, v := range variants {
		for seed := range uint64(4) {
			s := NewScript(v.part, seed)
			var got []string
			for _, r := range historyOf(s, v.isOn).spans {
				got = append(got, fmt.Sprint(r.key, r.Version, r.from, r.to, r.failed, r.Found))
			}
			slices.Sort(got)
			synctest.Test(t, func(t *testing.T) {
				run := NewRun(s, v.isOn)
				if want := inClientGo(t, s, run.isHandler, run.backoff); !slices.Equal(got, want) {
					t.Errorf("%+v, seed %d:\n%q, but client-go has\n%q", v, seed, got, want)
				}
			})
		}
	}
}

package trial

import (
	"context"
	_ "embed"
	"fmt"
	"slices"
	"strings"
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

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagram/running"
)

// pods is a ListerWatcher without streaming lists.
type pods struct{ *cache.ListWatch }

func (pods) IsWatchListSemanticsUnSupported() bool { return true }

func pod(key string, version int) *corev1.Pod {
	meta := metav1.ObjectMeta{Name: key, Generation: int64(version), ResourceVersion: fmt.Sprint(version)}
	return &corev1.Pod{ObjectMeta: meta, Spec: corev1.PodSpec{NodeName: nodeOf(key)}}
}

func podNode(o any) ([]string, error) { return []string{o.(*corev1.Pod).Spec.NodeName}, nil }

// listRV is the resourceVersion of the simulated API server after it has created n Pods.
func listRV(n int) string { return fmt.Sprint(n + 1) }

// observed is what client-go has done with a script.
type observed struct {
	reconciles, requests []string
	inHandler            time.Duration
}

// inClientGo runs a script on client-go's informer and workqueue. With inHandler, the event handler reconciles. Call it
// in a bubble.
func inClientGo(t *testing.T, s *Script, inHandler bool, backoff time.Duration) (seen observed) {
	events, list, versions := watch.NewFake(), &corev1.PodList{}, map[string]int{}
	list.ResourceVersion = listRV(len(s.Pods))
	var mu sync.Mutex
	request := func(verb string, o metav1.ListOptions) {
		mu.Lock()
		defer mu.Unlock()
		seen.requests = append(seen.requests, verb+" "+o.ResourceVersion)
	}
	for _, key := range s.Pods {
		list.Items, versions[key] = append(list.Items, *pod(key, 1)), 1
	}
	informer := cache.NewSharedIndexInformer(pods{&cache.ListWatch{
		ListWithContextFunc: func(_ context.Context, o metav1.ListOptions) (runtime.Object, error) {
			request("LIST", o)
			return list, nil
		},
		WatchFuncWithContext: func(_ context.Context, o metav1.ListOptions) (watch.Interface, error) {
			request("WATCH", o)
			return events, nil
		},
	}}, &corev1.Pod{}, 0, cache.Indexers{})
	if err := informer.AddIndexers(cache.Indexers{"byNode": podNode}); err != nil {
		t.Fatal(err)
	}
	queue := workqueue.NewTypedRateLimitingQueue(workqueue.NewTypedItemExponentialFailureRateLimiter[string](backoff, maxBackoff))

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
		seen.reconciles = append(seen.reconciles, fmt.Sprint(p.Name, p.Generation, from, time.Since(start), failed, found))
		return !failed
	}
	handle := func(o any) {
		called := time.Now()
		if p := o.(*corev1.Pod); inHandler {
			reconcile(p)
		} else {
			queue.Add(p.Name)
		}
		mu.Lock()
		defer mu.Unlock()
		seen.inHandler += time.Since(called)
	}
	handlers := cache.ResourceEventHandlerFuncs{UpdateFunc: func(_, o any) { handle(o) }}
	if s.Part == running.InformerPart { // the other runs start after the first list
		handlers.AddFunc = handle
	}
	if _, err := informer.AddEventHandler(handlers); err != nil {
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
	slices.Sort(seen.reconciles)
	return seen
}

func requestsOf(s *Script, isOn bool) (all []string) {
	r := NewRun(s, isOn)
	finish(r)
	rec := r.world.Recorder()
	for e := range rec.Range(1, rec.Len()) {
		if verb := map[trace.Op]string{trace.ReflList: "LIST", trace.ReflWatch: "WATCH"}[e.Op]; verb != "" {
			all = append(all, verb+" "+rec.Text(e.Val))
		}
	}
	return all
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
				want, totals := inClientGo(t, s, run.isDirect, run.backoff), Measure(s, v.isOn)
				if !slices.Equal(got, want.reconciles) {
					t.Errorf("%+v, seed %d:\n%q, but client-go has\n%q", v, seed, got, want.reconciles)
				}
				if sent := requestsOf(s, v.isOn); !slices.Equal(sent, want.requests) || totals.Requests != len(want.requests) {
					t.Errorf("%+v, seed %d: %d requests, %q, but client-go sends %q", v, seed, totals.Requests, sent, want.requests)
				}
				if totals.HandlerBusy != want.inHandler {
					t.Errorf("%+v, seed %d: the handler takes %v, but %v in client-go", v, seed, totals.HandlerBusy, want.inHandler)
				}
			})
		}
	}
}

//go:embed oracle_test.go
var oracleSource string

func TestTheOracleRegistersItsIndexWithTheLineThatTheTourShows(t *testing.T) {
	if !strings.Contains(oracleSource, "err := "+RegisterIndex) {
		t.Errorf("no test compiles and runs %s", RegisterIndex)
	}
}

// The first stop's notice says so.
func TestClientGoCanGetTheListOnItsWatch(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		asksForList := make(chan bool, 1)
		informer := cache.NewSharedIndexInformer(&cache.ListWatch{
			ListWithContextFunc: func(context.Context, metav1.ListOptions) (runtime.Object, error) {
				t.Error("client-go sends a LIST")
				return &corev1.PodList{}, nil
			},
			WatchFuncWithContext: func(_ context.Context, o metav1.ListOptions) (watch.Interface, error) {
				asksForList <- o.SendInitialEvents != nil && *o.SendInitialEvents
				return watch.NewFake(), nil
			},
		}, &corev1.Pod{}, 0, nil)
		go informer.RunWithContext(t.Context())
		if !<-asksForList {
			t.Error("the watch does not ask for the list")
		}
	})
}

package factory_test

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	v1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/watch"
	"k8s.io/client-go/informers"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/tools/cache"

	"github.com/informerscope/informerscope/core/sim"
	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/scenarios"
)

// cluster is client-go's factory on a minimal API server. It logs requests and handler calls.
type cluster struct {
	factory   informers.SharedInformerFactory
	resources map[string]*resource
	rv        int

	mu  sync.Mutex
	log []string
}

type resource struct {
	*cluster
	kind     string
	stored   map[string]runtime.Object
	events   *watch.FakeWatcher
	informer cache.SharedIndexInformer
}

func line(kind, handler string, what trace.Case, key string, rv any) string {
	return fmt.Sprintf("%s %s %s %s@%v", kind, handler, what, key, rv)
}

func (r *resource) note(handler string, what trace.Case, key, rv string) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.log = append(r.log, line(r.kind, handler, what, key, rv))
}

func (r *resource) IsWatchListSemanticsUnSupported() bool { return true }

func (r *resource) List(options metav1.ListOptions) (runtime.Object, error) {
	r.note("", trace.OtherList, "", options.ResourceVersion)
	list := &metav1.List{ListMeta: metav1.ListMeta{ResourceVersion: fmt.Sprint(r.rv)}}
	for _, o := range r.stored {
		list.Items = append(list.Items, runtime.RawExtension{Object: o})
	}
	return list, nil
}

func (r *resource) Watch(options metav1.ListOptions) (watch.Interface, error) {
	r.note("", trace.OtherWatch, "", options.ResourceVersion)
	r.events = watch.NewFake()
	return r.events, nil
}

func (r *resource) write(c sim.Command) {
	r.rv++
	o := objects[r.kind].DeepCopyObject()
	o.(metav1.Object).SetName(c.Name)
	o.(metav1.Object).SetResourceVersion(fmt.Sprint(r.rv))
	r.stored[c.Name] = o
	if c.Verb == "delete" {
		delete(r.stored, c.Name)
	}
	if r.events != nil {
		r.events.Action(map[string]watch.EventType{"create": watch.Added, "update": watch.Modified, "delete": watch.Deleted}[c.Verb], o)
	}
}

func (r *resource) noteObject(handler string, what trace.Case, o any) {
	r.note(handler, what, o.(metav1.Object).GetName(), o.(metav1.Object).GetResourceVersion())
}

func (r *resource) addHandler(name string) error {
	r.informer = r.factory.InformerFor(objects[r.kind], func(_ kubernetes.Interface, resync time.Duration) cache.SharedIndexInformer {
		return cache.NewSharedIndexInformer(r, objects[r.kind], resync, nil)
	})
	_, err := r.informer.AddEventHandler(cache.ResourceEventHandlerFuncs{
		AddFunc:    func(o any) { r.noteObject(name, trace.OtherOnAdd, o) },
		DeleteFunc: func(o any) { r.noteObject(name, trace.OtherOnDelete, o) },
		UpdateFunc: func(old, o any) { r.noteObject(name, updateCase(old == o), o) },
	})
	return err
}

func updateCase(isUnchanged bool) trace.Case {
	if isUnchanged {
		return trace.OtherOnResync
	}
	return trace.OtherOnUpdate
}

// step makes a step's calls, and returns its log followed by the caches.
func (c *cluster) step(t *testing.T, calls []scenarios.Call) []string {
	for _, call := range calls {
		time.Sleep(call.Wait)
		switch command := call.Command; command.Verb {
		case "start-factory":
			c.factory.Start(t.Context().Done())
		case "add-handler":
			if err := c.resources[command.Kind].addHandler(command.Text); err != nil {
				t.Fatal(err)
			}
		case "create", "update", "delete":
			c.resources[command.Kind].write(command)
		}
		synctest.Wait()
	}
	for _, r := range c.resources {
		if r.informer != nil {
			for _, o := range r.informer.GetStore().List() {
				r.noteObject("", trace.OtherStore, o)
			}
		}
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	log := c.log
	c.log = nil
	return slices.Sorted(slices.Values(log))
}

// simulated returns the same for the simulator's events after a Seq.
func simulated(s *state.State, after uint64) (log []string) {
	rec := s.Recorder()
	for e := range rec.Range(after+1, s.Seq) {
		isRequest := e.Case() == trace.OtherList || e.Case() == trace.OtherWatch
		isCall := e.Actor != 0 && e.Key != 0
		switch {
		case e.Op == trace.OtherKind && (isRequest || isCall):
			log = append(log, line(s.Text(e.Val), rec.ActorName(e.Actor), e.Case(), s.Text(e.Key), e.RV()))
		case e.Op == trace.ReflList:
			log = append(log, line(s.Kind(), "", trace.OtherList, "", s.Text(e.Val)))
		case e.Op == trace.ReflWatch:
			log = append(log, line(s.Kind(), "", trace.OtherWatch, "", s.Text(e.Val)))
		case e.Op == trace.NotePush:
			what := []trace.Case{"", trace.OtherOnAdd, updateCase(e.RV() == e.Old()), trace.OtherOnDelete}[e.Before]
			log = append(log, line(s.Kind(), rec.Parts()[e.Part].Name, what, s.Text(e.Key), e.RV()))
		}
	}
	for _, it := range s.Store.Items {
		log = append(log, line(s.Kind(), "", trace.OtherStore, s.Text(it.Key), rec.Object(it.Object).RV))
	}
	for _, o := range s.Others {
		for _, it := range o.Cache.Items {
			log = append(log, line(o.Kind, "", trace.OtherStore, s.Text(it.Key), it.RV))
		}
	}
	return slices.Sorted(slices.Values(log))
}

// randomScenario ends before the first watch times out.
func randomScenario(seed uint64) string {
	r := rand.New(rand.NewPCG(seed, 1))
	kinds := slices.Sorted(maps.Keys(objects))
	text := fmt.Sprintf("id: seed-%d\nresync: 11s Node=4s Secret=0s\nkind: %s\n", seed, kinds[seed%3])
	exists := map[string]bool{}
	for n := range 40 {
		kind := kinds[r.IntN(len(kinds))]
		object := fmt.Sprintf("o%d kind=%s", r.IntN(3), kind)
		command := "update " + object
		switch choice := r.IntN(8); {
		case choice == 0:
			command = "start-factory"
		case choice == 1:
			command = fmt.Sprintf("InformerFor %s c%d\nadd-handler c%[2]d kind=%[1]s", kind, n)
		case choice < 4:
			command = "+7s run until idle"
		case !exists[object]:
			command, exists[object] = "create "+object, true
		case choice == 4:
			command, exists[object] = "delete "+object, false
		}
		text += fmt.Sprintf("\nstep %d {\n%s\nrun until idle\n}\n", n, command)
	}
	return text
}

func TestThreeRunningInformersMatchClientGo(t *testing.T) {
	resyncs := 0
	for seed := range uint64(90) {
		l, err := scenarios.Parse("factory.iq", randomScenario(seed))
		if err != nil {
			t.Fatal(err)
		}
		synctest.Test(t, func(t *testing.T) {
			custom := informers.WithCustomResyncConfig(map[metav1.Object]time.Duration{&v1.Node{}: 4 * time.Second, &v1.Secret{}: 0})
			c := &cluster{factory: informers.NewSharedInformerFactoryWithOptions(nil, 11*time.Second, custom), resources: map[string]*resource{}, rv: 1}
			t.Cleanup(c.factory.Shutdown)
			for kind := range objects {
				c.resources[kind] = &resource{cluster: c, kind: kind, stored: map[string]runtime.Object{}}
			}
			var seen uint64
			_, err := l.Play(sim.Newest(), func(n int, s *state.State, _, _ int, _ *scenarios.Run) {
				ours, theirs := simulated(s, seen), c.step(t, l.Items[n].Calls)
				if !slices.Equal(ours, theirs) {
					t.Fatalf("seed %d, step %d:\nours      %q\nclient-go %q", seed, n, ours, theirs)
				}
				resyncs += strings.Count(fmt.Sprint(ours), string(trace.OtherOnResync))
				seen = s.Seq
			})
			if err != nil {
				t.Fatal(err)
			}
		})
	}
	if resyncs == 0 {
		t.Error("no scenario resynced")
	}
}

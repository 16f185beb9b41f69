package factory_test

import (
	"context"
	"fmt"
	"maps"
	"math/rand/v2"
	"os"
	"slices"
	"strings"
	"sync/atomic"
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

var objects = map[string]runtime.Object{"Pod": &v1.Pod{}, "Node": &v1.Node{}, "Secret": &v1.Secret{}}

// counted is a real informer that counts its requests and how often the factory runs it.
type counted struct {
	cache.SharedIndexInformer
	kind                 string
	callers              []string
	lists, watches, runs atomic.Int32
}

func (c *counted) IsWatchListSemanticsUnSupported() bool { return true }

func (c *counted) List(metav1.ListOptions) (runtime.Object, error) {
	c.lists.Add(1)
	return &metav1.List{}, nil
}

func (c *counted) Watch(metav1.ListOptions) (watch.Interface, error) {
	c.watches.Add(1)
	return watch.NewFake(), nil
}

func (c *counted) RunWithContext(ctx context.Context) {
	c.runs.Add(1)
	c.SharedIndexInformer.RunWithContext(ctx)
}

// realFactory is client-go's factory with the informers that it has created.
type realFactory struct {
	informers.SharedInformerFactory
	created []*counted
}

func (f *realFactory) do(ctx context.Context, c sim.Command) {
	switch c.Verb {
	case "start-factory":
		f.Start(ctx.Done())
	case "InformerFor":
		kind, caller, _ := strings.Cut(c.Text, " ")
		got := f.InformerFor(objects[kind], func(kubernetes.Interface, time.Duration) cache.SharedIndexInformer {
			informer := &counted{kind: kind}
			informer.SharedIndexInformer = cache.NewSharedIndexInformer(informer, objects[kind], 0, nil)
			f.created = append(f.created, informer)
			return informer
		}).(*counted)
		got.callers = append(got.callers, caller)
	}
	synctest.Wait()
}

const summary = "%s, %d runs, Pod: %d LIST, %d WATCH"

func (f *realFactory) String() string {
	var entries, started []string
	var runs, lists, watches int32
	for _, c := range f.created {
		entries = append(entries, fmt.Sprintf("%s:%v", c.kind, c.callers))
		runs += c.runs.Load()
		if c.HasSynced() {
			started = append(started, c.kind)
		}
		if c.kind == state.SimulatedType {
			lists += c.lists.Load()
			watches += c.watches.Load()
		}
	}
	slices.Sort(entries)
	slices.Sort(started)
	views := fmt.Sprintf("factory={%s}  started={%s}", strings.Join(entries, " "), strings.Join(started, " "))
	return fmt.Sprintf(summary, views, runs, lists, watches)
}

func compare(t *testing.T, text string) {
	l, err := scenarios.Parse("factory.iq", text)
	if err != nil {
		t.Fatal(err)
	}
	synctest.Test(t, func(t *testing.T) {
		theirs := &realFactory{SharedInformerFactory: informers.NewSharedInformerFactory(nil, 0)}
		t.Cleanup(theirs.Shutdown)
		_, err := l.Play(sim.Newest(), func(n int, s *state.State, _, _ int, r *scenarios.Run) {
			for _, call := range l.Items[n].Calls {
				theirs.do(t.Context(), call.Command)
			}
			runs := 0
			for _, e := range r.Recorder.Since(1) {
				if e.Op == trace.FactoryStart && e.Case() != trace.CaseAgain {
					runs++
				}
			}
			ours := fmt.Sprintf(summary, s.Line("factory", "started"), runs, s.Refl.Lists, s.Refl.Watches)
			if ours != theirs.String() {
				t.Fatalf("%s, step %d:\nours      %s\nclient-go %s", l.ID, n, ours, theirs)
			}
		})
		if err != nil {
			t.Fatal(err)
		}
	})
}

func TestTheFigureMatchesClientGo(t *testing.T) {
	text, err := os.ReadFile("../../../../internal/figure/catalog/scenarios/factory.iq")
	if err != nil {
		t.Fatal(err)
	}
	compare(t, string(text))
}

func TestRandomCallsMatchClientGo(t *testing.T) {
	kinds := slices.Sorted(maps.Keys(objects))
	for seed := range uint64(50) {
		r := rand.New(rand.NewPCG(seed, 0))
		text := fmt.Sprintf("id: seed-%d\n", seed)
		for n := range 12 {
			command := "start-factory"
			if r.IntN(3) > 0 {
				command = fmt.Sprintf("InformerFor %s c%d", kinds[r.IntN(len(kinds))], n)
			}
			text += fmt.Sprintf("\nstep %d {\n%s\nrun until idle\n}\n", n, command)
		}
		compare(t, text)
	}
}

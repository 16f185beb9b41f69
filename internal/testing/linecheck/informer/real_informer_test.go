//go:build versions

package informer

import (
	"fmt"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"github.com/go-logr/logr"
	utilruntime "k8s.io/apimachinery/pkg/util/runtime"
	"k8s.io/klog/v2"

	"github.com/informerscope/informerscope/core/sim"
	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/listing/upstream"
	"github.com/informerscope/informerscope/internal/listing/walk"
	"github.com/informerscope/informerscope/internal/testing/linecheck"
	"github.com/informerscope/informerscope/scenarios"
)

// deadlockAfter ends a scenario that hangs on a mutex, which synctest does not detect.
const deadlockAfter = time.Minute

func TestInformerPathsMatchClientGo(t *testing.T) {
	if !linecheck.Instrumented(t, upstream.ClientGo.Path) {
		return
	}
	// This process runs no other test.
	utilruntime.ReallyCrash, utilruntime.PanicHandlers, utilruntime.ErrorHandlers = false, nil, nil
	klog.SetLogger(logr.Discard())

	c := linecheck.New(t, "fifo.go", "delta_fifo.go", "real_fifo.go", "replacement.go", "process.go", "store.go",
		"direct.go", "index.go", "lister.go", "listener.go", "reflector.go", "reflector_watch.go", "factory.go")
	for _, l := range linecheck.Scenarios(t) {
		for _, engine := range l.Engines {
			if l.Program() != nil || engine == "workqueue" {
				continue
			}
			t.Run(l.ID+"/"+engine, func(t *testing.T) {
				run := must(l.Run(engine))
				compare(t, c, run.World, func(seq uint64) bool {
					return slices.ContainsFunc(run.Steps, func(step scenarios.Step) bool { return step.To == seq })
				})
			})
		}
	}
	for seed := range uint64(randomWorlds) {
		t.Run(fmt.Sprint("seed-", seed), func(t *testing.T) {
			compare(t, c, randomWorld(seed), func(seq uint64) bool { return seq%8 == 0 })
		})
	}
	c.Finish()
}

// compare checks a simulation's steps, and then each action as a step of its own.
func compare(t *testing.T, c *linecheck.Checker, world *sim.World, endsStep func(seq uint64) bool) {
	watchdog := time.AfterFunc(deadlockAfter, func() { panic(t.Name() + ": a goroutine waits for a lock that a paused one holds") })
	defer watchdog.Stop()
	synctest.Test(t, func(t *testing.T) { compareSteps(t, c, world, endsStep) })
	synctest.Test(t, func(t *testing.T) { compareSteps(t, c, world, func(uint64) bool { return true }) })
}

func compareSteps(t *testing.T, c *linecheck.Checker, world *sim.World, endsStep func(seq uint64) bool) {
	d := &driver{t: t, config: world.Config(), s: state.New(world.Recorder())}
	log := &linecheck.Log{Pause: d.pause, Order: d.order}
	act := d.act
	if d.config.Structure != "" {
		lone := newLoneDriver(d)
		defer lone.fifo.Close()
		act, log = lone.act, &linecheck.Log{Order: lone.order}
	}
	log.Start()
	defer log.Stop()
	d.boot()
	defer d.shutDown()

	events := world.Recorder().Since(1)
	before, period := d.s.Clone(), 0
	for first, end := 0, 1; end <= len(events); end++ {
		if end < len(events) && events[end].Op != trace.Step {
			continue
		}
		act(events[first:end])
		first = end
		if endsStep(d.s.Seq) {
			step := walk.InSourceOrder(before, events[before.Seq:end])
			c.Compare(t.Name(), log, period, period, nameListeners(walk.Of(before, step)))
			log.Next()
			period++
			before = d.s.Clone()
		}
	}
}

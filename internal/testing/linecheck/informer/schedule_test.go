//go:build versions

package informer

import (
	"fmt"
	"reflect"
	"runtime"
	"slices"
	"strconv"
	"strings"
	"testing/synctest"
	"time"

	"k8s.io/utils/clock"

	"github.com/informerscope/informerscope/core/machine"
	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/testing/linecheck"
)

// pause holds a goroutine before the first line of each of its actions.
func (d *driver) pause(f *linecheck.Frame, line int) {
	switch fmt.Sprint(f.Function, ":", line) {
	case "Reflector.list:765", "Reflector.watchList:894":
		select {
		case <-d.reflector:
		case <-d.ctx.Done():
			runtime.Goexit() // the simulator drops the list
		}
	case "controller.processLoop:244":
		d.wait(d.loop)
	case "RealFIFO.PopBatch:501":
		*field[int](f.Key, "batchSize") = d.batchLimit()
	case "RealFIFO.PopBatch:523":
		*field[int](f.Key, "batchSize") = machine.FullBatch
	case "processDeltas:837":
		if d.deltasDone > 0 && d.deltasDone < len(d.s.FIFO.Out) {
			d.wait(d.controller)
		}
		d.deltasDone++
	case "sharedIndexInformer.handleDeltas:1129", "sharedIndexInformer.handleBatchDeltas:1135",
		"DeltaFIFO.Pop:607", "RealFIFO.whileProcessing_locked:464":
		d.wait(d.controller)
	case "DeltaFIFO.Close:319", "RealFIFO.Close:189":
		if d.s.FIFO.Held { // synctest.Wait would not return while a goroutine waits for a mutex
			d.wait(d.unlocked)
		}
	case "processorListener.add:1496", "processorListener.pop:1503", "processorListener.run:1537":
		f.Key = handlerOf(f.Key) // see nameListeners
	case "processorListener.run:1545":
		d.wait(f.Key.(*handler).turn)
	}
}

// batchLimit returns the batch size with which the listed version ends the next batch where the engine does. No
// feature gate makes it stop at a repeated key.
func (d *driver) batchLimit() int {
	fifo, seen := &d.s.FIFO, map[trace.ID]bool{}
	for i, delta := range fifo.Tape {
		if d.s.Engine().Repeats || delta.Key == 0 {
			break
		}
		if seen[delta.Key] && i != int(fifo.Left) {
			return min(i, machine.FullBatch)
		}
		seen[delta.Key] = true
	}
	return machine.FullBatch
}

func (p *program) wait(turn chan struct{}) {
	select {
	case <-turn:
	case <-p.ended:
	}
}

func (d *driver) release(turn chan struct{}) { send(d, turn, struct{}{}) }

// send is trySend for a goroutine that must be waiting.
func send[T any](d *driver, to chan T, value T) {
	if !trySend(to, value) {
		d.t.Fatalf("event %d: client-go is not ready for %q", d.action[0].Seq, d.s.Text(d.action[0].Val))
	}
}

// trySend hands a value to a waiting goroutine and lets it run. It reports whether one was waiting.
func trySend[T any](to chan T, value T) bool {
	select {
	case to <- value:
		synctest.Wait()
		return true
	default:
		return false
	}
}

// order makes client-go visit a map in the simulator's order.
func (d *driver) order(f *linecheck.Frame, _ int, keys []any) {
	order := d.orderOf(f)
	slices.SortFunc(keys, func(a, b any) int { return slices.Index(order, a) - slices.Index(order, b) })
}

func (d *driver) orderOf(f *linecheck.Frame) []any {
	crash := d.event(trace.Crash)
	itemKey := func(item state.Item) any { return d.s.Text(item.Key) }
	switch f.Function {
	case "DeltaFIFO.Replace":
		return each(d.after.FIFO.Trays, func(tray state.Tray) any { return d.s.Text(tray.Key) })
	case "storeIndex.updateIndices":
		names := each(d.s.Indexers, func(index state.Indexer) any { return index.Name })
		return slices.DeleteFunc(names, func(name any) bool { // a key that is left out comes first
			return f.Key == d.s.Text(crash.Key) && strings.Contains(d.s.Text(crash.Val), "index "+strconv.Quote(name.(string)))
		})
	case "threadSafeMap.AddIndexers":
		return append([]any{d.s.Text(crash.Key)}, each(d.s.Store.Items, itemKey)...)
	case "threadSafeMap.Replace":
		if len(d.s.FIFO.Out) > 0 {
			return each(d.s.FIFO.Out[0].List, func(ref trace.Ref) any { return d.s.Text(ref.Key) })
		}
	case "threadSafeMap.Index":
		entry, _ := d.s.FindEntry(d.after.Lookup.Entry())
		return each(entry.Keys, func(key trace.ID) any { return d.s.Text(key) })
	case "threadSafeMap.List":
		if d.s.Text(d.after.Step) == "reflector replace" {
			return each(d.s.Refl.Collected.Items, itemKey)
		}
	case "sharedProcessor.distribute", "sharedProcessor.shouldResync":
		return each(d.handlers, func(h *handler) any { return h.registration })
	case "sharedInformerFactory.StartWithContext":
		return each(d.s.Factory, func(entry state.FactoryEntry) any { return reflect.TypeOf(d.objectOf(entry.Type)) })
	}
	return each(d.s.Store.Items, itemKey)
}

func each[T any](list []T, key func(T) any) (keys []any) {
	for _, element := range list {
		keys = append(keys, key(element))
	}
	return keys
}

// manualClock tells the simulation's time. The driver fires its timers.
type manualClock struct {
	clock.RealClock
	d               *driver
	backoff, resync chan time.Time
}

func (c *manualClock) Now() time.Time                       { return time.Unix(0, c.d.after.At) }
func (c *manualClock) Since(t time.Time) time.Duration      { return c.Now().Sub(t) }
func (c *manualClock) After(time.Duration) <-chan time.Time { return c.backoff }
func (c *manualClock) NewTimer(time.Duration) clock.Timer   { return manualTimer(c.resync) }

type manualTimer chan time.Time

func (t manualTimer) C() <-chan time.Time    { return t }
func (manualTimer) Stop() bool               { return true }
func (manualTimer) Reset(time.Duration) bool { return true }

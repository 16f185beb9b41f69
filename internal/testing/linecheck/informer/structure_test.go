//go:build versions

package informer

import (
	"slices"
	"sync"
	"testing/synctest"

	"k8s.io/client-go/tools/cache"

	"github.com/informerscope/informerscope/core/objectfields"
	"github.com/informerscope/informerscope/core/sim"
	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/testing/linecheck"
)

// loneDriver repeats the calls of a lone structure on client-go.
type loneDriver struct {
	*driver
	store cache.Indexer
	fifo  *cache.DeltaFIFO
}

func newLoneDriver(d *driver) *loneDriver {
	store := cache.NewIndexer(cache.DeletionHandlingMetaNamespaceKeyFunc, indexers(d.config.Indexes...))
	options := cache.DeltaFIFOOptions{EmitDeltaTypeReplaced: !d.config.LegacySync}
	if !d.config.NoKnownObjects {
		options.KnownObjects = store
	}
	return &loneDriver{d, store, cache.NewDeltaFIFOWithOptions(options)}
}

func (d *loneDriver) act(events []trace.Event) {
	d.action, d.after = events, d.s.Clone()
	for _, e := range events {
		d.after.Apply(e)
		switch call := d.after.Structure.Call; {
		case e.Op == trace.StorePut && call.Seq == 0:
			must(0, d.store.Add(d.object(e.Val)))
		case e.Op == trace.DirectReturn:
			if d.after.Structure.Waker.Seq == 0 {
				go d.call(call, must(sim.ParseLineFor(d.config.Structure, d.s.Text(d.after.Step))).Text)
				synctest.Wait()
			}
			if call.Outcome == state.OutcomeRequeued {
				d.requeue(call.Returned[0].Key)
			}
			d.s = d.after.Clone()
		}
	}
	d.s = d.after
}

func (d *loneDriver) object(id trace.ID) any {
	p := &pod{fields: objectfields.FromTrace(d.s.Recorder().Object(id))}
	p.Namespace, p.Name, p.ResourceVersion = p.fields.Namespace, p.fields.Name, p.fields.RV
	return p
}

func (d *loneDriver) call(call state.DirectCall, text string) {
	if call.Outcome == state.OutcomePanic {
		defer func() { _ = recover() }()
	}
	objects := each(call.Args, func(ref trace.Ref) any { return d.object(ref.Object) })
	var target cache.ReflectorStore = d.store
	if d.config.Structure == state.LoneFIFO {
		target = d.fifo
	}
	switch call.Method {
	case "Add":
		must(0, target.Add(objects[0]))
	case "Update":
		must(0, target.Update(objects[0]))
	case "Delete":
		must(0, target.Delete(objects[0]))
	case "Replace":
		must(0, target.Replace(objects, ""))
	case "Resync":
		must(0, target.Resync())
	case "Pop":
		d.pop(text == "")
	case "AddIfNotPresent":
		d.requeue(call.Args[0].Key)
	case "Close":
		d.fifo.Close()
	case "IsClosed":
		d.fifo.IsClosed()
	case "HasSynced":
		d.fifo.HasSynced()
	case "KeyOf":
		must(d.fifo.KeyOf(objects[0]))
	case "Get":
		_, _, _ = d.store.Get(objects[0])
	case "GetByKey":
		_, _, _ = d.store.GetByKey(d.s.Text(call.Args[0].Key))
	case "List":
		d.store.List()
	case "ListKeys":
		d.store.ListKeys()
	case "AddIndexers":
		_ = d.store.AddIndexers(indexers(text))
	default:
		d.lookUp(d.store, d.after.Lookup)
	}
}

func (d *loneDriver) pop(writes bool) {
	_, _ = d.fifo.Pop(func(deltas any, _ bool) error {
		for _, delta := range deltas.(cache.Deltas) {
			switch _, exists, _ := d.store.Get(delta.Object); {
			case !writes:
			case delta.Type == cache.Deleted:
				must(0, d.store.Delete(delta.Object))
			case exists:
				must(0, d.store.Update(delta.Object))
			default:
				must(0, d.store.Add(delta.Object))
			}
		}
		return nil
	})
}

// requeue gives a key the simulator's deltas, because the listed version cannot queue deltas again.
func (d *loneDriver) requeue(id trace.ID) {
	must(0, d.fifo.Delete(cache.ExplicitKey(""))) // marks the FIFO as populated
	key, trays := d.s.Text(id), d.after.FIFO.Trays
	items, queue := *field[map[string]cache.Deltas](d.fifo, "items"), field[[]string](d.fifo, "queue")
	if items[key] != nil {
		return
	}
	for _, delta := range trays[len(trays)-1].Deltas {
		o := d.object(delta.Object)
		if delta.Unknown {
			o = cache.DeletedFinalStateUnknown{Key: key, Obj: o}
		}
		items[key] = append(items[key], cache.Delta{Type: cache.DeltaType(trace.DeltaNames[delta.Type]), Object: o})
	}
	*queue = append(*queue, key)
	field[sync.Cond](d.fifo, "cond").Broadcast()
}

func (d *loneDriver) order(f *linecheck.Frame, line int, keys []any) {
	if f.Function != "threadSafeMap.Replace" {
		d.driver.order(f, line, keys)
		return
	}
	listed := append([]trace.Ref{{Key: d.after.Crashed}}, d.after.Structure.Call.Args...)
	order := each(listed, func(ref trace.Ref) any { return d.s.Text(ref.Key) })
	slices.SortFunc(keys, func(a, b any) int { return slices.Index(order, a) - slices.Index(order, b) })
}

package sim

import (
	"slices"
	"strconv"

	"github.com/informerscope/informerscope/core/machine"
	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
)

func (x *structure) openFIFO() {
	w := x.w
	c := machine.FIFOConfig[object]{Tap: w.rec.AddPart("fifo", "fifo "+w.cfg.Engine), Meta: objectMeta, LegacySync: w.cfg.LegacySync}
	if !w.cfg.NoKnownObjects {
		c.Known = x.index
	}
	x.fifo = machine.NewDeltaFIFO(c)
}

// callFIFO calls a method of the DeltaFIFO. None fails, because every object has a key and there is no transform.
func (x *structure) callFIFO(c Command, objects []object) ([]trace.Ref, state.Outcome) {
	switch c.Verb {
	case "Add":
		_ = x.fifo.Push(machine.Added, objects[0])
	case "Update":
		_ = x.fifo.Push(machine.Updated, objects[0])
	case "Delete":
		_ = x.fifo.Push(machine.Deleted, objects[0])
		if x.fifo.Deltas(objects[0].Key()) == nil {
			return nil, state.OutcomeDropped
		}
	case "Replace":
		_ = x.fifo.Replace(objects, "")
	case "Resync":
		_ = x.fifo.Resync()
		if x.w.cfg.NoKnownObjects {
			return nil, state.OutcomeIgnored
		}
	case "Pop":
		return x.pop(c)
	case "AddIfNotPresent":
		o := objects[0]
		deltas := x.popped[o.Key()]
		if newestOf(deltas) != o {
			deltas = []machine.Delta[object]{{Type: machine.Added, Obj: o}}
		}
		if !x.fifo.AddIfNotPresent(o.Key(), deltas) {
			return nil, state.OutcomeIgnored
		}
	case "Close":
		x.fifo.Close()
	case "IsClosed":
		return nil, state.Outcome(strconv.FormatBool(x.fifo.Closed()))
	case "HasSynced":
		return nil, state.Outcome(strconv.FormatBool(x.fifo.HasSynced()))
	case "KeyOf":
		x.w.result = objects[0].Key()
		return x.refs(false, objects...), state.OutcomeOK
	case "Get", "GetByKey":
		return x.got(newestOf(x.fifo.Deltas(objects[0].Key())))
	case "List", "ListKeys":
		x.fifo.Items(func(key string, _ machine.Delta[object]) {
			objects = append(objects, newestOf(x.fifo.Deltas(key)))
		})
		return x.listed(c, slices.Compact(objects))
	}
	return nil, state.OutcomeOK
}

// newestOf returns the object of the last delta, or nil.
func newestOf(deltas []machine.Delta[object]) object {
	if len(deltas) == 0 {
		return nil
	}
	return deltas[len(deltas)-1].Obj
}

// blocksTwice reports whether a Pop, which may repeat, would start while another waits.
func (x *structure) blocksTwice(pop Command) bool {
	neverWaits := x.fifo.Closed() || pop.Text == errRequeue && x.fifo.Len() > 0
	return x.waiting != nil || !neverWaits && pop.Times > x.fifo.Len()+1
}

func (x *structure) pop(c Command) ([]trace.Ref, state.Outcome) {
	batch, got := x.fifo.Begin()
	switch got {
	case machine.GotShutDown:
		return nil, state.OutcomeClosed
	case machine.GotNothing:
		x.waiting = &c
		return nil, state.OutcomeBlocked
	}
	deltas := slices.Clone(batch.Deltas)
	key, returned := deltas[0].Key, x.refs(true, newestOf(deltas))
	x.popped[key], x.w.result = deltas, key
	if c.Text == errRequeue {
		x.fifo.End()
		x.fifo.AddIfNotPresent(key, deltas)
		return returned, state.OutcomeRequeued
	}
	for _, d := range deltas {
		switch {
		case x.w.cfg.NoKnownObjects:
		case d.Type == machine.Deleted:
			x.index.Delete(key)
		default:
			x.put(d.Obj)
		}
	}
	x.fifo.End()
	return returned, state.OutcomeOK
}

package sim

import (
	"errors"
	"slices"

	"github.com/informerscope/informerscope/core/machine"
	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
)

// callIndexer calls a method of the Indexer.
func (x *structure) callIndexer(c Command, objects []object) (found []trace.Ref, _ state.Outcome) {
	switch c.Verb {
	case "Add", "Update":
		return nil, x.put(objects[0])
	case "Delete":
		if _, had := x.index.Delete(objects[0].Key()); !had {
			return nil, state.OutcomeDropped
		}
	case "Replace":
		return nil, x.replace(objects)
	case "Resync":
		return nil, state.OutcomeIgnored
	case "Get", "GetByKey":
		o, _ := x.index.Get(objects[0].Key())
		return x.got(o)
	case "List", "ListKeys":
		return x.listed(c, x.index.List())
	case "AddIndexers":
		x.addIndexer(x.w, c.Text)
	default:
		found = x.find(x.w, c)
	}
	switch outcome := state.Outcome(x.w.result); outcome {
	case state.OutcomeNoIndex, state.OutcomeConflict, state.OutcomePanic:
		return nil, outcome
	}
	return found, state.OutcomeOK
}

// put stores an object. If an index function fails, client-go has stored the object and panics.
func (x *structure) put(o object) state.Outcome {
	if _, _, err := x.index.Put(o.Key(), o); err != nil {
		x.index.Tear(o.Key(), o)
		x.w.crash(o.Key(), err.Error())
		return state.OutcomePanic
	}
	return state.OutcomeOK
}

// replace replaces the objects. If an index function fails, client-go has stored them all and panics.
func (x *structure) replace(list []object) state.Outcome {
	var keys []string
	var objects []object
	for _, o := range list {
		if i := slices.Index(keys, o.Key()); i >= 0 { // only the last version of a key reaches the store
			objects[i] = o
		} else {
			keys, objects = append(keys, o.Key()), append(objects, o)
		}
	}
	failure, failed := errors.AsType[machine.IndexError](x.index.Replace(keys, objects, ""))
	if !failed {
		return state.OutcomeOK
	}
	_ = x.index.Replace(nil, nil, "") // calls no index function
	for _, o := range objects {
		x.index.Tear(o.Key(), o)
	}
	x.w.crash(failure.Key, failure.Error())
	return state.OutcomePanic
}

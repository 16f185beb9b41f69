package steps

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/figure/program"
	"github.com/informerscope/informerscope/scenarios/viewname"
)

// entry is a key under a value of an index.
type entry struct{ posting, key string }

// kindIn returns the type of the first object that some calls put into a structure.
func kindIn(calls []*call) (kind string, hasVersions bool) {
	for _, c := range calls {
		for _, e := range c.effects {
			for _, v := range objectsOf(e) {
				kind, hasVersions = cmp.Or(kind, v.Kind), hasVersions || v.RV != ""
			}
		}
	}
	return kind, hasVersions
}

// objectsOf returns the objects that an effect stores or queues.
func objectsOf(effect program.Record) []program.Value {
	switch effect.Name {
	case "put":
		return []program.Value{valueAt(effect.Values, 0)}
	case "push":
		if valueAt(effect.Values, 0).Text == "ReplacedAll" {
			return valueAt(effect.Values, 1).List
		}
		return []program.Value{valueAt(effect.Values, 1)}
	case "replace":
		return valueAt(effect.Values, 0).List
	}
	return nil
}

// newStructureScene returns the scene of a store or a FIFO that holds the objects of some calls.
func (r *run) newStructureScene(name string, flags uint8, calls []*call) *Scene {
	scene := r.newScene(viewname.OfStructure(name))
	kind, hasVersions := kindIn(calls)
	scene.setKind(kind)
	scene.put(0, fact{op: trace.Structure, part: worldPart, text: name, after: flags})
	if !hasVersions {
		scene.Wording["closeup.version"] = Message{}
	}
	return scene
}

func (r *run) castStore(s *structure) {
	calls := s.calls
	for _, fifo := range r.ordered {
		if fifo.known == s {
			calls = slices.Concat(calls, fifo.calls)
		}
	}
	scene := r.newStructureScene(state.LoneIndexer, 0, calls)
	s.showIn(scene)
	s.scene = scene
	if !s.declareIndexes(scene, calls) {
		scene.Show = []string{"items"}
		scene.Wording["closeup.items"], scene.Wording["closeup.items.short"] = say("store.items"), say("store.items")
		scene.Wording["direct.Indexer.Replace"] = say("store.Replace")
	}
}

// declareIndexes gives a scene the store's first indexes, and reports whether the store ever has any.
func (s *structure) declareIndexes(scene *Scene, calls []*call) bool {
	scene.tap(storePart)
	for _, index := range s.Values {
		scene.put(0, fact{op: trace.IndexDeclare, part: storePart, text: index.Text})
	}
	isIndexed := func(c *call) bool { return c.Name == "AddIndexers" || len(c.effectsNamed("index")) > 0 }
	return len(s.Values) > 0 || slices.ContainsFunc(calls, isIndexed)
}

// writes returns the facts of the effects on a store. An index entry that is removed and added again has none.
func (s *structure) writes(effects []program.Record) (facts []fact) {
	before := maps.Clone(s.entries)
	write := func(key string, object *trace.Object) {
		f := fact{op: trace.StoreDel, part: storePart, key: key, continues: len(facts) > 0}
		if old := s.scene.stored(key); object != nil {
			f.op, f.object, f.a = trace.StorePut, object, trace.Number(object.RV)
			f.b = trace.Number(cmp.Or(old, &trace.Object{}).RV)
		} else if old == nil && !slices.ContainsFunc(facts, func(earlier fact) bool { return earlier.key == key }) {
			return
		}
		facts = append(facts, f)
	}
	for _, e := range effects {
		switch e.Name {
		case "put":
			write(e.Key, objectOf(e.Key, valueAt(e.Values, 0)))
		case "delete":
			write(e.Key, nil)
		case "replace":
			clear(s.entries)
			for _, item := range s.scene.state.Store.Items {
				key := s.scene.Trace.Text(item.Key)
				if !slices.ContainsFunc(objectsOf(e), func(v program.Value) bool { return v.Key == key }) {
					write(key, nil)
				}
			}
			for _, v := range objectsOf(e) {
				write(v.Key, objectOf(v.Key, v))
			}
		case "index":
			s.entries[entryOf(e)] = true
		case "unindex":
			delete(s.entries, entryOf(e))
		}
	}
	return withEntries(facts, slices.Concat(missing(trace.IndexDel, before, s.entries), missing(trace.IndexAdd, s.entries, before)))
}

func entryOf(effect program.Record) entry {
	return entry{valueAt(effect.Values, 0).Text + "=" + valueAt(effect.Values, 1).Text, effect.Key}
}

// missing returns a fact for each entry of one set that the other lacks.
func missing(op trace.Op, of, other map[entry]bool) (facts []fact) {
	for e := range of {
		if !other[e] {
			facts = append(facts, fact{op: op, part: storePart, key: e.key, text: e.posting, continues: true})
		}
	}
	slices.SortFunc(facts, func(a, b fact) int { return cmp.Or(strings.Compare(a.key, b.key), strings.Compare(a.text, b.text)) })
	return facts
}

// withEntries puts each change of an index after the last write of its key.
func withEntries(writes, changes []fact) []fact {
	for _, change := range slices.Backward(changes) {
		at := 0
		for i, f := range writes {
			if f.key == change.key && f.op.Group() == trace.GroupStore {
				at = i + 1
			}
		}
		writes = slices.Insert(writes, at, change)
	}
	return writes
}

// keyOf returns the key that a call of a store is about, as the user's key function computed it.
func keyOf(c *call) string {
	if writes := c.effectsNamed("put", "delete"); len(writes) > 0 && !c.pops() {
		return writes[0].Key
	}
	for _, inner := range slices.Backward(c.inner) {
		if inner.of == c.of && inner.Name != "KeyOf" {
			return inner.argument(0).Text
		}
	}
	return cmp.Or(c.argument(0).Key, c.argument(0).Text)
}

// direct returns the facts of a call of a lone structure around those of its effects.
func direct(method string, arguments []ref, effects []fact, outcome state.Outcome, returned []ref) []fact {
	return slices.Concat(
		[]fact{{op: trace.DirectCall, part: worldPart, text: method, list: arguments}},
		effects,
		[]fact{{op: trace.DirectReturn, part: worldPart, text: string(outcome), list: returned}})
}

// storeCall adds the step of a call of a store that no running informer fills.
func (r *run) storeCall(a *action) {
	c, s := a.call, a.call.of
	key, method := keyOf(c), strings.TrimSuffix(c.Name, "WithObject")
	if isLookup(c.Name) {
		r.lookup(a, s.scene, true)
		return
	}
	var arguments, returned []ref
	outcome, result, isRead := state.OutcomeOK, say("result.stored"), false
	effects := s.writes(c.effects)
	switch stored := s.scene.stored(key); method {
	case "Add", "Update":
		for _, e := range c.effectsNamed("put") {
			arguments = []ref{{key, objectOf(key, valueAt(e.Values, 0))}}
		}
	case "Delete":
		arguments, result = []ref{{key, cmp.Or(stored, &trace.Object{Key: key})}}, say("result.removed")
		if stored == nil {
			outcome, result = state.OutcomeDropped, say("result.notFound")
		}
	case "Replace":
		for _, f := range effects {
			if f.op == trace.StorePut {
				arguments = append(arguments, ref{f.key, f.object})
			}
		}
		result = say("result.replaced")
	case "Get", "GetByKey":
		arguments, isRead = []ref{{key: key}}, true
		returned, result = []ref{{key, stored}}, returns(key)
		if c.result(1).Text != "true" {
			outcome, returned, result = state.OutcomeNotFound, nil, say("result.notFound")
		}
	case "List", "ListKeys":
		returned, isRead = s.scene.refs(c.result(0).List, method == "List"), true
		result = returnsList(returned)
	case "Resync":
		outcome, result = state.OutcomeIgnored, say("result.unchanged")
	case "AddIndexers":
		result = say("result.indexed")
		for _, index := range c.Values {
			effects = append(effects, fact{op: trace.IndexDeclare, part: storePart, text: index.Text})
		}
	default:
		result = Message{}
	}
	step := r.stepOf(a, s.scene, result, keysIn(arguments)...)
	step.Walks = step.Walks && !s.isThreadSafeStore() && result.ID != "" // the listings start in cache
	switch {
	case c.failed():
		r.failure(a, s.scene)
	case c.panicked && effects == nil:
		r.addRead(a, step.explain(say("unfinished", "method", c.Name)), func() {})
	case isRead:
		r.addRead(a, step, func() { r.emitOwn(s, direct(method, arguments, nil, outcome, returned)) })
	case r.start(s.scene, a):
		if c.panicked {
			outcome, step = state.OutcomePanic, step.explain(say("index.panic", "method", c.Name))
		}
		r.emitOwn(s, direct(method, arguments, effects, outcome, returned))
		r.add(step)
	}
}

// isThreadSafeStore reports whether the program uses the store without a key function, and so passes keys itself.
func (s *structure) isThreadSafeStore() bool {
	return slices.ContainsFunc(s.calls, func(c *call) bool {
		passesKey := (c.Name == "Add" || c.Name == "Update") && len(c.Values) == 2
		return passesKey || c.Name == "Replace" && c.inner == nil
	})
}

// emitOwn records the facts of a call in the structure's own scene. Other scenes get only the changes of the store.
func (r *run) emitOwn(s *structure, facts []fact) {
	for _, f := range facts {
		store := cmp.Or(s.known, s)
		if f.part == storePart && f.op != trace.IndexLookup && f.op != trace.IndexResult {
			r.emit(store, f)
		} else {
			s.scene.put(r.now, f)
		}
	}
}

// failure adds the step of a call that returned an error and changed nothing.
func (r *run) failure(a *action, scene *Scene) {
	caption := say("error", "method", a.call.Name)
	r.addRead(a, r.stepOf(a, scene, say("result.error")).explain(caption), func() {})
}

// refs returns recorded keys, with the scene's objects if withObjects is set.
func (s *Scene) refs(keys []program.Value, withObjects bool) (refs []ref) {
	for _, v := range keys {
		found := ref{key: v.Key}
		if withObjects {
			found.object = s.stored(v.Key)
		}
		refs = append(refs, found)
	}
	return refs
}

func keysIn(refs []ref) (keys []string) {
	for _, r := range refs {
		keys = append(keys, r.key)
	}
	return keys
}

func returnsList(refs []ref) Message { return returns(keysIn(refs)...) }

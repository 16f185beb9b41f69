package steps

import (
	"cmp"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/figure/program"
)

func (r *run) castFIFO(s *structure) {
	var flags uint8
	if s.Known != 0 {
		flags |= trace.WithKnownObjects
	}
	replaces := slices.ContainsFunc(s.calls, func(c *call) bool { return c.Name == "Replace" })
	if s.Replaced || !replaces { // without a Replace, the picture need not mention the setting
		flags |= trace.WithReplaced
	}
	scene := r.newStructureScene(state.LoneFIFO, flags, s.calls)
	scene.tap(fifoPart)
	s.showIn(scene)
	if s.known != nil {
		s.known.showIn(scene)
	} else if s.Known != 0 { // the content of the user's own knownObjects is not recorded
		scene.Show = []string{"list", "fifo"}
	}
	if !slices.ContainsFunc(s.calls, func(c *call) bool { return c.folded != nil }) {
		scene.Wording["closeup.fifo.applies"] = say("fifo.process")
	}
}

// deltasOf returns the deltas that the scene's FIFO has for a key.
func (s *Scene) deltasOf(key string) []state.Delta {
	for _, queued := range s.state.FIFO.Trays {
		if s.Trace.Text(queued.Key) == key {
			return queued.Deltas
		}
	}
	return nil
}

func (s *Scene) newestOf(key string) ref {
	deltas := s.deltasOf(key)
	if len(deltas) == 0 {
		return ref{key: key}
	}
	return ref{key, new(s.Trace.Object(deltas[len(deltas)-1].Object))}
}

// pushes returns the facts of the deltas that a call queues. popped is a key that the call has taken, or "".
func (s *Scene) pushes(c *call, popped string) (facts []fact) {
	for _, e := range c.effectsNamed("push") {
		object := valueAt(e.Values, 1)
		f := fact{op: trace.FIFOPush, part: fifoPart, key: e.Key, object: objectOf(e.Key, object), continues: len(facts) > 0}
		f.a, f.b = trace.Number(object.RV), int64(slices.Index(trace.DeltaNames[:], valueAt(e.Values, 0).Text))
		isQueued := s.deltasOf(e.Key) != nil && e.Key != popped
		if isQueued || slices.ContainsFunc(facts, func(earlier fact) bool { return earlier.key == e.Key }) {
			f.after = trace.Merged
		}
		if object.Deleted {
			f.after |= trace.Unknown
		}
		if valueAt(e.Values, 2).Text == "true" {
			f.before = 1
		}
		facts = append(facts, f)
	}
	return facts
}

// populated returns the facts that say how many keys of the first Replace are left to pop.
func populated(left int64) []fact {
	facts := []fact{{op: trace.FIFOInit, part: fifoPart, a: left, b: 1, continues: true}}
	if left == 0 {
		facts = append(facts, fact{op: trace.FIFOSynced, part: fifoPart, continues: true})
	}
	return facts
}

// fifoKey returns the key that the user's key function computed for a call's argument.
func fifoKey(c *call) string {
	for _, inner := range append([]*call{c}, c.inner...) {
		if inner.Name == "KeyOf" {
			return inner.result(0).Text
		}
	}
	return cmp.Or(c.argument(0).Key, c.argument(0).Text)
}

// fifoCall adds the step of a call of a DeltaFIFO that belongs to no informer.
func (r *run) fifoCall(a *action) {
	c, s, scene := a.call, a.call.of, a.call.of.scene
	if c.Name == "Pop" {
		r.pop(a)
		return
	}
	key, effects := fifoKey(c), scene.pushes(c, "")
	arguments := []ref{{key, objectOf(key, c.argument(0))}}
	var returned []ref
	outcome, result, isRead := state.OutcomeOK, Message{}, false
	if len(effects) > 0 {
		result = say("result.delta", "type", trace.DeltaNames[max(0, effects[0].b)])
	}
	switch c.Name {
	case "Add", "Update", "Delete", "AddIfNotPresent":
		if effects == nil && c.Name == "Delete" {
			outcome, result = state.OutcomeDropped, say("result.dropped")
		} else if effects == nil {
			outcome, result = state.OutcomeIgnored, say("result.ignored")
		}
		if !scene.state.FIFO.Populated {
			effects = append(effects, populated(0)...)
		}
	case "Replace":
		arguments, result = nil, deltaCount(effects)
		for _, f := range effects {
			if f.b != trace.DeltaDeleted {
				arguments = append(arguments, ref{f.key, f.object})
			}
		}
		for _, e := range c.effectsNamed("initial") {
			effects = append(effects, populated(trace.Number(valueAt(e.Values, 0).Text))...)
		}
	case "Resync":
		arguments, result = nil, deltaCount(effects)
		effects = append(effects, scene.skipped()...)
		if s.Known == 0 {
			outcome = state.OutcomeIgnored
		}
	case "Close":
		arguments, result = nil, say("result.closed")
	case "IsClosed", "HasSynced":
		arguments, outcome, result, isRead = nil, state.Outcome(c.result(0).Text), returns(c.result(0).Text), true
	case "KeyOf":
		returned, result, isRead = []ref{{key: key}}, returns(key), true
	case "Get", "GetByKey":
		returned, result, isRead = []ref{scene.newestOf(key)}, returns(key), true
		if c.result(1).Text != "true" {
			outcome, returned, result = state.OutcomeNotFound, nil, say("result.notFound")
		}
	case "List", "ListKeys":
		arguments, isRead = nil, true
		for _, v := range c.result(0).List {
			returned = append(returned, scene.newestOf(v.Key))
		}
		result = returnsList(returned)
	default:
		return // such as Transformer, which a Reflector calls
	}
	step := r.stepOf(a, scene, result, keysIn(arguments)...)
	step.Walks = step.Walks && (s.Known == 0 || s.known != nil)
	facts := direct(c.Name, arguments, effects, outcome, returned)
	switch {
	case c.failed() && len(c.effects) == 0:
		r.failure(a, scene)
	case c.panicked || !c.returned:
		r.change(a, s, step.explain(say("unfinished", "method", c.Name)), effects...)
	case isRead && c.Site != nil:
		r.addRead(a, step, func() { r.emit(s, facts...) })
	case !isRead:
		r.change(a, s, step, facts...)
	}
}

func deltaCount(pushes []fact) Message {
	if len(pushes) == 0 {
		return say("result.unchanged")
	}
	return say("result.deltas").about(factKeys(pushes)...)
}

func factKeys(facts []fact) (keys []string) {
	for _, f := range facts {
		keys = append(keys, f.key)
	}
	return keys
}

// skipped returns a fact for each known object that a Resync leaves out, because it has deltas.
func (s *Scene) skipped() (facts []fact) {
	for _, item := range s.state.Store.Items {
		if key := s.Trace.Text(item.Key); s.deltasOf(key) != nil {
			facts = append(facts, fact{op: trace.FIFOSkip, part: fifoPart, key: key, b: trace.DeltaSync, continues: true})
		}
	}
	return facts
}

// pop adds the step of a Pop, with what its process function does to knownObjects.
func (r *run) pop(a *action) {
	c, s, scene := a.call, a.call.of, a.call.of.scene
	taken := c.effectsNamed("pop")
	if a.kind == blocks {
		r.change(a, s, r.stepOf(a, scene, say("result.blocked")), direct("Pop", nil, nil, state.OutcomeBlocked, nil)...)
		return
	}
	step, facts := r.stepOf(a, scene, returns("ErrFIFOClosed")), direct("Pop", nil, nil, state.OutcomeClosed, nil)
	if len(taken) > 0 {
		step, facts = r.popKey(a, taken[0])
	}
	if c.waited {
		facts[0].after = trace.Resumed
	}
	if r.start(scene, a) {
		r.emitOwn(s, facts)
		r.add(step)
	}
}

func (r *run) popKey(a *action, taken program.Record) (Step, []fact) {
	c, s, scene, key := a.call, a.call.of, a.call.of.scene, taken.Key
	deltas := scene.deltasOf(key)
	var types []string
	for _, delta := range deltas {
		types = append(types, trace.DeltaNames[max(0, delta.Type)])
	}
	step := r.stepOf(a, scene, say("result.popped", "types", strings.Join(types, ", ")).about(key))
	effects := []fact{{op: trace.FIFOBegin, part: fifoPart, key: key, a: int64(len(deltas)), after: 1}}
	left := scene.state.FIFO.Left
	if left > 0 {
		effects = append(effects, populated(left - 1)[0])
	}
	if s.known != nil {
		effects = append(effects, s.known.writes(c.effects)...)
	}
	effects = append(effects, fact{op: trace.FIFOEnd, part: fifoPart, key: key})
	if left == 1 {
		effects = append(effects, populated(0)[1])
	}
	for _, folded := range c.folded {
		if folded.Site != nil {
			step.Lines = append(step.Lines, Line{Site: *folded.Site, Method: folded.Name, Result: foldedResult(folded)})
		}
	}
	outcome, again := state.OutcomeOK, scene.pushes(c, key)
	if again != nil {
		outcome = state.OutcomeRequeued
	} else if c.failed() {
		step.After = append(step.After, say("pop.error"))
	}
	// The listing assumes that the process function writes each delta to knownObjects, as an informer's does.
	step.Walks = step.Walks && (s.Known == 0 || len(c.effectsNamed("put", "delete")) == len(deltas))
	return step, direct("Pop", nil, append(effects, again...), outcome, []ref{scene.newestOf(key)})
}

// foldedResult says what a process function's call of knownObjects did.
func foldedResult(c *call) Message {
	switch {
	case c.failed():
		return say("result.error")
	case c.Name == "Add" || c.Name == "Update":
		return say("result.stored")
	case c.Name == "Delete":
		return say("result.removed")
	case c.Name != "Get" && c.Name != "GetByKey":
		return Message{}
	case c.result(1).Text == "true":
		return say("result.found")
	}
	return say("result.notFound")
}

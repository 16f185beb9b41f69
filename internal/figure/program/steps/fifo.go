package steps

import (
	"cmp"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/recorder/instrument/hookruntime"
	"github.com/informerscope/informerscope/scenarios/viewname"
)

func (r *run) castFIFO(s *structure) {
	var flags uint8
	if s.Known != 0 {
		flags |= trace.WithKnownObjects
	}
	replaces := slices.ContainsFunc(s.calls, func(c *call) bool { return c.Name == "Replace" })
	hasSetting := s.Name == hookruntime.FIFOStructure && replaces // without a Replace, the picture need not mention it
	if s.Replaced || !hasSetting {
		flags |= trace.WithReplaced
	}
	scene := r.newStructureScene(s.Name, flags, s.calls)
	scene.View, scene.fifoKind = viewname.Replace, "classic"
	switch s.Name {
	case hookruntime.PlainFIFOStructure:
		s.describePlainFIFO(scene)
	case hookruntime.RealFIFOStructure:
		s.describeRealFIFO(scene)
	}
	scene.tap(fifoPart)
	s.showIn(scene)
	// The content of the user's own knownObjects is not recorded. That there are none matters only to these calls.
	comparesWithKnown := func(c *call) bool { return c.Name == "Replace" || c.Name == "Resync" }
	showsNil := s.Known == 0 && s.Name == hookruntime.FIFOStructure && slices.ContainsFunc(s.calls, comparesWithKnown)
	if s.known != nil {
		s.known.showIn(scene)
	} else if !showsNil {
		scene.Show = []string{"list", "fifo"}
	}
	if !slices.ContainsFunc(s.calls, func(c *call) bool { return c.folded != nil }) {
		scene.Wording["closeup.fifo.applies"] = say("fifo.process")
	}
}

// shareCaptions gives another type of FIFO the captions of some calls of a DeltaFIFO.
func (s *structure) shareCaptions(scene *Scene, calls string) {
	const common = "Close IsClosed HasSynced.true HasSynced.false HasSynced.unpopulated Pop.ErrFIFOClosed "
	for call := range strings.FieldsSeq(common + calls) {
		scene.Wording["direct."+s.Name+"."+call] = Message{ID: "direct.DeltaFIFO." + call}
	}
}

// deltasOf returns the deltas that the scene's FIFO has for a key.
func (s *Scene) deltasOf(key string) []state.Delta {
	for _, queued := range s.state.FIFO.Trays {
		if s.Trace.Text(queued.Key) == key {
			return queued.Deltas
		}
	}
	isOther := func(d state.Delta) bool { return d.Key == 0 || s.Trace.Text(d.Key) != key }
	if deltas := slices.DeleteFunc(slices.Clone(s.state.FIFO.Tape), isOther); len(deltas) > 0 {
		return deltas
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
		if f.b >= trace.DeltaReplacedAll {
			facts = append(facts, keylessDelta(c, f.b, object))
			continue
		}
		isQueued := s.deltasOf(e.Key) != nil && e.Key != popped
		isRepeated := slices.ContainsFunc(facts, func(earlier fact) bool { return earlier.key == e.Key })
		if groupsByKey := c.of.Name == hookruntime.FIFOStructure; groupsByKey && (isQueued || isRepeated) {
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

// firstWrite returns the facts of an Add, an Update or a Delete that comes before any Replace.
func (s *Scene) firstWrite() []fact {
	if s.state.FIFO.Populated {
		return nil
	}
	return populated(0)
}

// initialCount returns the facts of the first Replace.
func initialCount(c *call) (facts []fact) {
	for _, e := range c.effectsNamed("initial") {
		facts = append(facts, populated(trace.Number(valueAt(e.Values, 0).Text))...)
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
	if pushes := c.effectsNamed("push"); len(pushes) > 0 {
		return pushes[0].Key
	}
	return cmp.Or(c.argument(0).Key, c.argument(0).Text)
}

// fifoCall adds the step of a call of a FIFO that belongs to no informer.
func (r *run) fifoCall(a *action) {
	c, s, scene := a.call, a.call.of, a.call.of.scene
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
		effects = append(effects, scene.firstWrite()...)
	case "Replace":
		arguments, result = nil, deltaCount(effects)
		for _, f := range effects {
			if f.op == trace.FIFOReplace {
				arguments = f.list
			} else if f.b != trace.DeltaDeleted {
				arguments = append(arguments, ref{f.key, f.object})
			}
		}
		effects = append(effects, initialCount(c)...)
	case "Resync":
		arguments, result = nil, deltaCount(effects)
		if s.Known != 0 {
			effects = append(effects, scene.skipped()...)
		} else if !s.Atomic {
			outcome = state.OutcomeIgnored
		}
	case "Bookmark":
		if arguments = nil; effects == nil { // the FIFO does not queue bookmarks
			return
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
	hasListing := s.Name == hookruntime.FIFOStructure && (s.Known == 0 || s.known != nil)
	step.Walks = step.Walks && hasListing
	if len(effects) > 0 && effects[0].isKeyless() {
		step = step.explain(say("RealFIFO." + c.Name).about(keysIn(arguments)...))
	}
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
	if pushes[0].isKeyless() {
		return say("result.delta", "type", trace.DeltaNames[pushes[0].b])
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

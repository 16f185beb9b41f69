package sim

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/core/cluster"
	"github.com/informerscope/informerscope/core/machine"
	"github.com/informerscope/informerscope/core/objectfields"
	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/text/suggest"
)

// loneStructure keeps the generic types of structure out of World's type; see informerOf.
type loneStructure interface {
	accept(*Command) (*verb, error)
}

// structure is a DeltaFIFO or an Indexer whose methods a scenario calls.
type structure struct {
	w       *World
	indexer                            // of a DeltaFIFO, its knownObjects
	fifo    *machine.DeltaFIFO[object] // nil for an Indexer

	newest  map[string]object                  // what a bare name stands for
	rv      int64                              // the highest so far
	popped  map[string][]machine.Delta[object] // by the latest Pop of each key
	waiting *Command                           // the Pop that waits
}

func (w *World) newStructure() error {
	c := &w.cfg
	if !slices.Contains(Structures(), c.Structure) {
		return fmt.Errorf("sim: structure: unknown %q%s", c.Structure, suggest.Instead(c.Structure, Structures()))
	}
	if c.NoKnownObjects {
		c.Known = nil
	}
	known, err := parseObjects(c.Known)
	if err != nil {
		return err
	}
	x := &structure{w: w, newest: map[string]object{}, popped: map[string][]machine.Delta[object]{}}
	w.lone = x
	isFIFO := c.Structure == state.LoneFIFO
	if isFIFO {
		c.Indexes = nil
	}
	w.tap.Begin()
	// trace: structure
	e := w.tap.Emit(trace.Structure, 0)
	e.Val = w.rec.Intern(c.Structure)
	if isFIFO && !c.NoKnownObjects {
		e.After |= trace.WithKnownObjects
	}
	if isFIFO && !c.LegacySync {
		e.After |= trace.WithReplaced
	}
	if err := x.openIndexer(w); err != nil {
		return err
	}
	if isFIFO {
		x.openFIFO()
	}
	for _, o := range x.objects("Add", known) {
		if _, _, err := x.index.Put(o.Key(), o); err != nil {
			return err
		}
	}
	return nil
}

// accept respells c as a call, and returns its verb if the call is possible now.
func (x *structure) accept(c *Command) (*verb, error) {
	call, err := parseCall(x.w.cfg.Structure, c.String())
	if err != nil {
		return nil, err
	}
	call.Body = c.Body
	*c = call
	argument, err := c.Argument()
	switch takes := methodNamed(c.Verb).takes; {
	case err != nil:
	case x.w.crashed:
		err = fmt.Errorf("sim: %s: an index function has panicked: remove this command", c)
	case c.Body != "" && takes != oneObject && c.Verb != "Index":
		err = fmt.Errorf("sim: %s takes no YAML: put it below Add or Update", c.Verb)
	case takes == processResult && x.blocksTwice(call):
		err = fmt.Errorf("sim: %s: another Pop is waiting: call Add or Close first", c)
	case takes == oneObject:
		err = x.allowsFields(argument)
	case takes == lookupArguments:
		err = x.allowsLookup(call)
	case takes == indexSpec:
		index, _ := objectfields.ParseIndex(c.Text) // parseCall has checked it
		err = index.Check(x.index.List()...)
	}
	return &verb{do: x.do}, err
}

// do makes a call, and then resumes a waiting Pop if it can return.
func (x *structure) do(w *World, c Command) error {
	if w.crashed { // in an earlier repetition
		return nil
	}
	x.call(c, 0)
	if pop := x.waiting; pop != nil && (x.fifo.Len() > 0 || x.fifo.Closed()) {
		result := w.result
		x.waiting = nil
		x.call(*pop, trace.Resumed)
		w.result = result
	}
	return nil
}

// call records a call, its effects and its result.
func (x *structure) call(c Command, flags uint8) {
	objects := x.arguments(c)
	// trace: call
	x.record(trace.DirectCall, c.Verb, x.refs(c.Verb != "GetByKey", objects...), flags)
	x.w.result = ""
	run := x.callIndexer
	if x.fifo != nil {
		run = x.callFIFO
	}
	returned, outcome := run(c, objects)
	// trace: return
	x.record(trace.DirectReturn, string(outcome), returned, 0)
	x.w.result = cmp.Or(x.w.result, string(outcome))
}

func (x *structure) record(op trace.Op, text string, refs []trace.Ref, flags uint8) {
	x.w.tap.Begin()
	e := x.w.tap.Emit(op, 0)
	e.Val, e.After = x.w.rec.Intern(text), flags
	e.A, e.B = x.w.rec.AddList(refs), int64(len(refs))
}

// refs returns objects for an event, or only their keys.
func (x *structure) refs(whole bool, objects ...object) []trace.Ref {
	refs := make([]trace.Ref, len(objects))
	for i, o := range objects {
		refs[i].Key = x.w.rec.Intern(o.Key())
		if whole {
			refs[i].Object = cluster.Ref(x.w.rec, o)
		}
	}
	return refs
}

// arguments returns the objects that an accepted call passes.
func (x *structure) arguments(c Command) []object {
	argument, _ := c.Argument()
	switch popped := x.popped[argument.Object().Key()]; {
	case c.Verb == "Replace":
		list, _ := parseObjects(strings.Fields(c.Text))
		return x.objects(c.Verb, list)
	case argument.Name == "":
		return nil
	case c.Verb == "Index":
		return []object{x.probe(argument)}
	case c.Verb == "AddIfNotPresent" && popped != nil && argument.RV == "":
		return []object{newestOf(popped)}
	}
	return x.objects(c.Verb, []Command{argument})
}

// objects returns the named objects. A name stands for the version that was last passed, except that Add and
// Update make a new version. An object that is only read or deleted uses up no resourceVersion.
func (x *structure) objects(method string, names []Command) []object {
	changes := method == "Add" || method == "Update"
	keeps := changes || method == "Replace" || method == "AddIfNotPresent"
	objects := make([]object, len(names))
	for i, name := range names {
		blank := name.Object()
		o := x.newest[blank.Key()]
		if o == nil || changes || name.RV != "" {
			if o == nil || method == "Add" {
				o = blank
			}
			o = new(name.patch(*o))
			o.RV = cmp.Or(name.RV, strconv.FormatInt(x.rv+1, 10))
		}
		if keeps {
			x.newest[o.Key()] = o
			x.rv = max(x.rv, trace.Number(o.RV))
		}
		objects[i] = o
	}
	return objects
}

// got returns the result of Get or GetByKey. o is nil if there is no such key.
func (x *structure) got(o object) ([]trace.Ref, state.Outcome) {
	if o == nil {
		return nil, state.OutcomeNotFound
	}
	x.w.result = o.Key() + "@" + o.RV
	return x.refs(true, o), state.OutcomeOK
}

// listed returns the result of List or ListKeys.
func (x *structure) listed(c Command, objects []object) ([]trace.Ref, state.Outcome) {
	x.w.result = strconv.Itoa(len(objects))
	return x.refs(c.Verb == "List", objects...), state.OutcomeOK
}

package versions

import (
	"encoding/json"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/core/machine"
	"github.com/informerscope/informerscope/core/sim"
	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/scenarios"
)

// removedIn is the first minor version whose DeltaFIFO has neither removedMethods nor ErrRequeue.
const removedIn = 33

var removedMethods = []string{"AddIfNotPresent", "Get", "GetByKey", "List", "ListKeys"}

// MissingCall says which call of a lesson a version does not have, or returns "".
func (v Version) MissingCall(l *scenarios.Lesson) string {
	for _, item := range l.Items {
		for _, call := range item.Calls {
			c := call.Command
			isRemoved := slices.Contains(removedMethods, c.Verb) || c.Verb == "Pop" && c.Text != ""
			switch {
			case isRemoved && l.Structure() == state.LoneFIFO && v.Minor() >= removedIn:
				return fmt.Sprintf("%s needs client-go 0.%d or earlier", c, removedIn-1)
			case isPause(c) && v.Minor() < machine.PauseSince:
				return fmt.Sprintf("%s needs client-go 0.%d", c.Verb, machine.PauseSince)
			}
		}
	}
	return ""
}

// onStructure repeats each call of a lone structure on client-go, and compares its result and the contents
// after it. It stops at the first difference.
func onStructure(complain Complain, o *Oracle, run *scenarios.Run, seen Seen) error {
	d := &loneDriver{oracle: o, seen: seen, s: state.New(run.Recorder)}
	for n, step := range run.Steps {
		for e := range run.Recorder.Range(step.From, step.To) {
			d.apply(e)
		}
		if n == 0 {
			x := d.s.Structure
			_, d.err = o.tell(say("structure", "name", x.Name, "known", strconv.FormatBool(x.KnownObjects), "replaced", strconv.FormatBool(x.EmitReplaced),
				"indexes", kubectlIndexes(run.World.Config().Indexes...), "objects", d.fields(d.stored())))
		}
		d.compareContents()
		if d.err != nil {
			complain("%s:%d: %s: %v", run.Lesson.File, step.Line, step.Label, d.err)
			break
		}
	}
	_, err := o.tell("end")
	return err
}

type loneDriver struct {
	oracle *Oracle
	seen   Seen
	s      *state.State
	err    error // the first difference
}

// expect sends a command, and compares the answer with ours.
func (d *loneDriver) expect(what, ours, command string) {
	if d.err != nil {
		return
	}
	d.seen[what]++
	theirs, err := d.oracle.tell(command)
	if strings.HasPrefix(theirs, "panic: ") && strings.Contains(theirs, "index entry") { // the key depends on a map's order
		theirs = string(state.OutcomePanic)
	}
	if d.err = err; err == nil && theirs != ours {
		d.err = fmt.Errorf("%s\n\tours      %s\n\tclient-go %s", what, ours, theirs)
	}
}

func (d *loneDriver) apply(e trace.Event) {
	s := d.s
	s.Apply(e)
	if e.Op != trace.DirectReturn {
		return
	}
	call := s.Structure.Call
	c, _ := sim.ParseLineFor(s.Structure.Name, s.Text(s.Step)) // the simulator printed it
	var order []string
	for _, item := range s.Store.Items {
		order = append(order, s.Text(item.Key))
	}
	pairs := []string{"verb", call.Method, "objects", d.fields(call.Args), "order", strings.Join(order, " "),
		"index", s.Lookup.Index, "value", s.Lookup.Value}
	switch call.Method {
	case "Pop":
		pairs = append(pairs, "requeue", strconv.FormatBool(c.Text != ""), "resumed", strconv.FormatBool(s.Structure.Waker.Seq != 0))
	case "GetByKey", "AddIfNotPresent":
		pairs = append(pairs, "key", s.Text(call.Args[0].Key), "fresh", strconv.FormatBool(strings.Contains(c.Key, "@")))
	case "AddIndexers":
		pairs = append(pairs, "indexes", kubectlIndexes(c.Text))
	}
	d.expect(call.Method, d.result(call), say("do", pairs...))
}

// result prints what a call returned, as the oracle does.
func (d *loneDriver) result(call state.DirectCall) string {
	switch call.Outcome {
	case state.OutcomeOK, state.OutcomeDropped, state.OutcomeIgnored, state.OutcomeRequeued:
	default:
		return string(call.Outcome)
	}
	if call.Deltas != nil {
		return d.deltas(call.Deltas)
	}
	isLookup := d.s.Lookup.Seq > call.Seq
	var words []string
	for i, ref := range call.Returned {
		if isLookup {
			ref.Object = 0
		}
		isTombstone := false
		if call.Method == "List" && i < len(d.s.FIFO.Trays) {
			deltas := d.s.FIFO.Trays[i].Deltas
			isTombstone = deltas[len(deltas)-1].Unknown
		}
		words = append(words, d.object(ref, isTombstone))
	}
	switch {
	case isLookup:
		return sortedSet(append(words, d.s.Lookup.Values...))
	case strings.HasPrefix(call.Method, "List"):
		return sortedSet(words)
	}
	return strings.Join(words, " ")
}

func (d *loneDriver) compareContents() {
	s := d.s
	view := func(name, ours string) { d.expect(name, ours, say("view", "name", name)) }
	var objects, queue []string
	for _, ref := range d.stored() {
		objects = append(objects, d.object(ref, false))
	}
	view("S", sortedSet(objects))
	switch {
	case s.Structure.Name == state.LoneFIFO:
		for _, tray := range s.FIFO.Trays {
			queue = append(queue, d.deltas(tray.Deltas))
		}
		view("F", fmt.Sprint(queue))
		view("synced", strconv.FormatBool(s.FIFO.Synced))
		if s.Structure.PopWaits {
			view("waits", "true")
		}
	case s.Crash == "": // a panic leaves the indexes in no defined state
		entries := map[string][]string{}
		for _, entry := range s.Index {
			for _, key := range entry.Keys {
				entries[entry.Name] = append(entries[entry.Name], s.Text(key))
			}
			slices.Sort(entries[entry.Name])
		}
		text, _ := json.Marshal(entries) // strings cannot fail
		view("I", string(text))
	}
}

func (d *loneDriver) stored() (refs []trace.Ref) {
	for _, item := range d.s.Store.Items {
		refs = append(refs, trace.Ref{Key: item.Key, Object: item.Object})
	}
	return refs
}

// fields returns the JSON of objects, one per line.
func (d *loneDriver) fields(refs []trace.Ref) string {
	var lines []string
	for _, ref := range refs {
		lines = append(lines, tracedFields(d.s.Recorder().Object(ref.Object)))
	}
	return strings.Join(lines, "\n")
}

func (d *loneDriver) object(ref trace.Ref, isTombstone bool) string {
	text := d.s.Text(ref.Key)
	if ref.Object != 0 {
		text += "@" + d.s.Recorder().Object(ref.Object).RV
	}
	if isTombstone {
		return "DFSU:" + text
	}
	return text
}

func (d *loneDriver) deltas(deltas []state.Delta) string {
	var words []string
	for _, delta := range deltas {
		words = append(words, trace.DeltaNames[delta.Type]+":"+d.object(trace.Ref{Key: delta.Key, Object: delta.Object}, delta.Unknown))
	}
	return fmt.Sprint(words)
}

func sortedSet(words []string) string {
	slices.Sort(words)
	return "{" + strings.Join(words, " ") + "}"
}

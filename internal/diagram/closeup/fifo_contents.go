package closeup

import (
	"slices"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
)

// The methods that compare the FIFO with knownObjects.
const (
	methodReplace = "Replace"
	methodResync  = "Resync"
)

// fifoInput is a call that passes objects to the FIFO, or Resync.
type fifoInput struct {
	seq     uint64
	method  string
	objects []trace.Ref
}

// deltaMethods names the call of a Reflector that queues each type of delta.
var deltaMethods = map[int64]string{
	trace.DeltaAdded: "Add", trace.DeltaUpdated: "Update", trace.DeltaDeleted: "Delete",
	trace.DeltaReplaced: methodReplace, trace.DeltaSync: methodResync, trace.DeltaSyncAll: methodResync,
}

// inputsOf returns the inputs of a step. A trace does not record a Reflector's calls, but its deltas imply them.
func inputsOf(step Step) (inputs []fifoInput) {
	rec := step.State.Recorder()
	isDirect := step.State.Structure.Name != ""
	var change uint64 // the first event of the current one
	isListing := step.Prev.Refl.InHand > 0
	for _, e := range step.Events {
		if e.Flag&trace.First != 0 {
			change = e.Seq
		}
		isDelta := e.Op == trace.FIFOPush || e.Op == trace.FIFOSkip || e.Op == trace.FIFOMark
		switch {
		case e.Op == trace.DirectCall && rec.Text(e.Val) != "Pop":
			inputs = append(inputs, fifoInput{e.Seq, rec.Text(e.Val), rec.Refs(&e)})
		case isDirect:
		case e.Op == trace.ReflListed, e.Op == trace.ReflEvent:
			isListing = e.Op == trace.ReflListed
		case e.Op == trace.FIFOReplace:
			inputs = append(inputs, fifoInput{change, methodReplace, rec.Refs(&e)})
		case isDelta && deltaMethods[e.Type()] != "":
			method := deltaMethods[e.Type()]
			isDetected := e.Type() == trace.DeltaDeleted && (e.Unknown() || isListing)
			if isDetected {
				method = methodReplace
			}
			if len(inputs) == 0 || inputs[len(inputs)-1].seq != change {
				inputs = append(inputs, fifoInput{seq: change, method: method})
			}
			if in := &inputs[len(inputs)-1]; method == in.method && method != methodResync && !isDetected {
				in.objects = append(in.objects, trace.Ref{Key: e.Key, Object: e.Val})
			}
		}
	}
	return inputs
}

// input returns the input that runs next or ran last.
func (s *sheet) input() (current fifoInput) {
	for i, in := range inputsOf(s.step) {
		if i == 0 || in.seq <= s.state.Seq+1 {
			current = in
		}
	}
	return current
}

// queued is a delta with its place in the FIFO. A ReplacedAll has one for each of its objects.
type queued struct {
	state.Delta
	position int  // from 1; 0 if Pop has taken it
	isDone   bool // that Pop has returned
}

// contents returns the deltas of the current Pop, and then the others in queue order.
func contents(s *state.State) (all []queued) {
	add := func(position int, deltas ...state.Delta) {
		for _, d := range deltas {
			if len(d.List) == 0 {
				all = append(all, queued{Delta: d, position: position})
			}
			for _, ref := range d.List {
				all = append(all, queued{Delta: state.Delta{Type: d.Type, Key: ref.Key, Object: ref.Object}, position: position})
			}
		}
	}
	add(0, s.FIFO.Out...)
	for i, d := range s.FIFO.Tape {
		add(i+1, d)
	}
	for i, tray := range s.FIFO.Trays {
		add(i+1, tray.Deltas...)
	}
	return all
}

func holdsList(s *state.State) bool {
	return slices.ContainsFunc(contents(s), func(d queued) bool { return d.Type == trace.DeltaReplacedAll })
}

// passing returns every delta that is in the FIFO at some time between a state and some later events.
func passing(from *state.State, events []trace.Event) []queued {
	all := contents(from)
	for _, e := range events {
		switch e.Op {
		case trace.FIFOPush, trace.FIFOMark:
			for i := len(all) - 1; i >= 0 && e.Op == trace.FIFOPush && e.Replaces(); i-- {
				if all[i].Key == e.Key {
					all = slices.Delete(all, i, i+1)
					break
				}
			}
			all = append(all, queued{Delta: state.Delta{Type: e.Type(), Key: e.Key, Object: e.Val, Unknown: e.Unknown()}})
		case trace.FIFOReplace:
			for _, ref := range from.Recorder().Refs(&e) {
				all = append(all, queued{Delta: state.Delta{Type: trace.DeltaReplacedAll, Key: ref.Key, Object: ref.Object}})
			}
		}
	}
	return all
}

// deltasByKey returns the deltas of each key. A key that has none keeps those that the step has popped.
func (s *sheet) deltasByKey() map[trace.ID][]queued {
	byKey := map[trace.ID][]queued{}
	for _, d := range contents(s.state) {
		byKey[d.Key] = append(byKey[d.Key], d)
	}
	for _, d := range passing(s.step.Prev, s.happened()) {
		if own := byKey[d.Key]; own == nil || own[0].isDone {
			byKey[d.Key] = append(own, queued{Delta: d.Delta, isDone: true})
		}
	}
	return byKey
}

// addRows adds the keys that a step draws, in queue order. Deltas without a key share the row "".
func addRows(rows *keyList, step Step) {
	for _, d := range slices.Concat(passing(step.Prev, step.Events), contents(step.State)) {
		rows.add(step.State, d.Key)
	}
	for _, in := range inputsOf(step) {
		for _, ref := range in.objects {
			rows.add(step.State, ref.Key)
		}
	}
	for _, s := range []*state.State{step.Prev, step.State} {
		for _, item := range s.Store.Items {
			rows.add(s, item.Key)
		}
	}
}

// addNews adds a few of the keys that matter most if a step's rows do not fit: the deleted ones, and then the
// others that it touches.
func addNews(rows *keyList, step Step) {
	for _, e := range step.Events {
		isDeletion := e.Op == trace.StoreDel || e.Op == trace.FIFOPush && e.Unknown()
		if isDeletion && len(rows.texts) < rows.most/2 {
			rows.add(step.State, e.Key)
		}
	}
	for _, e := range step.Events {
		if e.Op.Group() == trace.GroupFIFO && e.Key != 0 {
			rows.add(step.State, e.Key)
		}
	}
	if call := step.State.Structure.Call; len(call.Args) > 0 {
		rows.add(step.State, call.Args[0].Key)
	}
}

// inQueueOrder returns rows in which the queued keys have changed places so that they are in queue order.
func inQueueOrder(rows []string, s *state.State) []string {
	order := keyList{most: len(rows)}
	for _, d := range contents(s) {
		if slices.Contains(rows, s.Text(d.Key)) {
			order.add(s, d.Key)
		}
	}
	sorted, next := slices.Clone(rows), 0
	for i, key := range rows {
		if slices.Contains(order.texts, key) {
			sorted[i] = order.texts[next]
			next++
		}
	}
	return sorted
}

package walk

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/core/trace"
)

// maxListed limits the names in one value of a note.
const maxListed = 4

// listed returns the first names, as "[a b]".
func listed(names []string) string {
	var words []string
	for _, name := range names[:min(len(names), maxListed)] {
		words = append(words, visible(name))
	}
	if len(names) > maxListed {
		words = append(words, "…")
	}
	return "[" + strings.Join(words, " ") + "]"
}

// visible returns a value, or two quotes if it is empty.
func visible(value string) string { return cmp.Or(value, `""`) }

func decimal(n int64) string { return strconv.FormatInt(n, 10) }

// rest returns the events of the current action that are not applied yet. It returns none if the walk is cut.
func (w *walker) rest() []trace.Event {
	end := w.next
	for !w.IsCut && end < len(w.events) && !endsAction(w.events[end].Op) {
		end++
	}
	return w.events[w.next:end]
}

func endsAction(op trace.Op) bool { return op == trace.Step || op == trace.DirectReturn }

// ahead returns the action's next event with an op, or the zero Event.
func (w *walker) ahead(op trace.Op) trace.Event {
	for _, e := range w.rest() {
		if e.Op == op {
			return e
		}
	}
	return trace.Event{}
}

// comes reports whether the action has another event with an op.
func (w *walker) comes(op trace.Op) bool { return w.ahead(op).Op == op }

// cause makes the latest line bring about the action's next event with an op, and the events before that one.
func (w *walker) cause(op trace.Op) { w.causeUpTo(w.ahead(op).Seq) }

// causeUpTo makes the latest line bring about the events up to seq that are not applied yet.
func (w *walker) causeUpTo(seq uint64) {
	if w.IsCut || seq <= w.s.Seq {
		return
	}
	last := len(w.Stops) - 1
	stop := w.Stops[last]
	w.Stops = w.Stops[:last]
	w.waiting = slices.DeleteFunc(w.waiting, func(i int) bool { return i == last })
	stop.Moment = Moment{}
	w.add(stop, int(seq-w.s.Seq), false)
}

// whole adds a call that runs one path and returns.
func (w *walker) whole(name string, key trace.ID, path string, pairs ...string) {
	w.enter(name, key)
	w.run(path, pairs...)
	w.leave()
}

// returns runs the last lines of the innermost call.
func (w *walker) returns(path string, pairs ...string) {
	w.run(path, pairs...)
	w.leave()
}

// either runs one of two paths, and returns holds.
func (w *walker) either(holds bool, then, otherwise string) bool {
	if holds {
		w.run(then)
	} else {
		w.run(otherwise)
	}
	return holds
}

// suspend ends the stretch of the innermost call, which has not returned.
func (w *walker) suspend() {
	w.call().Open = true
	w.leave()
}

// stretch starts to show a call that has run other lines before.
func (w *walker) stretch(name string, key trace.ID) { w.enter(name, key).Resumed = true }

// reopen continues a function's latest call at its next line. It reports whether the step has suspended one.
func (w *walker) reopen(name string) bool {
	for i, call := range slices.Backward(w.Calls) {
		if call.Func.Name != name {
			continue
		}
		if call.Open {
			w.frames = append(w.frames, frame{call: i})
			w.call().Open = false
		}
		return call.Open
	}
	return false
}

// proceed continues a call at its next line, whether it began in this step or before.
func (w *walker) proceed(name string) {
	if !w.reopen(name) {
		w.stretch(name, 0)
	}
}

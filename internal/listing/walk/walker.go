package walk

import (
	"slices"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/listing/upstream"
)

// walker builds a Walk while it applies the events.
type walker struct {
	Walk
	s      *state.State // after the events before next
	events []trace.Event
	next   int
	frames []frame

	waiting []int // the stops since a token set out

	priorities bool      // the queue is controller-runtime's
	mayBePlain bool      // client-go's queue may lack the delaying queue around it
	backoffs   []Backoff // the settings that the rate limiter can have
	loop       *loop     // nil unless controller-runtime runs the workers
}

// frame is a call that has not returned.
type frame struct {
	call   int
	values []string
}

// peek returns the event that follows i more events, or the zero Event.
func (w *walker) peek(i int) trace.Event {
	if w.next+i >= len(w.events) {
		return trace.Event{}
	}
	return w.events[w.next+i]
}

// latest returns the last event before the next one for which is holds, or the zero Event. It also searches
// earlier steps, back to the start of the process.
func (w *walker) latest(is func(trace.Event) bool) trace.Event {
	rec := w.s.Recorder()
	for seq := min(w.s.Seq, rec.Len()); seq >= rec.Oldest(); seq-- {
		e := rec.Event(seq)
		if e.Op == trace.Restart {
			break
		}
		if is(e) {
			return e
		}
	}
	return trace.Event{}
}

// enter starts a call, and sets the value "key". The result is valid until the next call starts.
func (w *walker) enter(name string, key trace.ID) *Call {
	call := Call{Func: upstream.Named(name), Caller: -1, Key: w.s.Name(key)}
	if len(w.frames) > 0 {
		call.Caller = w.top().call
	}
	w.frames = append(w.frames, frame{len(w.Calls), []string{"key", call.Key}})
	w.Calls = append(w.Calls, call)
	return w.call()
}

// enterGoroutine starts a stretch of a function that loops on its own goroutine.
func (w *walker) enterGoroutine(name string, key trace.ID) {
	call := w.enter(name, key)
	call.Caller = -1
	call.Resumed, call.Open = true, true
}

// leave ends the innermost call.
func (w *walker) leave() { w.frames = w.frames[:len(w.frames)-1] }

func (w *walker) top() *frame { return &w.frames[len(w.frames)-1] }

// call returns the innermost call.
func (w *walker) call() *Call { return &w.Calls[w.top().call] }

// set gives names and values to the notes of the innermost call's later lines.
func (w *walker) set(pairs ...string) { w.top().values = append(w.top().values, pairs...) }

// run adds lines to the innermost call, after it sets pairs. These marks can follow a line's number:
//
//	245+ 245-  the condition held, or did not
//	249!       the line brings about the next event; repeat the mark for more events
//	276>       a token sets out, and waits on its track until the next !
//	245*       the line explains the outcome
//	296+/stray the variant of the note, which comes last; an older version reaches a line with the variant
//	           "older" through lines that the listed version lacks
func (w *walker) run(path string, pairs ...string) {
	w.set(pairs...)
	for _, word := range strings.Fields(path) {
		word, variant, _ := strings.Cut(word, "/")
		number := strings.TrimRight(word, "+-!>*")
		stop := Stop{Call: w.top().call, Path: path, Variant: variant, Values: slices.Clip(w.top().values)}
		stop.Line, _ = strconv.Atoi(number)
		stop.Branch = strings.Trim(word[len(number):], "!>*")
		stop.Decides = strings.Contains(word, "*")
		w.add(stop, strings.Count(word, "!"), strings.Contains(word, ">"))
	}
}

// add appends a stop that brings about a number of events.
func (w *walker) add(stop Stop, events int, departs bool) {
	for range events {
		if op := w.peek(0).Op; op.Weight() >= stop.Op.Weight() {
			stop.Op = op
		}
		w.skip()
	}
	if events > 0 {
		for _, i := range w.waiting {
			w.Stops[i].Moment.Toward = w.s.Seq
		}
		w.waiting = nil
	}
	if len(w.Stops) == MaxStops {
		w.cut()
		return
	}
	stop.Moment.Seq = w.s.Seq
	if len(w.waiting) > 0 {
		stop.Moment = w.Stops[len(w.Stops)-1].Moment
	}
	if departs {
		stop.Moment.Sets = setsAfter(w.call().Func.Name, stop.Line)
	}
	if departs || len(w.waiting) > 0 {
		w.waiting = append(w.waiting, len(w.Stops))
	}
	w.Stops = append(w.Stops, stop)
}

// cut ends the walk in the middle of its running calls.
func (w *walker) cut() {
	for _, f := range w.frames {
		w.Calls[f.call].Open = true
	}
	w.IsCut = true
}

// test runs a condition's line, and returns holds.
func (w *walker) test(line string, holds bool) bool {
	if holds {
		w.run(line + "+")
	} else {
		w.run(line + "-")
	}
	return holds
}

// skip applies the next event without a line. The diagram shows it at the next line.
func (w *walker) skip() {
	if w.next < len(w.events) {
		w.s.Apply(w.events[w.next])
		w.next++
	}
}

// applyAtLastStop applies the next event as if the latest line had the mark "!".
func (w *walker) applyAtLastStop() {
	last := &w.Stops[len(w.Stops)-1]
	op := w.peek(0).Op
	w.skip()
	if !w.IsCut {
		last.Op = op
		last.Moment.Seq = w.s.Seq
	}
}

package steps

import (
	"cmp"
	"slices"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/figure/program"
	"github.com/informerscope/informerscope/internal/recorder/instrument/hookruntime"
)

// call is one call of a structure's method.
type call struct {
	program.Record
	of       *structure
	effects  []program.Record // also those of its inner calls
	inner    []*call          // that client-go made for it, at any depth
	folded   []*call          // of a Pop: the process function's calls of knownObjects
	results  []program.Value
	returned bool
	panicked bool
	waited   bool
	woke     bool    // the recording says when it took the lock again
	heard    *action // the list or the watch event that a Reflector passes on with this call
}

// What an action is.
const (
	takesEffect = iota // a call
	blocks             // a call of Get or Pop
	drains             // ShutDownWithDrain returns
	background         // events outside any call
	feeds              // the program changes a FakeControllerSource
	passedOn           // a Reflector's events, which are shown with the call that follows them
)

// action is something that happened at one moment. Most actions become a step.
type action struct {
	kind      int
	position  int // of the record at which it took effect
	at        int64
	goroutine int64
	call      *call
	events    []trace.Event
	handler   *handlerRun    // that the events start
	change    program.Record // of a FakeControllerSource
}

// reader groups the records of a process into actions.
type reader struct {
	*run
	actions []*action
	open    map[int64][]openCall  // by goroutine, the outermost first
	handler map[int64]*handlerRun // by goroutine: the latest
	watched map[int64]*action     // by goroutine: a watch event has arrived, and its delta follows
	delayed map[uint64]*action    // the call that waits for waitingLoop, by its Enqueue event
	timers  map[int64]*action     // by goroutine: a delay has ended, and its Add follows
	heard   map[int64]*action     // by goroutine: a Reflector has a list or an event, and its write follows
	seq     uint64
}

// openCall is a call in progress. An inner call has the action of the call that it serves.
type openCall struct {
	call   *call
	action *action
}

func (r *run) readActions() []*action {
	x := &reader{run: r, open: map[int64][]openCall{}, handler: map[int64]*handlerRun{}, watched: map[int64]*action{}, delayed: map[uint64]*action{}, timers: map[int64]*action{}}
	x.heard = map[int64]*action{}
	for i, record := range r.Records {
		x.read(record, action{position: i, at: record.At, goroutine: record.Goroutine})
	}
	slices.SortStableFunc(x.actions, func(a, b *action) int { return cmp.Compare(a.position, b.position) })
	return x.actions
}

// read takes a record. now is an action at its moment.
func (x *reader) read(record program.Record, now action) {
	stack := x.open[record.Goroutine]
	var top openCall
	if len(stack) > 0 {
		top = stack[len(stack)-1]
	}
	switch {
	case record.Op == hookruntime.RecordStructure:
		x.define(record)
	case record.Op == hookruntime.RecordHandler:
		x.handler[record.Goroutine] = &handlerRun{functions: []program.Record{record}}
	case record.Op == hookruntime.RecordPassed && x.handler[record.Goroutine] != nil:
		run := x.handler[record.Goroutine]
		run.functions = append(run.functions, record)
	case record.Op == hookruntime.RecordSource:
		now.change = record
		x.append(feeds, nil, now)
	case record.Op == hookruntime.RecordEvents:
		x.events(uint64(record.ID), top, now)
	case record.Op == hookruntime.RecordCall && x.structures[record.ID] != nil:
		x.open[record.Goroutine] = append(stack, x.begin(&call{Record: record, of: x.structures[record.ID]}, top, now))
	case top.call == nil:
	case record.Op == hookruntime.RecordEffect:
		x.effect(record, top, now)
	case record.Op == hookruntime.RecordReturn:
		x.open[record.Goroutine] = stack[:len(stack)-1]
		x.end(record, top, now)
	}
}

func (x *reader) append(kind int, c *call, now action) *action {
	now.kind, now.call = kind, c
	x.actions = append(x.actions, &now)
	return &now
}

func (x *reader) begin(c *call, outer openCall, now action) openCall {
	c.of.isCalled = true
	if outer.call == nil {
		x.noteWrite(c)
	} else {
		main := outer.action.call
		// A limiter of the user's own can call one of client-go's.
		servesLimiter := c.of.Name == hookruntime.LimiterStructure && !main.pops()
		if isInner := c.Site == nil && c.Caller == ""; isInner || servesLimiter {
			main.inner = append(main.inner, c)
			if outer.call != main && slices.Contains(main.folded, outer.call) {
				outer.call.inner = append(outer.call.inner, c)
			}
			return openCall{c, outer.action}
		}
		if main.pops() {
			main.of.noteProcessCall(c)
		}
		if main.pops() && c.of == main.of.known {
			main.folded = append(main.folded, c)
			return openCall{c, outer.action}
		}
	}
	return openCall{c, x.append(takesEffect, c, now)}
}

func (a *action) moveTo(now action) { a.position, a.at = now.position, now.at }

func (x *reader) effect(record program.Record, top openCall, now action) {
	main := top.action.call
	switch {
	case record.Name == "blocked":
		if !main.waited {
			x.append(blocks, main, now)
		}
		main.waited = true
	case record.Name == "locked":
		if top.call.of == main.of && !main.hasPopped() {
			top.action.moveTo(now)
			main.woke = main.waited
		}
	default:
		// A Pop takes effect before its process function runs, and a lister reads before it filters.
		hasTakenEffect := record.Name == "listed" || record.Name == "changed" || main.hasPopped()
		if !hasTakenEffect {
			top.action.moveTo(now)
		}
		main.effects = append(main.effects, record)
	}
}

func (x *reader) end(record program.Record, top openCall, now action) {
	c := top.call
	c.results, c.returned, c.panicked = record.Values, true, record.Name == "panic"
	if top.action.call != c {
		return
	}
	isWokenByShutdown := c.waited && len(c.effects)+len(top.action.events) == 0
	if isWokenByShutdown && !c.woke {
		top.action.moveTo(now)
	}
	if c.Name == "ShutDownWithDrain" {
		x.append(drains, c, now)
	}
	if c.Name == "AddAfter" || c.Name == "AddRateLimited" {
		for _, e := range top.action.events {
			delete(x.delayed, e.Seq)
		}
	}
}

// events takes the trace's events up to last, which one goroutine recorded.
func (x *reader) events(last uint64, top openCall, now action) {
	last = min(last, x.Trace.Len())
	if last <= x.seq {
		return
	}
	events := slices.Collect(x.Trace.Range(x.seq+1, last))
	x.seq = last
	first := events[0]
	waiting := x.delayed[x.Trace.CauseOf(first.Seq)]
	a := x.timers[now.goroutine]
	delete(x.timers, now.goroutine)
	if first.Op == trace.FIFOPush {
		a = x.watched[now.goroutine]
	}
	delete(x.watched, now.goroutine)
	switch {
	case top.call != nil && x.Trace.ComponentOf(first.Part) == top.action.call.of.component():
		a = top.action
	case a != nil:
	case waiting != nil && first.Op != trace.HeapDue:
		a = waiting
	default:
		a = x.append(background, nil, now)
	}
	if a.kind == background && events[len(events)-1].Op == trace.ReflEvent {
		x.watched[now.goroutine] = a
	}
	if a.kind == background && (first.Op == trace.HeapDue || first.Op == trace.HeapNow) {
		x.timers[now.goroutine] = a
	}
	for _, e := range events {
		if e.Op == trace.Enqueue && a.call != nil {
			x.delayed[e.Seq] = a
		}
		if run := x.handler[now.goroutine]; run != nil && e.Op == trace.NoteTake {
			a.handler = run
		} else if run != nil && e.Op == trace.NoteDone {
			run.hasReturned = true
			delete(x.handler, now.goroutine)
		}
	}
	a.events = append(a.events, events...)
	a.moveTo(now)
	x.noteHeard(a)
}

func (c *call) pops() bool { return c.Name == "Pop" || c.Name == "PopBatch" }

func (c *call) hasPopped() bool { return c.pops() && len(c.effects) > 0 }

// argument returns the zero Value if the call has too few.
func (c *call) argument(i int) program.Value { return valueAt(c.Values, i) }

// result returns the zero Value if the call has too few, or has not returned.
func (c *call) result(i int) program.Value { return valueAt(c.results, i) }

func valueAt(values []program.Value, i int) program.Value {
	if i < len(values) {
		return values[i]
	}
	return program.Value{}
}

// failed reports whether the call returned an error.
func (c *call) failed() bool {
	return slices.ContainsFunc(c.results, func(v program.Value) bool { return v.Error })
}

// effectsNamed returns the call's effects that have one of some names.
func (c *call) effectsNamed(names ...string) []program.Record {
	return slices.DeleteFunc(slices.Clone(c.effects), func(e program.Record) bool { return !slices.Contains(names, e.Name) })
}

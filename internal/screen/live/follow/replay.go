// Package follow replays one change of the Live view, part by part: from the watch through the FIFO, the Indexer,
// the handler and the queue to a worker.
//
// The steps are states of the view's own timeline. A Replay keeps them, so it outlasts that timeline.
package follow

import (
	"slices"
	"strings"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/screen/live/history"
	"github.com/informerscope/informerscope/internal/story/timeline"
)

// Stage is the place that a step is about.
type Stage string

// The stages, in order. Later and Requeue occur only for some changes, and Index once for each index.
const (
	Watch   Stage = "watch"
	FIFO    Stage = "fifo"
	Store   Stage = "store"
	Index   Stage = "index"
	Handler Stage = "handler"
	Queue   Stage = "queue"
	Later   Stage = "later"   // a later change of the object is merged with this one
	Requeue Stage = "requeue" // the worker that held the key calls Done
	Worker  Stage = "worker"
	Done    Stage = "done"
)

// maxStepEvents is the longest stretch of the trace that one step shows. After a longer wait, a step starts from a
// state of its own.
const maxStepEvents = 64

// Step is one stop of a replay.
type Step struct {
	Stage       Stage
	State, Prev *state.State // Prev can be nil in the first step
	Events      []trace.Event
	Subject     string // what the diagram emphasises, as a scenario names it

	key     trace.ID        // that it is about, in the recorder of State
	event   trace.Event     // that the caption describes
	index   string          // the name of the index
	other   *history.Change // that the change was merged with, if it is known
	backoff int64           // after a failed reconcile, ns
	actions actions
}

// Replay is the way of one change. It gains steps until a worker has finished with the change.
type Replay struct {
	Change *history.Change
	Steps  []Step

	queueLine *timeline.Timeline // that has the workqueue
	log       *history.Log

	// These belong to the change's informer at first, and to the workqueue after the handler.
	line   *timeline.Timeline
	rec    *trace.Recorder
	key    trace.ID
	cursor uint64 // the last event that was read
	taken  uint64 // the Get that handed the key out; 0 until then
	ending uint64 // the first event of the reconcile's end
	delay  int64  // the backoff after that reconcile, ns
	ended  bool

	diagrams diagrams
}

// Start returns the replay of a change, or nil if the timeline no longer has the change. line is the timeline of
// the change's informer, and queueLine that of the workqueue. They differ for a child in a chain.
func Start(line, queueLine *timeline.Timeline, log *history.Log, c *history.Change) *Replay {
	rec := line.Head().Recorder()
	if c.Pushed <= line.Step(line.First()).End || c.Pushed < rec.Oldest() {
		return nil
	}
	pushed := rec.Event(c.Pushed)
	r := &Replay{Change: c, line: line, queueLine: queueLine, log: log, rec: rec, key: pushed.Key, cursor: c.Pushed}
	r.Steps = []Step{r.watchStep()}
	r.add(Step{Stage: FIFO, Subject: "fifo " + c.Key, event: pushed}, c.Pushed, c.Pushed)
	r.Extend()
	return r
}

// watchStep returns the first step. It starts before the watch event if the timeline still has that event.
func (r *Replay) watchStep() Step {
	const reflectorEvents = 2 // the watch event and the new resourceVersion
	last := r.Change.Pushed - 1
	step := Step{Stage: Watch, State: r.line.Seek(last), Subject: "reflector", key: r.key}
	oldest := max(r.line.Step(r.line.First()).End+1, r.rec.Oldest())
	for seq := last; seq >= oldest && seq+reflectorEvents > last; seq-- {
		if e := r.rec.Event(seq); e.Op == trace.ReflEvent && e.Key == r.key {
			step.Prev, step.event = r.line.Seek(seq-1), e
			step.Events = slices.Collect(r.rec.Range(seq, last))
			break
		}
	}
	step.actions = r.actionsOf(step)
	return step
}

// Ended reports whether the replay has all its steps.
func (r *Replay) Ended() bool { return r.ended }

// IsOfChild reports whether the change belongs to another informer than the workqueue's. No state then has both, so
// each step needs its Plan.
func (r *Replay) IsOfChild() bool { return r.Change.Informer.Index > 0 }

// States returns the states that the timeline of a recorder must keep readable.
func (r *Replay) States(rec *trace.Recorder) (states []*state.State) {
	for _, step := range r.Steps {
		if step.State.Recorder() == rec {
			states = append(states, step.actions.before, step.Prev, step.State)
		}
	}
	return slices.Compact(states)
}

func (r *Replay) last() *Step { return &r.Steps[len(r.Steps)-1] }

func (r *Replay) has(stage Stage) bool {
	return slices.ContainsFunc(r.Steps, func(s Step) bool { return s.Stage == stage })
}

// add appends a step that shows the events from first to last.
func (r *Replay) add(step Step, first, last uint64) {
	step.Prev, step.key = r.last().State, r.key
	if step.Prev.Recorder() != r.rec || last-step.Prev.Seq > maxStepEvents {
		step.Prev = r.line.Seek(first - 1)
	}
	step.State = step.Prev
	if last > step.Prev.Seq {
		step.State = r.line.Seek(last)
	}
	step.Events = slices.Collect(r.rec.Range(step.Prev.Seq+1, last))
	step.actions = r.actionsOf(step)
	r.Steps = append(r.Steps, step)
	r.diagrams = diagrams{}
}

// Extend adds the steps that have happened since the last call. Call it after the log's Scan, and before the
// timeline forgets events.
func (r *Replay) Extend() {
	if r.cursor < r.line.Step(r.line.First()).End { // a relist has overwritten the events
		r.ended = true
	}
	c := r.Change
	hasNoKey := c.HasNoKey()
	if r.ended || c.Added == 0 && !hasNoKey {
		return
	}
	if !r.has(Queue) {
		r.addInformerSteps()
		if r.ended = hasNoKey || !r.addQueueStep(); r.ended {
			return
		}
	}
	for e := range r.rec.Range(r.cursor+1, r.rec.Len()) {
		if e.Key == r.key && !r.ended {
			r.read(e)
		}
	}
	r.cursor = r.rec.Len()
}

// before returns the last event before seq that matches. The search ends at the change's arrival.
func (r *Replay) before(seq uint64, matches func(trace.Event) bool) (trace.Event, bool) {
	for seq--; seq > r.Change.Pushed; seq-- {
		if e := r.rec.Event(seq); e.Key == r.key && matches(e) {
			return e, true
		}
	}
	return trace.Event{}, false
}

// addInformerSteps adds the steps from the store to the handler.
func (r *Replay) addInformerSteps() {
	c := r.Change
	stored, found := r.before(c.Notified, func(e trace.Event) bool {
		if c.Type == trace.WatchDeleted {
			return e.Op == trace.StoreDel
		}
		return e.Op == trace.StorePut && e.Val == c.Object
	})
	if found {
		r.add(Step{Stage: Store, Subject: "store " + c.Key, event: stored}, stored.Seq, stored.Seq)
		r.addIndexSteps(stored.Seq)
	}
	r.add(Step{Stage: Handler, Subject: "handler " + history.Handler, event: r.rec.Event(c.Notified)}, c.Handled, c.Handled)
}

// addQueueStep adds the handler's Add, and reports whether the timeline still has it.
func (r *Replay) addQueueStep() bool {
	c := r.Change
	r.line, r.rec = r.queueLine, r.queueLine.Head().Recorder()
	if c.Added <= r.line.Step(r.line.First()).End {
		return false
	}
	step := Step{Stage: Queue, Subject: "key " + c.Top, event: r.rec.Event(c.Added)}
	r.key, r.cursor = step.event.Key, c.Added
	for _, other := range r.log.MergedWith(c) {
		if other.Number < c.Number {
			step.other = other
		}
	}
	r.add(step, c.Added, c.Added)
	return true
}

// addIndexSteps adds a step for each index, whether or not it has changed. Their events follow that of the store.
func (r *Replay) addIndexSteps(stored uint64) {
	var updates []trace.Event
	for e := range r.rec.Range(stored+1, r.Change.Notified) {
		if e.Op.Group() != trace.GroupIndex || e.Key != r.key {
			break
		}
		updates = append(updates, e)
	}
	for _, index := range r.last().State.Indexers {
		last := r.last().State.Seq
		for _, e := range updates {
			if strings.HasPrefix(r.rec.Text(e.Val), index.Name+"=") {
				last = max(last, e.Seq)
			}
		}
		r.add(Step{Stage: Index, index: index.Name}, r.last().State.Seq+1, last)
		step := r.last()
		step.Subject = "index"
		if values := slices.Concat(r.values(step.State, index.Name), r.values(step.Prev, index.Name)); len(values) > 0 {
			step.Subject = "index " + index.Name + "=" + values[0]
		}
	}
}

// values returns the values under which an index lists the key.
func (r *Replay) values(s *state.State, index string) (values []string) {
	for _, entry := range s.Index {
		if value, ok := strings.CutPrefix(entry.Name, index+"="); ok && slices.Contains(entry.Keys, r.Steps[0].key) {
			values = append(values, value)
		}
	}
	slices.Sort(values)
	return values
}

// read takes an event about the key that follows the handler's Add.
func (r *Replay) read(e trace.Event) {
	if r.taken == 0 {
		r.readWhileWaiting(e)
		return
	}
	switch e.Op {
	case trace.WorkerRead:
		r.add(Step{Stage: Worker, Subject: "worker " + r.rec.ActorName(e.Actor), event: e}, r.taken, e.Seq)
	case trace.LimitWhen:
		r.ending, r.delay = e.Seq, e.A
	case trace.QueueDone:
		first := e.Seq
		if r.ending != 0 {
			first = r.ending
		}
		r.add(Step{Stage: Done, Subject: "key " + r.Change.Top, event: e, backoff: r.delay}, first, e.Seq)
		r.ended = true
	}
}

func (r *Replay) readWhileWaiting(e trace.Event) {
	switch e.Op {
	case trace.QueueAdd:
		if r.has(Later) {
			return
		}
		others := r.log.MergedWith(r.Change)
		if at := slices.IndexFunc(others, func(other *history.Change) bool { return other.Added == e.Seq }); at >= 0 {
			r.add(Step{Stage: Later, Subject: "key " + r.Change.Top, event: e, other: others[at]}, e.Seq, e.Seq)
		}
	case trace.QueueDone:
		r.add(Step{Stage: Requeue, Subject: "key " + r.Change.Top, event: e}, e.Seq, e.Seq)
	case trace.QueueGet:
		r.taken = e.Seq
	}
}

// eventsBetween returns the events that a step shows, or nil if no step leads from one state to the other.
func (r *Replay) eventsBetween(prev, next *state.State) []trace.Event {
	for _, step := range r.Steps {
		if step.Prev == prev && step.State == next {
			return step.Events
		}
	}
	return nil
}

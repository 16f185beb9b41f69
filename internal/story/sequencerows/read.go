package sequencerows

import (
	"cmp"
	"slices"
	"strconv"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagram/sequence"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/internal/text/listsort"
)

// reader makes the rows of a story, one event at a time.
type reader struct {
	*Story
	rec        *trace.Recorder
	isLoop     bool // the trace has components
	e          trace.Event
	step       int
	action     uint64 // the latest Step event
	transition uint64 // the first event of the latest atomic change

	isWorker  map[uint16]bool
	openSpans map[spanKey]int // indexes into spans

	queueState
	apiState
	informers map[trace.ComponentID]*informer
	started   []*informer // in order
	handlerState
}

type spanKey struct {
	party
	state sequence.State
	key   trace.ID
}

// MaxRead limits the rows of a story, and so its memory. The events after them are only counted.
const MaxRead = 50_000

// Read returns the story of a run.
func Read(run Run) *Story {
	rec := run.Trace
	r := &reader{Story: &Story{Run: run, arranged: map[Choice]*arrangement{}}, rec: rec, isLoop: len(rec.Components()) > 1}
	r.isWorker, r.openSpans, r.informers = map[uint16]bool{}, map[spanKey]int{}, map[trace.ComponentID]*informer{}
	r.awaiting, r.failures, r.holds = map[object]int{}, map[object]int64{}, map[uint16]object{}
	r.stored, r.requests = map[object]version{}, map[uint64]int{}
	r.pending, r.running, r.handling = map[uint16][]trace.Event{}, map[uint16]int{}, map[uint16]uint16{}
	r.listeners = map[string]uint16{}
	for i, part := range rec.Parts() {
		if part.Kind == "listener" {
			r.listeners[part.Name] = uint16(i)
		}
	}
	seq, end := max(1, rec.Oldest()), run.Steps[len(run.Steps)-1].End
	for e := range rec.Range(seq, end) {
		if e.Op == trace.QueueGet || e.Op == trace.QueueBlocked || e.Op == trace.QueueOver {
			r.isWorker[e.Actor] = true
		}
	}
	r.rows = make([]row, 0, min((end+1-seq)/3, MaxRead))
	for r.step = run.First; seq <= end && len(r.rows) < MaxRead; seq++ {
		for run.Steps[r.step-run.First].End < seq {
			r.step++
		}
		r.e = rec.Event(seq)
		r.read()
	}
	if seq <= end {
		r.giveUp(seq, end)
	} else {
		r.step = r.lastStep()
		r.addPending(end)
	}
	listsort.Stable(r.lost, func(a, b row) int { return cmp.Compare(a.sent, b.sent) })
	return r.Story
}

// giveUp adds a row for the events from first to last, which are not read.
func (r *reader) giveUp(first, last uint64) {
	r.e = trace.Event{Seq: first, At: r.rec.Event(first).At}
	rest := r.addBanner(say("unread", "n", number(int64(last-first+1))))
	rest.last, rest.lastStep, rest.until = last, r.lastStep(), r.Steps[len(r.Steps)-1].At
	for _, i := range r.openSpans { // their ends are unknown
		r.spans[i].to = first
	}
}

func (r *reader) read() {
	e := &r.e
	if e.Flag&trace.First != 0 {
		r.transition = e.Seq
	}
	if r.direct != 0 && e.Op != trace.DirectReturn { // the call's own row tells its effects
		r.directEffect()
		return
	}
	switch e.Op {
	case trace.Step:
		r.action = e.Seq
		clear(r.awaiting)
	case trace.Crash:
		r.addBanner(say("crash", "text", r.text())).isFault = true
	case trace.Restart:
		r.restart()
	case trace.Gap:
		r.addBanner(say("gap"))
	case trace.Annotation:
		r.annotation()
	default:
		// Each of these ignores the events of the others.
		r.queueEvent()
		r.workerEvent()
		r.apiEvent()
		r.watchEvent()
		r.cacheEvent()
		r.handlerEvent()
	}
}

func (r *reader) text() string { return r.rec.Text(r.e.Val) }

func (r *reader) component() trace.ComponentID { return r.rec.ComponentOf(r.e.Part) }

func (r *reader) subject() object { return object{r.component(), r.e.Key} }

func number(n int64) string { return strconv.FormatInt(n, 10) }

func duration(ns int64) string { return text.WithTimes(text.Time(ns)) }

// add adds a row for the current event. The result is valid until the next row is added.
func (r *reader) add(kind sequence.Kind, from, to party, label []phrase) *row {
	e := &r.e
	next := row{kind: kind, from: from, to: to, label: label, first: e.Seq, last: e.Seq, at: e.At, until: e.At, step: r.step, lastStep: r.step}
	next.object, next.scope, next.count = r.subject(), r.holds[e.Actor].key, 1
	if e.Flag&trace.Restated != 0 { // a snapshot restates what happened before the trace
		return &next
	}
	r.rows = append(r.rows, next)
	return r.lastRow()
}

func (r *reader) addNote(at party, label []phrase) *row { return r.add(sequence.Note, at, at, label) }

// addBanner adds a row that concerns all lanes and all keys.
func (r *reader) addBanner(label []phrase) *row {
	banner := r.add(sequence.Fold, party{}, party{}, label)
	banner.object, banner.scope = object{}, 0
	return banner
}

// lastRow returns nil if there is no row.
func (r *reader) lastRow() *row {
	if len(r.rows) == 0 {
		return nil
	}
	return &r.rows[len(r.rows)-1]
}

// leastWait is the shortest time that is written as a wait, ns. A recorded program needs some time for every call.
const leastWait = 1_000_000

// extends makes the current event an effect of a row, if nothing has happened since. index counts from 1, and 0 is
// no row. It returns the row, or nil.
func (r *reader) extends(index int) *row {
	if index == 0 || index != len(r.rows) {
		return nil
	}
	last := r.lastRow()
	if last.step != r.step || r.e.At-last.at >= leastWait {
		return nil
	}
	last.last = r.e.Seq
	return last
}

// respond adds the response to a request, in the request's own row if nothing has happened since.
func (r *reader) respond(request int, from, to party, words []phrase) *row {
	if same := r.extends(request); same != nil {
		same.reply = words
		return same
	}
	return r.add(sequence.Response, from, to, words)
}

// begin starts a span, unless it is open.
func (r *reader) begin(who party, state sequence.State, about object) {
	key := spanKey{who, state, about.key}
	if _, isOpen := r.openSpans[key]; !isOpen {
		r.openSpans[key] = len(r.spans)
		r.spans = append(r.spans, span{who: who, object: about, state: state, from: r.e.Seq, to: open, since: r.e.At})
	}
}

// end ends a span, and returns it. It returns nil if the span is not open.
func (r *reader) end(who party, state sequence.State, about trace.ID) *span {
	key := spanKey{who, state, about}
	i, isOpen := r.openSpans[key]
	if !isOpen {
		return nil
	}
	delete(r.openSpans, key)
	r.spans[i].to = r.e.Seq
	return &r.spans[i]
}

// actor returns the party that caused the current event.
func (r *reader) actor() party {
	e := &r.e
	name := r.rec.ActorName(e.Actor)
	if listener, isHandler := r.handling[e.Actor]; isHandler {
		return r.handler(listener)
	}
	// A Go program's handler is known only by its name.
	if listener, isHandler := r.listeners[name]; isHandler && !r.isLoop {
		return r.handler(listener)
	}
	// A scenario's worker can read before its first Get.
	actsAsWorker := e.Actor != 0 && e.Op.Group() == trace.GroupWorker
	if !r.isWorker[e.Actor] && !actsAsWorker {
		return party{role: sequence.Client, name: name}
	}
	// The workers of each controller in a recording are numbered from 1.
	of := r.holds[e.Actor].of
	if scope := r.rec.CauseOf(e.Seq); scope >= max(1, r.rec.Oldest()) && r.rec.Event(scope).Op == trace.QueueGet {
		of = r.rec.ComponentOf(r.rec.Event(scope).Part)
	}
	if r.rec.Components()[r.component()].Kind == trace.ControllerComponent {
		of = r.component()
	}
	return party{role: sequence.Worker, name: name, of: r.rec.Components()[of].Name}
}

// kind returns the kind of a component's objects, or "" for a single pipeline.
func (s *Story) kind(id trace.ComponentID) string {
	all := s.Trace.Components()
	c := &all[id]
	// A recording knows a resource's kind only from its informer.
	for i := 0; c.ObjectKind == "" && c.Resource != "" && i < len(all); i++ {
		if all[i].Resource == c.Resource && all[i].ObjectKind != "" {
			return all[i].ObjectKind
		}
	}
	return cmp.Or(c.ObjectKind, c.Resource, c.Name)
}

// restart ends everything that a component had in memory. In a single pipeline, that is the whole program.
func (r *reader) restart() {
	// A manager's components end one after the other.
	if last := r.lastRow(); last != nil && last.isRestart && last.first > r.action {
		last.last = r.e.Seq
	} else {
		r.addBanner(say("restart")).isRestart = true
	}
	gone := r.component()
	if f := r.informers[gone]; f != nil {
		r.lose(f, func(flight) bool { return true })
		delete(r.informers, gone)
		r.started = slices.DeleteFunc(r.started, func(other *informer) bool { return other == f })
	}
	for key, i := range r.openSpans {
		if r.spans[i].of == gone {
			r.end(key.party, key.state, key.key)
		}
	}
	for actor, held := range r.holds {
		if held.of == gone {
			delete(r.holds, actor)
		}
	}
	r.held = slices.DeleteFunc(r.held, func(h spanKey) bool { _, isOpen := r.openSpans[h]; return !isOpen })
	clear(r.handling)
	clear(r.failures)
}

// annotation reads the remarks of the control loop's simulator.
func (r *reader) annotation() {
	e := &r.e
	switch remark := r.text(); remark {
	case "sleep", "throttled":
		r.addNote(r.actor(), say(remark, "t", duration(e.A)))
	case "loop":
		r.addNote(r.queue(), say("loop", "n", number(e.A))).isFault = true
	case "terminate":
		r.addNote(r.queue(), say("terminate"))
	case "cache sync timeout":
		r.addNote(r.queue(), say("sync.timeout")).isFault = true
	case "APIReader.Get", "APIReader.List":
		r.liveRead(remark == "APIReader.List")
	case "pending":
		r.selected()
	}
}

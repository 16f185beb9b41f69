package tell

import (
	"slices"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagram/loop"
	"github.com/informerscope/informerscope/internal/diagram/pipeline"
)

// A short scenario is a figure in a post, whose reader may read only one sentence. Its captions start with the
// step's outcome, and sum up the informer's routine work.

// isFigure reports whether the moment is a whole step of a short scenario or of a recorded program.
func (m Moment) isFigure() bool {
	isWholeStep := !m.Left && m.Part == 0 && m.Only == nil
	isShort := m.Run != nil && m.Run.Lesson.IsShort()
	return (isShort || m.Figure) && isWholeStep
}

// outcomeCaption returns a caption whose first sentence is bold.
func (t Teller) outcomeCaption(m Moment) string {
	if line := m.Line.Source(); line.IsLoop() {
		return t.boldFirst(loop.Caption(line.Loop(m.Step, 0), t.Lang))
	}
	events := m.Line.Events(m.Step)
	work := routineOf(m, events)
	if found := t.found(m, events); found != "" {
		return t.joined(append([]string{found}, t.cacheSentences(work)...))
	}
	if direct := t.directCaption(m); direct != "" {
		return t.boldFirst(direct)
	}
	var others []trace.Op
	for _, e := range events {
		isTold := e.Op.Weight() >= leastTold && !m.vain(e) && !work.covers(m.State, e)
		if isTold && !slices.Contains(others, e.Op) {
			others = append(others, e.Op)
		}
	}
	summary := t.routineSentences(m, work)
	switch {
	case others != nil:
		m.Only = others
		return t.mainEventFirst(m, summary)
	case summary != nil:
		summary[0] = "**" + summary[0] + "**"
	}
	return t.joined(summary)
}

// mainEventFirst describes the most important event, the later ones, a summary, and then the earlier events.
func (t Teller) mainEventFirst(m Moment, summary []string) string {
	all, best := t.telling(m)
	var said []string
	for i, e := range all {
		fact := t.Say("play.fact", "fact", t.fact(m, e.Event))
		switch {
		case i == best && (summary != nil || m.outlived(e.Event)):
			said = append(said, "**"+fact+"**")
		case i == best:
			said = append(said, t.op(m, e.Event))
		case i > best || !implied(all, i):
			said = append(said, fact)
		}
		if e.alike > 0 {
			said = append(said, t.Say("play.alike", "n", strconv.Itoa(e.alike)))
		}
	}
	return t.boldFirst(t.joined(append(said, summary...))) // after "Before that", the summary would read as earlier
}

func (t Teller) joined(sentences []string) string {
	return strings.Join(sentences, t.Say("play.between"))
}

// boldFirst moves the sentences before a caption's bold one to its end.
func (t Teller) boldFirst(caption string) string {
	at := strings.Index(caption, "**")
	if at <= 0 {
		return caption
	}
	return t.joined([]string{caption[at:], t.Say("outcome.earlier", "facts", strings.TrimSpace(caption[:at]))})
}

// found describes the result of a step that ends with ByIndex, and returns "" for any other step.
func (t Teller) found(m Moment, events []trace.Event) string {
	s := m.State
	var keys []string
	for _, e := range slices.Backward(events) {
		switch {
		case e.Op == trace.IndexResult:
			for _, ref := range s.Recorder().Refs(&e) {
				keys = append(keys, m.Label(ref.Key))
			}
		case e.Op == trace.IndexLookup && e.Case() == "" && keys != nil:
			return t.Say("outcome.found", "keys", t.codeNames(keys), "entry", inCode(Name(s.Text(e.Val))),
				"n", strconv.FormatInt(e.Examined(), 10), "all", strconv.Itoa(len(s.Store.Items)))
		case e.Op != trace.DirectReturn && e.Op.Weight() >= leastTold:
			return ""
		}
	}
	return ""
}

// routine is the work of a step that a caption sums up.
type routine struct {
	written           map[trace.ID]bool
	stored, removed   []string // by the last write of each key
	entries           []string // of indexes that gained a key
	registered, due   []string
	started, watching []string // kinds of a factory's informers
	calls             int      // of handlers
	synced, notified  bool
	resynced          []string // the keys that got a Sync delta
	resyncedAll       bool     // by one SyncAll delta
}

func routineOf(m Moment, events []trace.Event) routine {
	s := m.State
	r := routine{written: map[trace.ID]bool{}}
	isSync := func(e trace.Event) bool { return e.Op == trace.FIFOPush && e.Type() == trace.DeltaSync }
	hasSync := slices.ContainsFunc(events, isSync)
	for _, e := range slices.Backward(events) {
		switch e.Op {
		case trace.StorePut, trace.StoreDel:
			if isUnchanged := e.Op == trace.StorePut && e.RV() == e.Old(); isUnchanged && hasSync {
				continue // "now has" would suggest a change
			}
			if isLast := !r.written[e.Key]; isLast && e.Op == trace.StorePut {
				r.stored = append(r.stored, m.versioned(m.Label(e.Key), trace.Ref{Key: e.Key, Object: e.Val}))
			} else if isLast {
				r.removed = append(r.removed, m.Label(e.Key))
			}
			r.written[e.Key] = true
		case trace.IndexAdd:
			r.entries = append(r.entries, entryName(s.Text(e.Val)))
		case trace.HandlerAdd:
			r.registered = append(r.registered, Name(s.Recorder().Parts()[e.Part].Name))
		case trace.HeapDue:
			r.due = append(r.due, m.Label(e.Key))
		case trace.NoteTake:
			r.calls++
		case trace.NotePush:
			r.notified = true
		case trace.FIFOMark, trace.FIFOPush:
			r.resyncedAll = r.resyncedAll || e.Type() == trace.DeltaSyncAll
			if isSync(e) {
				r.resynced = append(r.resynced, m.Label(e.Key))
			}
		case trace.FIFOSynced:
			r.synced = true
		case trace.FactoryStart:
			if e.Case() != trace.CaseAgain {
				r.started = append(r.started, Name(s.Text(e.Val)))
			}
		case trace.ReflWatch:
			if isFirst := s.Refl.Watches == 1 && s.Refl.Lists > 0; isFirst && s.Factory != nil {
				r.watching = append(r.watching, Name(s.Kind()))
			}
		case trace.OtherKind:
			if e.Case() == trace.OtherWatch {
				r.watching = append(r.watching, Name(s.Text(e.Val)))
			}
		}
	}
	for _, names := range []*[]string{&r.stored, &r.removed, &r.entries, &r.registered, &r.due, &r.resynced, &r.started, &r.watching} {
		slices.Sort(*names)
		*names = slices.Compact(*names)
	}
	return r
}

// covers reports whether the summary makes a sentence about an event unnecessary.
func (r routine) covers(s *state.State, e trace.Event) bool {
	switch e.Op {
	case trace.StorePut, trace.StoreDel, trace.IndexAdd, trace.IndexDel, trace.HandlerAdd, trace.HeapDue,
		trace.NotePush, trace.NoteTake, trace.NoteSynced, trace.FIFOSynced:
		return true
	case trace.ServerPut, trace.ServerDel, trace.ReflEvent:
		return r.written[e.Key]
	case trace.FIFORefuse:
		return false
	case trace.FactoryStart:
		return e.Case() != trace.CaseAgain
	case trace.OtherKind:
		kind := Name(s.Text(e.Val))
		isFirstList := e.Case() == trace.OtherList && slices.Contains(r.started, kind)
		fillsCache := e.Case() == trace.OtherStore || e.Case() == trace.OtherWatch
		return isFirstList || fillsCache && slices.Contains(r.watching, kind)
	}
	hasArrived := len(r.written) > 0 || r.notified || r.synced
	return e.Op.Group() == trace.GroupFIFO && hasArrived && !hasDeltas(s)
}

// about returns a sentence about some names, or nothing if there are none.
func (t Teller) about(message string, names []string) []string {
	if len(names) == 0 {
		return nil
	}
	return []string{t.Say(message, "names", t.codeNames(names), "n", strconv.Itoa(len(names)))}
}

func (t Teller) cacheSentences(r routine) []string {
	return slices.Concat(t.about("outcome.stored", r.stored), t.about("outcome.removed", r.removed), t.about("outcome.indexed", r.entries))
}

// routineSentences sums up a step's routine work, the most important first.
func (t Teller) routineSentences(m Moment, r routine) (said []string) {
	s := m.State
	said = slices.Concat(t.about("outcome.started", r.started), t.about("outcome.watching", r.watching))
	if r.synced && r.watching == nil { // with a factory, "the informer" could be any of them
		said = append(said, t.Say("outcome.synced"))
	}
	if r.resyncedAll {
		said = append(said, t.Say("outcome.resync.all"))
	}
	said = append(said, t.about("outcome.resync", r.resynced)...)
	calls := s.Calls[max(0, len(s.Calls)-r.calls):]
	said = slices.Concat(said, t.about("outcome.registered", r.registered), t.cacheSentences(r), t.callSentences(m, calls, r.calls))
	var backlogs []string
	for _, l := range s.Listeners {
		if len(l.Pending) > 0 && (r.notified || r.calls > 0) {
			backlogs = append(backlogs, t.Say("outcome.backlog", "handler", inCode(Name(l.Name)), "n", strconv.Itoa(len(l.Pending))))
		}
	}
	if backlogs != nil {
		said = append(said, t.Say("outcome.pending", "backlogs", strings.Join(backlogs, t.Say("direct.comma"))))
	}
	return append(said, t.about("outcome.due", r.due)...)
}

// callSentences returns a sentence for each group of handlers that got the same calls, or only counts many calls.
func (t Teller) callSentences(m Moment, calls []state.Call, total int) (said []string) {
	if total > 2*mostNamed {
		return []string{t.Say("outcome.calls.many", "n", strconv.Itoa(total))}
	}
	var lists []string
	handlers := map[string][]string{} // by their list of calls
	for _, l := range m.State.Listeners {
		var own []string
		for _, c := range calls {
			if c.Handler == l.Name {
				own = append(own, pipeline.MethodName(c.Note)+"("+inCode(m.Label(c.Note.Key))+")")
			}
		}
		list := strings.Join(own, t.Say("direct.comma"))
		if own != nil && handlers[list] == nil {
			lists = append(lists, list)
		}
		if !slices.Contains(handlers[list], Name(l.Name)) { // a removed handler's name can be used again
			handlers[list] = append(handlers[list], Name(l.Name))
		}
	}
	for _, list := range lists {
		message := "outcome.calls"
		if len(handlers[list]) > 1 {
			message = "outcome.calls.each"
		}
		said = append(said, t.Say(message, "calls", list, "names", t.codeNames(handlers[list])))
	}
	return said
}

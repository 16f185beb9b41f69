package loop

import (
	"sort"
	"strings"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
	"github.com/informerscope/informerscope/internal/text"
)

// A caption must fit in two lines above the diagram.
const (
	maxSentences = 3
	maxCaptionEm = 72
)

// fact is an event that a caption can mention.
type fact struct {
	trace.Event
	message string // after "loop.step."
	text    string // replaces the message
	weight  int    // the heaviest facts are mentioned
	count   int    // similar events of the step

	shortest, longest int64 // of the delays, in ns
}

// statesCount reports whether the fact's own sentence has the number of its events.
func (f fact) statesCount() bool {
	return f.message == "reconciles" || f.message == "delayed.range" || f.message == "return.errors"
}

// Caption says what the current step did: the outcome of its reconciles, or else its first event and its most
// important ones. The sentences are in order, with the most important in bold.
// It returns "" if nothing is worth mentioning.
func Caption(m Moment, lang string) string {
	l, facts := language(lang), changesFirst(failuresFirst(m.facts()))
	if len(facts) == 0 {
		return ""
	}
	isBrief := len(facts) < maxSentences
	if summary := m.sumUp(l, facts); summary != nil {
		facts = summary
		isBrief = false
	}
	rest := facts[1:]
	sort.SliceStable(rest, func(i, j int) bool { return rest[i].weight > rest[j].weight })
	if len(rest) > 0 && rest[0].weight > facts[0].weight {
		facts[0], rest[0] = rest[0], facts[0]
	}
	for n := min(len(facts), maxSentences); ; n-- {
		caption := m.compose(l, append([]fact(nil), facts[:n]...), isBrief && n == len(facts))
		if n == 1 || draw.TextWidth(caption, 1, false, false) <= maxCaptionEm {
			return caption
		}
	}
}

// compose puts facts in order and makes the first one bold. If they are all that happened, nothing can
// have overtaken the last one's consequence, so it adds that too.
func (m *Moment) compose(l language, facts []fact, all bool) string {
	heaviest := facts[0]
	sort.SliceStable(facts, func(i, j int) bool { return facts[i].Seq < facts[j].Seq })
	var sentences []string
	for _, f := range facts {
		sentence, meaning, _ := strings.Cut(m.sentence(l, f), "|")
		if f.count > 1 && !f.statesCount() {
			sentence += l.count("step.similar", f.count-1)
		}
		if sentence += l.say("step.stop"); f.Seq == heaviest.Seq {
			sentence = "**" + sentence + "**"
		}
		if sentences = append(sentences, sentence); meaning != "" && all && f.Seq == facts[len(facts)-1].Seq && f.count == 1 {
			sentences = append(sentences, meaning)
		}
	}
	return strings.Join(sentences, text.In(string(l), "play.between"))
}

// similarity is what events have in common that a caption counts as one fact.
type similarity struct {
	message string
	call    string // of a write or a change on the API server: its verb and kind
}

func similarityOf(rec *trace.Recorder, e *trace.Event, message string) similarity {
	switch e.Op {
	case trace.WriteDone:
		sent := scopeOf(rec, e.Seq)
		return similarity{message, method(rec, &sent) + label(rec, rec.ComponentOf(e.Part))}
	case trace.ServerPut, trace.ServerDel:
		return similarity{message, label(rec, rec.ComponentOf(e.Part))}
	}
	return similarity{message: message}
}

// facts returns the first of each group of similar events in the step.
func (m *Moment) facts() (facts []fact) {
	rec, index := m.System.Recorder(), map[similarity]int{}
	for seq := max(m.From+1, rec.Oldest()); seq <= min(m.To, rec.Len()); seq++ {
		e := rec.Event(seq)
		message, weight := m.classify(&e)
		if message == "" || e.Flag&trace.Restated != 0 {
			continue
		}
		like := similarityOf(rec, &e, message)
		i, known := index[like]
		if !known {
			i, index[like] = len(facts), len(facts)
			facts = append(facts, fact{Event: e, message: message, weight: weight, shortest: e.A - e.At})
		}
		if !known || e.Op != trace.Restart {
			facts[i].count++
		}
		facts[i].shortest, facts[i].longest = min(facts[i].shortest, e.A-e.At), max(facts[i].longest, e.A-e.At)
	}
	if i, ok := index[similarity{message: "get"}]; ok && facts[i].count > 1 {
		facts[i].message, facts[i].weight = "reconciles", 88
	}
	if i, ok := index[similarity{message: "delayed"}]; ok && facts[i].longest > facts[i].shortest {
		facts[i].message, facts[i].weight = "delayed.range", 89
	}
	_, running := index[similarity{message: "synced"}]
	if i, ok := index[similarity{message: "stop.manager"}]; ok && running {
		facts[i].weight = 26
	}
	return facts
}

// classify returns the message and the weight of an event, or "" if captions never mention it.
func (m *Moment) classify(e *trace.Event) (message string, weight int) {
	rec := m.System.Recorder()
	switch e.Op {
	case trace.Restart:
		return "stop.manager", 85
	case trace.Gap:
		return "gap", 99
	case trace.Annotation:
		return classifyAnnotation(rec.Text(e.Val), e)
	case trace.ServerPut, trace.ServerDel:
		switch cause := scopeOf(rec, e.Seq); {
		case cause.Op == trace.WriteSend && (e.Op == trace.ServerPut || cause.Before == trace.VerbDelete):
			return "", 0 // the write says it
		case e.Op == trace.ServerDel:
			return "deleted", 72
		case rec.Meta(e.Val).Deleting:
			return "deleting", 71
		case e.B == 0:
			return "created", 55
		}
		return "updated", 55
	case trace.WriteSend:
		if m.effect(m.writeAt(e.Seq)) == analysis.InFlight {
			return "send", 60
		}
	case trace.WriteDone:
		switch m.effect(m.writeAt(rec.CauseOf(e.Seq))) {
		case analysis.Rejected, analysis.NoResponse:
			return "write.failed", 90
		case analysis.NoOp, analysis.DryRun:
			return "write.noop", 71
		case analysis.Changed:
			return "write", 70
		}
	case trace.CacheGet:
		if e.A == 0 {
			return "read.missing", 52
		}
		return "read", 45
	case trace.CacheList:
		if lookup, ok := lookupAfter(rec, e.Seq); ok && lookup.Case() == trace.CaseScan {
			return "read.scan", 46
		} else if ok {
			return "read.index", 46
		}
		return "read.list", 46
	case trace.CacheWait:
		if e.A == 0 {
			return "read.blocked", 86
		}
	case trace.ReconcileError:
		return "return.handled", 90
	case trace.ReconcileEnd:
		if message, weight = classifyResult(e); message == "return" && m.followsFailure(e) {
			return "return.retry", recoveryWeight
		}
	default:
		if message, weight = classifyInformer(e); message == "" {
			return classifyQueue(e, rec)
		}
	}
	return message, weight
}

func classifyAnnotation(what string, e *trace.Event) (string, int) {
	switch word, _, _ := strings.Cut(what, " "); {
	case what == "loop":
		return "loop", 100
	case what == "cache sync timeout":
		return "timeout", 100
	case what == "garbage collected":
		return "gc", 73
	case what == "lag" && e.A == 0:
		return "lag.off", 60
	case strings.HasPrefix(what, "APIReader."):
		return "read.live", 50
	case what == "lag", what == "paused", what == "resumed", what == "sleep", word == "forbid", word == "permit":
		return word, 60
	case what == "throttled", what == "channel", what == "terminate":
		return what, 84
	}
	return "", 0
}

func classifyResult(e *trace.Event) (string, int) {
	switch {
	case e.After&trace.ResultPanic != 0:
		return "return.panic", 82
	case e.After&trace.ResultTerminal != 0:
		return "return.terminal", 82
	case e.After&trace.ResultError != 0:
		return "return.error", 80
	case e.A > 0:
		return "return.after", 76
	case e.After&trace.ResultRequeue != 0:
		return "return.requeue", 76
	}
	return "return", 58
}

func classifyInformer(e *trace.Event) (string, int) {
	switch op := e.Op; {
	case op == trace.ReflList:
		return "start", 25
	case op == trace.ReflListed && e.Code() == 0:
		return "listed", 32
	case op == trace.ReflError:
		return "list.failed", 84
	case op == trace.FIFOMark && e.Type() == trace.DeltaSyncAll, op == trace.FIFOPush && e.Type() == trace.DeltaSync:
		return "resync", 34
	case op == trace.ReflEvent && e.Key != 0:
		return "delivered", 30
	case op == trace.StorePut:
		return "cached", 35
	case op == trace.StoreDel:
		return "evicted", 36
	case op == trace.FIFOSynced:
		return "synced", 20
	case op == trace.NotePush && e.After&trace.NoteSync != 0:
		return "notified", 15
	case op == trace.HandlerPredicate && e.A == 0 && e.B == 0:
		return "filtered", 78
	case op == trace.HandlerMap && e.A == 0:
		return "unmapped", 77
	case op == trace.HandlerMap && e.A > 1:
		return "mapped", 68
	}
	return "", 0
}

func classifyQueue(e *trace.Event, rec *trace.Recorder) (string, int) {
	switch op := e.Op; {
	case op == trace.QueueShut && !rec.HasPart("world"):
		return "stop.controller", 85
	case op == trace.QueueFetch:
		return "add.early", 74
	case op == trace.QueueAdd && e.Before&trace.Dirty != 0:
		return "add.merged", 56
	case op == trace.QueueAdd && e.Before&trace.Processing != 0:
		return "add.dirty", 66
	case op == trace.QueueAdd:
		return "add", 57
	case op == trace.QueueRaise:
		return "raised", 54
	case op == trace.QueueGet:
		return "get", 59
	case op == trace.QueueDone && e.After&trace.Dirty != 0:
		return "done.again", 53
	case op == trace.QueueDone && !rec.HasPart("world"): // a simulation reports the Result instead
		return "done", 40
	case op == trace.HeapAdd, op == trace.HeapEarlier:
		return "delayed", 75
	case op == trace.HeapDue:
		return "due", 58
	}
	return "", 0
}

// writeAt returns the write that the event seq sent, or 0.
func (m *Moment) writeAt(seq uint64) analysis.WriteID {
	if id := m.writesUpTo(seq) - 1; uint64(m.Analysis.Writes[id].Sent) == seq {
		return analysis.WriteID(id)
	}
	return 0
}

func (m *Moment) sentence(l language, f fact) string {
	if f.text != "" {
		return f.text
	}
	rec := m.System.Recorder()
	component := rec.ComponentOf(f.Part)
	if f.message == "delayed.range" {
		return l.say("step.delayed.range", "n", draw.Number(f.count), "from", draw.Exact(f.shortest), "to", draw.Exact(f.longest))
	}
	n, wait := f.A, f.A
	var what, outcome string
	switch f.Op {
	case trace.WriteSend:
		what, _, _ = m.describeWrite(l, m.writeAt(f.Seq))
	case trace.WriteDone:
		what, outcome, _ = m.describeWrite(l, m.writeAt(rec.CauseOf(f.Seq)))
	case trace.ServerPut:
		what, outcome = soleField(rec, f.Event)
		if what != "" && f.message == "updated" && f.count == 1 {
			f.message = "updated.field"
		}
	case trace.CacheList:
		lookup, _ := lookupAfter(rec, f.Seq)
		what = draw.Int(lookup.Examined())
	case trace.HandlerPredicate, trace.ReconcileError:
		what = clean(rec.Text(f.Val))
	case trace.Annotation:
		_, what, _ = strings.Cut(strings.ToUpper(clean(rec.Text(f.Val))), " ") // the verb of forbid and permit
	case trace.ReflEvent:
		what, _ = f.TypeName()
	case trace.ReflError:
		if outcome = clean(rec.Text(f.Val)); f.A > 0 {
			outcome = statusText(f.A)
		}
	case trace.HeapAdd, trace.HeapEarlier:
		wait -= f.At
	case trace.ReconcileEnd:
		n = int64(f.count)
	case trace.QueueGet:
		if n = int64(f.count); n == 1 {
			n = int64(m.reconcileOf(component, f.Key).Number)
		}
	}
	return l.say("step."+f.message, "key", m.label(f.Key), "name", label(rec, component), "what", what, "outcome", outcome,
		"actor", m.actor(l, &f.Event), "rv", version(f.A), "n", draw.Number(int(n)), "t", draw.Exact(wait))
}

// actor names who caused an event. In a recording, a request or a read can also come from outside a reconcile.
func (m *Moment) actor(l language, e *trace.Event) string {
	a := m.Analysis
	if name := clean(a.Rec.ActorName(e.Actor)); name != "" {
		return name
	}
	call := *e
	if e.Op == trace.WriteDone {
		call = scopeOf(a.Rec, e.Seq)
	}
	isCall := call.Op == trace.WriteSend || isRead(a.Rec, &call)
	switch {
	case !isCall, !a.Recorded(), scopeOf(a.Rec, call.Seq).Op == trace.QueueGet:
		return l.say("step.worker")
	case call.Op == trace.WriteSend && a.ByTest(&a.Writes[m.writeAt(call.Seq)]):
		return l.say("step.test")
	}
	return l.say("step.goroutine")
}

// lookupAfter returns the event that says how the cache answered the List at seq. Only simulations have one.
func lookupAfter(rec *trace.Recorder, seq uint64) (trace.Event, bool) {
	e := rec.Event(min(seq+1, rec.Len()))
	return e, e.Op == trace.IndexLookup
}

package replay

import (
	"cmp"
	"strconv"
	"strings"
	"time"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/explain"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/internal/text/linebreak"
)

// Lengths in columns. A Chinese character takes two.
const (
	sentenceColumns     = 120
	sentenceNameColumns = 28
)

// conflictAdvice ends the API server's message for a conflict, and would leave no room for the reason before it.
const conflictAdvice = "; please apply your changes to the latest version and try again"

var conditionSentences = [...]string{Gap: "gap", CutOff: "cut", Restarted: "restarted", Stopped: "stopped", NoQueue: "noQueue", NoKeyYet: "noKeyYet", Direct: "direct", Ended: "ended"}

// word returns the sentence of a topic.
func (s *narration) word(t topic) Sentence {
	var lead, rest, quoted string // quoted is an error, which gets the room that is left
	e, r := s.a.Event(t.seq), &s.a.Reconciles[t.reconcile]
	switch t.kind {
	case topicCondition:
		lead, rest = s.say(conditionSentences[s.condition]), s.say(conditionSentences[s.condition]+".rest")
	case topicPanic:
		lead, quoted = s.wordPanic(t), s.a.Rec.Text(r.Error)
	case topicWatch:
		lead, quoted = s.say("watch", "informer", s.informerName(e.Part)), s.a.Rec.Text(e.Val)
	case topicFinding:
		lead, rest, quoted = s.findings.word(s, t.moment)
	case topicStale:
		lead, rest = s.wordStale(&s.a.Reads[t.read])
	case topicDeletion:
		lead, rest = s.wordDeletion(&s.a.Calls[t.call], &s.a.Changes[t.change])
	case topicFailure, topicResult:
		lead, quoted = s.wordResult(t.reconcile, "result"), s.a.Rec.Text(s.a.ErrorAt(r, s.seq))
		if linebreak.Columns(lead+quoted) >= sentenceColumns && r.Outcome == analysis.Failed { // the error matters more
			lead = s.wordResult(t.reconcile, "brief")
		}
	case topicHandled:
		lead, quoted = s.wordHandled(r), s.a.Rec.Text(s.a.ErrorAt(r, s.seq))
	case topicLong:
		lead, rest = s.say("long", "t", explain.Duration(int64(s.age(r.Start).Truncate(time.Second)))), s.count("waiting", s.counts.Queued)
	case topicBacklog:
		lead, rest = s.say("backlog"), s.say("backlog.rest", "queued", explain.Count(t.queued), "n", explain.Count(t.processing))
	case topicEnqueued, topicOwnWrite:
		lead, rest = s.wordCause(t.cause)
		rest = cmp.Or(rest, s.wordAdd(t.key, &e))
	case topicIgnored:
		lead, rest = s.wordIgnored(&s.a.Calls[t.call])
	case topicWrite:
		lead, quoted = s.wordWrite(&s.a.Writes[t.write])
	case topicStart:
		lead, rest = s.wordStart(r), s.count("waiting", s.counts.Queued)
	case topicDelay:
		lead, quoted = s.wordDelay(r, &e)
	case topicDelivery:
		lead = s.wordDelivery(t.call, &e)
	default:
		lead, rest = s.wordState(t)
	}
	note := s.noteOn(t)
	room := sentenceColumns - linebreak.Columns(lead+note) - 1
	if linebreak.Columns(rest) > room {
		rest = ""
	}
	if quoted != "" {
		quoted = strings.ReplaceAll(quoted, conflictAdvice, "")
		rest = strings.TrimSpace(note + " " + sentenceExcerpt(quoted, max(room, 12)))
	} else {
		rest = strings.TrimSpace(s.say("both", "first", rest, "second", note))
	}
	return Sentence{Key: t.key, Name: sentenceName(s.a.KeyLabel(t.key)), Lead: lead, Rest: rest, Reconcile: t.reconcile}
}

// noteOn says that the queue is absent, or that the workers of a topic are not real.
func (s *narration) noteOn(t topic) string {
	switch {
	case t.kind == topicCondition, t.kind == topicWatch, t.kind == topicDelivery, t.kind == topicDeletion:
		return ""
	case s.condition == Direct:
		return s.say("direct.note")
	case !s.a.Rec.HasPart("world"):
		return ""
	case t.kind == topicFailure, t.kind == topicDelay, s.a.Causes[t.cause].Kind == analysis.ByRetry:
		return s.say("simulated.failures")
	}
	return s.say("simulated")
}

// wordPanic names the key without its token, because it can belong to another controller of the process.
func (s *narration) wordPanic(t topic) string {
	if call := &s.a.Calls[t.call]; t.call != 0 {
		return s.say("panicked.handler", "object", s.objectName(s.a.Rec.ComponentOf(call.Listener), call.Object))
	}
	return s.say("panicked", "key", sentenceName(s.a.KeyLabel(s.a.Reconciles[t.reconcile].Key)))
}

func (s *narration) wordState(t topic) (lead, rest string) {
	switch {
	case s.isQueuePaused:
		return s.say("state.paused"), s.count("state.queued", t.queued)
	case t.queued > 0:
		return s.count("state.queued", t.queued), cmp.Or(s.count("state.processing", t.processing), s.say("state.noWorker"))
	case t.processing > 0:
		return s.count("state.processing", t.processing), s.count("state.delayed", t.delayed)
	case t.delayed == 0 && len(s.started()) == 0 && s.lastGap() == 0:
		return s.say("state.empty"), s.say("state.unused")
	}
	return s.say("state.empty"), s.count("state.delayed", t.delayed)
}

func (s *narration) wordStart(r *analysis.Reconcile) string {
	if s.condition == Direct {
		return s.say("start.direct")
	}
	if wait := s.a.At(r.Start) - s.a.At(r.Ready); wait > 0 {
		return s.say("start.waited", "t", explain.Duration(wait))
	}
	return s.say("start")
}

func (s *narration) wordHandled(r *analysis.Reconcile) string {
	if s.isPast(r.End) && r.Outcome == analysis.Succeeded {
		return s.say("handled.dropped")
	}
	return s.say("handled")
}

// wordResult says how a reconcile ended. The form is "result", or "brief" for fewer words.
func (s *narration) wordResult(id analysis.ReconcileID, form string) string {
	r := &s.a.Reconciles[id]
	end, outcome := r.End, r.Outcome.String()
	switch {
	case r.Reported:
		end = r.Returned
	case r.Outcome == analysis.Failed && s.a.ErrorAt(r, s.seq) == 0: // only the queue's calls are known
		outcome = "limited"
	}
	result := s.say("result."+outcome, "t", explain.Duration(s.a.At(end)-s.a.At(r.Start)), "after", explain.Duration(r.After))
	if n := s.failureStreak(r); n > 1 {
		result = s.say(form+".again", "result", result, "nth", s.ordinal(n), "times", explain.Count(n))
	}
	if backoff := s.backoffOf(r); backoff > 0 && s.isRetryPending(id) {
		return s.say(form+".pending", "result", result)
	} else if backoff > 0 {
		return s.say(form+".backoff", "result", result, "t", explain.Duration(backoff))
	}
	return s.say("result", "result", result)
}

// backoffOf returns the delay that the rate limiter has given a reconcile so far, in ns, or 0.
func (s *narration) backoffOf(r *analysis.Reconcile) int64 {
	if r.RetryAt == 0 {
		return 0
	}
	const late = 64 // events: the priority queue can ask its limiter after Done
	last := min(s.seq, cmp.Or(r.End, s.seq)+late)
	if all := s.a.Keys[r.Key].Reconciles; int(r.Number) < len(all) {
		last = min(last, s.a.Reconciles[all[r.Number]].Start)
	}
	for seq := last; seq > r.Start && last-seq < sentenceLookBack; seq-- {
		e := s.a.Event(seq)
		if e.Op == trace.LimitWhen && e.Key == s.a.Keys[r.Key].Name && s.parts[e.Part] == partOfQueue {
			return e.A
		}
	}
	return 0
}

// isKnownToFail reports whether a reconcile has returned or reported the error that makes it a failure.
func (s *narration) isKnownToFail(r *analysis.Reconcile) bool {
	hasReturned := r.Reported && s.isPast(r.Returned)
	return endedInFailure(r) && (hasReturned || s.isPast(r.Handled))
}

// wordDelay describes an event of the delay heap. R is the last reconcile of its key.
func (s *narration) wordDelay(r *analysis.Reconcile, e *trace.Event) (lead, quoted string) {
	wait := explain.Duration(e.A - e.At)
	hasFailed := s.isKnownToFail(r)
	switch {
	case e.Op == trace.HeapDue:
		return s.say("delay.due"), ""
	case hasFailed && r.RetryAt == e.A:
		return s.say("delay.failed", "t", wait), s.a.Rec.Text(s.a.ErrorAt(r, s.seq))
	}
	return s.say("delay", "t", wait), ""
}

func (s *narration) wordWrite(w *analysis.Write) (lead, quoted string) {
	message, object := "write.rejected", w.Object
	switch {
	case !s.isPast(w.Answered):
		message, object = "write.sent", s.a.Event(w.Sent).Key // only the response has a generated name
	case w.Injected:
		message = "write.injected"
	case w.Accepted():
		message = "write.accepted"
	case w.Code == 0:
		message, quoted = "write.lost", s.a.Rec.Text(w.Error)
	default:
		quoted = s.a.Rec.Text(w.Error)
	}
	method := strings.TrimSpace(w.Method() + " " + sentenceName(s.a.Rec.Text(w.Subresource)))
	return s.say(message, "method", method, "object", s.objectName(w.Resource, object), "code", strconv.Itoa(int(w.Code))), quoted
}

func (s *narration) wordDelivery(call analysis.CallID, e *trace.Event) string {
	object := s.objectName(s.a.Rec.ComponentOf(e.Part), cmp.Or(e.Key, s.a.Calls[call].Object))
	return s.say("delivery."+deliverySentences[e.Op], "object", object, "informer", s.informerName(e.Part))
}

var deliverySentences = map[trace.Op]string{
	trace.FIFOPush: "fifo", trace.FIFOReplace: "list", trace.StorePut: "stored", trace.StoreDel: "removed", trace.NoteTake: "handler",
}

func (s *narration) wordIgnored(call *analysis.Call) (lead, rest string) {
	object := s.objectName(s.a.Rec.ComponentOf(call.Listener), call.Object)
	function := func(id trace.ID) string {
		name := s.a.Rec.Text(id)
		return sentenceExcerpt(name[strings.LastIndexByte(name, '/')+1:], 40)
	}
	switch {
	case call.Panicked:
		return s.say("ignored.panic", "object", object), ""
	case s.isDeletion(call):
		return s.wordDeletion(call, &s.a.Changes[call.Change])
	case call.FilteredBy != 0:
		return s.say("ignored.filtered", "object", object), s.say("ignored.predicate", "name", function(call.FilteredBy))
	case call.Mapper != 0:
		return s.say("ignored.unmapped", "object", object), s.say("ignored.mapper", "name", function(call.Mapper))
	}
	return s.say("ignored", "object", object), ""
}

func (s *narration) say(message string, args ...string) string {
	return text.In(s.lang, "replay.say."+message, args...)
}

// count returns a message about n things, or "" if there are none.
func (s *narration) count(message string, n int) string {
	if n == 0 {
		return ""
	}
	return s.say(message, "n", explain.Count(n))
}

// objectName returns a kind, if it is known, and a name, as in "Pod web".
func (s *narration) objectName(component trace.ComponentID, key trace.ID) string {
	return strings.TrimSpace(sentenceName(s.a.ObjectKind(component)) + " " + sentenceName(s.a.Rec.Text(key)))
}

func (s *narration) informerName(part uint16) string {
	return strings.TrimSpace(sentenceName(s.a.ObjectKind(s.a.Rec.ComponentOf(part))) + " informer")
}

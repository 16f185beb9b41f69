package replay

import (
	"slices"
	"sort"
	"time"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
)

const (
	sentenceLookBack = 2048            // events
	sentenceLull     = time.Second / 2 // recorded time after which an event is no longer what is happening
	sentenceLong     = time.Second     // of a reconcile
	sentenceBacklog  = 3               // more queued keys than busy workers
)

// topicKind says what a sentence is about. A later kind is more important.
type topicKind uint8

const (
	topicNone     topicKind = iota
	topicState              // the numbers of keys
	topicDelivery           // an object on its way through an informer
	topicDelay
	topicStart
	topicWrite
	topicResult
	topicIgnored
	topicEnqueued
	topicOwnWrite // that enqueued its key again
	topicBacklog
	topicLong
	topicHandled // an error that a worker reported without a retry
	topicFailure
	topicDeletion // this and the next two are alerts
	topicStale
	topicFinding
	topicWatch
	topicCondition
	topicPanic // that the recording ends with
)

// topic is the subject of a sentence. Fields that do not apply are zero.
type topic struct {
	kind      topicKind
	seq       analysis.Seq
	key       analysis.KeyID
	reconcile analysis.ReconcileID
	cause     analysis.CauseID
	call      analysis.CallID
	write     analysis.WriteID
	read      analysis.ReadID
	change    analysis.ChangeID
	moment    findingMoment

	queued, processing, delayed int
}

func (t topic) isAlert() bool { return topicDeletion <= t.kind && t.kind <= topicFinding }

// isOverAt reports whether the topic's sentence has become false. The other sentences are in the past tense.
func (t topic) isOverAt(m narratedMoment) bool {
	if t.kind == topicState {
		return t != m.countsAs(topicState)
	}
	// A count that is far from the picture's would read as false.
	isFar := m.counts.Queued < t.queued*2/3 || m.counts.Queued > t.queued*3/2
	return t.kind == topicBacklog && isFar
}

func (m narratedMoment) countsAs(kind topicKind) topic {
	return topic{kind: kind, queued: m.counts.Queued, processing: m.counts.Processing, delayed: m.counts.Delayed}
}

// narration finds and words the topics of one moment.
type narration struct {
	narratedMoment
	findings Findings
	parts    partRoles
	streaks  streakCache
}

func (s *narration) isPast(seq analysis.Seq) bool { return seq != 0 && seq <= s.seq }

func (s *narration) isOutOfFocus(key analysis.KeyID) bool {
	return s.focus.Key != 0 && key != 0 && key != s.focus.Key
}

func (s *narration) age(seq analysis.Seq) time.Duration { return s.now - time.Duration(s.a.At(seq)) }

// recentTopics sums up the last events.
type recentTopics struct {
	latest topic
	news   topic // the most important one that has not been told
	watch  topic // an error that no successful list or watch has followed
}

// lookBack reads the last events. If nothing has been told, only the last moment is news.
func (s *narration) lookBack(told analysis.Seq) (recent recentTopics) {
	const firstNews = 16 // topics: about one reconcile
	works := make([]bool, len(s.parts))
	topics := 0
	for seq := s.seq; seq > 0 && s.seq-seq < sentenceLookBack; seq-- {
		e := s.a.Event(seq)
		isOurs := s.parts[e.Part] != partOfOther
		isBreak := e.Op == trace.Gap || e.Op == trace.Restart
		if isBreak && (isOurs || e.Part == 0) {
			break
		}
		switch {
		case !isOurs:
		case reportsWatchError(s.a, &e):
			if !works[e.Part] && recent.watch.kind == topicNone {
				recent.watch = topic{kind: topicWatch, seq: seq}
			}
		case e.Op == trace.ReflListed, e.Op == trace.ReflWatchUp, e.Op == trace.ReflEvent:
			works[e.Part] = works[e.Part] || e.Case() != trace.CaseFailed
		}
		isNews := seq > told
		if told == 0 {
			isNews = s.isPlaying && topics < firstNews && s.now-time.Duration(e.At) < sentenceLull
		}
		if !isNews && recent.latest.kind != topicNone {
			continue
		}
		t := s.topicOf(&e)
		if t.kind == topicNone || s.isOutOfFocus(t.key) {
			continue
		}
		t.seq = seq
		if topics++; topics == 1 {
			recent.latest = t
		}
		if isNews && t.kind > recent.news.kind {
			recent.news = t
		}
	}
	return recent
}

// reportsWatchError reports whether a list or a watch failed, other than by being stopped.
func reportsWatchError(a *analysis.Analysis, e *trace.Event) bool {
	switch e.Op {
	case trace.ReflError:
		if request := a.Event(analysis.Seq(e.Seq - 1)); request.Part == e.Part && request.Case() == trace.CaseFailed {
			return false // it repeats that event
		}
	case trace.ReflListed, trace.ReflWatchUp, trace.ReflEvent, trace.ReflClosed:
		if e.Case() != trace.CaseFailed {
			return false
		}
		// A server can refuse a streaming list. The reflector then sends a LIST, and nothing is wrong.
		if e.Op != trace.ReflListed && analysis.FailureCode(*e) != 0 {
			return slices.ContainsFunc(a.WatchOutages, func(o analysis.WatchOutage) bool { return uint64(o.From) == e.Seq })
		}
	default:
		return false
	}
	reason := a.Rec.Text(e.Val)
	return reason != "stop" && !analysis.IsCanceled(reason)
}

// topicOf returns what an event means to the controller, if anything.
func (s *narration) topicOf(e *trace.Event) topic {
	role := s.parts[e.Part]
	switch {
	case e.Flag&trace.Restated != 0:
		return topic{}
	case e.Op == trace.WriteSend:
		return s.topicOfWrite(analysis.Seq(e.Seq))
	case e.Op == trace.WriteDone:
		return s.topicOfWrite(analysis.Seq(s.a.Rec.CauseOf(e.Seq)))
	case role == partOfOther:
		return topic{}
	case reportsWatchError(s.a, e):
		return topic{kind: topicWatch}
	}
	switch e.Op {
	case trace.FIFOPush, trace.FIFOReplace, trace.StorePut, trace.StoreDel:
		return topic{kind: topicDelivery}
	case trace.NoteTake, trace.NoteDone:
		if role >= partOfHandler {
			return s.topicOfCall(e)
		}
	}
	if role == partOfQueue {
		return s.topicOfKey(e)
	}
	return topic{}
}

func (s *narration) topicOfWrite(sent analysis.Seq) topic {
	all := s.a.Writes
	i := sort.Search(len(all), func(i int) bool { return all[i].Sent > sent }) - 1
	r := all[i].Reconcile
	if all[i].Sent != sent || s.a.ControllerOfReconcile(r) != s.controller {
		return topic{}
	}
	return topic{kind: topicWrite, key: s.a.Reconciles[r].Key, reconcile: r, write: analysis.WriteID(i)}
}

func (s *narration) topicOfCall(e *trace.Event) topic {
	all := s.a.Calls
	i := sort.Search(len(all), func(i int) bool { return uint64(all[i].Start) > e.Seq }) - 1
	for i > 0 && all[i].Listener != e.Part {
		i--
	}
	switch {
	case e.Op == trace.NoteTake:
		return topic{kind: topicDelivery, call: analysis.CallID(i)}
	case uint64(all[i].End) == e.Seq && all[i].Enqueued == 0:
		return topic{kind: topicIgnored, call: analysis.CallID(i)}
	}
	return topic{}
}

func (s *narration) topicOfKey(e *trace.Event) topic {
	a, seq := s.a, analysis.Seq(e.Seq)
	component := a.Rec.ComponentOf(e.Part)
	key := a.KeyOf(a.ControllerOf(component), e.Key)
	if key == 0 {
		return topic{}
	}
	id := a.ReconcileAt(key, seq)
	switch r := &a.Reconciles[id]; {
	case seq == r.Start:
		return topic{kind: topicStart, key: key, reconcile: id}
	case seq == r.End && r.Outcome != analysis.Lost:
		return s.topicOfResult(id)
	case e.Op == trace.ReconcileError:
		return s.topicOfError(e)
	case seq == r.Returned && r.Reported && !s.isPlaying: // playing waits for the backoff
		return s.topicOfResult(id)
	case e.Op == trace.HeapAdd, e.Op == trace.HeapEarlier, e.Op == trace.HeapDue:
		return topic{kind: topicDelay, key: key, reconcile: id}
	case e.Op == trace.QueueAdd, e.Op == trace.QueueFetch:
		if component == a.Controllers[s.controller].Component { // not a lane in front of the queue
			return s.topicOfAdd(key, seq)
		}
	}
	return topic{}
}

func (s *narration) topicOfResult(id analysis.ReconcileID) topic {
	r := &s.a.Reconciles[id]
	if endedInFailure(r) {
		return topic{kind: topicFailure, seq: r.End, key: r.Key, reconcile: id}
	}
	if s.a.ErrorAt(r, s.seq) != 0 && !r.Reported {
		return topic{kind: topicHandled, seq: r.End, key: r.Key, reconcile: id}
	}
	return topic{kind: topicResult, seq: r.End, key: r.Key, reconcile: id}
}

// topicOfError returns the topic of an error that a worker has reported. Another worker can hold its key by then.
func (s *narration) topicOfError(e *trace.Event) topic {
	key := s.a.KeyOf(s.a.ControllerOf(s.a.Rec.ComponentOf(e.Part)), e.Key)
	id := s.a.ReconcileAt(key, analysis.Seq(s.a.Rec.CauseOf(e.Seq)))
	switch {
	case id == 0:
		return topic{}
	case s.hasSettled(id):
		return s.topicOfResult(id)
	}
	return topic{kind: topicHandled, key: key, reconcile: id}
}

func (s *narration) topicOfAdd(key analysis.KeyID, seq analysis.Seq) topic {
	a, causes := s.a, s.a.Keys[key].Causes
	made := sort.Search(len(causes), func(i int) bool { return a.Causes[causes[i]].Seq > seq })
	for _, id := range slices.Backward(causes[:made]) {
		if a.Causes[id].Ready != seq {
			continue
		}
		t := topic{kind: topicEnqueued, key: key, cause: id, reconcile: a.Causes[id].Reconcile}
		link := a.Link(id)
		switch {
		case s.awaitsResponse(link) && s.isPlaying: // the reason is about to be known
			return topic{}
		case link.Write != 0 && a.Reconciles[link.From].Key == key:
			t.kind = topicOwnWrite
		}
		return t
	}
	return topic{}
}

// awaitsResponse reports whether a watch event has overtaken the response that links it to its write.
func (s *narration) awaitsResponse(link analysis.Link) bool {
	return link.Write != 0 && !s.isPast(s.a.Writes[link.Write].Answered)
}

// started returns the controller's reconciles so far.
func (s *narration) started() []analysis.ReconcileID {
	all := s.a.Controllers[s.controller].Reconciles
	return all[:sort.Search(len(all), func(i int) bool { return s.a.Reconciles[all[i]].Start > s.seq })]
}

// lasting returns a failing watch, a long reconcile or a backlog, if there is one.
func (s *narration) lasting(recent recentTopics) topic {
	if recent.watch.kind != topicNone {
		return recent.watch
	}
	for _, outage := range s.a.WatchOutages {
		isOpen := s.isPast(outage.From) && !s.isPast(outage.To) && outage.From > s.lastGap()
		if isOpen && s.parts[s.a.Event(outage.From).Part] != partOfOther {
			return topic{kind: topicWatch, seq: outage.From}
		}
	}
	var oldest analysis.ReconcileID
	started := s.started()
	for i, open := len(started)-1, 0; i >= 0 && open < s.counts.Processing; i-- {
		if !s.isPast(s.a.Reconciles[started[i]].End) {
			oldest = started[i]
			open++
		}
	}
	if r := &s.a.Reconciles[oldest]; oldest != 0 && s.age(r.Start) >= sentenceLong {
		return topic{kind: topicLong, key: r.Key, reconcile: oldest}
	}
	declared := s.a.Rec.Components()[s.a.Controllers[s.controller].Component].Workers
	busy := s.counts.Processing
	isBacklog := busy >= max(1, declared) && s.counts.Queued >= busy+sentenceBacklog
	if isBacklog && !s.isQueuePaused {
		return s.countsAs(topicBacklog)
	}
	return topic{}
}

// lastGap returns the last gap so far, or 0.
func (s *narration) lastGap() analysis.Seq {
	for _, gap := range slices.Backward(s.a.Gaps) {
		if gap.Seq <= s.seq {
			return gap.Seq
		}
	}
	return 0
}

// atRest returns the topic of a lull: a failure whose retry is still to come, or else the numbers of keys.
func (s *narration) atRest() topic {
	started := s.started()
	for _, id := range slices.Backward(started[max(0, len(started)-sentenceLookBack):]) {
		r := &s.a.Reconciles[id]
		hasFailed := s.isPast(r.End) && endedInFailure(r)
		isBackingOff := s.counts.Delayed > 0 && time.Duration(r.RetryAt) > s.now
		if hasFailed && isBackingOff && !s.isOutOfFocus(r.Key) && s.a.ReconcileAt(r.Key, s.seq) == id {
			return s.topicOfResult(id)
		}
	}
	return s.countsAs(topicState)
}

// lastDirectCall returns the last call of Reconcile by a test.
func (s *narration) lastDirectCall() topic {
	started := s.started()
	if len(started) == 0 {
		return topic{kind: topicCondition}
	}
	id := started[len(started)-1]
	if r := &s.a.Reconciles[id]; !s.isPast(r.End) {
		return topic{kind: topicStart, key: r.Key, reconcile: id}
	}
	return s.topicOfResult(id)
}

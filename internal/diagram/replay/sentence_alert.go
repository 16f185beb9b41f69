package replay

import (
	"slices"
	"sort"
	"time"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
)

// An alert is a topic that the reader must not miss: the moment of a finding, a stale read, or a deletion. It is one
// event among many, so it does not compete with them for the next sentence. It interrupts the current one.

// These are playing times.
const (
	alertGlance = time.Second                  // for which the interrupted sentence has been visible, at least
	alertRepeat = 20 * time.Second             // between two alerts about one subject, so that other sentences get their turn
	alertWait   = 2*sentenceHold + alertGlance // behind other alerts, at most
)

const maxAlerts = 8 // that wait

// alertSubject is what alerts that repeat each other have in common.
type alertSubject struct {
	kind      topicKind
	finding   analysis.Kind
	variant   string
	isExample bool
	informer  trace.ComponentID
	object    trace.ID
}

type alert struct {
	topic
	expires time.Duration // a playing time
}

// alertQueue has the alerts that have played and have not been told.
type alertQueue struct {
	read    analysis.Seq // the last event that has been searched
	waiting []alert
	last    map[alertSubject]time.Duration // when each subject was last accepted
}

// collect searches the events that have played since the last call.
func (q *alertQueue) collect(s *narration, moments []findingMoment) {
	from := max(q.read, s.seq-min(s.seq, sentenceLookBack))
	next := sort.Search(len(moments), func(i int) bool { return moments[i].seq > q.read })
	q.read = s.seq
	for seq := from + 1; seq <= s.seq; seq++ {
		if t, subject := s.alertAt(seq); t.kind != topicNone && !s.isOutOfFocus(t.key) {
			q.offer(t, subject, s.played, false)
		}
	}
	for ; next < len(moments) && moments[next].seq <= s.seq; next++ {
		if m := &moments[next]; s.isTold(m) {
			subject := alertSubject{kind: topicFinding, finding: m.finding.Kind, variant: m.finding.Variant}
			// The example has the headline, which an earlier occurrence must not silence. It moves as a recording grows.
			if m.occurrence == m.finding.Example {
				subject.isExample, subject.object = true, s.a.Keys[m.finding.Key].Name
			}
			q.offer(m.topic(), subject, s.played, m.seq == s.focus.Moment)
		}
	}
}

// offer accepts an alert unless it repeats a recent one. The one that the user has asked for always comes first.
func (q *alertQueue) offer(t topic, subject alertSubject, played time.Duration, isChosen bool) {
	a := alert{t, played + alertWait}
	last, isKnown := q.last[subject]
	isRepeat := isKnown && played-last < alertRepeat
	switch {
	case isChosen:
		q.waiting = append([]alert{a}, q.waiting[:min(len(q.waiting), maxAlerts-1)]...)
	case isRepeat, len(q.waiting) == maxAlerts:
		return
	case isKnown && t.kind == topicFinding: // a reminder is of no use once its moment has left the picture
		q.waiting = append(q.waiting, alert{t, played + 3*alertGlance/2})
	default:
		q.waiting = append(q.waiting, a)
	}
	if q.last == nil || len(q.last) > sentenceLookBack {
		q.last = map[alertSubject]time.Duration{}
	}
	q.last[subject] = played
}

// first returns the next alert to tell, without those that the picture has left far behind.
func (q *alertQueue) first(played time.Duration) (t topic, ok bool) {
	for len(q.waiting) > 0 && played > q.waiting[0].expires {
		q.waiting = q.waiting[1:]
	}
	if len(q.waiting) == 0 {
		return topic{}, false
	}
	return q.waiting[0].topic, true
}

// alertAt returns the stale read or the deletion that an event is, if it is one.
func (s *narration) alertAt(seq analysis.Seq) (topic, alertSubject) {
	a, e := s.a, s.a.Event(seq)
	informer := a.Rec.ComponentOf(e.Part)
	switch e.Op {
	case trace.CacheGet, trace.CacheList:
		id := analysis.ReadID(rowAt(a.Reads, e.Seq, func(r *analysis.Read) analysis.Seq { return r.Seq }))
		if r := a.Reads[id].Reconcile; a.Stale(id) && a.ControllerOfReconcile(r) == s.controller {
			t := topic{kind: topicStale, seq: seq, key: a.Reconciles[r].Key, reconcile: r, read: id}
			return t, alertSubject{kind: topicStale, informer: informer, object: s.staleSubject(id)}
		}
	case trace.StoreDel: // of a cache whose handlers do not feed the controller
		id := analysis.ChangeID(rowAt(a.Changes, e.Seq, func(c *analysis.Change) analysis.Seq { return c.Seq }))
		isUnwatched := id != 0 && s.parts[e.Part] == partOfOther && s.focus.Kind == ""
		if isUnwatched && s.hasRead(&a.Changes[id]) && !s.isOwnChange(id) {
			return topic{kind: topicDeletion, seq: seq, change: id}, alertSubject{kind: topicDeletion, informer: informer}
		}
	case trace.NoteTake:
		id := analysis.CallID(rowAt(a.Calls, e.Seq, func(c *analysis.Call) analysis.Seq { return c.Start }))
		if call := &a.Calls[id]; s.parts[e.Part] >= partOfHandler && s.isDeletion(call) && !s.isOwnChange(call.Change) {
			subject := alertSubject{kind: topicDeletion, informer: informer}
			key := a.KeyOf(s.controller, call.Object)
			// Each of the controller's own objects matters. One child stands for its siblings.
			if key != 0 && s.isObjectOf(key, call, a.Edge(call.Listener, s.controller)) {
				subject.object = call.Object
			}
			if s.focus.Kind == "" || subject.object != 0 && key == s.focus.Key {
				return topic{kind: topicDeletion, seq: seq, call: id, change: call.Change}, subject
			}
		}
	}
	return topic{}, alertSubject{}
}

// staleSubject returns the key of a stale read that its reconcile acted on, and otherwise 0. A harmless read then
// cannot silence one that has consequences.
func (s *narration) staleSubject(id analysis.ReadID) trace.ID {
	read := &s.a.Reads[id]
	for w := range s.a.LatestWrites(read.Reconcile) {
		if write := &s.a.Writes[w]; write.Sent > read.Seq && write.Resource == s.a.ResourceOf(read.Informer) {
			return s.a.Keys[s.a.Reconciles[read.Reconcile].Key].Name
		}
	}
	return 0
}

// isDeletion reports whether a handler call is about an object that has gone, or that has just begun to terminate.
func (s *narration) isDeletion(call *analysis.Call) bool {
	return call.Type == analysis.Deleted || s.beginsDeletion(call)
}

// beginsDeletion reports whether a handler call is about the update that sets an object's deletionTimestamp.
func (s *narration) beginsDeletion(call *analysis.Call) bool {
	change := &s.a.Changes[call.Change]
	isDeleting := func(c *analysis.Change) bool { return s.a.Rec.Meta(c.Value).Deleting }
	return change.Type == analysis.Updated && isDeleting(change) && !isDeleting(&s.a.Changes[change.Previous])
}

// hasRead reports whether one of the controller's recent reads before a change was of its object.
func (s *narration) hasRead(change *analysis.Change) bool {
	all := s.a.Reads
	end := sort.Search(len(all), func(i int) bool { return all[i].Seq > change.Seq })
	return slices.ContainsFunc(all[max(0, end-sentenceLookBack):end], func(read analysis.Read) bool {
		isOfObject := read.Informer == change.Informer && read.Object == change.Object
		return isOfObject && s.a.ControllerOfReconcile(read.Reconcile) == s.controller
	})
}

// isOwnChange reports whether a reconcile of the controller has made a change. Its write has a sentence.
func (s *narration) isOwnChange(id analysis.ChangeID) bool {
	write, confidence := s.a.Writer(id)
	return confidence != analysis.Unknown && s.a.ControllerOfReconcile(s.a.Writes[write].Reconcile) == s.controller
}

// wordDeletion says which object was deleted, and whether the controller reacts. The call is empty if no handler
// of the controller receives the event.
func (s *narration) wordDeletion(call *analysis.Call, change *analysis.Change) (lead, rest string) {
	informer, object := change.Informer, change.Object
	if call.Start != 0 {
		informer, object = s.a.Rec.ComponentOf(call.Listener), call.Object
	}
	message := "deleted"
	switch {
	case s.beginsDeletion(call):
		message = "deleted.terminating"
	case s.a.Rec.Components()[informer].Selector != "" && !s.a.Rec.Meta(change.Value).Deleting:
		message = "deleted.selector"
	}
	// The picture shows a handler's verdict from the start of its call.
	isDecided := s.isPast(call.End) || s.isPlaying && call.End != 0
	switch {
	case !isDecided, call.Panicked:
	case call.Enqueued > 0:
		rest = s.say("deleted.enqueued")
	case call.FilteredBy != 0:
		rest = s.say("deleted.filtered")
	default:
		rest = s.say("deleted.ignored")
	}
	return s.say(message, "object", s.objectName(informer, object)), rest
}

// wordStale says which of the controller's writes a read has missed.
func (s *narration) wordStale(read *analysis.Read) (lead, rest string) {
	missed := &s.a.Writes[read.Missed]
	return s.say("stale", "kind", sentenceName(s.a.ObjectKind(read.Informer))),
		s.say("stale.rest", "method", missed.Method(), "object", sentenceName(s.a.Rec.Text(missed.Object)))
}

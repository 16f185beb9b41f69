package cut

import (
	"slices"
	"strings"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
)

// version identifies an object's version in one store.
type version struct {
	store  uint16
	object trace.ID
	rv     int64
}

// events yields the state of the caches, the events that are kept, and a last event at the end of the cut.
func (s *selection) events(yield func(trace.Event) bool) {
	rec, end := s.Rec, min(s.Filter.Until, s.End())
	var kept []trace.Event
	versions, start := map[version]bool{}, end
	for e := range rec.Range(1, rec.Len()) {
		if s.kept[e.Seq] = e.At <= end && s.keeps(&e, versions); !s.kept[e.Seq] {
			continue
		}
		if e.Op == trace.StorePut {
			versions[version{e.Part, e.Key, e.A}] = true
		}
		isEarlierPause := isPause(&e) && e.At < s.Since
		if !isSetting(&e) && !isEarlierPause && e.Op != trace.TestBegin {
			start = min(start, e.At)
		}
		kept = append(kept, e)
	}
	kept = withoutEarlierPauses(kept, start)
	for _, e := range append(s.earlierVersions(), kept...) {
		if e.At = max(e.At, start); !yield(e) {
			return
		}
	}
	if len(kept) == 0 || kept[len(kept)-1].At < end {
		yield(trace.Event{Op: trace.Heartbeat, At: end, Flag: trace.First})
	}
}

// isSetting reports whether an event still applies to the events long after it.
func isSetting(e *trace.Event) bool {
	return e.Op == trace.HandlerAdd || e.Op == trace.HandlerDel || e.Op == trace.WriteManager || e.Op == trace.LinesState ||
		e.Op == trace.FaultPlan
}

func isPause(e *trace.Event) bool { return e.Op == trace.QueuePause || e.Op == trace.QueueResume }

// withoutEarlierPauses removes the calls of Pause and Resume before a time, except for a Pause that still applies then.
func withoutEarlierPauses(events []trace.Event, start int64) []trace.Event {
	isEarlier := func(e *trace.Event) bool { return isPause(e) && e.At < start }
	latest := map[uint16]uint64{} // by part
	for _, e := range events {
		if isEarlier(&e) {
			latest[e.Part] = e.Seq
		}
	}
	return slices.DeleteFunc(events, func(e trace.Event) bool {
		stillApplies := e.Op == trace.QueuePause && latest[e.Part] == e.Seq
		return isEarlier(&e) && !stillApplies
	})
}

// keeps decides on an event. Versions holds the versions that have been kept so far.
func (s *selection) keeps(e *trace.Event, versions map[version]bool) bool {
	rec, cause := s.Rec, s.Rec.CauseOf(e.Seq)
	switch {
	case s.decided[e.Seq]:
		// A reconcile that is kept only as a writer still shows how it ended.
		isRequeue := e.Op == trace.Enqueue && cause != 0 && s.kept[cause] && rec.Event(cause).Op == trace.QueueGet && rec.Event(cause).Key == e.Key
		return s.kept[e.Seq] || isRequeue
	case isSetting(e):
		return true
	case isPause(e): // it can begin long before the cut
		return s.everything || s.controllers[s.ControllerOf(rec.ComponentOf(e.Part))]
	case e.Op == trace.ObjectDiff && versions[version{e.Part, e.Key, trace.Number(rec.Object(e.Val).RV)}]:
		return true
	case cause != 0 && e.Op != trace.NotePush && !s.everything, cause != 0 && e.At < s.Since, cause != 0 && s.decided[cause]:
		return s.kept[cause]
	case !s.within(e.At), s.isOtherFake(rec.ComponentOf(e.Part)):
		return false
	case s.everything, e.Part == 0:
		return true
	case e.Op.Lists(): // it names every object
		return false
	}
	if c := s.ControllerOf(rec.ComponentOf(e.Part)); c != 0 {
		return s.keys[s.KeyOf(c, e.Key)] || e.Key == 0 && s.controllers[c]
	}
	if rec.Parts()[e.Part].Kind == "reflector" {
		return e.Op != trace.ReflEvent || e.Key == 0 || s.objects[e.Key]
	}
	// The FIFO's batches would be incomplete, and a diagram does without them.
	isFIFO := strings.HasPrefix(rec.Parts()[e.Part].Kind, "fifo") && e.Op != trace.FIFOSynced
	return !isFIFO && (e.Key == 0 || s.objects[e.Key] || strings.HasSuffix(rec.Text(e.Key), "/"))
}

// earlierVersions restates the objects in use that the caches held before the first change that is kept.
func (s *selection) earlierVersions() (events []trace.Event) {
	a := s.Analysis
	superseded := make([]bool, len(a.Changes))
	isEarlier := func(id int) bool { return !s.changes[id] && a.At(a.Changes[id].Seq) < s.Since }
	for id := 1; id < len(a.Changes); id++ {
		superseded[a.Changes[id].Previous] = isEarlier(id)
	}
	for id := 1; id < len(a.Changes); id++ {
		if c := &a.Changes[id]; isEarlier(id) && !superseded[id] && c.Type != analysis.Deleted && !c.Observed && s.uses(c.Object) {
			e := a.Rec.Event(uint64(c.Seq))
			e.Seq, e.At, e.B, e.Flag = 0, 0, 0, trace.First|trace.Restated
			events = append(events, e)
		}
	}
	return events
}

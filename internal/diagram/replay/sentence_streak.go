package replay

import (
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
)

// streakKind is a way in which a key enqueues itself. The zero value is none.
type streakKind struct {
	key         analysis.KeyID
	target      analysis.Target
	subresource trace.ID
	verb        uint8
}

// streakCache has the last streak of each kind, as the numbers of the reconcile before it and of its last known
// reconcile. A hot loop is then counted only once.
type streakCache map[streakKind]struct{ before, last int }

const maxCachedStreaks = 256

// streakKindOf classifies a cause that is certainly a write by the key's own reconcile.
func (s *narration) streakKindOf(id analysis.CauseID) streakKind {
	link, key := s.a.Link(id), s.a.Causes[id].Key
	if link.Write == 0 || link.Confidence != analysis.Exact || s.a.Reconciles[link.From].Key != key {
		return streakKind{}
	}
	w := &s.a.Writes[link.Write]
	return streakKind{key, w.Target(), w.Subresource, w.Verb}
}

// ownWriteStreak counts a cause, and the key's reconciles just before it that had a cause of the same kind.
func (s *narration) ownWriteStreak(id analysis.CauseID) int {
	a, kind := s.a, s.streakKindOf(id)
	if kind.key == 0 {
		return 0
	}
	gap := s.lastGap()
	continues := func(r analysis.ReconcileID) bool {
		for cause := range a.LatestCauses(r) {
			if a.Causes[cause].Seq > gap && s.streakKindOf(cause) == kind {
				return true
			}
		}
		return false
	}
	last := int(a.Reconciles[a.ReconcileAt(kind.key, a.Causes[id].Ready)].Number)
	known, before := s.streaks[kind], last
	for before > 0 && continues(a.Keys[kind.key].Reconciles[before-1]) {
		if known.before < before && before <= known.last {
			before = known.before
			break
		}
		before--
	}
	if len(s.streaks) >= maxCachedStreaks {
		clear(s.streaks)
	}
	if known.before != before || known.last < last {
		known.before, known.last = before, last
		s.streaks[kind] = known
	}
	return last - before + 1
}

// failureStreak counts a failed reconcile, and those of its key just before it that ended in the same way.
func (s *narration) failureStreak(r *analysis.Reconcile) (n int) {
	if !endedInFailure(r) {
		return 0
	}
	all, gap := s.a.Keys[r.Key].Reconciles[:r.Number], s.lastGap()
	for n < len(all) {
		if earlier := &s.a.Reconciles[all[len(all)-1-n]]; earlier.Outcome != r.Outcome || earlier.Start < gap {
			break
		}
		n++
	}
	return n
}

package detect

import (
	"maps"
	"slices"
	"time"

	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes/history"
)

const (
	minOwnTurns = 2           // of each side
	maxReaction = time.Minute // of a controller
)

// turns counts the turns in the history of a field.
type turns struct {
	total, undone, removals int
	taken, reactions        map[string]int // by writer
	answers                 map[string]int // by writer, the turns within maxRestore
}

// sides returns the sorted writers, with the unknown one last.
func (t turns) sides() []string {
	writers := slices.Sorted(maps.Keys(t.taken))
	slices.SortStableFunc(writers, history.KnownFirst)
	return writers
}

func (t turns) isAboutRemovals() bool { return t.removals >= t.total/2 }

func (t turns) isFight() bool {
	return t.total >= minTurns && t.undone >= minUndone && len(t.taken) >= 2
}

// isPrompt reports whether some writer answers in three of four turns.
func (t turns) isPrompt() bool {
	for writer, n := range t.taken {
		if 4*t.answers[writer] >= 3*n {
			return true
		}
	}
	return false
}

// takesAway reports whether a change removes the field, or entries of it.
func takesAway(s history.Sample) bool { return s.IsRemoval() || s.Shrunk }

func countTurns(path string, all history.Samples) turns {
	t := turns{taken: map[string]int{}, reactions: map[string]int{}, answers: map[string]int{}}
	for i := 1; i < len(all); i++ {
		previous, s := all[i-1], all[i]
		if !isTurn(path, previous, s) {
			continue
		}
		t.total++
		t.taken[s.Writer]++
		if reacts(previous, s) {
			t.reactions[s.Writer]++
		}
		if s.At.Sub(previous.At) <= maxRestore {
			t.answers[s.Writer]++
		}
		if takesAway(s) {
			t.removals++
		}
		if undoes(path, s, all[:i]) {
			t.undone++
		}
	}
	// A client that wrote once is not a side.
	maps.DeleteFunc(t.taken, func(_ string, n int) bool { return n < minOwnTurns })
	return t
}

// isTurn reports whether two consecutive changes of a field can be the moves of two opponents.
func isTurn(path string, a, b history.Sample) bool {
	switch {
	case a.Writer == b.Writer: // one program that goes up and down
		return false
	case a.Opaque || b.Opaque: // hidden content shows neither a removal nor a return
		return false
	case a.Follows || b.Follows: // a status that only reflects each writer's spec
		return false
	case history.IsBuiltIn(a.Writer) && history.IsBuiltIn(b.Writer): // they share fields, such as a ResourceQuota's usage
		return false
	case a.Writer == "":
		return canOppose(path, a, b)
	case b.Writer == "":
		return canOppose(path, b, a)
	}
	return true
}

// canOppose reports whether a change by an unknown writer can come from a second program. In general it
// can just as well come from the known one.
func canOppose(path string, unknown, known history.Sample) bool {
	if unknown.IsRemoval() {
		// A controller omits the empty values of what it computes: a status, or the subsets of Endpoints.
		if history.IsStatus(path) {
			return unknown.Guest && history.IsProgram(known.Writer)
		}
		listsEndpoints := slices.Contains([]string{"subsets", "endpoints", "ports"}, history.SplitPath(path)[0])
		return !listsEndpoints || !history.IsBuiltIn(known.Writer)
	}
	// A writer owns what it sets, except that a scale to zero leaves the replicas without an owner.
	return unknown.Unowned && !known.Scales
}

// undoes reports whether a change reverts the one before it, or repeats its writer's last value.
func undoes(path string, s history.Sample, earlier history.Samples) bool {
	if s.After == earlier[len(earlier)-1].Before {
		return true
	}
	// Writers hand a status or a scale over to each other: one autoscaler always starts the first replica,
	// and another adds more.
	if s.Scales || history.IsStatus(path) {
		return false
	}
	for _, own := range slices.Backward(earlier) {
		if own.Writer == s.Writer {
			return own.After == s.After
		}
	}
	return false
}

// reacts reports whether a change came soon enough to be a program's reaction to the previous one.
func reacts(previous, s history.Sample) bool {
	limit := maxReaction
	if history.IsKubectl(s.Writer) {
		limit = maxScripted
	}
	return s.At.Sub(previous.At) <= limit
}

// isAutomatic reports whether some writer reacts in most of its turns, and none is probably a person.
func (t turns) isAutomatic() bool {
	reactors := 0
	for writer, n := range t.taken {
		if 2*t.reactions[writer] > n {
			reactors++
		} else if history.IsKubectl(writer) {
			return false
		}
	}
	return reactors > 0
}

package detect

import (
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/informerscope/informerscope/internal/live/changes/history"
)

// fightRule finds a field whose writers take six turns, three of which undo the previous change. One side may only
// remove the field. Two changes are a turn only if two programs made them (isTurn).
var fightRule = rule{ofRecord: findFights, keptAt: samples}

// The variants of the fight rule.
const (
	VariantOverwrite = "overwrite"
	VariantRemoval   = "removal"
)

const (
	minTurns    = 6 // changes that directly follow another writer's change
	minOwnTurns = 2 // of each side
	minUndone   = 3 // turns that undo the previous change

	maxReaction  = time.Minute            // of a controller
	maxScripted  = 10 * time.Second       // of a kubectl that no person runs
	maxRestore   = 10 * time.Second       // from a removal to the write that fights it
	maxInsisting = 2 * time.Second        // of a program that reacts after some work
	atOnce       = 500 * time.Millisecond // of a program that reacts to a watch event
)

func findFights(_ *history.Store, o *history.Record) (found []candidate) {
	paths := map[string][]string{} // by opponents
	opponents := func(c candidate) string { return strings.Join(slices.Sorted(slices.Values(c.Writers)), " ") }
	for _, path := range o.Paths(minTurns) {
		if series := fightOver(path, o.SamplesOf(path)); series != nil {
			c := describeFight(path, o.Fields[path], series)
			found = append(found, c)
			paths[opponents(c)] = append(paths[opponents(c)], path)
		}
	}
	for i, c := range found {
		found[i].Paths = withOthers(c.Path(), paths[opponents(c)])
	}
	return found
}

// fightOver returns the longest start of a field's history that is a fight. It prefers one in which programs react
// to each other, so that later changes cannot hide that.
func fightOver(path string, all history.Samples) (longest history.Samples) {
	for n := len(all); n > minTurns; n-- {
		if !isTurn(path, all[n-2], all[n-1]) {
			continue
		}
		t := countTurns(path, all[:n])
		switch {
		case t.total < minTurns || t.undone < minUndone || len(t.taken) < 2:
			return longest
		case t.isAutomatic() && (!t.isAboutRemovals() || isRemovalFight(path, all[:n])):
			return all[:n]
		case longest == nil:
			longest = all[:n]
		}
	}
	return longest
}

func describeFight(path string, field *history.Series, series history.Samples) candidate {
	t := countTurns(path, series)
	c := describeFields(KindFight, series.Run(path))
	c.Variant = VariantOverwrite
	c.Writers = t.sides()
	c.Count += field.Count - len(field.Samples)
	c.First = field.Since
	if !t.isAboutRemovals() {
		return c
	}
	remover := series[len(series)-2].Writer
	if series.Last().IsRemoval() {
		remover = series.Last().Writer
	}
	c.Variant = VariantRemoval
	c.Writers = append(slices.DeleteFunc(c.Writers, func(writer string) bool { return writer == remover }), remover)
	return c
}

// isUnfought reports whether a field is set and removed, but not by two opponents.
func isUnfought(c *candidate) bool {
	return c.Variant == VariantRemoval && !isRemovalFight(c.Path(), c.samples()[:len(c.run)])
}

// isDeliberate reports whether the turns can be those of two schedules, or a person's edits.
func isDeliberate(c *candidate) bool {
	return !countTurns(c.Path(), c.samples()[:len(c.run)]).isAutomatic()
}

// turns counts the turns in the history of a field.
type turns struct {
	total, undone, removals int
	taken, reactions        map[string]int // by writer
}

// sides returns the sorted writers, with the unknown one last.
func (t turns) sides() []string {
	writers := slices.Sorted(maps.Keys(t.taken))
	slices.SortStableFunc(writers, history.KnownFirst)
	return writers
}

func (t turns) isAboutRemovals() bool { return t.removals >= t.total/2 }

func countTurns(path string, all history.Samples) turns {
	t := turns{taken: map[string]int{}, reactions: map[string]int{}}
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
		if s.IsRemoval() {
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
		computed := history.IsStatus(path) || history.IsBuiltIn(known.Writer) && !strings.HasPrefix(path, "metadata.")
		return !computed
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

// isRemovalFight reports whether at least three in four removals of a field are fought.
func isRemovalFight(path string, all history.Samples) bool {
	fought, removals := 0, 0
	for i := 2; i < len(all); i++ {
		r := removal{all[i-2], all[i-1], all[i]}
		if !r.removed.IsRemoval() {
			continue
		}
		removals++
		if r.isRestored() && r.hasTwoSides() && !r.isRequest(path) {
			fought++
		}
	}
	return 4*fought >= 3*removals
}

// removal is the removal of a field, with the changes before and after it.
type removal struct{ set, removed, again history.Sample }

func (r removal) present() time.Duration { return r.removed.At.Sub(r.set.At) }
func (r removal) absent() time.Duration  { return r.again.At.Sub(r.removed.At) }
func (r removal) isRestored() bool       { return r.absent() <= maxRestore }

// hasTwoSides reports whether something shows that the writer did not remove its own field. A removal
// rarely names its writer. Then the only evidence is that one of the changes answers the other at once.
func (r removal) hasTwoSides() bool {
	switch {
	case r.removed.Writer != "":
		return true
	case r.removed.Untimed: // kubectl's output has only the seconds of the two other changes
		return r.again.At.Sub(r.set.At) <= time.Second
	}
	return min(r.present(), r.absent()) <= atOnce || r.isInsisted()
}

// isInsisted reports whether a program that manages nothing else in the object soon sets the field again.
func (r removal) isInsisted() bool {
	return r.removed.Guest && r.absent() <= maxInsisting && !history.IsKubectl(r.again.Writer)
}

// isRequest reports whether an annotation asks a controller for something, and the controller removes it
// when it is done. The next request has a new value, such as the time, or comes later than a reaction would.
func (r removal) isRequest(path string) bool {
	newValue := r.again.After != r.set.After
	later := r.absent() > max(atOnce, r.present()) && !r.isInsisted()
	return strings.HasPrefix(path, "metadata.annotations") && (newValue || later)
}

package changes

import (
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/informerscope/informerscope/internal/analysis/evidence"
)

// fightRule finds a field whose writers take turns and undo each other's changes. One side may only
// remove the field.
//
// Two changes are a turn only if two programs made them (isTurn). A field that is removed must also be
// restored (isRemovalFight). The finding is a note unless programs react to each other (isAutomatic).
var fightRule = Rule{Kind: KindFight, Lesson: "controller-fight@7", ofObject: findFights}

// KindFight is the kind of a finding about writers that undo each other's changes.
const KindFight = "fight"

const (
	variantOverwrite = "overwrite"
	variantRemoval   = "removal"
)

const (
	minTurns    = 6 // changes that directly follow another writer's change
	minOwnTurns = 2 // of each side
	minUndone   = 3 // turns that undo the previous change

	maxReaction = time.Minute            // of a controller
	maxScripted = 10 * time.Second       // of a kubectl that no person runs
	maxRestore  = 10 * time.Second       // from a removal to the write that fights it
	atOnce      = 500 * time.Millisecond // of a program that reacts to a watch event
)

// findFights joins the fields that the same writers fight over.
func findFights(_ *Tracker, o *object, _ []Finding) (fights []Finding) {
	for _, path := range slices.Sorted(maps.Keys(o.fields)) {
		f := o.fields[path].fight
		if f == nil {
			continue
		}
		i := slices.IndexFunc(fights, func(other Finding) bool { return sameWriters(&other, f) })
		if i < 0 {
			fights = append(fights, *f)
			continue
		}
		paths := append(slices.Clip(fights[i].Paths), path)
		fights[i].Paths = paths[:min(len(paths), maxPaths)]
	}
	return fights
}

func sameWriters(a, b *Finding) bool {
	return slices.Equal(slices.Sorted(slices.Values(a.Writers)), slices.Sorted(slices.Values(b.Writers)))
}

// noteTurn looks for a fight that ends with a field's latest change, which is a turn. The field keeps the
// finding, so later changes cannot push a fight out of its history unseen.
func (history *field) noteTurn(path string) {
	f, found := fightOver(path, history)
	if found && f.replaces(history.fight) {
		history.fight = &f
	}
}

// turns counts the turns in the history of a field.
type turns struct {
	total, undone, removals int
	taken, reactions        map[string]int // by writer
}

func countTurns(path string, samples []Sample) turns {
	t := turns{taken: map[string]int{}, reactions: map[string]int{}}
	for i := 1; i < len(samples); i++ {
		previous, s := samples[i-1], samples[i]
		if !isTurn(path, previous, s) {
			continue
		}
		t.total++
		t.taken[s.Writer]++
		if reacts(previous, s) {
			t.reactions[s.Writer]++
		}
		if s.isRemoval() {
			t.removals++
		}
		if undoes(path, s, samples[:i]) {
			t.undone++
		}
	}
	// A client that wrote once is not a side.
	maps.DeleteFunc(t.taken, func(_ string, n int) bool { return n < minOwnTurns })
	return t
}

func fightOver(path string, history *field) (f Finding, found bool) {
	samples := history.samples
	t := countTurns(path, samples)
	if t.total < minTurns || t.undone < minUndone || len(t.taken) < 2 {
		return f, false
	}
	previous, last := samples[len(samples)-2], samples[len(samples)-1]
	f = Finding{Variant: variantOverwrite, Severity: evidence.Note, Paths: []string{path}, Writers: slices.Sorted(maps.Keys(t.taken)),
		Count: history.count, First: history.since, Last: last.At, Rate: rate(len(samples), samples[0].At, last.At), Example: lastSamples(samples)}
	slices.SortStableFunc(f.Writers, knownFirst)
	if t.isAutomatic() {
		f.Severity = evidence.Warning
	}
	if t.removals < t.total/2 {
		return f, true
	}
	remover := previous.Writer
	if last.isRemoval() {
		remover = last.Writer
	}
	setters := slices.DeleteFunc(f.Writers, func(writer string) bool { return writer == remover })
	f.Variant, f.Writers = variantRemoval, append(setters, remover)
	return f, isRemovalFight(path, samples)
}

// isTurn reports whether two consecutive changes of a field can be the moves of two opponents.
func isTurn(path string, a, b Sample) bool {
	switch {
	case a.Writer == b.Writer: // one program that goes up and down
		return false
	case a.opaque || b.opaque: // hidden content shows neither a removal nor a return
		return false
	case a.follows || b.follows: // a status that only reflects each writer's spec
		return false
	case isBuiltIn(a.Writer) && isBuiltIn(b.Writer): // they share fields, such as a ResourceQuota's usage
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
func canOppose(path string, unknown, known Sample) bool {
	if unknown.isRemoval() {
		// A controller omits the empty values of what it computes: a status, or the subsets of Endpoints.
		computed := isStatus(path) || isBuiltIn(known.Writer) && !strings.HasPrefix(path, "metadata.")
		return !computed
	}
	// A writer owns what it sets, except that a scale to zero leaves the replicas without an owner.
	return unknown.unowned && !known.scales
}

// undoes reports whether a change reverts the one before it, or repeats its writer's last value.
func undoes(path string, s Sample, earlier []Sample) bool {
	if s.after == earlier[len(earlier)-1].before {
		return true
	}
	// Writers hand a status or a scale over to each other: one autoscaler always starts the first replica,
	// and another adds more.
	if s.scales || isStatus(path) {
		return false
	}
	for _, own := range slices.Backward(earlier) {
		if own.Writer == s.Writer {
			return own.after == s.after
		}
	}
	return false
}

func isKubectl(writer string) bool { return strings.HasPrefix(writer, "kubectl") }

// reacts reports whether a change came soon enough to be a program's reaction to the previous one.
func reacts(previous, s Sample) bool {
	limit := maxReaction
	if isKubectl(s.Writer) {
		limit = maxScripted
	}
	return s.At.Sub(previous.At) <= limit
}

// isAutomatic reports whether some writer reacts in most of its turns, and none is probably a person.
// Two schedules, or a person's edits, can be intended.
func (t turns) isAutomatic() bool {
	reactors := 0
	for writer, n := range t.taken {
		if 2*t.reactions[writer] > n {
			reactors++
		} else if isKubectl(writer) {
			return false
		}
	}
	return reactors > 0
}

// isRemovalFight reports whether at least three in four removals of a field are fought.
func isRemovalFight(path string, samples []Sample) bool {
	fought, all := 0, 0
	for i := 2; i < len(samples); i++ {
		r := removal{samples[i-2], samples[i-1], samples[i]}
		if !r.removed.isRemoval() {
			continue
		}
		all++
		if r.isRestored() && r.hasTwoSides() && !r.isRequest(path) {
			fought++
		}
	}
	return 4*fought >= 3*all
}

// removal is the removal of a field, with the changes before and after it.
type removal struct{ set, removed, again Sample }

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
	return r.removed.guest && r.absent() <= minLag && !isKubectl(r.again.Writer)
}

// isRequest reports whether an annotation asks a controller for something, and the controller removes it
// when it is done. The next request has a new value, such as the time, or comes later than a reaction would.
func (r removal) isRequest(path string) bool {
	newValue := r.again.after != r.set.after
	later := r.absent() > max(atOnce, r.present()) && !r.isInsisted()
	return strings.HasPrefix(path, "metadata.annotations") && (newValue || later)
}

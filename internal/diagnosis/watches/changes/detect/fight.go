package detect

import (
	"slices"
	"strings"
	"time"

	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes/history"
)

// fightRule warns of a field that two writers keep taking from each other. It needs six turns, two by each side, and
// three that undo.
//
// A turn is a change that directly follows another writer's change. Two parts of Kubernetes take no turns, and an
// overwrite of a Secret's value is none, because it is not read. An unknown writer takes a turn only by a scale to
// zero, or a removal. In a status, the removal must take a program's last field. A turn undoes if it restores the
// previous value or, outside a status and a scale, repeats its writer's last value.
//
// One side may only remove the field, a map's key or a list's entry. A removal is fought if the field returns within
// ten seconds, and the remover has a name or one side answers at once. The removal of an annotation that requested
// some work is not fought.
//
// It is set aside if:
//   - the field is set and removed, but fewer than three in four removals are fought and no owners take turns (isUnfought)
//
// It is only a note if:
//   - no writer usually reacts within a minute, or kubectl takes over ten seconds (isDeliberate)
var fightRule = rule{ofRecord: findFights, keptAt: samples}

// The variants of the fight rule.
const (
	VariantOverwrite = "overwrite"
	VariantRemoval   = "removal"
)

const (
	minTurns  = 6 // changes that directly follow another writer's change
	minUndone = 3 // turns that undo the previous change

)

func findFights(_ *history.Store, o *history.Record) (found []candidate) {
	paths := map[string][]string{} // by opponents
	opponents := func(c candidate) string { return strings.Join(slices.Sorted(slices.Values(c.Writers)), " ") }
	for _, path := range o.Paths(minTurns) {
		if series := fightOver(path, o.SamplesOf(path)); series != nil {
			// At a person's pace, this rule would call the turns intended. They belong to revertRule.
			if !countTurns(path, series).isAutomatic() && len(revertsOf(o, path)) >= minUndone {
				continue
			}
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
		if !t.isFight() { // nor is a shorter start
			return longest
		}
		hasOpponents := !t.isAboutRemovals() || isRemovalFight(path, all[:n])
		if hasOpponents && t.isAutomatic() {
			return all[:n]
		}
		if longest == nil {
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
	c.Example = series.Example()
	if !t.isAboutRemovals() {
		return c
	}
	remover := series[len(series)-2].Writer
	if takesAway(series.Last()) {
		remover = series.Last().Writer
	}
	c.Variant = VariantRemoval
	c.Writers = append(slices.DeleteFunc(c.Writers, func(writer string) bool { return writer == remover }), remover)
	return c
}

// isUnfought reports whether a field is set and removed, but not by two opponents.
func isUnfought(c *candidate) bool {
	return c.Variant == VariantRemoval && !c.isClaimedInTurn() && !isRemovalFight(c.Path(), c.samples()[:len(c.run)])
}

// isDeliberate reports whether the turns can be those of two schedules, or a person's edits.
func isDeliberate(c *candidate) bool {
	return !countTurns(c.Path(), c.samples()[:len(c.run)]).isAutomatic()
}

const (
	maxRestore   = 10 * time.Second       // from a removal to the write that fights it
	maxInsisting = 2 * time.Second        // of a program that reacts after some work
	atOnce       = 500 * time.Millisecond // of a program that reacts to a watch event
)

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
// Without managedFields, only the time tells.
func (r removal) isInsisted() bool {
	canBeGuest := r.removed.Guest || r.removed.Unmanaged
	return canBeGuest && r.absent() <= maxInsisting && !history.IsKubectl(r.again.Writer)
}

// isRequest reports whether an annotation asks a controller for something, and the controller removes it
// when it is done. The next request has a new value, such as the time, or comes later than a reaction would.
func (r removal) isRequest(path string) bool {
	newValue := r.again.After != r.set.After
	later := r.absent() > max(atOnce, r.present()) && !r.isInsisted()
	return strings.HasPrefix(path, "metadata.annotations") && (newValue || later)
}

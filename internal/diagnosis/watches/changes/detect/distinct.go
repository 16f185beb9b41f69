package detect

import (
	"cmp"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes/history"
)

// key identifies a series while it grows.
type key struct {
	rule           *rule
	subject, owner history.Ref
	path, writers  string
}

func (o *Observation) key() key {
	return key{o.rule, o.Subject, o.Owner, o.Path(), strings.Join(o.Writers, " ")}
}

// set holds the latest of each series' most serious observations.
type set map[key]Observation

func (s set) add(o Observation) {
	if k := o.key(); o.Level >= s[k].Level {
		s[k] = o
	}
}

// compare orders observations by level, then by rule, and then with known writers and the most changes first. Fights,
// rollouts and restarts come before loops, evictions before recreations and piles, and steady series last in each group.
func compare(a, b *Observation) int {
	// A note that rests on a guess must be the one that is reported, because it says so.
	if guessed := a.basis == guess; a.Level == b.Level && guessed != (b.basis == guess) {
		return int(b.basis - a.basis)
	}
	if n := cmp.Or(int(b.Level-a.Level), slices.Index(rules, a.rule)-slices.Index(rules, b.rule), a.Subject.Compare(b.Subject)); n != 0 {
		return n
	}
	return cmp.Or(
		history.KnownFirst(strings.Join(a.Writers, ""), strings.Join(b.Writers, "")),
		slices.Compare(a.Writers, b.Writers),
		b.Count-a.Count,
		wordiness(a.Path())-wordiness(b.Path()),
		slices.Compare(a.Paths, b.Paths),
		a.Owner.Compare(b.Owner),
	)
}

// distinct drops each of the sorted observations that says nothing beyond an earlier one. An object keeps one rollout
// loop, one fight for each set of opponents, and for each writer one loop in its status and one outside it. A family
// keeps one pile and one recreate loop. A steady note stays only if nothing else accounts for its changes.
func distinct(sorted []Observation) (all []Observation) {
	earlier := map[history.Ref][]*Observation{}
	for i := range sorted {
		o := &sorted[i]
		places := []history.Ref{o.Subject, o.Object}
		if slices.ContainsFunc(slices.Concat(earlier[o.Subject], earlier[o.Object]), o.repeats) {
			continue
		}
		for _, place := range slices.Compact(places) {
			earlier[place] = append(earlier[place], o)
		}
		all = append(all, *o)
	}
	return all
}

// repeats reports whether an observation says nothing beyond a more important one about the same objects.
func (o *Observation) repeats(first *Observation) bool {
	if first.Ended && !o.Ended { // a series that has ended must not hide a current one
		return false
	}
	switch {
	case o.IsAboutCreations(): // a pile and a recreate loop are two problems, but a steady series adds to neither
		onlySteady := o.rule == &growthRule || o.rule == &replaceRule || o.rule == &turnoverRule
		sameObjects := first.Owner == o.Owner || first.Object == o.Object // two owners can use one prefix
		sameProblem := first.Kind == o.Kind || onlySteady
		return first.IsAboutCreations() && sameObjects && sameProblem
	case o.Kind == KindRollout: // a workload has one rollout loop
		// A rollout that a program undoes is not "slow enough to be intended".
		isUndone := first.Kind == KindFight && o.Level < Warning && slices.Contains(first.Paths, o.Path())
		return first.Kind == KindRollout || isUndone
	case o.rule == &revertRule: // each revert is a turn of the fight
		return first.Kind == KindFight && slices.Contains(o.Paths, first.Path())
	case o.rule == &fightRule, o.rule == &unnamedFightRule: // the same opponents can fight over several fields
		return (first.rule == o.rule || first.rule == &revertRule) && slices.Contains(o.Paths, first.Path())
	case o.rule == &steadyRule: // it only says that the object keeps changing
		warnsOfChanges := first.Level == Warning && first.Kind != KindStuck
		return warnsOfChanges || slices.Contains(first.Paths, o.Path())
	case o.Kind == KindLoop:
		return o.loopRepeats(first)
	}
	return false
}

// loopRepeats is repeats for a hot loop.
func (o *Observation) loopRepeats(first *Observation) bool {
	sameField := slices.Contains(first.Paths, o.Path())
	switch {
	case first.Kind == KindRollout: // a fast loop is a problem even without its rollouts
		return sameField && o.Level != Warning
	case first.Kind != KindLoop: // such as one side of a fight
		return sameField
	case o.Writers[0] == "": // the unknown writer is probably the known one, which removes the field
		return sameField
	}
	// A writer has one loop in the status, and one in the rest of the object.
	samePart := history.IsStatus(first.Path()) == history.IsStatus(o.Path())
	return samePart && slices.Equal(first.Writers, o.Writers)
}

package detect

import (
	"slices"
	"strings"

	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes/history"
	"github.com/informerscope/informerscope/internal/kube/conventions"
)

// unnamedFightRule warns of a fight in an object without managedFields, outside its status. It takes the changes that
// bring a field's most frequent value for one side, and all others for the second side. They need the turns of
// fightRule over at least five seconds, and one side must usually answer within ten seconds.
//
// One program can also toggle a value. A field outside the spec must therefore be removed as fightRule describes, or
// alternate between two values every 25 seconds or faster.
//
// It is set aside if:
//   - a quarter of the changes follow a new spec of the owner (followsSpec)
var unnamedFightRule = rule{ofRecord: findUnnamedFights, keptAt: samples}

// VariantUnnamed is a fight whose writers are all unknown.
const VariantUnnamed = "unnamed"

func findUnnamedFights(_ *history.Store, o *history.Record) (found []candidate) {
	var paths []string
	for _, path := range o.Paths(minTurns) {
		field := o.Fields[path]
		if history.IsStatus(path) || !isUnnamedProgram(o.Ref, path, field.Samples) {
			continue
		}
		if !isUnnamedFight(path, field.Samples) {
			continue
		}
		c := describeFields(KindFight, field.Samples.Run(path))
		c.Variant = VariantUnnamed
		c.Count = field.Count
		c.First = field.Since
		found = append(found, c)
		paths = append(paths, path)
	}
	for i, c := range found {
		found[i].Paths = withOthers(c.Path(), paths)
	}
	return found
}

// isUnnamedProgram reports whether the changes have times but no managedFields, and Kubernetes does not compute
// the field.
func isUnnamedProgram(object history.Ref, path string, all history.Samples) bool {
	builtInStatus := history.IsStatus(path) && !conventions.IsCustom(object.Group)
	if object.IsEndpoints() || builtInStatus && !strings.HasPrefix(path, "status.loadBalancer") {
		return false
	}
	return all.Every(func(s history.Sample) bool { return s.Unmanaged && !s.Untimed })
}

func isUnnamedFight(path string, all history.Samples) bool {
	t := countTurns(path, withSides(all))
	switch {
	case !t.isFight() || !t.isPrompt() || all.Last().At.Sub(all[0].At) < minSpan:
		return false
	case t.isAboutRemovals():
		return isRemovalFight(path, all)
	}
	return strings.HasPrefix(path, "spec.") || flapsOf(all) != nil && all.Run(path).Rhythm().ComesEvery(maxFlapPace)
}

// withSides returns the samples with a guessed writer each.
func withSides(all history.Samples) history.Samples {
	var usual uint64
	counts := map[uint64]int{}
	for _, s := range all {
		counts[s.After]++
		if counts[s.After] > counts[usual] {
			usual = s.After
		}
	}
	sided := slices.Clone(all)
	for i, s := range sided {
		sided[i].Writer = "other"
		if s.After == usual {
			sided[i].Writer = "usual"
		}
	}
	return sided
}

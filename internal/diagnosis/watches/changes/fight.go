package changes

import (
	"slices"
	"strings"

	"github.com/informerscope/informerscope/internal/diagnosis/analysis/evidence"
	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes/detect"
	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes/history"
)

// addMethods notes how the sides of a fight write.
func (t *Tracker) addMethods(f *Finding) {
	if f.Kind != KindFight {
		return
	}
	f.Entries = slices.ContainsFunc(f.Example, func(s Sample) bool { return s.Shrunk })
	o := t.Find(f.Object)
	for _, writer := range f.Writers {
		applied := func(s Sample) bool { return s.Writer == writer && s.Applied }
		if slices.ContainsFunc(f.Example, applied) || o != nil && slices.ContainsFunc(o.SamplesOf(f.path()), applied) {
			f.Appliers = append(f.Appliers, writer)
		}
	}
	for _, suspect := range f.Suspects {
		if o.State.IsAppliedBy(suspect) {
			f.Appliers = append(f.Appliers, suspect)
		}
	}
}

// namesRemover reports whether the last of the Writers takes back what the others write.
func (f *Finding) namesRemover() bool {
	return f.Variant == detect.VariantRemoval || f.Variant == detect.VariantReverted
}

// addRevert says where a person has to make a change so that it stays.
func (w Words) addRevert(out *evidence.Finding, f Finding, args []string) {
	switch {
	case f.Controller == autoscalerController:
		out.Advice = w.Say("fight.reverted.autoscaler.advice", args...)
	case f.Owner.Name != "" && f.OwnerDoubt != history.OwnerReplaced:
		out.Advice = w.Say("fight.reverted.owner.advice", append(args, "owner", f.Owner.String())...)
	}
	if strings.HasSuffix(f.path(), "kubectl.kubernetes.io/restartedAt]") {
		out.Advice = w.Say("fight.reverted.restart.advice", args...)
	}
}

// addFight fits the words of a fight to what its sides already do.
func (w Words) addFight(out *evidence.Finding, f Finding, args []string) {
	if f.Variant == detect.VariantReverted {
		w.addRevert(out, f, args)
		return
	}
	if f.Variant != detect.VariantRemoval {
		if programs := slices.DeleteFunc(slices.Clone(f.Appliers), history.IsBuiltIn); len(programs) > 0 {
			out.Advice = w.Say("fight.applied.advice", append(args, "list", w.list(programs, w.Writer, "or"))...)
		}
		if others := slices.DeleteFunc(slices.Clone(f.Writers), history.IsBuiltIn); f.Controller == autoscalerController && len(others) > 0 {
			out.Advice = w.Say("fight.autoscaler.advice", append(args, "list", w.list(others, w.Writer, "and"))...)
		}
		return
	}
	if f.Entries {
		out.Headline = w.Say("fight.removal.entries.headline", args...)
	}
	applies := func(writer string) bool { return slices.Contains(f.Appliers, writer) }
	switch remover := f.Writers[len(f.Writers)-1]; {
	case history.IsBuiltIn(remover):
		out.Advice = w.Say("fight.removal.builtin.advice", args...)
	case applies(remover):
		out.Advice = w.Say("fight.removal.applied.advice", args...)
	case remover != "":
		out.Advice = w.Say("fight.removal.named.advice", args...)
	case len(f.Appliers) > 0: // any of them can be the unknown client
		out.Advice = w.Say("fight.removal.mixed.advice", args...)
	}
}

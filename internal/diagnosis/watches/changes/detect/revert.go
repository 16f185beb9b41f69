package detect

import (
	"slices"
	"strings"
	"time"

	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes/history"
	"github.com/informerscope/informerscope/internal/kube/conventions"
)

// revertRule finds a program that restores a field after a person has changed it with kubectl. A person gives up
// long before fightRule has its turns, so one revert is a note. Three are a warning if each comes within ten minutes,
// and the program has a name or the object has a manager that can be the program.
//
// A removal and a scale to zero often name no writer. They count only if the revert comes within seconds. A
// controller that clears an annotation acknowledges a request, unless the object is a built-in dependent.
//
// It is only a note if:
//   - a field of a custom resource is cleared, which can acknowledge a request too (canBeRequest)
var revertRule = rule{ofRecord: findReverts, keptAt: samples}

// VariantReverted is a fight in which a program undoes a person's changes. The program is the last of the Writers.
const VariantReverted = "reverted"

// maxRevertDelay allows for a program that compares on a timer, and does not watch.
const maxRevertDelay = 10 * time.Minute

// revert is a person's change of a field, and the change that undid it.
type revert struct{ made, undone history.Sample }

func (r revert) delay() time.Duration { return r.undone.At.Sub(r.made.At) }

// clears reports whether the revert leaves the field without a value, as the answer to a request does.
func (r revert) clears() bool {
	return slices.Contains([]string{"", `""`, "false", `"false"`}, r.undone.Value)
}

func findReverts(_ *history.Store, o *history.Record) (found []candidate) {
	for path := range o.Fields {
		reverts := revertsOf(o, path)
		if len(reverts) == 0 {
			continue
		}
		c := describeReverts(path, reverts)
		// The person can remove a field too. To rule that out, it takes a repetition or a program that writes the object.
		isAttributed := c.Writers[1] != "" || len(o.State.Managers()) > 0
		if !isAttributed && len(reverts) == 1 {
			continue
		}
		prompt := slices.DeleteFunc(reverts, func(r revert) bool { return r.delay() > maxRevertDelay })
		if len(prompt) < minUndone || !isAttributed {
			c.Level = Note
		}
		found = append(found, c)
	}
	slices.SortFunc(found, func(a, b candidate) int { return strings.Compare(a.Path(), b.Path()) })
	paths := map[string][]string{} // by writers
	for _, c := range found {
		paths[c.key().writers] = append(paths[c.key().writers], c.Path())
	}
	for i, c := range found {
		found[i].Paths = withOthers(c.Path(), paths[c.key().writers])
	}
	return found
}

func describeReverts(path string, reverts []revert) candidate {
	var made, undone, steps history.Samples
	for _, r := range reverts {
		made, undone, steps = append(made, r.made), append(undone, r.undone), append(steps, r.made, r.undone)
	}
	c := describeFields(KindFight, undone.Run(path))
	c.Variant = VariantReverted
	c.Writers = []string{made.Run(path).Writers()[0], c.Writers[0]}
	c.First = made[0].At
	c.Example = steps.Example()
	// The person sets the pace, so a pause does not show that the program has stopped.
	c.Rate = 0
	return c
}

// revertsOf returns the changes that restore a value that a person has just replaced.
func revertsOf(o *history.Record, path string) (found []revert) {
	// A status is not a person's to set, and a controller removes a finalizer when its work is done.
	if history.IsStatus(path) || strings.HasPrefix(path, "metadata.finalizers") {
		return nil
	}
	all := o.SamplesOf(path)
	// A watch often starts with the person's change. The earlier value is then unknown, so only a reaction counts.
	if field := o.Fields[path]; field.Opening != nil && field.Count == len(all) {
		r := revert{*field.Opening, all[0]}
		if r.delay() <= maxReaction && r.isByOpponent(o, path) {
			found = append(found, r)
		}
	}
	first := 0 // of the person's changes in a row
	for i := 1; i < len(all); i++ {
		r := revert{all[i-1], all[i]}
		if !isByPerson(r.made) {
			first = i
			continue
		}
		replaced := func(made history.Sample) bool { return made.Before == r.undone.After }
		restores := r.undone.Before == r.made.After && slices.ContainsFunc(all[first:i], replaced)
		if restores && r.isByOpponent(o, path) {
			found = append(found, r)
		}
	}
	return found
}

// isByPerson reports whether kubectl can have set a value. A scale to zero names no writer. A removal does not count,
// because kubectl replace also drops what controllers have filled in.
func isByPerson(s history.Sample) bool {
	setsValue := !s.IsRemoval() && !s.Opaque
	lostItsManager := s.Unowned && !s.Unmanaged
	return setsValue && (history.IsKubectl(s.Writer) || lostItsManager)
}

// isByOpponent reports whether the revert comes from a program that does not want the change.
func (r revert) isByOpponent(o *history.Record, path string) bool {
	isBuiltInDependent := o.Owner.Name != "" && !conventions.IsCustom(o.Ref.Group)
	answersRequest := strings.HasPrefix(path, "metadata.annotations") && r.clears() && !isBuiltInDependent
	switch writer := r.undone.Writer; {
	case history.IsKubectl(writer), answersRequest:
		return false
	case r.made.Writer == "": // an autoscaler also scales to zero, and later back through the scale subresource
		return writer != "" && !r.undone.Scales && r.delay() <= maxRestore
	case writer == "": // only its speed tells a program, but scripts run kubectl rollout resume and uncordon as fast
		hasOwnCommand := path == "spec.paused" || path == "spec.unschedulable"
		isFast := !r.undone.Untimed && r.delay() <= maxInsisting
		return r.undone.IsRemoval() && isFast && !hasOwnCommand
	case history.IsBuiltIn(writer): // Kubernetes keeps its own records in the metadata
		return !strings.HasPrefix(path, "metadata.annotations")
	}
	return true
}

// canBeRequest reports whether each revert clears a field of a custom resource, outside a Pod template.
func canBeRequest(c *candidate) bool {
	restoresValue := slices.ContainsFunc(revertsOf(c.record, c.Path()), func(r revert) bool { return !r.clears() })
	return conventions.IsCustom(c.Object.Group) && !restoresValue && !strings.HasPrefix(c.Path(), "spec.template.")
}

package changes

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/informerscope/informerscope/internal/diagnosis/analysis/evidence"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/explain"
	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes/detect"
	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes/history"
	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes/link"
)

// harmArgs returns the arguments of messages about what a finding harms.
func (w Words) harmArgs(f Finding) []string {
	var every time.Duration
	if f.Rate > 0 {
		every = time.Duration(float64(time.Second) * cmp.Or(f.Period, 1/f.Rate))
	}
	if every > 2*time.Second {
		every = every.Round(time.Second)
	}
	return []string{"harmed", f.Harmed.String(), "kind", f.Harmed.Kind, "reason", f.Reason, "every", explain.Duration(int64(every))}
}

// addRoot adds what a finding knows about its first cause.
func (w Words) addRoot(out *evidence.Finding, f Finding) {
	switch suspects := w.list(f.Suspects, w.Path, "or"); {
	case f.namesRemover(): // its headline names them
	case f.Removed:
		out.Headline = w.sentences(out.Headline, w.Say("root.removed", "list", cmp.Or(suspects, w.Writer(""))))
	case suspects != "":
		out.Headline = w.sentences(out.Headline, w.Say("root.deleted.suspects", "list", suspects))
	}
	if d := f.Deleter; d != nil && !f.knowsDeleter() {
		out.Detail = w.sentences(w.Say("root.deleter", "object", d.Object.String(), "field", d.Path), out.Detail)
		// The guess is better than the general advice, but not than a known cause.
		out.Advice = strings.Replace(out.Advice, w.Say("recreate-loop.advice"), w.Say("root.deleter.advice", "object", d.Object.String()), 1)
	}
	if f.Before != nil {
		l := w.Link(*f.Before)
		object := f.Before.Object.String()
		if len(f.Before.Group) > 0 {
			object = w.Say("root.group", "group", l.Name, "key", f.Before.Object.Key())
		}
		// The sentences need one subject.
		if f.Before.Writer == "" {
			l.Writer = w.Say("root.client")
		} else if f.Before.Opponent != "" || f.Before.Others > 0 {
			l.Writer = w.Say("root.one-of", "list", l.Writer)
		}
		args := []string{"writer", l.Writer, "object", object, "change", l.Change, "evidence", l.Evidence}
		if f.isCaused() {
			out.Headline, out.Advice = w.sentences(out.Headline, w.Say("root.cause", args...)), w.Say("root.cause.advice", args...)
		} else {
			out.Detail = w.sentences(out.Detail, w.Say("root.before", args...))
		}
	}
	if f.NamedBy != nil {
		out.Headline = w.sentences(out.Headline, w.Say("root.shared", "list", w.list(f.NamedBy, w.Path, "and"), "kind", f.Cascade[0].Object.Kind, "field", f.NamedIn))
		out.Advice = w.Say("root.shared.advice", "kind", f.Cascade[0].Object.Kind)
	}
	if n := len(f.Example); n > 1 && f.Kind == KindRollout && f.Variant == history.Cycle.String() {
		last, absent := f.Example[n-2:], w.Say("value.absent")
		out.Detail = w.sentences(out.Detail, w.Say("value.latest", "old", cmp.Or(last[0].Value, absent), "new", cmp.Or(last[1].Value, absent)))
	}
}

// addRelatives adds the owner, the custom resource and the dependents that take part in a finding.
func (w Words) addRelatives(out *evidence.Finding, f Finding) {
	if d := f.Driver; d != nil {
		out.Detail = w.sentences(w.Say("root.driver", "writer", d.Writer, "field", w.Path(d.Path), "object", d.Object.String()), out.Detail)
	}
	w.addOwner(out, f)
	for _, l := range f.Cascade {
		hidden, said := f.Severity == evidence.Note || !f.LeadsWithChain(), w.Link(l)
		dependents := l.Relation == link.Owned && l.Via == f.Object.Name && f.Kind != KindRecreate
		areNew := l.Change == "added" || l.Change == "replaced"
		if hidden && dependents && areNew {
			out.Detail = w.sentences(out.Detail, w.Say("root.dependents", "change", said.Change, "list", strings.TrimSpace(said.Kind+" "+said.Name)))
		}
	}
}

// addHarm adds the evidence for a cascade, and what the finding leaves open.
func (w Words) addHarm(out *evidence.Finding, f Finding, args []string) {
	if f.Kind == KindRollout {
		w.addRollouts(out, f, args)
	}
	if f.Kind == KindLoop && len(f.Writers) > 1 {
		out.Headline = w.Say("hot-loop.several.headline", args...)
	}
	if f.Restarts > f.Count {
		out.Detail = w.sentences(out.Detail, w.Say("crash-loop.total", "object", f.Object.String(), "n", explain.Count(f.Restarts)))
	}
	alone := len(f.Writers) == 1 && f.Writers[0] != "" && !f.Removed
	switch {
	case f.Kind == KindFight:
		w.addFight(out, f, args)
	case f.Finished:
		out.Advice = w.Say("recreate-loop.finished.advice")
	case f.Reason == reasonTaint:
		out.Advice = w.Say("recreate-loop.taint.advice")
	case f.Kind == KindLoop && f.isByKubernetes():
		out.Advice = w.Say("builtin.advice", args...)
	case f.Kind == KindPile && f.Variant == detect.VariantOwned && f.isByKubernetes():
		out.Advice = w.Say("builtin.advice", args...)
	case f.isHelmHistory():
		out.Advice = w.Say("pile-up.helm.advice", args...)
	case f.Unexpired:
		out.Advice = w.Say("leader-flap.unexpired.advice")
	case f.Kind == KindRollout && f.Variant == history.Cycle.String() && alone:
		key := "rollout-loop.alone.advice"
		if history.IsKubectl(f.Writers[0]) { // it has no log
			key = "rollout-loop.kubectl.advice"
		}
		out.Advice = w.Say(key, args...)
	case f.Kind == KindRollout && f.Variant == history.Cycle.String() && len(f.Writers) > 1:
		out.Advice = w.Say("rollout-loop.several.advice", args...)
	case f.Kind == KindStuck && waitsForOthers(f.Paths):
		out.Advice = w.Say("stuck-deletion.builtin.advice", args...)
	}
	w.addRelatives(out, f)
	w.addRoot(out, f)
	for _, l := range f.Cascade {
		if l.Relation != "" && l.Path != "" && f.Before == nil {
			said := w.Link(l)
			out.Detail = w.sentences(out.Detail, w.Say("rollout-loop.followed", "writer", said.Writer, "object", l.Object.String(), "evidence", said.Evidence))
		}
	}
	if len(f.Cascade) > 0 {
		out.Facts = append(out.Facts, w.Say("fact.order"))
	}
	var unwatched []string
	for _, ref := range f.Unwatched {
		unwatched = append(unwatched, ref.String())
	}
	list := w.list(unwatched, w.Path, "comma")
	if list != "" {
		out.Detail = w.sentences(out.Detail, w.Say("unwatched", "list", list))
	}
	if f.CauseIsUnseen() {
		out.Advice = w.sentences(w.Say("unwatched.advice", "list", list), out.Advice)
	}
}

// addRollouts words a finding about rollouts. It says that Pods restart only if the watch saw that.
func (w Words) addRollouts(out *evidence.Finding, f Finding, args []string) {
	title, headline := KindRollout, KindRollout
	if f.Rate == 0 {
		title += ".untimed"
	}
	if f.Object != f.Harmed {
		headline += ".caused"
	}
	if len(f.Writers) > 1 {
		headline += ".several"
	}
	if f.PodsStay {
		title += ".stay"
		headline += ".stay"
	}
	out.Title = w.Say(title+".title", args...)
	out.Headline = w.Say(headline+".headline", args...)
}

// addDoubt says why a finding is only a note.
func (w Words) addDoubt(out *evidence.Finding, f Finding, args []string) {
	if f.Severity != evidence.Note || f.Demoted {
		return
	}
	var doubt string
	hasOwnTitle := slices.Contains([]string{detect.VariantFlap, history.Progress.String(), history.Hidden.String()}, f.Variant)
	switch {
	case f.Variant == detect.VariantReverted: // nobody intends that, however rare it is
	case f.Kind == KindFight, f.Kind == KindLoop && !hasOwnTitle:
		out.Title = w.Say(f.Kind+".slow.title", args...)
		doubt = f.Kind + ".slow.detail"
	case f.Kind == KindPile, f.Variant == detect.VariantReplaced:
		doubt = f.Kind + ".slow"
	}
	if f.Exemption != "" {
		doubt = "exempt." + f.Exemption
	}
	if doubt != "" {
		out.Detail = w.sentences(out.Detail, w.Say(doubt))
	}
}

// isByKubernetes reports whether the only writer is a part of Kubernetes, whose code the user cannot fix.
func (f *Finding) isByKubernetes() bool {
	return len(f.Writers) == 1 && history.IsBuiltIn(f.Writers[0])
}

// hasLesson reports whether the lesson of the finding's kind, which is about a controller's code, applies.
func (f *Finding) hasLesson() bool {
	isDeletedByOthers := f.Variant == detect.VariantEvicted || f.hasReason(history.ReasonAdopted)
	hasOtherCause := isDeletedByOthers || f.Finished || f.isHelmHistory()
	return !f.isByKubernetes() && !hasOtherCause
}

// waitsForOthers reports whether Kubernetes keeps each of some finalizers until other objects are gone.
func waitsForOthers(finalizers []string) bool {
	known := []string{"kubernetes.io/pvc-protection", "kubernetes.io/pv-protection", "foregroundDeletion"}
	return len(finalizers) > 0 && !slices.ContainsFunc(finalizers, func(name string) bool { return !slices.Contains(known, name) })
}

// isHelmHistory reports whether the objects that pile up have the names of a Helm release's revisions.
func (f *Finding) isHelmHistory() bool {
	return f.Kind == KindPile && strings.HasPrefix(f.Harmed.Name, "sh.helm.release.v1.")
}

package changes

import (
	"cmp"
	"strings"
	"time"

	"github.com/informerscope/informerscope/internal/analysis/evidence"
	"github.com/informerscope/informerscope/internal/analysis/explain"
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
	case f.Variant == variantRemoval: // its headline names them
	case f.Removed:
		out.Headline = w.sentences(out.Headline, w.Say("root.removed", "list", cmp.Or(suspects, w.Writer(""))))
	case suspects != "":
		out.Headline = w.sentences(out.Headline, w.Say("root.deleted.suspects", "list", suspects))
	}
	if f.Before != nil {
		l := w.Link(*f.Before)
		object := f.Before.Object.String()
		if len(f.Before.Group) > 0 {
			object = w.Say("root.group", "group", l.Name, "key", f.Before.Object.Key())
		}
		args := []string{"writer", l.Writer, "object", object, "change", l.Change, "evidence", l.Evidence}
		if f.isCaused() {
			out.Headline, out.Advice = w.sentences(out.Headline, w.Say("root.cause", args...)), w.Say("root.cause.advice", args...)
		} else {
			out.Detail = w.sentences(out.Detail, w.Say("root.before", args...))
		}
	}
	if f.NamedBy != nil {
		out.Headline = w.sentences(out.Headline, w.Say("root.shared", "list", w.list(f.NamedBy, w.Path, "and"), "field", f.Cascade[1].Via))
		out.Advice = w.Say("root.shared.advice", "kind", f.Object.Kind)
	}
	if n := len(f.Example); n > 1 && f.Kind == KindRollout && f.Variant == patternNames[cycle] {
		last, absent := f.Example[n-2:], w.Say("value.absent")
		out.Detail = w.sentences(out.Detail, w.Say("value.latest", "old", cmp.Or(last[0].Value, absent), "new", cmp.Or(last[1].Value, absent)))
	}
}

// addRelatives adds the owner, the custom resource and the dependents that take part in a finding.
func (w Words) addRelatives(out *evidence.Finding, f Finding) {
	if d := f.Driver; d != nil {
		out.Detail = w.sentences(w.Say("root.driver", "writer", d.Writer, "field", w.Path(d.Path), "object", d.Object.String()), out.Detail)
	}
	if f.Owner.Name != "" {
		out.Detail = w.sentences(w.Say("root.owner", "name", f.Object.Name, "owner", f.Owner.String()), out.Detail)
	}
	for _, l := range f.Cascade {
		hidden, link := f.Severity == evidence.Note || !f.LeadsWithChain(), w.Link(l)
		if hidden && l.Relation == RelationOwned && l.Via == f.Object.Name && (l.Change == "added" || l.Change == "replaced") && f.Kind != KindRecreate {
			out.Detail = w.sentences(out.Detail, w.Say("root.dependents", "change", link.Change, "list", strings.TrimSpace(link.Kind+" "+link.Name)))
		}
	}
}

// addHarm adds the evidence for a cascade, and what the finding leaves open.
func (w Words) addHarm(out *evidence.Finding, f Finding, args []string) {
	if f.Kind == KindRollout && f.Rate == 0 {
		out.Title = w.Say("rollout-loop.untimed.title")
	}
	key := f.Kind
	if f.Kind == KindRollout && f.Object != f.Harmed {
		key += ".caused"
		out.Headline = w.Say(key+".headline", args...)
	}
	if len(f.Writers) > 1 && (f.Kind == KindRollout || f.Kind == KindLoop) {
		out.Headline = w.Say(key+".several.headline", args...)
	}
	switch {
	case f.Finished:
		out.Advice = w.Say("recreate-loop.finished.advice")
	case f.Reason == reasonTaint:
		out.Advice = w.Say("recreate-loop.taint.advice")
	case f.Unexpired:
		out.Advice = w.Say("leader-flap.unexpired.advice")
	case f.Kind == KindRollout && f.Variant == patternNames[cycle] && len(f.Writers) == 1 && f.Writers[0] != "" && !f.Removed:
		out.Advice = w.Say("rollout-loop.alone.advice", args...)
	}
	w.addRelatives(out, f)
	w.addRoot(out, f)
	for _, l := range f.Cascade {
		if l.Relation != "" && l.Path != "" && f.Before == nil {
			link := w.Link(l)
			out.Detail = w.sentences(out.Detail, w.Say("rollout-loop.followed", "writer", link.Writer, "object", l.Object.String(), "evidence", link.Evidence))
		}
	}
	if len(f.Cascade) > 0 {
		out.Facts = append(out.Facts, w.Say("fact.order"))
	}
	var unwatched []string
	for _, ref := range f.Unwatched {
		unwatched = append(unwatched, ref.String())
	}
	switch {
	case len(unwatched) > 0:
		out.Detail = w.sentences(out.Detail, w.Say("unwatched", "list", w.list(unwatched, w.Path, "comma")))
	case f.Severity == evidence.Note && !f.Demoted && (f.Kind == KindRollout || f.Kind == KindPile || f.Kind == KindLeader || f.Variant == variantReplaced):
		out.Detail = w.sentences(out.Detail, w.Say(f.Kind+".slow"))
	}
}

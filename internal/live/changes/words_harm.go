package changes

import (
	"time"

	"github.com/informerscope/informerscope/internal/analysis/evidence"
	"github.com/informerscope/informerscope/internal/analysis/explain"
)

// harmArgs returns the arguments of messages about what a finding harms.
func (w Words) harmArgs(f Finding) []string {
	var every time.Duration
	if f.Rate > 0 {
		every = time.Duration(float64(time.Second) / f.Rate)
	}
	if every > 2*time.Second {
		every = every.Round(time.Second)
	}
	return []string{"harmed", f.Harmed.String(), "kind", f.Harmed.Kind, "reason", f.Reason, "every", explain.Duration(int64(every))}
}

// addHarm adds the evidence for a cascade, and what the finding leaves open.
func (w Words) addHarm(out *evidence.Finding, f Finding, args []string) {
	if f.Kind == KindRollout && f.Rate == 0 {
		out.Title = w.Say("rollout-loop.untimed.title")
	}
	if f.Kind == KindRollout && f.Object != f.Harmed {
		out.Headline = w.Say("rollout-loop.caused.headline", args...)
	}
	for _, l := range f.Cascade {
		if l.Relation != "" && l.Path != "" {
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
	case f.Severity == evidence.Note && !f.Demoted && (f.Kind == KindRollout || f.Kind == KindPile || f.Kind == KindLeader):
		out.Detail = w.sentences(out.Detail, w.Say(f.Kind+".slow"))
	}
}

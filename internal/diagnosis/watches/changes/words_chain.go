package changes

import (
	"slices"
	"strings"
	"time"

	"github.com/informerscope/informerscope/internal/diagnosis/analysis/evidence"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/explain"
	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes/link"
)

// LeadsWithChain reports whether a finding's chain is its main evidence. In a fight or a loop, that is the values
// of the field, and in a plain recreate loop the deletions and creations.
func (f *Finding) LeadsWithChain() bool {
	hasSteps := f.Kind == KindFight || f.Kind == KindLoop || f.Kind == KindRecreate && f.Harmed.Kind == ""
	return len(f.Cascade) > 0 && !hasSteps || f.Obstacles != nil && len(f.Obstacles.Blockers) > 0
}

// addChain adds a finding's cascade, or what blocks its Namespace.
func (w Words) addChain(out *evidence.Finding, f Finding) {
	out.Chain.Leads = f.LeadsWithChain()
	if f.Obstacles != nil {
		w.addObstacles(out, f.Object, f.Obstacles)
		return
	}
	out.Chain.Open = f.CauseIsUnseen()
	from, to := periodOf(f.Cascade)
	span := to.Sub(from)
	for i, l := range f.Cascade {
		drawn := w.chainLink(l)
		if l.Relation == link.Selected && slices.ContainsFunc(f.Cascade, func(l Link) bool { return l.Names != nil }) { // the Pods of several workloads
			drawn.Relation = explain.Join(w.Say("link.selected.some", "via", l.Via), w.Link(l).Evidence)
		}
		for _, at := range l.Times {
			if span > 0 && !at.Before(from) {
				drawn.Times = append(drawn.Times, float64(at.Sub(from))/float64(span))
			}
		}
		if out.Chain.From == "" && len(drawn.Times) > 0 {
			out.Chain.From, out.Chain.To = Time(from), Time(to)
			out.Chain.Legend = w.Say("chain.legend")
		}
		if i == 0 && len(drawn.Times) > 0 && l.Change != "updated" { // that link has the count
			key := "chain.total" + extents[l.Recent]
			if l.Total > l.Count && !l.Recent {
				key = "chain.part"
			}
			out.Chain.Total = w.Say(key, "n", explain.Count(l.Count), "all", explain.Count(l.Total), "time", explain.Duration(int64(span.Round(time.Second))))
		}
		out.Chain.Links = append(out.Chain.Links, drawn)
	}
}

func (w Words) chainLink(l Link) evidence.Link {
	for _, template := range [...]string{"spec.template.spec.", "spec.template.metadata."} {
		if rest, ok := strings.CutPrefix(l.Path, template); ok { // the whole path does not fit in a box
			l.Path = "…" + rest
		}
	}
	said := w.Link(l)
	// The rows of a summary count the whole watch, so a smaller count says what it is a part of.
	if l.Change == "updated" && l.Total > l.Count {
		said.Change = w.Say("link.part", "part", explain.Count(l.Count), "whole", w.Count("changes", l.Total))
	}
	if l.Among != nil && !sameCounts(l.Group, l.Among) {
		said.Name = w.Say("link.among", "part", said.Name, "whole", w.Group(Row{Kinds: l.Among}))
	}
	return evidence.Link{Writer: said.Writer, Kind: said.Kind, Name: said.Name, Change: said.Change,
		Relation: explain.Join(said.Relation, said.Evidence), Minor: l.Relation == link.Selected}
}

// periodOf returns the time axis of a cascade. It starts with the first link if that has lost its older changes.
func periodOf(links []Link) (from, to time.Time) {
	for _, l := range links {
		for _, at := range l.Times {
			if !at.IsZero() && (from.IsZero() || at.Before(from) && !links[0].Recent) {
				from = at
			}
			if at.After(to) {
				to = at
			}
		}
	}
	return from, to
}

func sameCounts(a, b []Count) bool {
	return len(a) == len(b) && !slices.ContainsFunc(a, func(c Count) bool { return !slices.Contains(b, c) })
}

package changes

import (
	"strings"
	"time"

	"github.com/informerscope/informerscope/internal/analysis/evidence"
	"github.com/informerscope/informerscope/internal/analysis/explain"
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
	from, to := periodOf(f.Cascade)
	span := to.Sub(from)
	for i, l := range f.Cascade {
		link := w.chainLink(l)
		for _, at := range l.Times {
			if span > 0 && !at.Before(from) {
				link.Times = append(link.Times, float64(at.Sub(from))/float64(span))
			}
		}
		if out.Chain.From == "" && len(link.Times) > 0 {
			out.Chain.From, out.Chain.To = Time(from), Time(to)
		}
		if i == 0 && len(link.Times) > 0 && l.Change != "updated" { // that link has the count
			out.Chain.Total = w.Say("chain.total"+extents[l.Recent], "n", explain.Count(l.Count), "time", explain.Duration(int64(span.Round(time.Second))))
		}
		out.Chain.Links = append(out.Chain.Links, link)
	}
}

func (w Words) chainLink(l Link) evidence.Link {
	for _, template := range [...]string{"spec.template.spec.", "spec.template.metadata."} {
		if rest, ok := strings.CutPrefix(l.Path, template); ok { // the whole path does not fit in a box
			l.Path = "…" + rest
		}
	}
	said := w.Link(l)
	return evidence.Link{Writer: said.Writer, Kind: said.Kind, Name: said.Name, Change: said.Change,
		Relation: explain.Join(said.Relation, said.Evidence), Minor: l.Relation == RelationSelected}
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

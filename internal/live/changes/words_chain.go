package changes

import (
	"time"

	"github.com/informerscope/informerscope/internal/analysis/evidence"
	"github.com/informerscope/informerscope/internal/analysis/explain"
)

// addChain adds a finding's cascade, or what blocks its Namespace.
func (w Words) addChain(out *evidence.Finding, f Finding) {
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
		if i == 0 && len(link.Times) > 0 {
			out.Chain.From, out.Chain.To = Time(from), Time(to)
			out.Chain.Total = w.Say("chain.total", "n", explain.Count(len(link.Times)), "time", explain.Duration(int64(span.Round(time.Second))))
		}
		out.Chain.Links = append(out.Chain.Links, link)
	}
}

func (w Words) chainLink(l Link) evidence.Link {
	said := w.Link(l)
	return evidence.Link{Writer: said.Writer, Kind: said.Kind, Name: said.Name, Change: said.Change,
		Relation: explain.Join(said.Relation, said.Evidence), Minor: l.Relation == RelationSelected}
}

// periodOf returns the time axis of a cascade. It leaves out the period for which a link has dropped its times,
// because that link would seem to have been quiet.
func periodOf(links []Link) (from, to time.Time) {
	var complete time.Time
	for _, l := range links {
		if len(l.Times) == maxTimes && l.Times[0].After(complete) {
			complete = l.Times[0]
		}
	}
	for _, l := range links {
		for _, at := range l.Times {
			if !at.IsZero() && !at.Before(complete) && (from.IsZero() || at.Before(from)) {
				from = at
			}
			if at.After(to) {
				to = at
			}
		}
	}
	return from, to
}

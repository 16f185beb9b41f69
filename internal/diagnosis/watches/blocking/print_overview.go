package blocking

import (
	"slices"

	"github.com/informerscope/informerscope/internal/diagnosis/analysis/explain"
	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes"
)

// What an overview shows unless it shows all.
const (
	shownCauses = 12
	fullCauses  = 4 // the others get one line each
	shownNames  = 3
)

// Lines puts the overview into words.
func (v *Overview) Lines(lang string, all bool) []Line {
	p := newPrinter(lang, v.source.Now(), all)
	counts := p.say("overview", "blocked", explain.Count(v.Blocked), "ready", explain.Count(v.Ready), "unknown", explain.Count(v.Unknown))
	var parts []string
	if v.working > 0 {
		parts = append(parts, p.count("overview.working", v.working))
	}
	if v.NoStatus > 0 {
		parts = append(parts, p.count("overview.no-status", v.NoStatus))
	}
	if len(parts) > 0 {
		counts = p.say("overview.of-which", "counts", counts, "parts", explain.Join(parts...))
	}
	if v.Past > 0 {
		counts = explain.Join(counts, p.count("overview.past", v.Past))
	}
	p.line(0, counts)
	full := p.limit(len(v.Causes), fullCauses)
	for i, cause := range v.Causes[:full] {
		v.printCause(p, i+1, cause)
	}
	others := v.Causes[full:]
	if len(others) > 0 {
		p.line(0, p.say("overview.others"))
	}
	p.some(1, len(others), shownCauses-fullCauses, func(i int) {
		n := v.shallow(others[i].Roots[0])
		p.link(1, n.Object, explain.Join(p.names(others[i].Roots, 1), p.cycle(others[i].Cycle), p.rootSummary(others[i], n)))
	})
	if len(v.InProgress) > 0 {
		p.line(0, p.say("overview.progress"))
	}
	p.some(1, len(v.InProgress), shownNames, func(i int) {
		n := v.follow(v.InProgress[i], usualLimits.depth)
		p.link(1, n.Object, explain.Join(n.Object.String(), p.stage(n), p.brief(n.State)))
	})
	v.printList(p, "overview.doubtful", v.Doubtful)
	v.printList(p, "overview.restarted", v.Restarted)
	if all {
		v.printList(p, "overview.unjudged", v.unjudged)
	}
	p.gaps(v.source.Gaps())
	return p.lines
}

func (v *Overview) printCause(p *printer, number int, cause Cause) {
	n := v.shallow(cause.Roots[0])
	p.said = nil
	p.link(0, n.Object, explain.Count(number)+". "+p.names(cause.Roots, 1))
	p.line(1, p.cycle(cause.Cycle))
	p.line(1, p.rootSummary(cause, n))
	if dependent, ok := n.objector(); ok {
		p.objections([]Node{dependent}, 1)
	}
	p.bestEvent(n, 1)
	if len(cause.Waiting) > 0 {
		waiting := slices.Clone(cause.Waiting)
		slices.Reverse(waiting) // owners first
		p.link(1, waiting[0], p.say("overview.waiting", "objects", p.names(waiting, shownNames)))
	}
	if blocked := v.firstBlocked(cause); blocked != n.Object {
		v.printSummary(p, blocked)
	}
}

func (p *printer) rootSummary(cause Cause, root Node) string {
	if cause.relation == "" {
		return p.summary(root.State)
	}
	return explain.Join(p.say("overview."+cause.relation), p.summary(root.State))
}

func (v *Overview) printList(p *printer, heading string, refs []changes.Ref) {
	if len(refs) > 0 {
		p.line(0, p.say(heading))
	}
	p.some(1, len(refs), shownNames, func(i int) { v.printSummary(p, refs[i]) })
}

func (v *Overview) printSummary(p *printer, ref changes.Ref) {
	p.link(1, ref, explain.Join(ref.String(), p.summary(v.shallow(ref).State)))
}

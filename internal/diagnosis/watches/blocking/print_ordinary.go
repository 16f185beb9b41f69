package blocking

import (
	"slices"

	"github.com/informerscope/informerscope/internal/diagnosis/analysis/explain"
	"github.com/informerscope/informerscope/internal/kube/conventions"
)

// ordinary sums up an object that has no known problem.
func (p *printer) ordinary(n Node) {
	if n.partial {
		p.line(1, p.say("partly-read"))
	}
	// Conventions can miss a custom resource's own word for a failure.
	mayHideFailure := n.Verdict != conventions.Ready && conventions.IsCustom(n.Object.Group)
	if p.all || mayHideFailure {
		var reasons []clue
		if n.isHeldBack() {
			reasons = p.suspects(n, nil)
		}
		p.details(n, 1, true, reasons...)
	} else {
		p.essentials(n)
	}
	if part := n.awaitedPart(); part.Object != n.Object {
		p.link(1, part.Object, explain.Join(p.say("awaits", "object", part.Object.String()), p.stage(part), p.brief(part.State)))
		p.bestEvent(part, 2)
	}
	if n.Stage.isUnderway() && p.inFile && !n.hasDeadline() {
		p.line(1, p.say("undated"))
	}
}

// essentials writes an object's main facts, and anything unusual.
func (p *printer) essentials(n Node) {
	p.line(1, p.brief(n.State))
	for _, f := range n.Facts {
		if needsLine(f) && !isInBrief(n.State, f) && !isRoutine(n.State, f) {
			p.line(1, p.fact(f, true))
		}
	}
	p.bestEvent(n, 1)
}

// hasDeadline reports whether the object's controller will report it if progress stops.
func (s State) hasDeadline() bool {
	return s.deadline > 0 && slices.ContainsFunc(s.Facts, func(f Fact) bool { return f.Name == "Progressing" && f.Strength == conventions.Underway })
}

// awaitedPart returns the deepest object whose work n waits for, or n itself.
func (n Node) awaitedPart() Node {
	if i := slices.IndexFunc(n.Others, func(job Node) bool { return job.Stage == Running }); i >= 0 && n.Stage == Running {
		return n.Others[i]
	}
	return n.end()
}

// brief returns the main facts of an object that has no known problem, in one line.
func (p *printer) brief(s State) (words string) {
	lead := s.lead()
	for _, f := range s.Facts {
		switch {
		case !isInBrief(s, f):
		case f == lead, f.Kind == conventions.FactLastSuccess:
			words = explain.Join(words, p.fact(f, true))
		default:
			words = explain.Join(words, p.statement(f))
		}
	}
	return words
}

func isInBrief(s State, f Fact) bool {
	switch {
	case f.Kind == conventions.FactReplicas:
		return f.Name != "total" && f.Name != "old"
	case f.Kind == conventions.FactCondition && s.Object.Group == "apps": // the counts say more
		return false
	case f.Weight == conventions.Major, f.Kind == factSelector, f.Name == "spec.ports", f.Name == "spec.minReadySeconds":
		return true
	case f.Kind == conventions.FactCondition && f.Signal == conventions.Neutral: // its meaning is unknown
		return conventions.IsCustom(s.Object.Group) && f.Message == ""
	}
	return f == s.lead() || f.Kind == conventions.FactUnready
}

package blocking

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/informerscope/informerscope/internal/diagnosis/analysis/explain"
	"github.com/informerscope/informerscope/internal/kube/conventions"
)

// What an answer shows of one object unless it shows all.
const (
	shownClues = 12
	shownRows  = 3 // of short fields
	rowWidth   = 110
)

// clue is a line that can explain a problem.
type clue struct {
	strength conventions.Strength
	write    func(indent int)
}

// details writes the facts and Events of an object and some more clues, with the likeliest cause first. Unless whole
// is set, it leaves out the facts that look normal.
func (p *printer) details(n Node, indent int, whole bool, more ...clue) {
	p.deletion(n.State, indent)
	long, short := p.sortFacts(n, whole)
	clues := p.clues(n, long, more)
	shown := p.limit(len(clues), shownClues)
	for _, c := range clues[:shown] {
		c.write(indent)
	}
	p.fold(indent, "folded.facts", len(clues)-shown+p.rows(short, indent))
}

// clues orders facts, Events and other clues by strength. Among equals, the best of each sort comes first.
func (p *printer) clues(n Node, facts []Fact, more []clue) []clue {
	var ofFacts, ofEvents []clue
	for _, f := range facts {
		strength := strengthOf(f)
		if n.predatesDeletion(f) { // so it is less likely to be what holds the object
			strength = min(strength, conventions.Underway)
		}
		ofFacts = append(ofFacts, clue{strength, func(indent int) { p.line(indent, p.fact(f, true)) }})
	}
	for _, e := range p.shownEvents(n) {
		ofEvents = append(ofEvents, clue{e.strength, func(indent int) { p.event(e, indent) }})
	}
	var best, rest []clue
	for _, sort := range [][]clue{ofFacts, ofEvents, more} {
		first := min(1, len(sort))
		best, rest = append(best, sort[:first]...), append(rest, sort[first:]...)
	}
	clues := slices.Concat(best, rest)
	slices.SortStableFunc(clues, func(a, b clue) int { return cmp.Compare(b.strength, a.strength) })
	return clues
}

func (s State) predatesDeletion(f Fact) bool {
	return s.Stage == Deleting && !f.Since.IsZero() && f.Since.Before(s.Facts[0].Since)
}

func isAboutDeletion(f Fact) bool {
	return f.Kind == conventions.FactDeleting || f.Kind == conventions.FactFinalizer && f.Unfinished
}

// deletion writes in one line that an object is being deleted, and which finalizers hold it.
func (p *printer) deletion(s State, indent int) {
	words := ""
	for _, f := range s.Facts {
		if isAboutDeletion(f) {
			words = explain.Join(words, p.fact(f, true))
		}
	}
	p.line(indent, words)
}

// sortFacts returns the facts that get a line each, the most telling first, and those that share lines.
func (p *printer) sortFacts(n Node, whole bool) (long, short []Fact) {
	lead := n.lead()
	isExplained := n.ownStrength() >= conventions.Reason
	for _, f := range n.Facts {
		isMain := f == lead && len(n.WaitsFor) == 0
		addsNoText := f.Kind == conventions.FactCondition && (f.Message == "" || p.wasSaid(f.Message))
		switch {
		case isAboutDeletion(f):
		case p.all, isMain && f.Signal > conventions.Normal && !isExplained:
			long = append(long, f)
		case f.Weight == conventions.Minor:
		case isRoutine(n.State, f):
			if f.Signal >= conventions.Good && (f.Name != "Progressing" || f.Unfinished) {
				short = append(short, f)
			}
		case needsLine(f) && addsNoText && !isMain:
			short = append(short, f)
		case needsLine(f):
			long = append(long, f)
		case !whole && f.Weight == conventions.Usual:
		case isShort(f):
			short = append(short, f)
		default:
			long = append(long, f)
		}
	}
	// What cannot be judged says more than what is known to be normal.
	slices.SortStableFunc(long, func(a, b Fact) int {
		isNormal := oneIf(a.Signal == conventions.Normal) - oneIf(b.Signal == conventions.Normal)
		byStrength := cmp.Compare(strengthOf(b), strengthOf(a))
		return cmp.Or(byStrength, oneIf(b == lead)-oneIf(a == lead), isNormal)
	})
	return long, short
}

// isRoutine reports whether a fact of a common built-in kind only repeats a count, or follows from other facts.
func isRoutine(s State, f Fact) bool {
	isCommon := slices.Contains([]string{"", "apps", "batch", "policy"}, s.Object.Group) && s.Object.Kind != "ResourceQuota"
	if !isCommon || strengthOf(f) > conventions.Underway {
		return false
	}
	switch f.Kind {
	case conventions.FactField:
		return f.Weight <= conventions.Usual && !strings.HasPrefix(f.Name, "metadata.")
	case conventions.FactCondition:
		isUnfamiliar := f.Signal == conventions.Neutral && f.Message != "" && f.Name != "Initialized"
		isAbsentProblem := s.Object.Kind == "Node" && f.Value == "False"
		saysMore := f.Name == "PodScheduled" || isUnfamiliar && !isAbsentProblem
		return !saysMore || f.Signal == conventions.Normal
	case conventions.FactGeneration, conventions.FactContainer:
		return !f.Unfinished
	case conventions.FactReplicas, conventions.FactPhase, conventions.FactFinalizer:
		return true
	}
	return false
}

func oneIf(condition bool) int {
	if condition {
		return 1
	}
	return 0
}

// needsLine reports whether a fact hints at a problem, or is text that is meant for people.
func needsLine(f Fact) bool {
	switch {
	case f.Signal >= conventions.Doubt, f.Strength > conventions.Symptom, f.Kind == conventions.FactLastExit:
		return true
	case f.Kind == conventions.FactField:
		return explanation(f) != ""
	}
	return f.Signal == conventions.Neutral && f.Message != ""
}

// isShort reports whether a fact can share a line with others.
func isShort(f Fact) bool {
	switch f.Kind {
	case conventions.FactField, conventions.FactFinalizer, conventions.FactGeneration:
		return true
	case conventions.FactCondition:
		return f.Signal != conventions.Good && f.Message == ""
	}
	return false
}

// placeInRow is lower for a short fact that says more about the whole object.
func placeInRow(f Fact) int {
	const bookkeeping = 3 // after the fields near the top of the status
	_, notTime := time.Parse(time.RFC3339, f.Value)
	switch {
	case f.Kind == conventions.FactFinalizer, f.Kind == conventions.FactGeneration:
		return bookkeeping
	case f.Weight > conventions.Usual:
		return -1
	case f.Signal != conventions.Neutral, f.Kind == conventions.FactCondition:
		return 0
	}
	return 1 + oneIf(notTime == nil) + strings.Count(f.Name, ".") + strings.Count(f.Name, "[")
}

// rows writes several facts to a line. It returns how many did not fit.
func (p *printer) rows(facts []Fact, indent int) (hidden int) {
	slices.SortStableFunc(facts, func(a, b Fact) int { return placeInRow(a) - placeInRow(b) })
	var rows []string
	for _, f := range facts {
		words, last := p.statement(f), len(rows)-1
		if f.Reason != "" && strings.TrimPrefix(f.Reason, "Not") != f.Name {
			words += " (" + p.clip(f.Reason) + ")"
		}
		switch {
		case last >= 0 && len(rows[last])+len(words) < rowWidth:
			rows[last] = explain.Join(rows[last], words)
		case len(rows) < shownRows && len(words) < rowWidth:
			rows = append(rows, words)
		default:
			hidden++
		}
	}
	for _, row := range rows {
		p.line(indent, row)
	}
	return hidden
}

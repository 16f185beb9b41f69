package blocking

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/informerscope/informerscope/internal/analysis/explain"
	"github.com/informerscope/informerscope/internal/conventions"
)

// What an answer shows of one object unless it shows all.
const (
	shownFacts   = 12 // with a line of their own
	shownRows    = 3  // of short fields
	rowWidth     = 110
	shownMessage = 1000 // bytes
	minRepeated  = 24   // bytes of a message that is worth printing only once
)

// details writes the facts and Events of an object. Unless whole is set, it leaves out those that look normal.
func (p *printer) details(n Node, indent int, whole bool) {
	var long, short []Fact
	lead := n.lead()
	for _, f := range n.Facts {
		addsNoText := f.Kind == conventions.FactCondition && (f.Message == "" || p.wasSaid(f.Message))
		switch {
		case p.all, f == lead && !whole:
			long = append(long, f)
		case f.Weight == conventions.Minor && f != lead:
		case needsLine(f) && addsNoText && !whole:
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
		return oneIf(a.Signal == conventions.Normal) - oneIf(b.Signal == conventions.Normal)
	})
	shown := p.limit(len(long), shownFacts)
	for _, f := range long[:shown] {
		p.line(indent, p.fact(f, true))
	}
	hidden := len(long) - shown + p.rows(short, indent)
	p.fold(indent, "folded.facts", hidden+p.events(n, indent))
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
	case f.Signal >= conventions.Doubt, f.Kind == conventions.FactLastExit:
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
	case f.Signal != conventions.Neutral, f.Kind == conventions.FactCondition, f.Weight > conventions.Usual:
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

// summary returns an object's state in one line.
func (p *printer) summary(s State) (words string) {
	lead := s.lead()
	if lead.Kind == conventions.FactFinalizer {
		words = p.say(conventions.FactDeleting)
	}
	if i := slices.IndexFunc(s.Facts, isStatus); lead.Kind == "" && i >= 0 {
		lead = s.Facts[i]
	}
	if lead.Kind != "" {
		words = explain.Join(words, p.fact(lead, false))
	}
	var reason Fact
	if lead.Signal >= conventions.Doubt && lead.Reason+explanation(lead) == "" {
		reason = s.fullest()
	}
	exit := s.lastExit()
	for _, f := range s.Facts {
		isRestart := f == exit && lead.Kind != conventions.FactLastExit // a container is ready between two crashes
		isContext := f.Kind == factRevision || f.Kind == factClosest || f.Weight == conventions.Major
		addsToLead := f == reason || isRestart || isContext
		if addsToLead && f != lead {
			words = explain.Join(words, p.fact(f, false))
		}
	}
	return words
}

// haveBareForms lists the kinds of facts that have other words if they have no value.
var haveBareForms = []string{conventions.FactCondition, factSelector, factEndpoints, factPort}

// statement returns a fact without its reason and time.
func (p *printer) statement(f Fact) string {
	key := f.Kind
	isBehind := f.Kind == conventions.FactGeneration && f.Unfinished
	switch {
	case f.Kind == conventions.FactField:
		return f.Name + ": " + p.clip(f.Value)
	case f.Kind == conventions.FactReplicas:
		key += "." + f.Name
	case f.Kind == conventions.FactFinalizer && f.Value != "":
		key += ".by"
	case isBehind && f.Value == "0":
		key += ".none"
	case isBehind:
		key += ".behind"
	case f.Value == "" && slices.Contains(haveBareForms, f.Kind):
		key += ".bare"
	}
	words := p.say(key, "name", p.clip(f.Name), "value", p.clip(f.Value), "wanted", f.Wanted, "restarts", explain.Count(int(f.Restarts)))
	if f.Path != "" {
		words = f.Path + ": " + words
	}
	if f.OldGeneration > 0 {
		words = p.say("old", "fact", words, "number", strconv.FormatInt(f.OldGeneration, 10))
	}
	return words
}

func (p *printer) fact(f Fact, withTime bool) string {
	exit, tense, when := "", "since", ""
	if f.ExitCode != "" {
		exit, tense = p.say("exit", "code", p.clip(f.ExitCode)), "last"
	}
	if withTime {
		when = p.when(tense, f.Since)
	}
	return explain.Join(p.statement(f), p.clip(f.Reason), exit, when, p.message(f.Message))
}

// earlier returns the gist of a message that has been written and is the same, apart from a short prefix such as
// "Error creating:". It returns "" if there is none.
func (p *printer) earlier(message string) string {
	message = gist(message)
	i := slices.IndexFunc(p.said, func(said string) bool {
		return strings.HasSuffix(said, message) || strings.HasSuffix(message, said) && len(message)-len(said) < minRepeated
	})
	if i < 0 || len(message) < minRepeated {
		return ""
	}
	return p.said[i]
}

func (p *printer) wasSaid(message string) bool { return p.earlier(message) != "" }

// message returns a message the first time, and afterwards refers to it.
func (p *printer) message(message string) string {
	if earlier := p.earlier(message); earlier != "" {
		return p.say("repeated", "start", firstWords(earlier))
	}
	if !p.all && len(message) >= minRepeated {
		p.said = append(p.said, gist(message))
	}
	return p.clip(message)
}

// firstWords returns enough of a message to find it again.
func firstWords(message string) string {
	start := []rune(oneLine(message))
	text := string(start[:min(len(start), minRepeated)])
	return text[:cmp.Or(strings.LastIndexByte(text, ' ')+1, len(text))]
}

// clip shortens a text in the middle, because a wrapped error ends with its cause.
func (p *printer) clip(s string) string {
	s = oneLine(s)
	if p.all || len(s) <= shownMessage {
		return s
	}
	return strings.ToValidUTF8(s[:shownMessage/2]+" … "+s[len(s)-shownMessage/2:], "")
}

func (p *printer) when(key string, at time.Time) string {
	switch {
	case at.IsZero():
		return ""
	case p.now.IsZero():
		return p.say(key, "t", at.UTC().Format(time.RFC3339))
	}
	return p.say(key+".age", "t", explain.Duration(int64(max(time.Second, p.now.Sub(at).Round(time.Second))))) // the API has whole seconds
}

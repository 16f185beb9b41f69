package blocking

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/informerscope/informerscope/internal/diagnosis/analysis/explain"
	"github.com/informerscope/informerscope/internal/kube/conventions"
)

const (
	shownMessage = 1000 // bytes of a message that an answer shows unless it shows all
	minRepeated  = 24   // bytes of a message that is worth printing only once
)

// summary returns an object's state in one line.
func (p *printer) summary(s State) (words string) {
	if s.Missing != "" {
		return p.missing(s.Missing)
	}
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
	if isRoutine(s, reason) {
		reason = Fact{}
	}
	exit := s.lastExit()
	for _, f := range s.Facts {
		isRestart := f == exit && lead.Kind != conventions.FactLastExit // a container is ready between two crashes
		isSetting := f.Weight == conventions.Major || isCustomTaint(f)
		isContext := f.Kind == factRevision || f.Kind == factClosest || isSetting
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
	hasSurplus := f.Name == "ready" && !f.Unfinished && f.Value != f.Wanted
	isBehind := f.Kind == conventions.FactGeneration && f.Unfinished
	switch {
	case f.Kind == conventions.FactField:
		return f.Name + ": " + p.clip(f.Value)
	case f.Kind == conventions.FactReplicas && hasSurplus:
		key += ".enough"
	case f.Kind == conventions.FactReplicas, f.Kind == conventions.FactOldPods:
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
	if f.Kind == conventions.FactLastSuccess || f.Kind == conventions.FactLastRun {
		tense, withTime = "at", true
	}
	if withTime {
		when = p.when(tense, f.Since)
	}
	return explain.Join(p.statement(f), p.clip(f.Reason), exit, when, p.message(f.Message))
}

// repeats reports whether the gists of two messages are the same, apart from a short prefix such as "Error creating:".
func repeats(message, said string) bool {
	addsPrefix := said != "" && strings.HasSuffix(message, said) && len(message)-len(said) < minRepeated
	return len(message) >= minRepeated && (addsPrefix || strings.HasSuffix(said, message))
}

// earlier returns the gist of the written message that a message repeats, or "".
func (p *printer) earlier(message string) string {
	message = gist(message)
	if i := slices.IndexFunc(p.said, func(said string) bool { return repeats(message, said) }); i >= 0 {
		return p.said[i]
	}
	return ""
}

func (p *printer) wasSaid(message string) bool { return p.earlier(message) != "" }

// message returns a message the first time, and afterwards refers to it.
func (p *printer) message(message string) string {
	if earlier := p.earlier(message); strings.Contains(earlier, " ") {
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

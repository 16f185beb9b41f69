package blocking

import (
	"slices"
	"strings"

	"github.com/informerscope/informerscope/internal/kube/conventions"
)

// meansNoEvidence lists the kinds of the facts that say what is not known about an object.
var meansNoEvidence = []string{factCut, factManifest, conventions.FactNoStatus, conventions.FactUnversioned, conventions.FactRunning}

func isLackOfEvidence(f Fact) bool {
	endpointsUnread := f.Kind == factEndpoints && f.Value == ""
	return endpointsUnread || slices.Contains(meansNoEvidence, f.Kind)
}

// isOrdinary reports whether an object is ready, or in a state that needs no explanation.
func (n Node) isOrdinary() bool {
	return n.Verdict == conventions.Ready || n.Verdict == conventions.Unknown && n.Stage != Stage(conventions.Unknown)
}

// verdict writes the verdict of the object that a story is about, and then its cause.
func (p *printer) verdict(s *Story) {
	headline := p.say("is."+string(s.Stage), "object", s.Object.String())
	switch {
	case s.endsInCycle():
		p.deadlock(s)
		return
	case len(s.WaitsFor) > 0 && s.isBlocked():
		p.cause(s)
	case s.isOrdinary():
		p.line(0, headline)
		p.ordinary(s.Node)
		return
	case s.isBlocked():
		p.line(0, headline)
		p.details(s.Node, 1, true, p.suspects(s.Node, s.Owners)...)
	case s.partial:
		p.line(0, p.say("is.partial", "object", s.Object.String()))
		p.details(s.Node, 1, true, p.suspects(s.Node, s.Owners)...)
	default:
		p.unknown(s)
	}
	p.pointToLog(s)
}

// pointToLog names the controller to ask if nothing that was read says why an object is not ready.
func (p *printer) pointToLog(s *Story) {
	reportsSuccess := slices.ContainsFunc(s.Facts, func(f Fact) bool { return f.Signal == conventions.Good })
	hasReason := s.lead().Reason != "" && s.isBlocked() || s.fullest().Kind != ""
	hasLead := hasReason || len(s.Events)+len(s.WaitsFor) > 0
	isController := s.Manager != "" && !strings.HasPrefix(s.Manager, "kubectl")
	if !isController || reportsSuccess || hasLead {
		return
	}
	key := "log"
	if slices.ContainsFunc(s.Facts, func(f Fact) bool { return f.Signal != conventions.Normal && givesReason(f) }) {
		key = "log.more"
	}
	p.line(1, p.say(key, "manager", p.clip(s.Manager)))
}

// unknown starts with the facts, because they say more than this verdict does. It then says what is missing.
func (p *printer) unknown(s *Story) {
	n, reported := s.Node, s.Node
	reported.Facts = slices.DeleteFunc(slices.Clone(n.Facts), isLackOfEvidence)
	p.report(reported, p.suspects(n, s.Owners)...)
	p.line(0, p.say("is.unknown", "object", n.Object.String()))
	for _, reason := range p.doubts(n) {
		p.line(1, reason)
	}
}

// report writes an object's facts under a heading, if it has any.
func (p *printer) report(n Node, more ...clue) {
	start := len(p.lines)
	p.line(0, p.say("reports", "object", n.Object.String()))
	p.details(n, 1, true, more...)
	if len(p.lines) == start+1 {
		p.lines = p.lines[:start]
	}
}

// doubts returns the reasons why a verdict is unknown.
func (p *printer) doubts(n Node) (reasons []string) {
	for _, f := range n.Facts {
		if isLackOfEvidence(f) {
			reasons = append(reasons, p.fact(f, true))
		}
	}
	if lead := n.lead(); lead.Signal == conventions.Doubt && !isLackOfEvidence(lead) {
		if lead.Kind == conventions.FactOldPods { // the lines above have its explanation
			lead.Kind, lead.Name = conventions.FactReplicas, "updated"
		}
		key := "doubt"
		if lead.Strength == conventions.Failure { // an error is never normal, although the object can work despite it
			key = "doubt.failure"
		}
		reasons = append(reasons, p.say(key, "fact", p.statement(lead)))
	}
	if n.idle {
		reasons = append(reasons, p.say("doubt.idle"))
	}
	switch {
	case len(reasons) > 0:
		return reasons
	case slices.ContainsFunc(n.Facts, isStatus):
		return []string{p.say("doubt.no-evidence")}
	}
	return []string{p.say("no-facts")}
}

// isStatus reports whether a fact says how an object is doing, and not how it is configured.
func isStatus(f Fact) bool {
	return f.Signal != conventions.Neutral || f.Weight == conventions.Usual && f.Kind != conventions.FactFinalizer
}

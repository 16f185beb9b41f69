package blocking

import (
	"cmp"
	"slices"

	"github.com/informerscope/informerscope/internal/diagnosis/analysis/explain"
	"github.com/informerscope/informerscope/internal/kube/conventions"
)

// shownSuspects is how many groups of objects that may explain a problem come before the tree.
const shownSuspects = 2

// cause writes the object to look at first with its reasons, and then the facts of the object that waits for it.
func (p *printer) cause(s *Story) {
	chain := s.chain()
	blocker := chain[len(chain)-1]
	p.blocker = blocker.Object
	headline := "waits"
	if s.Stage == Failed {
		headline = "waits.failed"
	}
	p.line(0, p.say(headline, "object", s.Object.String(), "blocker", blocker.Object.String()))
	start := len(p.lines)
	p.line(1, p.connection(chain))
	more := slices.Concat(p.reasonAbove(chain), p.suspects(blocker, nil))
	p.details(blocker, 1, p.all, more...)
	for i := start; i < len(p.lines); i++ {
		p.lines[i].Cause = true
	}
	p.line(1, p.cycle(s.Cycle))
	p.report(s.Node)
}

// connection says why the end of a chain matters, if its state does not. Otherwise it returns "".
func (p *printer) connection(chain []Node) string {
	n, above := chain[len(chain)-1], chain[len(chain)-2]
	say := func(key string) string { return p.say("link."+key, "object", above.Object.String(), "field", n.Via) }
	switch {
	case n.isAbsent():
		return say("absent")
	case n.Relation == producing:
		return p.say("link.producing", "missing", above.Object.String(), "object", chain[len(chain)-3].Object.String())
	case n.Relation == user && above.Stage == Deleting, n.Relation == holding, n.Relation == protecting:
		return say(n.Relation)
	case n.Relation == referring && n.Stage != Deleting:
		return say(referring)
	}
	return ""
}

// reasonAbove returns the nearest failure above the end of a chain, if the end reports none or is only inferred.
func (p *printer) reasonAbove(chain []Node) []clue {
	blocker, above := chain[len(chain)-1], chain[:len(chain)-1]
	if blocker.ownStrength() == conventions.Failure && !slices.Contains(inferred, blocker.Relation) {
		return nil
	}
	for _, n := range slices.Backward(above) {
		if n.Missing == "" && !n.ended && n.ownStrength() == conventions.Failure {
			write := func(indent int) { p.link(indent, n.Object, explain.Join(n.Object.String(), p.reason(n))) }
			return []clue{{min(conventions.Reason, max(conventions.Underway, blocker.ownStrength())), write}}
		}
	}
	return nil
}

// reason returns the fact or the Event that best explains an object's state.
func (p *printer) reason(n Node) string {
	lead, fullest := n.lead(), n.fullest()
	events := n.tellingEvents()
	switch {
	case len(events) > 0 && events[0].strength > max(lead.Strength, strengthOf(fullest)):
		return p.eventText(events[0])
	case strengthOf(fullest) > lead.Strength:
		return p.fact(fullest, false)
	}
	return p.summary(n.State)
}

// suspects returns clues for the related objects that can explain a problem, but are not known to block.
func (p *printer) suspects(n Node, owners []State) (clues []clue) {
	if p.all {
		return nil
	}
	hasReason := n.ownStrength() >= conventions.Reason
	for _, group := range p.groups(n.Others) {
		strength, isSuspect := group[0].suspicion()
		if n.isHeldBack() && group[0].hasObjection() {
			strength = conventions.Reason
		}
		isStrong := strength >= conventions.Reason || group[0].isAbsent()
		if isSuspect && (isStrong || !hasReason) {
			clues = append(clues, clue{strength, func(indent int) { p.suspect(group, indent) }})
		}
	}
	if i := slices.IndexFunc(owners, isSuspectOwner); i >= 0 && !hasReason {
		clues = append(clues, clue{conventions.Underway, func(indent int) { p.owner(owners[i], indent) }})
	}
	slices.SortStableFunc(clues, func(a, b clue) int { return cmp.Compare(b.strength, a.strength) })
	return clues[:min(len(clues), shownSuspects)]
}

// suspect writes a group of related objects in one line, with the reason at the end of their chain.
func (p *printer) suspect(group []Node, indent int) {
	n, words := group[0], p.title(group, false)
	end := n.end()
	if i := slices.IndexFunc(end.Others, isProtecting); i >= 0 {
		end = end.Others[i]
	}
	if n.hasFact(factOverlap) { // that stops a drain even when all its Pods are ready
		end = n
	}
	switch {
	case end.Object != n.Object:
		p.link(indent, end.Object, explain.Join(words+" → "+p.title([]Node{end}, true), p.reasonIfRead(end)))
		return
	case n.Missing != "":
		p.line(indent, words)
	case n.hasObjection():
		p.objections(group, indent)
	case n.isSilentPart():
		p.link(indent, n.Object, explain.Join(words, p.say("silent-part")))
	default:
		p.link(indent, n.Object, explain.Join(words, p.reason(n)))
	}
	isUnsaid := func(other Node) bool { return other.hasProblem() && !p.listed[other.Object] }
	for _, member := range group {
		if !slices.ContainsFunc(member.Others, isUnsaid) { // the tree has nothing to add
			p.listed[member.Object] = true
		}
	}
}

func (p *printer) reasonIfRead(n Node) string {
	if n.Missing != "" {
		return ""
	}
	return p.reason(n)
}

package blocking

import (
	"slices"

	"github.com/informerscope/informerscope/internal/kube/conventions"
)

// strengthOf is a fact's Strength, but also judges text such as status.message, which has no signal.
func strengthOf(f Fact) conventions.Strength {
	if text := explanation(f); text != "" && f.Kind == conventions.FactField {
		return max(f.Strength, conventions.MessageStrength("", text))
	}
	return f.Strength
}

// ownStrength says how well a node's facts and Events explain a problem.
func (n Node) ownStrength() (best conventions.Strength) {
	if n.isAbsent() || n.hasFailed() {
		return conventions.Failure
	}
	for _, f := range n.Facts {
		best = max(best, strengthOf(f))
	}
	for _, e := range slices.Concat(n.Events, n.NormalEvents) {
		best = max(best, e.strength)
	}
	return best
}

// onlyObserves reports whether an object's state follows from Pods that it does not create.
func (n Node) onlyObserves() bool {
	isObserver := n.Object.Kind == "PodDisruptionBudget" || n.Object.Kind == "HorizontalPodAutoscaler"
	return n.Relation == owned && isObserver || n.Relation == scaling
}

// blame is higher for a blocker that is more likely to lead to the cause.
func (n Node) blame() int {
	const step = 2 // between two strengths
	if n.onlyObserves() {
		return -1
	}
	blame := step * int(n.ownStrength())
	if lead := n.lead(); lead.Reason == "Error" && lead.ExitCode != "" {
		blame-- // a program often exits because something that it needs is down
	}
	if len(n.WaitsFor) > 0 {
		blame = max(blame, n.WaitsFor[0].ranking)
	}
	if n.named {
		blame += step
	}
	return blame
}

// sortBlockers puts a definite failure before a state that can follow from it.
func (n *Node) sortBlockers() {
	for i := range n.WaitsFor {
		n.WaitsFor[i].ranking = n.WaitsFor[i].blame()
	}
	slices.SortStableFunc(n.WaitsFor, func(a, b Node) int { return b.ranking - a.ranking })
}

// chain returns the nodes from n to the first object that it waits for in the end.
func (n Node) chain() []Node {
	chain := []Node{n}
	for len(n.WaitsFor) > 0 {
		n = n.WaitsFor[0]
		chain = append(chain, n)
	}
	return chain
}

// end returns the last node of the chain.
func (n Node) end() Node {
	for len(n.WaitsFor) > 0 {
		n = n.WaitsFor[0]
	}
	return n
}

// suspicion says how well a related object that is not known to block explains a problem. It returns false if
// there is no reason to think that it does.
func (n Node) suspicion() (conventions.Strength, bool) {
	switch {
	case n.warned && !n.onlyObserves():
		return conventions.Reason, true
	case n.Optional, n.Past, n.Leaving, n.Relation == hosted, n.Relation == user, n.Relation == contained:
	case n.Via == "spec.claimRef" && n.Missing == "": // it waits for the object above
	case slices.Contains([]string{protecting, referring, mentioned, producing, stray, creating}, n.Relation):
		return conventions.Reason, true
	case n.isAbsent():
		return conventions.Underway, true
	case slices.ContainsFunc(n.Others, isProtecting):
		return conventions.Reason, true
	case n.isBlocked() && !n.onlyObserves():
		return min(conventions.Reason, n.end().ownStrength()), true
	case n.isSilentPart(), n.hasObjection():
		return conventions.Underway, true
	case n.hasFact(conventions.FactNoStatus), n.Stage == Suspended:
		return conventions.Symptom, true
	}
	return conventions.Symptom, false
}

func (n Node) isSilentPart() bool { return n.Relation == owned && n.hasFact(conventions.FactNoStatus) }

func isProtecting(n Node) bool { return n.Relation == protecting }

// rank is lower for a node that is more likely to explain a problem.
func (n Node) rank() int {
	lead := n.lead()
	isStuck := n.isBlocked() && !n.ended
	failedLately := n.isBlocked() && !n.Past
	hasRestarted := !n.ended && n.lastExit().Restarts > 0
	switch {
	case n.Relation == protecting, n.Relation == mentioned, n.Relation == stray, n.Relation == referring:
		return -1
	case lead.Kind == conventions.FactDeleting: // nothing holds it, so it is probably about to go
		return 1
	case isStuck, n.isAbsent(), n.awaited:
		return 0
	case failedLately, hasRestarted, lead.Signal == conventions.Doubt:
		return 1
	case n.Missing != "":
		return 5
	case n.ended, lead.Kind == conventions.FactReplicas && lead.Wanted == "0":
		return 4
	case n.Verdict == conventions.Unknown && lead.Kind == "":
		return 3
	}
	return 2
}

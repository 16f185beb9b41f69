package blocking

import (
	"cmp"
	"slices"

	"github.com/informerscope/informerscope/internal/kube/conventions"
)

// The kinds of the facts about a Pod on which its scheduler, Name, has not reported.
const (
	factUnscheduled = "unscheduled"
	factNoNodeYet   = "no-node-yet" // a file does not show whether the Pod is new
)

// checkScheduler notes that no scheduler has bound or rejected a Pod. Either would set the condition PodScheduled.
func (f *follower) checkScheduler(n *Node, o Object) {
	if !o.is("", "Pod") || !n.isBlocked() || o.MayBeCut || n.created.IsZero() {
		return
	}
	if slices.ContainsFunc(n.Facts, excusesScheduler) || o.field("spec") == nil || o.text("spec", "nodeName") != "" {
		return
	}
	isNew := f.clock().Sub(n.created) < reactionTime
	if isNew && !f.Now().IsZero() {
		return
	}
	f.readEvents(n, o)
	isByScheduler := func(e Event) bool { return e.Reason == "FailedScheduling" || e.Reason == "Scheduled" }
	if slices.ContainsFunc(n.Events, isByScheduler) || slices.ContainsFunc(n.NormalEvents, isByScheduler) {
		return
	}
	n.Facts = slices.Clone(n.Facts) // another node of this Pod can share them
	scheduler := cmp.Or(o.text("spec", "schedulerName"), "default-scheduler")
	if isNew {
		n.add(Fact{Kind: factNoNodeYet, Name: scheduler, Signal: conventions.Doubt})
		return
	}
	n.add(Fact{Kind: factUnscheduled, Name: scheduler, Since: n.created, Signal: conventions.Bad, Strength: conventions.Reason})
}

// excusesScheduler reports whether a fact shows that a scheduler has seen a Pod, or must leave it alone.
func excusesScheduler(f Fact) bool {
	switch f.Kind {
	case conventions.FactDeleting, conventions.FactContainer:
		return true
	case conventions.FactPhase:
		return f.Value != "Pending"
	}
	return isGate(f) || f.Name == "PodScheduled" || f.Name == "nominatedNodeName"
}

func isGate(f Fact) bool { return f.Name == "spec.schedulingGates" }

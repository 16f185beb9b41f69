package blocking

import (
	"slices"
	"strings"

	"github.com/informerscope/informerscope/internal/conventions"
	"github.com/informerscope/informerscope/internal/live/changes"
)

// followReferences adds the objects that o names. Below the top, it does so only if o may have a problem.
func (f *follower) followReferences(n *Node, o Object, inDetail bool) {
	if !f.atTop() && !n.isBlocked() && n.lead().Signal != conventions.Doubt {
		return
	}
	references := conventions.References(o.JSON())
	slices.SortStableFunc(references, func(a, b conventions.Reference) int { return urgency(b) - urgency(a) })
	for i, r := range references {
		if i == f.kept {
			f.limited, n.partial = true, true
			return
		}
		if r.Implicit && f.limits != widest {
			continue
		}
		if r.AnyGroup {
			r.Group = o.Ref.Group
		}
		canBlock := canWaitFor(n.State, o, r)
		inChildTemplate := !f.atTop() && isInTemplate(r)
		if !canBlock && (!inDetail || inChildTemplate) {
			continue
		}
		target, state := f.resolve(r)
		if f.isListed(n, state.Object) {
			continue
		}
		child := Node{State: state, unknownKind: r.Guessed && state.Missing == Unread}
		needsEndpoints := r.Required && target.is("", "Service")
		if needsEndpoints {
			n.checkServicePorts(r, target)
		}
		isScaled := r.Required && r.Path == "spec.scaleTargetRef" && state.Missing == "" // its Pods have the metrics
		dependsOnPods := needsEndpoints || isScaled
		if canBlock && (child.isBlocked() || dependsOnPods) {
			child = f.followTarget(child, target, inDetail)
		} else if inDetail && f.wantsEvents(child.State) {
			child.Events, child.NormalEvents = eventsOf(f, target)
		}
		child.Relation, child.Via, child.Optional = referenced, r.Path, r.Optional
		if child.Missing == Gone && willNeed(n.State, r) {
			n.add(Fact{Kind: factNeeded, Name: child.Object.String(), Signal: conventions.Doubt})
		}
		if o.deleting() && !target.deleting() && r.Kind != "Node" {
			canBlock = false
		}
		isForbidden := child.Missing == Unread && !slices.Contains(f.Gaps(), Gap{Kind: GapFile})
		mayHideBlocker := canBlock && (child.partial || isForbidden)
		n.partial = n.partial || mayHideBlocker
		n.Related++
		isMissed := r.Required && child.Missing == Gone
		f.attach(n, child, canBlock && (child.isBlocked() || isMissed))
	}
}

// factNeeded says that the object Name does not exist, although the next Pod or connection needs it.
const factNeeded = "needed-later"

// willNeed reports whether a built-in object that is ready now depends on the target of a reference.
func willNeed(s State, r conventions.Reference) bool {
	works := s.Verdict == conventions.Ready && !s.ended && !conventions.IsCustom(s.Object.Group)
	isContent := slices.Contains([]string{"Secret", "ConfigMap", "PersistentVolumeClaim", "ServiceAccount"}, r.Kind)
	canDoWithout := r.Optional || strings.HasSuffix(r.Path, "imagePullSecrets") || r.Path == "spec.claimRef"
	return works && isContent && !canDoWithout
}

// listStatusReferences adds the existing objects that o's status names. They never block it, because the status
// can describe another cluster.
func (f *follower) listStatusReferences(n *Node, o Object) {
	references := conventions.StatusReferences(o.JSON())
	f.limited = f.limited || len(references) > f.kept
	for _, r := range references[:min(len(references), f.kept)] {
		if _, state := f.resolve(r); state.Missing == "" && !f.isListed(n, state.Object) {
			n.Related++
			f.attach(n, Node{State: state, Relation: referenced, Via: r.Path}, false)
		}
	}
}

// wantsEvents reports whether to read the Events of a referenced object that is not followed.
func (f *follower) wantsEvents(s State) bool {
	return s.isBlocked() || s.Missing == "" && f.limits == widest
}

// followTarget follows an object once, however many others refer to it.
func (f *follower) followTarget(n Node, target Object, inDetail bool) Node {
	known, ok := f.targets[target.Ref]
	if !ok {
		f.follow(&n, target, inDetail)
		f.targets[target.Ref] = n
		return n
	}
	if !f.brief { // the story has the rest where the object first appears
		return Node{State: known.State, partial: known.partial}
	}
	return known
}

// urgency is higher for the references to read first, because a Source can limit its requests.
func urgency(r conventions.Reference) int {
	switch {
	case r.Kind == "Node", r.Kind == "PersistentVolumeClaim":
		return 2
	case r.Required:
		return 1
	}
	return 0
}

func isInTemplate(r conventions.Reference) bool {
	return strings.Contains(strings.ToLower(r.Path), "template")
}

// canWaitFor reports whether a problem of a reference's target would explain or change the state of o.
func canWaitFor(s State, o Object, r conventions.Reference) bool {
	switch {
	case s.ended, isInTemplate(r), o.Ref.Group == "apps": // a workload waits only for its Pods
		return false
	case r.Required && r.Kind == "Service":
		return true
	case r.Required && r.Kind == "IngressClass": // some controllers serve a class that has no object
		return slices.ContainsFunc(s.Facts, func(f Fact) bool { return f.Kind == conventions.FactNoAddress })
	case r.Path == "spec.claimRef": // it points back to the object that waits for o
		return o.deleting()
	case o.is("", "Pod") && r.Kind != "Node": // a container needs its volumes and variables only to start
		cannotStart := slices.ContainsFunc(s.Facts, func(f Fact) bool { return f.Reason == "CreateContainerConfigError" })
		hasItsTurn := o.text("spec", "nodeName") != "" || r.Kind == "PersistentVolumeClaim" && !lacksNode(s) // the scheduler looks only at claims
		isWaiting := !o.deleting() && (cannotStart || o.text("status", "phase") == "Pending")
		return r.Required && hasItsTurn && isWaiting
	}
	return s.isBlocked()
}

// lacksNode reports whether the scheduler rejects a Pod for a reason other than its volumes. A pending claim then
// waits for the Pod, as its first consumer.
func lacksNode(pod State) bool {
	return slices.ContainsFunc(pod.Facts, func(f Fact) bool {
		message := strings.ToLower(f.Message)
		isAboutVolumes := strings.Contains(message, "volume") || strings.Contains(message, "pvc") || strings.Contains(message, "free storage")
		isUnscheduled := f.Name == "PodScheduled" && f.Value == "False"
		return isUnscheduled && message != "" && !isAboutVolumes
	})
}

// isListed reports whether an object is above n in the story, or directly below it.
func (f *follower) isListed(n *Node, ref changes.Ref) bool {
	isChild := func(child Node) bool { return child.Object == ref }
	isAbove := slices.Contains(f.path, ref) || slices.ContainsFunc(f.owners, func(owner State) bool { return owner.Object == ref })
	return isAbove || slices.ContainsFunc(n.WaitsFor, isChild) || slices.ContainsFunc(n.Others, isChild)
}

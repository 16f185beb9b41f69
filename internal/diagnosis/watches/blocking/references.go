package blocking

import (
	"slices"
	"strings"

	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes"
	"github.com/informerscope/informerscope/internal/kube/conventions"
)

// followReferences adds the objects that o names. Below the top, it does so only if o may have a problem.
func (f *follower) followReferences(n *Node, o Object, inDetail bool) {
	isSilent := n.Verdict == conventions.Unknown && conventions.IsCustom(o.Ref.Group)
	mayHaveProblem := n.hintsAtProblem() || isSilent || o.is("", "PersistentVolume")
	if !f.atTop() && !mayHaveProblem {
		return
	}
	references := conventions.References(o.JSON())
	slices.SortStableFunc(references, func(a, b conventions.Reference) int { return urgency(b) - urgency(a) })
	if mayHaveProblem {
		references = append(references, f.namedSiblings(o)...)
	}
	for i, r := range references {
		if i == f.kept {
			f.limited, n.partial = true, true
			return
		}
		if r.AnyGroup {
			r.Group = o.Ref.Group
		}
		if !r.Implicit || f.limits == widest {
			f.followReference(n, o, r, inDetail)
		}
	}
}

// namedSiblings returns references for the fields, such as poolName, that are named after a kind of o's own API.
func (f *follower) namedSiblings(o Object) (found []conventions.Reference) {
	if !strings.Contains(o.Ref.Group, ".") || o.isLeaf() {
		return nil
	}
	for field := range conventions.NameFields(o.JSON()) {
		for _, kind := range f.Kinds(field.Stem) {
			isSibling := conventions.SameVendor(kind.Group, o.Ref.Group) && kind.Kind != o.Ref.Kind
			if isSibling && strings.HasSuffix(field.Path, "Name") {
				kind.Namespace, kind.Name = field.Namespace, field.Name
				found = append(found, conventions.Reference{Ref: kind, Path: field.Path})
			}
		}
	}
	return found
}

// The kinds of the facts about a reference that leads elsewhere than expected.
const (
	factEarlier  = "earlier-uid" // field Path names object Name with the UID Value, which now has the UID Wanted
	factReserved = "reserved"    // a volume is reserved for the claim Name
)

func (f *follower) followReference(n *Node, o Object, r conventions.Reference, inDetail bool) {
	canBlock := canWaitFor(n.State, o, r)
	inChildTemplate := !f.atTop() && isInTemplate(r)
	isShown := inDetail && !inChildTemplate
	isWanted := canBlock || r.UID != "" || isShown
	if !isWanted {
		return
	}
	target, state := f.resolve(r)
	if state.Missing == Replaced {
		current, _ := f.Get(r)
		n.add(Fact{Kind: factEarlier, Path: r.Path, Name: state.Object.String(), Value: r.UID, Wanted: current.UID,
			Signal: conventions.Doubt, Strength: conventions.Failure})
	}
	if f.isAbove(state.Object) {
		f.noteCycle(n, o)
	}
	if f.isListed(n, state.Object) {
		return
	}
	if target.is("", "Node") && lacksNetwork(state) && o.text("spec", "hostNetwork") == "true" {
		canBlock = false // the Node can in turn be waiting for this Pod
	}
	child := Node{State: state, unknownKind: r.Guessed && state.Missing == Unread}
	isInUse := !r.Optional && !n.ended && !isInTemplate(r)
	var blocks bool
	if state.Missing == "" {
		child = f.followExisting(n, child, target, r, canBlock, inDetail)
		blocks = canBlock && child.holdsUp(*n, o, target)
	} else if isInUse || willNeed(n.State, r) {
		blocks = f.followMissing(n, &child, o, r, inDetail)
	}
	child.Relation, child.Via, child.Optional = referenced, r.Path, r.Optional
	child.awaited = canBlock && child.Stage.isUnderway()
	if child.Missing == Gone && willNeed(n.State, r) {
		n.add(Fact{Kind: factNeeded, Name: child.Object.String(), Signal: conventions.Doubt, Strength: conventions.Reason})
	}
	isForbidden := child.Missing == Unread && !slices.Contains(f.Gaps(), Gap{Kind: GapFile})
	mayHideBlocker := canBlock && (child.partial || isForbidden)
	n.partial = n.partial || mayHideBlocker
	n.Related++
	f.attach(n, child, blocks)
}

// followExisting follows the target of a reference if it can have a problem, whatever the state of n is.
func (f *follower) followExisting(n *Node, child Node, target Object, r conventions.Reference, canBlock, inDetail bool) Node {
	needsEndpoints := r.Required && target.is("", "Service")
	if needsEndpoints {
		n.checkServicePorts(r, target)
	}
	isScaled := r.Required && r.Path == "spec.scaleTargetRef" // its Pods have the metrics
	dependsOnOthers := needsEndpoints || isScaled || target.is("", "PersistentVolume")
	// The Pods of a workload lead to the objects in its template.
	maySuspect := n.Verdict != conventions.Ready && !isInTemplate(r) && inDetail
	canExplain := canBlock || maySuspect
	switch {
	case canExplain && child.hintsAtProblem(), maySuspect && child.hasObjection(), canBlock && dependsOnOthers:
		child = f.followTarget(child, target, inDetail)
	case inDetail && (child.isBlocked() || f.limits == widest):
		f.readEvents(&child, target)
	}
	isTaken := target.field("spec", "claimRef") != nil && target.reservation() != n.Object.Key()
	if canBlock && r.Path == "spec.volumeName" && isTaken {
		child.Facts = slices.Clone(child.Facts) // other claims share them
		child.add(Fact{Kind: factReserved, Name: target.reservation(), Signal: conventions.Doubt, Strength: conventions.Failure})
	}
	return child
}

// holdsUp reports whether the target of a reference keeps the object above it from its desired state.
func (n Node) holdsUp(above Node, o, target Object) bool {
	if o.deleting() && !target.is("", "Node") {
		// The target can in turn be waiting until nothing refers to it.
		return target.deleting() && (len(n.WaitsFor) > 0 || n.ownStrength() >= above.ownStrength())
	}
	rejects := func(f Fact) bool { return f.Kind == factReserved || f.Kind == factEarlier && f.Wanted == o.UID }
	return n.isBlocked() || n.hasFact(conventions.FactUnallocated) || slices.ContainsFunc(n.Facts, rejects)
}

// followMissing looks for the object that should create the target of a reference. It reports whether o waits for
// the target.
func (f *follower) followMissing(n, child *Node, o Object, r conventions.Reference, inDetail bool) bool {
	isRequired := r.Required && canWaitFor(n.State, o, r) && !o.deleting()
	isContent := r.Kind == "Secret" || r.Kind == "ConfigMap"
	if !child.isAbsent() && !isContent {
		return false
	}
	child.named = n.hintsAtProblem() && f.complainsOf(n, o, child.Object)
	// Most dumps leave out Secrets, so a file needs further evidence that one is missing.
	seemsMissed := child.named || isRequired && n.ownStrength() < conventions.Reason
	isOutput := conventions.IsCustom(o.Ref.Group) && conventions.IsOutput(r.Path, r.Kind)
	if seemsMissed || child.Missing == Gone && !isOutput {
		f.findProducer(child, inDetail)
	}
	if len(child.WaitsFor) > 0 {
		seemsNeeded := child.named || conventions.IsCustom(o.Ref.Group) && !o.deleting()
		return isRequired || n.isBlocked() && seemsNeeded
	}
	saysItWaits := n.isBlocked() && child.named && !isOutput
	return child.Missing == Gone && (isRequired || saysItWaits)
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
		target, state := f.resolve(r)
		if state.Missing != "" || f.isListed(n, state.Object) {
			continue
		}
		child := Node{State: state}
		if n.Verdict != conventions.Ready && child.hintsAtProblem() {
			child = f.followTarget(child, target, true)
		}
		child.Relation, child.Via = referenced, r.Path
		n.Related++
		f.attach(n, child, false)
	}
}

// followTarget follows an object once, however many others refer to it.
func (f *follower) followTarget(n Node, target Object, inDetail bool) Node {
	known, ok := f.targets[target.Ref]
	if !ok {
		f.follow(&n, target, inDetail)
		f.targets[target.Ref] = n
		return n
	}
	if !f.brief { // the story has the other branches where the object first appears
		known = known.firstBranch()
	}
	return known
}

// firstBranch returns a copy of a node that has only the way to its first blocker.
func (n Node) firstBranch() Node {
	n.Others, n.More, n.Related = nil, 0, min(1, len(n.WaitsFor))
	if len(n.WaitsFor) > 0 {
		n.WaitsFor = []Node{n.WaitsFor[0].firstBranch()}
	}
	return n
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

// isInTemplate reports whether a reference is needed only by the Pods that are made from a template.
func isInTemplate(r conventions.Reference) bool {
	parents := r.Path[:strings.LastIndexByte(r.Path, '.')+1]
	return strings.Contains(strings.ToLower(parents), "template") && !conventions.IsCustom(r.Group)
}

// canWaitFor reports whether a problem of a reference's target would explain or change the state of o.
func canWaitFor(s State, o Object, r conventions.Reference) bool {
	switch {
	case s.ended, r.Optional, isInTemplate(r), o.Ref.Group == "apps": // a workload waits only for its Pods
		return false
	case r.Required && r.Kind == "Service":
		return true
	case r.Required && r.Kind == "IngressClass": // some controllers serve a class that has no object
		return slices.ContainsFunc(s.Facts, func(f Fact) bool { return f.Kind == conventions.FactNoAddress })
	case r.Path == "spec.claimRef": // it points back to the object that waits for o
		return o.deleting()
	case r.Kind == "DeviceClass":
		return s.hasFact(conventions.FactUnallocated)
	case o.is("", "Pod") && r.Group == "resource.k8s.io":
		return r.Required && o.text("spec", "nodeName") == "" && lacksDevice(s)
	case o.is("", "Pod") && r.Kind != "Node": // a container needs its volumes and variables only to start
		cannotStart := slices.ContainsFunc(s.Facts, func(f Fact) bool { return f.Reason == "CreateContainerConfigError" })
		hasItsTurn := o.text("spec", "nodeName") != "" || r.Kind == "PersistentVolumeClaim" && !lacksNode(s) // the scheduler looks only at claims
		isWaiting := !o.deleting() && (cannotStart || o.text("status", "phase") == "Pending")
		return r.Required && hasItsTurn && isWaiting
	}
	return s.isBlocked()
}

// isAbove reports whether an object is on the way to the current one, or owns the first one.
func (f *follower) isAbove(ref changes.Ref) bool {
	return f.isOnPath(ref) || slices.ContainsFunc(f.owners, func(owner State) bool { return owner.Object == ref })
}

// isListed reports whether an object is above n in the story, or directly below it.
func (f *follower) isListed(n *Node, ref changes.Ref) bool {
	isChild := func(child Node) bool { return child.Object == ref }
	return f.isAbove(ref) || slices.ContainsFunc(n.WaitsFor, isChild) || slices.ContainsFunc(n.Others, isChild)
}

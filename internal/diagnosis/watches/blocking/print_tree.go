package blocking

import (
	"slices"

	"github.com/informerscope/informerscope/internal/diagnosis/analysis/explain"
	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes"
	"github.com/informerscope/informerscope/internal/kube/conventions"
)

// What the tree of related objects shows unless it shows all.
const (
	shownBlockers = 3  // groups below one object
	shownOthers   = 5  // groups below the first object
	shownBelow    = 2  // groups below any other object
	shownLines    = 20 // after this many, only the way to the first blocker is unfolded
)

// groups puts together the nodes that would have the same lines but for their names.
func (p *printer) groups(nodes []Node) (all [][]Node) {
	index := map[string]int{}
	for _, n := range nodes {
		signature := n.Relation + n.signature()
		if exit := n.lastExit(); exit.Restarts > 0 {
			signature += exit.Name + exit.Reason
		}
		if n.warned {
			signature += n.tellingEvents()[0].Reason
		}
		for below := n; len(below.WaitsFor) > 0; below = below.WaitsFor[0] {
			signature += below.WaitsFor[0].signature()
		}
		if slices.Contains(fromElsewhere, n.Relation) {
			signature += n.owner.UID
		}
		if n.Missing == Unread && !n.unknownKind && n.Related == 0 {
			signature = string(Unread)
		} else if n.onlyExists() {
			signature = referenced
		}
		if i, ok := index[signature]; ok && !p.all {
			all[i] = append(all[i], n)
			continue
		}
		index[signature] = len(all)
		all = append(all, []Node{n})
	}
	return all
}

// onlyExists reports whether there is nothing to say about a referenced object, as for most ConfigMaps.
func (n Node) onlyExists() bool {
	isTelling := func(f Fact) bool { return isStatus(f) || f.Weight == conventions.Major }
	isRead := n.Relation == referenced && n.Missing == ""
	return isRead && !n.isBlocked() && !slices.ContainsFunc(n.Facts, isTelling)
}

// below writes the tree of a node's related objects.
func (p *printer) below(n Node, indent int) {
	write := func(nodes []Node, most int, blocks bool) (written int) {
		groups := p.groups(nodes)
		for _, group := range groups[:p.limit(len(groups), most)] {
			p.branch(group, indent, blocks)
			written += len(group)
		}
		return written
	}
	if p.onlyProblems && n.Stage.isUnderway() { // what it waits for is no problem
		n.WaitsFor, n.Others = nil, slices.Concat(n.WaitsFor, n.Others)
	}
	blockers := len(n.WaitsFor) + n.More
	p.fold(indent, "more", blockers-write(n.WaitsFor, shownBlockers, true))
	others := slices.DeleteFunc(slices.Clone(n.Others), func(other Node) bool { return !p.isShown(n, other) })
	omitted := len(n.Others) - len(others)
	if p.onlyProblems {
		omitted = n.Related - blockers - len(others)
	}
	most := shownBelow
	if indent == 1 {
		most = shownOthers
	}
	p.fold(indent, "folded", n.Related-blockers-omitted-write(others, most, false))
}

// isShown reports whether the tree has a line for an object that does not block the one above it.
func (p *printer) isShown(above, n Node) bool {
	switch {
	case p.all:
		return true
	case p.listed[n.Object]:
		return false
	case n.hasProblem():
		return true
	case p.onlyProblems, above.Verdict == conventions.Ready:
		return false
	case n.Relation == owned:
		isHistory := n.Object.Kind == "ControllerRevision" || n.Object.Kind == "ReplicaSet" && n.Stage == ScaledToZero
		return !isHistory && n.Object.Kind != "EndpointSlice"
	}
	return n.Via != "spec.nodeName" || n.Missing == ""
}

// hasProblem reports whether an object or one below it is worth a look, even if it blocks nothing.
func (n Node) hasProblem() bool {
	switch {
	case n.Past, n.Leaving, n.Optional:
		return false
	case n.isBlocked(), n.isAbsent(), n.warned, n.Relation == stray, n.Relation == protecting:
		return true
	case n.hintsAtProblem() && !n.isOrdinary() && !isLackOfEvidence(n.lead()):
		return true
	}
	hasRestarted := !n.ended && n.lastExit().Restarts > 0
	return hasRestarted || slices.ContainsFunc(slices.Concat(n.WaitsFor, n.Others), Node.hasProblem)
}

var (
	// fromElsewhere lists the relations whose objects can have an owner that the tree does not show.
	fromElsewhere = []string{user, holding, stray, mentioned, referring}
	// inferred lists the relations that make an object a likely cause, and not a certain one.
	inferred = []string{referenced, mentioned, holding, referring, reserved, hosted}
)

// branch writes the lines of a group, and what is below its first node.
func (p *printer) branch(group []Node, indent int, blocks bool) {
	n := group[0]
	for _, member := range group {
		p.listed[member.Object] = true
	}
	leadsToBlocker := len(n.WaitsFor) > 0 && !p.listed[p.blocker]
	// If the cause is only inferred, the object that waits for it gives its own reasons too.
	namesBlocker := leadsToBlocker && n.WaitsFor[0].Object == p.blocker && slices.Contains(inferred, n.WaitsFor[0].Relation)
	mark := "- "
	if blocks {
		mark = "→ "
	}
	head := mark + p.title(group, blocks)
	switch {
	case n.Missing != "":
		p.line(indent, head)
	case n.Object == p.blocker: // the answer starts with its details
		p.link(indent, n.Object, head)
	case namesBlocker, p.all:
		p.link(indent, n.Object, head)
		p.details(n, indent+2, p.all)
	default:
		p.link(indent, n.Object, explain.Join(head, p.summary(n.State)))
		p.bestEvent(n, indent+2)
	}
	takesOneLine := n.Related == 1 && len(n.Others) == 1 && n.Others[0].Related == 0 // as its count would
	hasRoom := p.all || len(p.lines) < shownLines
	if hasRoom || takesOneLine || leadsToBlocker {
		p.below(n, indent+1)
	} else {
		p.foldBranch(n, indent+1)
	}
}

// title returns the names of a group, their relation to the object above, and their stage.
func (p *printer) title(group []Node, blocks bool) string {
	n := group[0]
	var refs []changes.Ref
	for _, member := range group {
		refs = append(refs, member.Object)
	}
	relation := p.relation(group, blocks)
	switch {
	case n.unknownKind:
		return explain.Join(n.Object.Name, relation, p.missing(n.Missing))
	case n.Missing != "":
		return explain.Join(p.names(refs, shownNames), relation, p.missing(n.Missing))
	case n.onlyExists() && len(group) > 1:
		return explain.Join(p.names(refs, shownNames), p.say("exist"))
	}
	return explain.Join(p.names(refs, 1), relation, p.stage(n))
}

// stage returns a word for an object's state, or "" if there is nothing to judge by.
func (p *printer) stage(n Node) string {
	switch {
	case n.Past:
		return p.say("past")
	case n.Stage == Stage(conventions.Unknown) && !slices.ContainsFunc(n.Facts, isStatus):
		return ""
	}
	return p.say("verdict." + string(n.Stage))
}

// relation says how a group is related to the object above it. It returns "" for dependents.
func (p *printer) relation(group []Node, blocks bool) (words string) {
	n := group[0]
	switch {
	case n.Relation == owned, n.Relation == contained:
	case n.Relation == referenced && len(group) > 1: // the fields differ
	case n.Relation == user && blocks:
		words = p.say("relation.user.blocks")
	case n.Optional:
		words = p.say("relation.optional", "field", n.Via)
	default:
		words = p.say("relation."+n.Relation, "field", n.Via)
	}
	if slices.Contains(fromElsewhere, n.Relation) && n.owner.Name != "" {
		return explain.Join(words, p.say("owner", "object", changes.Ref(n.owner.Ref).String()))
	}
	return words
}

// foldBranch sums up in one line what is below a node.
func (p *printer) foldBranch(n Node, indent int) {
	if len(n.WaitsFor) == 0 {
		p.fold(indent, "folded", n.Related)
		return
	}
	n = n.end()
	p.lines = append(p.lines, Line{Indent: indent, Text: explain.Join("… → "+n.Object.String(), p.summary(n.State)), Folded: true})
}

func (p *printer) missing(why Missing) string {
	if why == Unread && p.inFile {
		return p.say("missing.file")
	}
	return p.say("missing." + string(why))
}

package blocking

import (
	"slices"
	"strings"

	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes"
	"github.com/informerscope/informerscope/internal/kube/conventions"
)

const (
	maxMentions   = 3       // objects that are looked up for the messages of one object
	maxMentioning = 4 << 10 // bytes of a message that are searched for names
)

// followMentions adds the existing objects that an unready object's messages name. One that is blocked and is
// named in the status comes first, because the controller itself has said that it waits for that object.
func (f *follower) followMentions(n *Node, o Object, inDetail bool) {
	if n.ended || n.Verdict == conventions.Ready {
		return
	}
	inStatus, inEvents := f.mentions(n, o)
	for _, ref := range slices.Backward(inStatus) { // each goes to the front
		clusterScoped := changes.Ref{Group: ref.Group, Kind: ref.Kind, Name: ref.Name}
		if f.isAbove(changes.Ref(ref)) || f.isAbove(clusterScoped) {
			f.noteCycle(n, o)
		}
		f.addMention(n, ref, roleIf(n.isBlocked(), part), inDetail)
	}
	for _, ref := range inEvents {
		f.addMention(n, ref, bystander, inDetail)
	}
	if n.isBlocked() && len(n.WaitsFor) == 0 && !o.is("", "Pod") {
		f.followProducts(n, o, inDetail)
	}
}

// followProducts explains an object that gives no reason by a blocked object that its Normal Events name. A controller
// cannot own what it creates in another namespace, so such an Event can be the only link.
func (f *follower) followProducts(n *Node, o Object, inDetail bool) {
	if !inDetail && !f.brief || o.deleting() {
		return
	}
	f.readEvents(n, o)
	if n.ownStrength() >= conventions.Reason {
		return
	}
	var found []conventions.Ref
	for _, e := range n.NormalEvents {
		found = f.appendMentions(found, e.Message, o)
	}
	for _, ref := range found {
		if f.isListed(n, changes.Ref(ref)) {
			continue
		}
		if _, state := f.resolve(conventions.Reference{Ref: ref}); state.isBlocked() && !state.ended {
			f.addMention(n, ref, part, inDetail)
		}
	}
}

func (f *follower) addMention(n *Node, ref conventions.Ref, as role, inDetail bool) {
	// Brief stories share their branches, so a search of the whole tree could visit a branch very often.
	isListed := func(ref changes.Ref) bool { return f.isListed(n, ref) || !f.brief && n.has(ref) }
	if at := slices.IndexFunc(n.WaitsFor, func(child Node) bool { return child.Object == changes.Ref(ref) }); at >= 0 && as == part {
		child := n.WaitsFor[at]
		child.named = true
		n.WaitsFor = append([]Node{child}, slices.Delete(n.WaitsFor, at, at+1)...)
	}
	if isListed(changes.Ref(ref)) {
		return
	}
	target, state := f.resolve(conventions.Reference{Ref: ref})
	if isListed(state.Object) { // without a namespace, it has another Ref
		return
	}
	child := Node{State: state}
	if state.Missing != "" {
		f.addMissingMention(n, child, inDetail)
		return
	}
	if node := target.text("spec", "nodeName"); target.is("", "Pod") && node != "" {
		child.addSetting("spec.nodeName", node)
	}
	if child.isBlocked() || target.is("", "Service") || inDetail && child.hasObjection() {
		child = f.followTarget(child, target, inDetail)
	}
	child.Relation, child.named = mentioned, as == part
	child.awaited = as == part && child.Stage.isUnderway()
	n.Related++
	if as.blocks(child.State) {
		n.WaitsFor = append([]Node{child}, n.WaitsFor...)
	} else {
		n.Others = append(n.Others, child)
	}
}

// addMissingMention adds a missing object only if a failing object should create it, because the name is a guess.
func (f *follower) addMissingMention(n *Node, missing Node, inDetail bool) {
	if missing.Object.Kind != "Secret" && missing.Object.Kind != "ConfigMap" {
		return
	}
	f.findProducer(&missing, inDetail)
	if len(missing.WaitsFor) > 0 {
		missing.Relation, missing.named = mentioned, true
		n.Related++
		f.attach(n, missing, true)
	}
}

// mentions returns the objects that the failures in a node's status name, and then others from its most telling warning.
func (f *follower) mentions(n *Node, o Object) (inStatus, inEvents []conventions.Ref) {
	var found []conventions.Ref
	for _, fact := range n.Facts {
		if mayBeProblem(fact) {
			found = f.appendMentions(found, explanation(fact), o)
		}
	}
	if !f.brief {
		found = f.appendMentions(found, n.objection().Message, o)
	}
	fromStatus := len(found)
	if events := n.tellingEvents(); len(events) > 0 && events[0].warning {
		found = f.appendMentions(found, events[0].Message, o)
	}
	return found[:fromStatus], found[fromStatus:]
}

// appendMentions adds the objects that a message of o names, up to maxMentions in all.
func (f *follower) appendMentions(found []conventions.Ref, message string, o Object) []conventions.Ref {
	if message == "" {
		return found
	}
	kind := func(word string) conventions.Ref { return f.kindOf(word, o.Ref.Group) }
	for _, ref := range conventions.Mentions(message[:min(len(message), maxMentioning)], conventions.Ref(o.Ref), kind) {
		isNew := ref != conventions.Ref(o.Ref) && !slices.Contains(found, ref)
		if isNew && len(found) < maxMentions {
			found = append(found, ref)
		}
	}
	return found
}

// kindOf returns the kind that a word means to a controller of an API group, or the zero Ref.
func (f *follower) kindOf(word, group string) conventions.Ref {
	kinds := f.Kinds(word)
	if len(kinds) == 0 && strings.EqualFold(word, "secret") { // most dumps have none
		return conventions.Ref{Kind: "Secret"}
	}
	isOwn := func(kind conventions.Ref) bool { return kind.Group == group }
	isBuiltIn := func(kind conventions.Ref) bool { return !conventions.IsCustom(kind.Group) }
	for _, prefers := range []func(conventions.Ref) bool{isOwn, isBuiltIn} {
		if i := slices.IndexFunc(kinds, prefers); i >= 0 {
			return kinds[i]
		}
	}
	if len(kinds) == 1 {
		return kinds[0]
	}
	return conventions.Ref{}
}

package blocking

import (
	"slices"
	"strings"

	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes"
	"github.com/informerscope/informerscope/internal/kube/conventions"
)

// isHeld reports whether a finalizer holds an object whose users are not among its relatives.
func isHeld(s State, o Object) bool {
	canGuardUse := func(f Fact) bool {
		isKnown := f.Name == "foregroundDeletion" || f.Name == "orphan" || f.Name == "kubernetes.io/pvc-protection"
		return f.Kind == conventions.FactFinalizer && f.Unfinished && !isKnown
	}
	return slices.ContainsFunc(s.Facts, canGuardUse) && !o.is("", "Pod", "Namespace") && o.Ref.Kind != "CustomResourceDefinition"
}

// followReferrers adds the objects that still name an object that a finalizer holds. The finalizer can wait for
// something else, so they block only if a message names them or if their own deletion fails.
func (f *follower) followReferrers(n *Node, o Object, inDetail bool) {
	if !isHeld(n.State, o) || !inDetail && !f.brief {
		return
	}
	var found []relative
	f.Naming(o.Ref, true, func(other Object) bool {
		r := conventions.FieldNaming(other.JSON(), conventions.Ref(o.Ref))
		isAboutEarlier := r.UID != "" && r.UID != o.UID
		if r.Path == "" || isAboutEarlier {
			return true
		}
		if i := slices.IndexFunc(n.Others, func(listed Node) bool { return listed.Object == other.Ref }); i >= 0 {
			if listed := &n.Others[i]; listed.Relation != hosted && listed.Relation != user { // those say more
				listed.Relation, listed.Via = referring, r.Path
			}
		} else if !f.isListed(n, other.Ref) {
			found = append(found, relative{Node: Node{State: other.state(), Via: r.Path}, object: other})
		}
		return len(found) < f.kept
	})
	for _, r := range found {
		child := r.Node
		if r.object.deleting() && len(n.WaitsFor) < f.blockers {
			child = f.followTarget(child, r.object, inDetail)
		}
		child.Relation, child.Via, child.named = referring, r.Via, f.complainsOf(n, o, child.Object)
		cannotGo := r.object.deleting() && (len(child.WaitsFor) > 0 || child.ownStrength() == conventions.Failure)
		n.Related++
		f.attach(n, child, child.named || cannotGo)
	}
}

// messageWords splits a message at the characters that can surround a name.
func messageWords(message string) []string {
	return strings.FieldsFunc(message, func(r rune) bool { return strings.ContainsRune(" \n\"'`\\/,;:()[]{}", r) })
}

func hasName(words []string, name string) bool {
	return slices.Contains(words, name) || slices.Contains(words, name+".")
}

// complainsOf reports whether a problem in an object's status or Events names another object.
func (f *follower) complainsOf(n *Node, o Object, other changes.Ref) bool {
	names := func(message string) bool {
		words := messageWords(message)
		// Objects of several kinds often share one name.
		return hasName(words, other.Name) && strings.Contains(strings.ToLower(strings.Join(words, "")), strings.ToLower(other.Kind))
	}
	if slices.ContainsFunc(n.Facts, func(f Fact) bool { return mayBeProblem(f) && names(explanation(f)) }) {
		return true
	}
	f.readEvents(n, o)
	return slices.ContainsFunc(n.Events, func(e Event) bool { return !e.over && names(e.Message) })
}

// findProducer adds to a missing object the custom resource that should have created it.
func (f *follower) findProducer(missing *Node, inDetail bool) {
	if conventions.IsCustom(missing.Object.Group) || missing.Object.Namespace == "" {
		return
	}
	var producer relative
	f.Naming(missing.Object, false, func(other Object) bool {
		if !conventions.IsCustom(other.Ref.Group) || f.isListed(missing, other.Ref) {
			return true
		}
		field := conventions.FieldCreating(other.JSON(), conventions.Ref(missing.Object))
		if field == "" {
			return true
		}
		candidate := Node{State: other.state(), Via: field}
		// A field such as spec.secretName can also name an input.
		isConsumer := strings.EqualFold(field, "spec."+missing.Object.Kind+"Name") && f.complainsOf(&candidate, other, missing.Object)
		if !isConsumer {
			producer = relative{Node: candidate, object: other}
		}
		return !producer.isBlocked()
	})
	if producer.Via == "" {
		return
	}
	child := producer.Node
	if child.isBlocked() {
		child = f.followTarget(child, producer.object, inDetail)
	}
	child.Relation, child.Via = producing, producer.Via
	missing.Related++
	f.attach(missing, child, child.isBlocked())
}

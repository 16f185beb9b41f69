package blocking

import (
	"cmp"
	"slices"
	"time"

	"github.com/informerscope/informerscope/internal/kube/conventions"
)

// role says when a related object blocks the object above it.
type role int

const (
	obstacle  role = iota // as long as it exists
	part                  // if it is blocked
	bystander             // never
)

func (r role) blocks(s State) bool { return r == obstacle || r == part && s.isBlocked() }

type relative struct {
	Node
	object   Object
	role     role
	order    int
	strength conventions.Strength
}

// factLastFailed says that the dependent Name has failed, and that no other attempt has followed.
const factLastFailed = "last-failed"

// family collects the objects below one object. It keeps only the most telling ones.
type family struct {
	*follower
	node    *Node
	parent  Object
	members []relative
	newest  map[string]time.Time // the latest creation of each kind
	hasLive map[string]bool      // by kind
}

// relatives returns the objects that o owns, contains or selects, with live and new ones first.
func (f *follower) relatives(n *Node, o Object) []relative {
	m := &family{follower: f, node: n, parent: o, newest: map[string]time.Time{}, hasLive: map[string]bool{}}
	if m.gather() == Partial {
		n.partial = true
	}
	for i := range m.members {
		if r := &m.members[i]; r.role == part && m.isSuperseded(r.State) {
			r.Past, r.role = true, bystander
		}
	}
	m.noteLastFailure()
	m.trim()
	return m.members
}

func (m *family) gather() Coverage {
	o, deleting := m.parent, m.parent.deleting()
	listsBystanders := m.atTop() && !m.brief
	// Any object can be an owner, but a search of all resources is worth it only in the first object's namespace.
	skipsSearch := o.isLeaf() && (!m.atTop() || o.Ref.Namespace == "")
	switch {
	case o.is("", "Namespace") && deleting:
		m.gatherUnavailableAPIs()
		return m.List(Query{Namespace: o.Ref.Name}, func(inside Object) {
			m.add(inside, contained, roleIf(inside.deleting(), part)) // the others are about to be deleted
		})
	case o.is("apiextensions.k8s.io", "CustomResourceDefinition") && deleting && o.text("spec", "names", "kind") != "":
		instances := Query{Group: o.text("spec", "group"), Kind: o.text("spec", "names", "kind")}
		return m.List(instances, func(instance Object) { m.add(instance, contained, obstacle) })
	case o.is("", "PersistentVolumeClaim"):
		m.gatherReservedVolumes()
		if bindsLate := m.waitsForPod(); deleting || bindsLate || listsBystanders {
			return m.gatherUsers(bindsLate)
		}
		return Complete
	case o.is("", "Node") && (listsBystanders || m.canWaitForPods()):
		return m.gatherHosted()
	case o.is("", "Service"):
		return max(m.countEndpoints(), m.gatherSelected())
	case o.is("policy", "PodDisruptionBudget"):
		return m.gatherSelected()
	case o.is("", "Pod") && o.UID != "" && m.node.isHeldBack(): // a dependent can say why
	case o.is("", "Pod") && o.text("spec", "nodeName") == "":
		m.gatherPortHolders()
		return Complete
	case o.UID == "", skipsSearch:
		return Complete
	}
	// Unless a deletion is in the foreground, the garbage collector deletes the dependents afterwards.
	inForeground := slices.ContainsFunc(m.node.Facts, func(f Fact) bool { return f.Name == "foregroundDeletion" })
	owners := []string{o.UID}
	coverage := m.Dependents(o, func(next Object) {
		m.add(next, owned, roleIf(!deleting || inForeground || next.deleting(), part))
		if next.is("apps", "ReplicaSet") {
			owners = append(owners, next.UID)
		}
	})
	if coverage != Partial && o.is("apps", workloadKinds...) {
		m.gatherUnowned(owners)
	}
	return coverage
}

// gatherUnavailableAPIs adds the APIServices that keep the namespace controller from listing a Namespace's content.
func (m *family) gatherUnavailableAPIs() {
	if !slices.ContainsFunc(m.node.Facts, func(f Fact) bool { return f.Name == "NamespaceDeletionDiscoveryFailure" && f.Unfinished }) {
		return
	}
	m.List(Query{Group: "apiregistration.k8s.io", Kind: "APIService"}, func(api Object) {
		if api.state().isBlocked() {
			m.add(api, needed, part)
		}
	})
}

func roleIf(matters bool, r role) role {
	if matters {
		return r
	}
	return bystander
}

// add adds a member, with any facts about it that come from other objects.
func (m *family) add(o Object, relation string, as role, facts ...Fact) State {
	r := relative{Node: Node{State: o.state(), Relation: relation}, object: o, role: as}
	if m.isOnPath(o.Ref) {
		return r.State
	}
	for _, fact := range facts {
		r.add(fact)
	}
	countsPods := m.parent.Ref.Group == "apps" || m.parent.Ref.Group == "policy"
	if countsPods && relation != stray {
		m.node.tally.add(o, r.State, m.clock())
	}
	r.compareRevision(o, m.parent)
	ignoresEndedPods := m.parent.Ref.Group == "apps" || relation == selected || relation == hosted
	isLaterRun := m.node.Stage == LastRunSucceeded && r.created.After(m.node.lead().Since)
	isOver := m.node.Verdict == conventions.Ready && !isLaterRun || ignoresEndedPods
	if r.hasFailed() && isOver && as != obstacle {
		r.Past, r.role = true, bystander
	}
	if as == part && m.seemsReady && m.isShuttingDown(o) {
		r.Leaving, r.role = true, bystander
		r.Verdict, r.Stage = conventions.Unknown, ShuttingDown
	}
	kind := o.Ref.Kind
	m.hasLive[kind] = m.hasLive[kind] || !r.ended
	if r.created.After(m.newest[kind]) {
		m.newest[kind] = r.created
	}
	r.order, r.strength = r.rank(), r.lead().Strength
	m.node.Related++
	m.members = append(m.members, r)
	if len(m.members) == 2*m.kept {
		m.trim()
	}
	return r.State
}

// isSuperseded reports whether another attempt has followed a failed one. The Jobs or Pods of a blocked custom
// resource can be separate steps, so none of them supersedes another.
func (m *family) isSuperseded(s State) bool {
	areAttempts := m.parent.Ref.Group == "batch" || !m.node.isBlocked()
	return s.hasFailed() && areAttempts && m.isFollowed(s)
}

func (m *family) isFollowed(s State) bool {
	return m.hasLive[s.Object.Kind] || m.newest[s.Object.Kind].After(s.created)
}

// noteLastFailure rules out an all-clear for a custom resource whose latest Job or Pod has failed.
func (m *family) noteLastFailure() {
	i := slices.IndexFunc(m.members, func(r relative) bool { return r.Past && !m.isFollowed(r.State) })
	if i >= 0 && conventions.IsCustom(m.parent.Ref.Group) {
		m.node.add(Fact{Kind: factLastFailed, Name: m.members[i].Object.String(), Signal: conventions.Doubt, Strength: conventions.Reason})
	}
}

func (m *family) trim() {
	slices.SortStableFunc(m.members, func(a, b relative) int {
		return cmp.Or(cmp.Compare(a.role, b.role), a.order-b.order, cmp.Compare(b.strength, a.strength), b.created.Compare(a.created))
	})
	kept := min(len(m.members), m.kept)
	for _, r := range m.members[kept:] {
		switch {
		case r.role == part && m.isSuperseded(r.State):
		case r.role == part && r.strength == conventions.Underway: // it may or may not be blocked
			m.limited, m.node.partial = true, true
		case r.role.blocks(r.State):
			m.node.More++
		case r.role == part && !r.ended && !r.object.isLeaf():
			m.limited, m.node.partial = true, true
		}
	}
	m.members = m.members[:kept]
}

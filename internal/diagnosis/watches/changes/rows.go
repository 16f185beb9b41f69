package changes

import (
	"cmp"
	"slices"

	"github.com/informerscope/informerscope/internal/diagnosis/analysis/evidence"
	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes/history"
)

// node is a row in the tree of owners.
type node struct {
	ref      Ref
	objects  []*history.Record // none for an owner that did not change
	parent   *node
	children []*node
	finding  *Finding
	effectOf *Finding // whose cascade has the node after its first link
	changes  int
	shown    bool
	rank     rank // its own, and once it is shown the best one in its subtree
}

// rank orders rows without their counts, so that they stay in place while the counts change.
type rank struct {
	urgency int
	order   int // the ID of the object, or of the first cause of its cascade
	step    int // its place in that cascade
}

func (a rank) compare(b rank) int { return cmp.Or(b.urgency-a.urgency, a.order-b.order, a.step-b.step) }

// afterAllIDs is where the order of objects without a history starts.
const afterAllIDs = 1 << 30

// The values of rank.urgency above 0.
const (
	urgencyNote    = 1 // also a warning that has ended
	urgencyWarning = 2
)

// rows arranges the changed objects by owner, and keeps the rows that matter most.
func (t *Tracker) rows(busiest []*history.Record, hits []Finding) []Row {
	root, candidates := t.arrange(busiest, hits)
	slices.SortStableFunc(candidates, func(a, b *node) int {
		return cmp.Or(b.rank.urgency-a.rank.urgency, a.rank.step-b.rank.step, b.changes-a.changes)
	})
	shown := 0
	for _, n := range candidates {
		if shown >= maxRows {
			break
		}
		for up := n; up != root; up = up.parent {
			if !up.shown {
				up.shown, up.parent.children = true, append(up.parent.children, up)
				shown++
			}
			if up.rank.order == 0 || n.rank.compare(up.rank) < 0 {
				up.rank = n.rank
			}
		}
	}
	return root.flatten([]Row{}, 0)
}

// Ranked returns the rows of all changed objects as a flat list: those of warnings first, each cause before its
// effects, and then the busiest.
func (t *Tracker) Ranked() (rows []Row) {
	hits, _ := t.analyze()
	_, nodes := t.arrange(t.busiest(), hits)
	slices.SortStableFunc(nodes, func(a, b *node) int {
		if max(a.rank.urgency, b.rank.urgency) == urgencyWarning {
			return a.rank.compare(b.rank)
		}
		return b.changes - a.changes
	})
	for _, n := range nodes {
		if n.changes > 0 {
			rows = append(rows, n.row())
		}
	}
	return rows
}

// arrange returns the root of the tree, and the ranked nodes of the changed objects and of stuck deletions.
func (t *Tracker) arrange(busiest []*history.Record, hits []Finding) (root *node, all []*node) {
	tree := &tree{tracker: t, nodes: map[nodeKey]*node{}, findings: map[int]*Finding{}, siblings: map[nodeKey]int{}}
	for i := len(hits) - 1; i >= 0; i-- {
		tree.findings[hits[i].ObjectID] = &hits[i]
	}
	for _, o := range busiest {
		tree.siblings[nodeKey{o.Owner, o.Ref.GroupKind()}]++
	}
	for _, o := range busiest {
		n := tree.node(o.Ref, 0)
		if len(n.objects) == 0 {
			all, n.rank.order = append(all, n), o.ID
		}
		n.objects, n.changes, n.rank.order = append(n.objects, o), n.changes+o.Total, min(n.rank.order, o.ID)
	}
	for i := range hits { // the most urgent first
		f := &hits[i]
		if o := t.store.ByID(f.ObjectID); o != nil && o.Total > 0 {
			all = tree.mark(all, f, o.Ref)
		} else if f.Kind == KindStuck || len(f.Cascade) > 0 {
			all = tree.mark(all, f, f.Object)
		}
	}
	return &tree.root, all
}

// mark ranks the rows of a finding about an object. It adds the object's node to all if it did not change.
func (t *tree) mark(all []*node, f *Finding, object Ref) []*node {
	urgency := urgencyWarning
	if f.Severity == evidence.Note || f.Ended {
		urgency = urgencyNote
	}
	cause := t.node(object, 0)
	if cause.rank.order == 0 {
		all, cause.rank.order = append(all, cause), afterAllIDs+len(all)
	}
	cause.finding, cause.rank.urgency = cmp.Or(cause.finding, f), max(cause.rank.urgency, urgency)
	var effects []Ref
	for _, l := range f.Cascade {
		effects = append(effects, l.Object)
	}
	for step, ref := range append(effects, f.Involved()...) { // a link names only one object of its group
		if n := t.node(ref, 0); n.changes > 0 && n.rank.urgency < urgency {
			n.effectOf, n.rank = f, rank{urgency, cause.rank.order, min(step, len(effects))}
		}
	}
	return all
}

type tree struct {
	tracker  *Tracker
	root     node
	nodes    map[nodeKey]*node
	findings map[int]*Finding // by object ID
	siblings map[nodeKey]int  // the number of changed objects of each owner and kind
}

// nodeKey names the node of an object, or with a kind the group of that object's dependents.
type nodeKey struct{ object, kind Ref }

// replicas is the kind of the group that holds an owner's ReplicaSets and Pods.
var replicas = Ref{Kind: "Pod"}

// canFold reports whether an object, which can be nil, has an owner and no finding that needs its own row.
func (t *tree) canFold(o *history.Record) bool {
	return o != nil && t.canHaveOwner(o) && (t.findings[o.ID] == nil || t.findings[o.ID].Kind == KindRecreate)
}

// groupOf returns the group that an object with an owner shares with its siblings.
func (t *tree) groupOf(o *history.Record) (key nodeKey, folded bool) {
	key = nodeKey{o.Owner, o.Ref.GroupKind()}
	if key.kind == replicas || key.kind == (Ref{Group: "apps", Kind: "ReplicaSet"}) {
		return nodeKey{o.Owner, replicas}, true
	}
	return key, t.siblings[key] > maxSiblings
}

// node returns the node of an object, and creates it and its owners if needed. An object joins the group of
// its highest owner that is in one. The limits on depth also end a cycle of owners.
func (t *tree) node(ref Ref, depth int) *node {
	o := t.tracker.store.Find(ref)
	if o != nil {
		ref = o.Ref
	}
	key := nodeKey{object: ref}
	for up, n := o, 0; n < maxNesting && t.canFold(up); up, n = t.tracker.store.Find(up.Owner), n+1 {
		if group, folded := t.groupOf(up); folded {
			key, o = group, up
		}
	}
	if n := t.nodes[key]; n != nil {
		return n
	}
	parent := &t.root
	if o != nil && t.canHaveOwner(o) && depth < maxNesting {
		parent = t.node(o.Owner, depth+1)
	}
	if t.nodes[key] == nil {
		t.nodes[key] = &node{ref: ref, parent: parent}
	}
	return t.nodes[key]
}

// canHaveOwner reports whether an object has an ownerReference that is not known to be invalid.
func (t *tree) canHaveOwner(o *history.Record) bool {
	owner, doubt := t.tracker.CheckOwner(o)
	return owner.Name != "" && (doubt == "" || doubt == history.OwnerUnseen)
}

func (n *node) row() Row {
	row := Row{Object: n.ref}
	if len(n.objects) > 0 {
		row = rowOf(n.objects)
	}
	if row.Group > 0 {
		kinds := map[string]int{}
		for _, o := range n.objects {
			kinds[o.Ref.Kind]++
		}
		row.Owner, row.Kinds = n.parent.ref, top(kinds, maxNesting)
		slices.SortFunc(row.Kinds, func(a, b Count) int { return cmp.Or(isPod(a)-isPod(b), cmp.Compare(a.Name, b.Name)) })
	}
	if n.finding != nil {
		row.Finding = n.finding.ID()
	}
	if n.effectOf != nil {
		row.EffectOf = n.effectOf.ID()
	}
	return row
}

func isPod(kind Count) int {
	if kind.Name == replicas.Kind {
		return 1
	}
	return 0
}

func (n *node) flatten(rows []Row, depth int) []Row {
	slices.SortStableFunc(n.children, func(a, b *node) int { return a.rank.compare(b.rank) })
	for _, child := range n.children {
		row := child.row()
		row.Depth = min(depth, maxNesting)
		rows = child.flatten(append(rows, row), depth+1)
	}
	return rows
}

// Group names the objects of a row that is a group, such as "8 ReplicaSets, 16 Pods".
func (w Words) Group(row Row) string { return w.Link(Link{Group: row.Kinds, Change: "updated"}).Name }

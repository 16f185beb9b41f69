package link

import (
	"slices"
	"strings"

	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes/history"
)

// The relations of an effect to its cause.
const (
	Uses     = "uses"     // its Pod template refers to the cause
	Owned    = "owned"    // the cause owns it
	Scaled   = "scaled"   // it is the scale target of the cause
	Names    = "names"    // it, or an owner of it, names the cause in a field
	Named    = "named"    // the cause names it, or an owner of it, in a field
	Selected = "selected" // it lists the Pods for a Service that selects them

	// A chain does not show these.
	same    = "same"    // both are in one object
	reports = "reports" // it is the status of an owner of the cause
)

// edge says that one series probably causes another.
type edge struct {
	cause, effect *Node
	relation      string
	via           string // the field of a reference, or the name of an owner, an autoscaler or a Service
	Timing
}

// edges returns the related pairs of nodes that are plausible and timely.
func (g *graph) edges() (all []edge) {
	for i := 0; i < len(g.nodes); i++ { // the search adds nodes
		if len(g.nodes[i].Writes) == 0 {
			continue
		}
		for _, e := range g.related(g.nodes[i]) {
			if e.cause == e.effect || e.effect.hasOwnCause() || !e.isPlausible() {
				continue
			}
			e.Timing = timingOf(e.cause, e.effect)
			if e.isTimely() {
				all = append(all, e)
			}
		}
	}
	return all
}

// related returns the possible edges of a node. Its cause can be:
//
//   - another series in its object,
//   - a series in one of its owners,
//   - a series in an object that programs have written twice, and that names the node's object or one of the owners
//     outside a Pod's spec, or
//   - a series in an object that the node's object or one of the owners names.
//
// The node can also be the cause of its owners' statuses. A name refers only to its own namespace, unless the
// reference gives another; see [history.Reference.Names]. At most 32 objects are tried for each name.
func (g *graph) related(n *Node) (all []edge) {
	from := func(o *history.Record, relation, via string) {
		for _, cause := range g.nodesAt(o) {
			all = append(all, edge{cause: cause, effect: n, relation: relation, via: via})
		}
	}
	object, owners := g.Find(n.Object), g.Owners(n.Object)
	for _, cause := range g.at[object] {
		all = append(all, edge{cause: cause, effect: n, relation: same})
	}
	for _, owner := range owners {
		from(g.Find(owner), Owned, owner.Name)
		for _, status := range g.at[g.Find(owner)] {
			all = append(all, edge{cause: n, effect: status, relation: reports})
		}
	}
	for _, place := range append(owners, n.Object) {
		for _, r := range g.referrersOf(place) {
			if r.Path == scaleTarget {
				from(r.Record, Scaled, r.Ref.Name)
			} else {
				from(r.Record, Named, r.Path)
			}
		}
		for _, r := range g.Find(place).References() {
			for _, target := range g.targetsOf(r) {
				if r.InTemplate() && place == n.Object {
					from(target, Uses, useOf(r.Path))
				} else {
					from(target, Names, r.Path)
				}
			}
		}
	}
	return all
}

const scaleTarget = "spec.scaleTargetRef"

// useOf returns how a Pod template uses an object, such as "envFrom".
func useOf(path string) string {
	parts := strings.Split(path, ".")
	for _, use := range []string{"envFrom", "env", "volumes"} {
		if slices.Contains(parts, use) {
			return use
		}
	}
	return parts[len(parts)-1]
}

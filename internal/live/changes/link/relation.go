package link

import (
	"slices"
	"strings"

	"github.com/informerscope/informerscope/internal/live/changes/detect"
	"github.com/informerscope/informerscope/internal/live/changes/history"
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

// byStrength lists the relations that say most first.
var byStrength = []string{Uses, Owned, same, Scaled, reports, Names, Named, Selected}

// edge says that one series probably causes another.
type edge struct {
	cause, effect *Node
	relation      string
	via           string // the field of a reference, or the name of an owner, an autoscaler or a Service
	Timing
}

// edges returns the edges of the graph.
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

// related returns the possible edges to a node, and those from it to the statuses of its owners.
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

// hasOwnCause reports whether no other change explains the series. A fight has its second writer, unless
// controllers only report the steps of their work in turn. A container ends for its recorded reason.
func (n *Node) hasOwnCause() bool {
	fight := n.Is(detect.KindFight) && !strings.HasPrefix(n.Path, "status.conditions")
	return fight || n.Is(detect.KindRestart)
}

// isPlausible reports whether such a change can have such an effect through the edge's relation.
func (e edge) isPlausible() bool {
	cause, effect := e.cause, e.effect
	switch e.relation {
	case reports: // a controller reports its own work, and the number of its dependents
		concerns := cause.sharesWriter(effect) || effect.isBuiltIn() || cause.Path == ""
		return concerns && effect.isReport() && !cause.isReport()
	case same:
		return e.isPlausibleInOneObject()
	case Owned: // an owner acts through its spec and its existence, or by triggering reconciles
		acts := cause.Path == "" || cause.Writes.Mostly(func(c *history.Change) bool { return c.Spec })
		return !cause.isReport() && (acts || cause.level() == detect.Warning)
	case Uses: // Kubernetes does nothing when the object changes, but a reloader starts a rollout
		return effect.Is(detect.KindRollout)
	}
	switch {
	case cause.Object == effect.Object, strings.HasPrefix(cause.Path, "status.conditions"):
		return false
	case cause.isBuiltIn() && !effect.isBuiltIn(): // Kubernetes only responds
		return false
	case cause.isReport(): // a recommendation, on which someone else acts
		return !cause.sharesWriter(effect) && !cause.isBuiltIn() && !cause.isHeartbeat()
	}
	// One program that writes two objects has a reason of its own, unless it reports, or is opposed.
	return !cause.sharesWriter(effect) || effect.isReport() || cause.hasOwnCause()
}

func (e edge) isPlausibleInOneObject() bool {
	switch {
	case e.cause.Seen == nil || e.cause.isReport():
		return false
	case e.effect.Is(detect.KindRollout):
		return slices.Contains(e.cause.Seen.Paths, e.effect.Path)
	}
	return e.effect.isReport() || e.effect.level() < e.cause.level()
}

func (n *Node) isHeartbeat() bool {
	return n.Writes.Mostly(func(c *history.Change) bool { return c.Pattern == history.Timestamp })
}

// isTimely applies the timing test. Kubernetes and a status can take several steps for one cause, so a note about
// them only has to respond. A status can change all the time, so as a cause it must be in step.
func (e edge) isTimely() bool {
	passive := e.effect.isReport() || e.effect.isBuiltIn()
	switch {
	case e.cause.isReport():
		return e.inStep && e.explains()
	case passive && e.effect.level() != detect.Warning:
		return e.responds()
	}
	return e.explains()
}

package blocking

import (
	"slices"

	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes"
	"github.com/informerscope/informerscope/internal/kube/conventions"
)

// maxWitnesses limits the related objects whose Events are read although nothing in their status hints at a problem.
const maxWitnesses = 30

// findWarnings reads the Events of the objects around the end of a chain, if that end does not report a failure.
// A controller can put its warning on an object that is ready.
func (f *follower) findWarnings(n *Node) {
	for len(n.WaitsFor) > 0 {
		n = &n.WaitsFor[0]
	}
	if n.isOrdinary() || n.ownStrength() == conventions.Failure {
		return
	}
	asked := 0
	for i, other := range n.Others {
		isHistory := other.ended || other.Past || other.Leaving
		isAside := other.Optional || other.Missing != "" || other.onlyExists()
		if isHistory || isAside || asked == maxWitnesses {
			continue
		}
		asked++
		f.readEvents(&other, Object{Object: changes.Object{Ref: other.Object}, UID: other.UID})
		other.warned = slices.ContainsFunc(other.tellingEvents(), func(e Event) bool {
			// A Pod that is ready has got over a failed probe.
			return e.warning && e.strength >= conventions.Reason && e.Reason != "Unhealthy"
		})
		if other.warned { // the other Events would only add lines
			n.Others[i] = other
		}
	}
}

// findAutoscalers adds the HorizontalPodAutoscalers of an object that cannot scale it. They do not block the object,
// whose own status shows nothing of this.
func (f *follower) findAutoscalers(n *Node, o Object) {
	const group, kind = "autoscaling", "HorizontalPodAutoscaler"
	isScalable := o.field("spec", "replicas") != nil && o.Ref.Namespace != "" && !o.deleting()
	if !isScalable || !slices.Contains(f.Kinds(kind), conventions.Ref{Group: group, Kind: kind}) {
		return
	}
	f.List(Query{Group: group, Kind: kind, Namespace: o.Ref.Namespace}, func(scaler Object) {
		target := changes.Type{APIVersion: scaler.text("spec", "scaleTargetRef", "apiVersion"), Kind: scaler.text("spec", "scaleTargetRef", "kind")}
		isTarget := o.is(target.Group(), target.Kind) && scaler.text("spec", "scaleTargetRef", "name") == o.Ref.Name
		if !isTarget || f.isListed(n, scaler.Ref) {
			return
		}
		if state := scaler.state(); state.isBlocked() {
			n.Related++
			n.Others = slices.Insert(n.Others, 0, Node{State: state, Relation: scaling})
		}
	})
}

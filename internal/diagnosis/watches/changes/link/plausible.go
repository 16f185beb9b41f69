package link

import (
	"slices"
	"strings"

	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes/detect"
	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes/history"
)

// hasOwnCause reports whether no other change explains the series. A fight has its second writer, unless
// controllers only report the steps of their work in turn. A container ends for its recorded reason.
func (n *Node) hasOwnCause() bool {
	fight := n.Is(detect.KindFight) && !n.isCondition()
	return fight || n.Is(detect.KindRestart)
}

// isPlausible reports whether such a change can have such an effect through the edge's relation.
func (e edge) isPlausible() bool {
	switch e.relation {
	case reports:
		return e.canBeReported()
	case same:
		return e.isPlausibleInOneObject()
	case Owned:
		return e.canActOnDependent()
	case Uses: // Kubernetes does nothing when the object changes, but a reloader starts a rollout
		return e.effect.Is(detect.KindRollout)
	}
	return e.canActThroughReference()
}

// canBeReported reports whether an owner's status can describe the work on a dependent. A program reports its own
// writes and the number of dependents. Kubernetes reports anyone's.
func (e edge) canBeReported() bool {
	concerns := e.cause.sharesWriter(e.effect) || e.cause.isCreations() || e.effect.isBuiltIn()
	return concerns && e.effect.isReport() && !e.cause.isReport()
}

// isPlausibleInOneObject reports whether an observation can explain another one in its object. It explains rollouts
// through one of its own fields, a report, and anything else that has a lower level. A report explains nothing.
func (e edge) isPlausibleInOneObject() bool {
	switch {
	case e.cause.Seen == nil || e.cause.isReport():
		return false
	case e.effect.Is(detect.KindRollout):
		return slices.Contains(e.cause.Seen.Paths, e.effect.Path)
	}
	return e.effect.isReport() || e.effect.level() < e.cause.level()
}

// canActOnDependent reports whether an owner is recreated, gets a new spec, or has a warning, whose writes trigger
// reconciles. A report does not act.
func (e edge) canActOnDependent() bool {
	newSpec := e.cause.Writes.Mostly(func(c *history.Change) bool { return c.Spec })
	acts := e.cause.isCreations() || newSpec || e.cause.level() == detect.Warning
	return acts && !e.cause.isReport()
}

// canActThroughReference judges two objects of which one names the other. In general, one writer must respond to
// another.
func (e edge) canActThroughReference() bool {
	cause, effect := e.cause, e.effect
	switch {
	case cause.Object == effect.Object: // that is the relation "same"
		return false
	case cause.isCondition(): // it describes a state, and asks for nothing
		return false
	case cause.isBuiltIn() && !effect.isBuiltIn(): // Kubernetes only responds, so it does not start a program's loop
		return false
	case cause.isReport(): // only a program's recommendation, on which someone else acts
		recommends := !cause.isBuiltIn() && !cause.isHeartbeat()
		return recommends && !cause.sharesWriter(effect)
	case cause.sharesWriter(effect): // it has its own reason for both, unless it reports the cause or fights over it
		return effect.isReport() || cause.hasOwnCause()
	}
	return true
}

// isHeartbeat reports whether most writes only change a timestamp.
func (n *Node) isHeartbeat() bool {
	return n.Writes.Mostly(func(c *history.Change) bool { return c.Pattern == history.Timestamp })
}

func (n *Node) isCondition() bool { return strings.HasPrefix(n.Path, "status.conditions") }

func (n *Node) isCreations() bool { return n.Path == "" }

// isBuiltIn reports whether only Kubernetes writes the series, so that it is a response.
func (n *Node) isBuiltIn() bool {
	return history.IsBuiltIn(n.Writers[0]) && !slices.ContainsFunc(n.Writers, history.IsProgram)
}

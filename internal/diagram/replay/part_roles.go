package replay

import (
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/analysis"
)

// partRole is what a part of a trace is to one controller.
type partRole uint8

const (
	partOfOther    partRole = iota
	partOfInformer          // that has a handler of the controller
	partOfHandler
	partOfQueue // in a trace without components, every part
)

// partRoles has the role of each part.
type partRoles []partRole

// rolesOfParts returns the roles for all instances of a controller. Without a controller, every handler counts.
func rolesOfParts(a *analysis.Analysis, c analysis.ControllerID) partRoles {
	roles := make(partRoles, len(a.Rec.Parts()))
	informers := map[trace.ComponentID]bool{}
	for _, edge := range a.Rec.Edges() {
		if areInstances(a, c, a.ControllerOf(edge.To)) {
			roles[edge.Listener] = partOfHandler
			informers[a.Rec.ComponentOf(edge.Listener)] = true
		}
	}
	for part := range roles {
		switch component := a.Rec.ComponentOf(uint16(part)); {
		case c == 0:
			roles[part] = partOfHandler
		case areInstances(a, c, a.ControllerOf(component)):
			roles[part] = partOfQueue
		case informers[component]:
			roles[part] = max(roles[part], partOfInformer)
		}
	}
	return roles
}

// areInstances reports whether c and d are instances of one controller.
func areInstances(a *analysis.Analysis, c, d analysis.ControllerID) bool {
	if c == 0 || d == 0 {
		return false
	}
	first, second := &a.Controllers[c], &a.Controllers[d]
	if a.Recorded() {
		return first.First == second.First
	}
	// A simulation repeats a name only after a restart.
	all := a.Rec.Components()
	return all[first.Component].Name == all[second.Component].Name
}

package replay

import (
	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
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
	isInstance, informers := instanceMarks(a, c), make([]bool, len(a.Rec.Components()))
	for _, edge := range a.Rec.Edges() {
		if isInstance[a.ControllerOf(edge.To)] {
			roles[edge.Listener] = partOfHandler
			informers[a.Rec.ComponentOf(edge.Listener)] = true
		}
	}
	for part := range roles {
		switch component := a.Rec.ComponentOf(uint16(part)); {
		case c == 0:
			roles[part] = partOfHandler
		case isInstance[a.ControllerOf(component)]:
			roles[part] = partOfQueue
		case informers[component]:
			roles[part] = max(roles[part], partOfInformer)
		}
	}
	return roles
}

// instanceMarks marks the instances of a controller, by ID.
func instanceMarks(a *analysis.Analysis, c analysis.ControllerID) []bool {
	marks := make([]bool, len(a.Controllers))
	components, isSimulated := a.Rec.Components(), a.Rec.HasPart("world")
	for id := 1; id < len(marks); id++ {
		ours, other := &a.Controllers[c], &a.Controllers[id]
		// A simulation repeats a name only after a restart.
		marks[id] = ours.First == other.First || isSimulated && components[ours.Component].Name == components[other.Component].Name
	}
	return marks
}

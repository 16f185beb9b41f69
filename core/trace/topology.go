package trace

import "strings"

// ComponentID is an index into Recorder.Components. Component 0 holds the parts that belong to no
// other component, which in a single pipeline is all of them.
type ComponentID uint16

// Kinds of Component.
const (
	InformerComponent   = "informer"   // a reflector, a FIFO, a store and listeners
	ControllerComponent = "controller" // a queue, a delay heap and a rate limiter
	ResourceComponent   = "resource"   // a server part: one resource of one API server
)

// Component is a group of parts with its own state. A key is unique only within a component.
type Component struct {
	Kind string `json:"kind"`
	Name string `json:"name,omitempty"` // for display; names can repeat
	// Resource is the plural and the group: "pods", "deployments.apps". An informer watches the resource
	// component with the same Resource and Cluster. For a controller it is the reconciled resource.
	Resource     string `json:"resource,omitempty"`
	ObjectKind   string `json:"objectKind,omitempty"` // "Pod"
	Cluster      string `json:"cluster,omitempty"`    // any label that tells API servers apart
	Namespace    string `json:"namespace,omitempty"`
	Selector     string `json:"selector,omitempty"`
	MetadataOnly bool   `json:"metadataOnly,omitempty"`
	Workers      int    `json:"workers,omitempty"` // 0 is unknown
	Site         ID     `json:"site,omitempty"`    // where it was created
}

// Edge is an event handler that feeds a controller.
type Edge struct {
	Listener   uint16      `json:"listener"` // a part of the informer
	To         ComponentID `json:"to"`
	Kind       string      `json:"kind,omitempty"` // "For", "Owns", "Watches", or "" for a plain handler
	Mapper     string      `json:"mapper,omitempty"`
	Predicates []string    `json:"predicates,omitempty"` // in evaluation order
	Site       ID          `json:"site,omitempty"`       // where it was registered
}

type topology struct {
	components []Component
	owners     []ComponentID // by part; may be shorter than the parts
	edges      []Edge
	edgeIndex  map[uint32]int
	revision   int // counts changes, so that a Writer knows when to define things again
}

// AddComponent registers a component.
func (r *Recorder) AddComponent(c Component) ComponentID {
	r.components = append(r.Components(), c)
	r.revision++
	return ComponentID(len(r.components) - 1)
}

// Components lists the components by ID, starting with the zero Component. The result is read only.
func (r *Recorder) Components() []Component {
	if r.components == nil {
		return []Component{{}}
	}
	return r.components
}

// AddPartTo registers a part of the component c and returns a Tap for it.
func (r *Recorder) AddPartTo(c ComponentID, name, kind string) Tap {
	tap := r.AddPart(name, kind)
	r.SetComponent(tap.part, c)
	return tap
}

// SetComponent moves a part, with its earlier events, to the component c.
func (r *Recorder) SetComponent(part uint16, c ComponentID) {
	if r.ComponentOf(part) == c {
		return
	}
	for len(r.owners) <= int(part) {
		r.owners = append(r.owners, 0)
	}
	r.owners[part] = c
	r.revision++
}

// ComponentOf returns the component that a part belongs to.
func (r *Recorder) ComponentOf(part uint16) ComponentID {
	if int(part) < len(r.owners) {
		return r.owners[part]
	}
	return 0
}

// ResourceOf returns the resource component that an informer watches, or 0 if there is none.
func (r *Recorder) ResourceOf(informer ComponentID) ComponentID {
	if int(informer) >= len(r.components) {
		return 0
	}
	of := &r.components[informer]
	for id := range r.components {
		if c := &r.components[id]; c.Kind == ResourceComponent && c.Resource == of.Resource && c.Cluster == of.Cluster {
			return ComponentID(id)
		}
	}
	return 0
}

// Part returns the Event.Part of the tap's events.
func (t Tap) Part() uint16 { return t.part }

// AddEdge registers an edge. It replaces an edge with the same Listener and To.
func (r *Recorder) AddEdge(e Edge) {
	r.revision++
	key := edgeKey(e.Listener, e.To)
	if i, ok := r.edgeIndex[key]; ok {
		r.edges[i] = e
		return
	}
	if r.edgeIndex == nil {
		r.edgeIndex = map[uint32]int{}
	}
	r.edgeIndex[key] = len(r.edges)
	r.edges = append(r.edges, e)
}

func edgeKey(listener uint16, to ComponentID) uint32 { return uint32(listener)<<16 | uint32(to) }

// Edges lists the edges in the order they were first added. The result is read only.
func (r *Recorder) Edges() []Edge { return r.edges }

// GroupQueues makes a controller component of each queue that has none, with the heap and limiter that
// are named after it. It does nothing if there is only one queue, or a "world" part: a simulation
// registers its one queue again after every restart.
func (r *Recorder) GroupQueues() {
	queues := 0
	for _, p := range r.parts {
		if p.isQueue() {
			queues++
		}
	}
	if queues < 2 || r.HasPart("world") {
		return
	}
	latest := map[string]uint16{} // queue name to part
	for i, p := range r.parts {
		part := uint16(i)
		if p.isQueue() {
			latest[p.Name] = part
		}
		switch {
		case r.ComponentOf(part) != 0:
		case p.isQueue():
			r.SetComponent(part, r.AddComponent(Component{Kind: ControllerComponent, Name: p.Name}))
		case p.Kind == "heap" || p.Kind == "limiter":
			name, named := strings.CutSuffix(p.Name, "-"+p.Kind)
			if !named {
				name = "queue"
			}
			r.SetComponent(part, r.ComponentOf(latest[name]))
		}
	}
}

func (p Part) isQueue() bool { return p.Kind == "queue" || p.Kind == PriorityKind }

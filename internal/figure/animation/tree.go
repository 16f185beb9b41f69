package animation

import (
	"slices"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/canvas/svgwriter"
)

// Format writes the timing of layers for one kind of player.
type Format interface {
	// Shape can change an element that draws a shape.
	Shape(element *svgwriter.Node, s *draw.Shape)
	// Toggle makes a group differ from the still during some intervals, each a start and an end in ms.
	Toggle(group *svgwriter.Node, inStill bool, intervals []int)
	// Effect applies an effect to a group.
	Effect(group *svgwriter.Node, e *Effect)
}

// Tree returns an svg element that shows the still. Adjacent shapes with the same timing share a group.
func (a *Animation) Tree(o svgwriter.Options, format Format) svgwriter.Node {
	layers := append(slices.Clip(a.resting.layers), a.passing...)
	shapes := make([]*draw.Shape, len(layers))
	for i, l := range layers {
		shapes[i] = &l.shape
	}
	root, sources := svgwriter.TreeWithSources(shapes, o)
	var children, run []svgwriter.Node
	current := timing{visible: []int{0, a.ms}, inStill: true}
	for n, element := range root.Children {
		if i := sources[n]; i >= 0 {
			format.Shape(&element, &layers[i].shape)
			if next := layers[i].timing; !next.equal(current) {
				children = append(children, a.group(run, current, format)...)
				run, current = nil, next
			}
		}
		run = append(run, element)
	}
	root.Children = append(children, a.group(run, current, format)...)
	return root
}

func (t timing) equal(o timing) bool {
	return t.inStill == o.inStill && slices.Equal(t.visible, o.visible) && slices.Equal(t.effects, o.effects)
}

// group wraps elements in a group that has their timing, unless they are always visible.
func (a *Animation) group(elements []svgwriter.Node, t timing, format Format) []svgwriter.Node {
	group, toggled := svgwriter.Node{Name: "g", Children: elements}, t.visible
	if t.inStill {
		toggled = gaps(t.visible, a.ms)
	}
	if len(toggled) == 0 {
		return elements
	}
	for i, e := range t.effects {
		if i > 0 {
			group = svgwriter.Node{Name: "g", Children: []svgwriter.Node{group}}
		}
		format.Effect(&group, e)
	}
	if !t.inStill {
		set(&group, "display", "none")
	}
	format.Toggle(&group, t.inStill, toggled)
	return []svgwriter.Node{group}
}

// gaps returns the intervals from 0 to end that some intervals leave free.
func gaps(intervals []int, end int) (free []int) {
	edges := append(append([]int{0}, intervals...), end)
	for i := 0; i < len(edges); i += 2 {
		if edges[i] < edges[i+1] {
			free = append(free, edges[i], edges[i+1])
		}
	}
	return free
}

// set adds attributes, each a name and a value.
func set(n *svgwriter.Node, attrs ...string) {
	for i := 0; i < len(attrs); i += 2 {
		n.Attrs = append(n.Attrs, svgwriter.Attr{Name: attrs[i], Value: attrs[i+1]})
	}
}

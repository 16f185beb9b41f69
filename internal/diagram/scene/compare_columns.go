package scene

import (
	"slices"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/pipeline"
)

// column is one engine or one queue of a comparison: a structure of the pipeline, with a title and a table.
// Its canvas holds everything but the structure.
type column struct {
	draw.Canvas
	name  string
	s     *state.State
	v     View // of the structure
	small bool

	room, structure rect4
}

// newColumn starts a column. The view must have a legend.
func newColumn(name string, s, prev *state.State, v View) *column {
	c := &column{name: name, s: s, small: isSmall(v.Layout)}
	c.Canvas = draw.Canvas{Text: pipeline.Wording(s, v.Text), MinText: v.MinText()}
	c.v = View{Layout: v.Layout, Text: v.Text, Prev: prev, Now: max(v.Now, s.At)}
	c.v.Options.Legend = v.Options.Legend
	steps := []pipeline.Step{c.v.step(s)}
	if prev != nil {
		steps = append(steps, pipeline.Step{State: prev})
	}
	c.v.Options.Sizer = &pipeline.Sizer{Steps: func() []pipeline.Step { return steps }}
	return c
}

func isSmall(l Layout) bool { return l == Embed || l == Phone }

// withLegend returns a view with the legend of a state's run, unless the view has one.
func (v View) withLegend(s *state.State) View {
	if v.Options.Legend == nil {
		v.Options.Legend = diagram.NewLegend(diagram.KeysOf(s.Recorder()))
	}
	return v
}

// placeAbreast divides w×h px among columns, beside or under each other, and draws the lines between them.
func placeAbreast(columns []*column, w, h float64, under bool) {
	n := float64(len(columns))
	for i, c := range columns {
		gap := 32.0
		if c.small || under {
			gap = compareGap
		}
		x, y := float64(i)*(w+gap)/n, float64(i)*(h+gap)/n
		c.room = rect4{x, 0, x + (w+gap)/n - gap, h}
		divider := rect4{x - gap/2, 0, x - gap/2, h}
		if under {
			c.room = rect4{0, y, w, y + (h+gap)/n - gap}
			divider = rect4{0, y - gap/2, w, y - gap/2}
		}
		if i > 0 {
			c.Line(divider.x0, divider.y0, divider.x1, divider.y1, draw.Line, 1.5)
		}
	}
}

// placeStructure says which structure the column has, and where.
func (c *column) placeStructure(plan string, r rect4) {
	c.structure = r
	c.v.Plan = plan
	c.v.Options.W, c.v.Options.H = r.w(), r.h()
}

// own returns an ID or a zone with the column's name.
func (c *column) own(id string) string {
	if id == "" {
		return ""
	}
	return id + "|" + c.name
}

// placed moves shapes of the structure into the column. It modifies shapes.
func (c *column) placed(shapes []draw.Shape) []draw.Shape {
	for i := range shapes {
		shapes[i] = shapes[i].Shifted(c.structure.x0, c.structure.y0)
	}
	return shapes
}

// joined returns the whole column from a picture of its structure and its table.
func (c *column) joined(structure, table []draw.Shape) []draw.Shape {
	shapes := slices.Concat(c.placed(structure), table)
	for i := range shapes {
		s := &shapes[i]
		s.ID, s.Zone = c.own(s.ID), c.own(s.Zone)
	}
	return shapes
}

func (c *column) still() []draw.Shape { return c.joined(Build(c.s, c.v), c.Out) }

func stillOf(columns []*column) (all []draw.Shape) {
	for _, c := range columns {
		all = append(all, c.still()...)
	}
	return all
}

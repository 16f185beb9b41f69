package pipeline

import (
	"math"
	"slices"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/layout"
)

// columnNeeds returns the width at which each column shows its worker and its keys with their whole names.
func (d queueParts) columnNeeds(c *columns) []float64 {
	if c.n == 0 {
		return nil
	}
	needs := make([]float64, c.n+c.extra)
	need := func(column int, w float64) {
		at := c.n - 1 - column
		needs[at] = max(needs[at], d.m.token+10, 2*math.Ceil(w/2))
	}
	needKey := func(column int, token diagram.Token) {
		need(column, token.Fit(d.m.token, diagram.MaxTokenW).Width(d.m.token)+columnMargin)
	}
	for column := -c.extra; column < c.n; column++ {
		need(column, 0)
	}
	if d.v.Sizer.Steps == nil && (d.v.Live != nil || d.v.Recent) { // a new key must not move the columns
		return needs
	}
	for i, w := range d.s.Workers {
		need(i, min(widestTile, draw.TextWidth(draw.Plain(w.Name), d.style.Size, true, false)+2)+tileGap)
	}
	for _, h := range c.held {
		needKey(h.column, h.Token)
	}
	for _, e := range d.events { // a key can come and go within the step
		if e.Op != trace.QueueGet {
			continue
		}
		if i := slices.IndexFunc(d.s.Workers, func(w state.Worker) bool { return w.Actor == e.Actor }); i >= 0 {
			needKey(i, d.queueToken(e.Key))
		}
	}
	return needs
}

// columnPlan is what the columns need in all steps that share a layout. Each column is as wide as its own longest
// name, so a short name leaves its room to the others.
type columnPlan struct {
	needs  []float64                  // from the right, px
	roomy  float64                    // the width of every column if there is room, px
	beside func(last float64) float64 // see columns.beside
}

func planColumns(steps []*description) *columnPlan {
	plan := &columnPlan{}
	for _, d := range steps {
		for at, w := range d.columns.needs {
			if at == len(plan.needs) {
				plan.needs = append(plan.needs, 0)
			}
			plan.needs[at] = max(plan.needs[at], w)
		}
		plan.roomy = max(plan.roomy, d.columns.pitch, d.style.Widest+10)
		if plan.beside == nil || d.columns.beside(0) > plan.beside(0) {
			plan.beside = d.columns.beside
		}
	}
	return plan
}

// placedColumns are the widths that the columns have in a layout, px.
type placedColumns struct {
	widths []float64 // from the right
	beside float64   // the room at their right for labels
}

func (p placedColumns) total() float64 {
	total := p.beside
	for _, w := range p.widths {
		total += w
	}
	return total
}

// between returns the columns with widths between two limits.
func (plan *columnPlan) between(least, most float64) placedColumns {
	p := placedColumns{widths: make([]float64, 0, len(plan.needs))}
	for _, w := range plan.needs {
		p.widths = append(p.widths, min(max(w, least), most))
	}
	if len(p.widths) > 0 {
		p.beside = plan.beside(p.widths[0])
	}
	return p
}

func (plan *columnPlan) whole() placedColumns { return plan.between(0, math.Inf(1)) }

// widest returns the widest columns that fit. The longest names are shortened first.
func (plan *columnPlan) widest(fits func(placedColumns) bool) placedColumns {
	most := slices.Max(plan.needs)
	for least := plan.roomy; least > 0; least -= 2 {
		if p := plan.between(least, max(least, most)); fits(p) {
			return p
		}
	}
	for most > 2 && !fits(plan.between(0, most)) {
		most -= 2
	}
	return plan.between(0, most)
}

// planOf returns the plan of a layout's columns, or nil if it has no processing set.
func planOf(root *layout.Node) *columnPlan {
	if held := root.Find(ProcessingPart); held != nil {
		return held.Content.(*samples).columns
	}
	return nil
}

// covers reports whether the plan was made for names as long as those of a step.
func (plan *columnPlan) covers(c *columns) bool {
	for at, w := range c.needs {
		if at >= len(plan.needs) || w > plan.needs[at] {
			return false
		}
	}
	return true
}

// placeColumns gives the columns the room that the layout has for them.
func (p *painter) placeColumns() {
	c, held := &p.columns, p.nodes[ProcessingPart]
	c.placed = placedColumns{widths: slices.Repeat([]float64{c.pitch}, c.n+c.extra), beside: c.beside(0)}
	if held == nil || c.n == 0 {
		return
	}
	plan := held.Content.(*samples).columns
	if len(plan.needs) < len(c.needs) { // the layout was made for other steps
		return
	}
	room, forTiles := held.Inner().W, math.Inf(1)
	if workers := p.nodes[WorkersPart]; workers != nil { // the first tile must not cover the title or the buttons
		forTiles = held.Inner().Right() - workers.Inner().X - queueParts{p.description}.leftOfTiles()
	}
	c.placed = plan.widest(func(placed placedColumns) bool {
		besideTile := (placed.widths[len(placed.widths)-1] - p.m.token - 10) / 2
		isGuaranteed := placed.total() <= c.width()+c.beside(0)
		return isGuaranteed || placed.total() <= room && placed.total()-besideTile <= forTiles
	})
}

// span returns the middle and the width of a column, given the right side of the processing part.
func (c *columns) span(right float64, column int) (x, w float64) {
	at := c.n - 1 - column
	x = right - c.placed.beside
	for _, w := range c.placed.widths[:at] {
		x -= w
	}
	return math.Round(x - c.placed.widths[at]/2), c.placed.widths[at]
}

// x returns the middle of a column.
func (c *columns) x(right float64, column int) float64 {
	x, _ := c.span(right, column)
	return x
}

// cutsColumns reports whether a node is a processing set that is too narrow for its names.
func cutsColumns(n *layout.Node) bool {
	content, isPart := n.Content.(*samples)
	return isPart && content.columns != nil && content.columns.whole().total() > n.Inner().W+1
}

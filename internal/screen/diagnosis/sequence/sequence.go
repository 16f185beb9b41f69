// Package sequence draws the evidence steps of a finding as a sequence diagram. It knows no kinds of
// finding. Steps are numbered from 1, and those at fault are stressed.
package sequence

import (
	"slices"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/evidence"
)

// Diagram is a drawing and its size in pixels.
type Diagram struct {
	Shapes []draw.Shape
	W, H   float64
	Rows   []Row // of each step
}

// Row is the vertical extent of a step, with its texts.
type Row struct{ Top, Bottom float64 }

// Sizes in pixels.
const (
	minWidth    = 240
	compactFrom = 440 // a narrower diagram has smaller text
	gutter      = 46  // left of the first lane, for the number of a reconcile
	narrowHead  = 84  // a narrower lane has a smaller name
	barWidth    = 12
	badgeRadius = 10
)

// maxLines limits the lines of a label or a result.
const maxLines = 4

// laneOrder places the roles from left to right.
var laneOrder = []evidence.Role{evidence.Controller, evidence.Queue, evidence.Handler, evidence.Cache, evidence.Limiter, evidence.Injector, evidence.Server, evidence.Client}

type lane struct {
	actor evidence.Actor
	x     float64
}

// painter draws rows from top to bottom.
type painter struct {
	steps         []evidence.Step
	lanes         []lane
	width         float64
	size, leading float64 // of text
	gap           float64 // between rows
	y             float64 // the bottom of the last row

	// The layers, from back to front.
	rails, plates, arrows, words draw.Canvas

	top, bottom []float64 // of each step's row
	sent        []float64 // where each event leaves its actor, or 0 if it has not yet
}

// Draw returns the diagram of one occurrence. It is as wide as width, and as high as it needs to be.
func Draw(steps []evidence.Step, width float64) Diagram {
	n := len(steps)
	p := &painter{steps: steps, width: max(width, minWidth), size: 14.5, leading: 18, gap: 14,
		top: make([]float64, n), bottom: make([]float64, n), sent: make([]float64, n)}
	if p.width < compactFrom {
		p.size, p.leading, p.gap = 13, 16, 7
	}
	if n == 0 {
		return Diagram{W: p.width}
	}
	p.placeLanes()
	head := p.heads()
	p.y = head
	var rows []Row
	for i := range steps {
		p.sendEventsBefore(i)
		top := p.y + p.gap
		p.row(i)
		rows = append(rows, Row{top, p.y})
		p.deliverEventsAfter(i)
	}
	height := p.y + p.gap
	for _, l := range p.lanes {
		p.rails.Line(l.x, head, l.x, height, draw.Line, 2)
	}
	p.reconciles()
	return Diagram{slices.Concat(p.rails.Out, p.plates.Out, p.arrows.Out, p.words.Out), p.width, height, rows}
}

func (p *painter) placeLanes() {
	for _, s := range p.steps {
		for _, actor := range [...]evidence.Actor{s.Actor, s.Target} {
			if actor != (evidence.Actor{}) && !slices.Contains(p.lanes, lane{actor: actor}) {
				p.lanes = append(p.lanes, lane{actor: actor})
			}
		}
	}
	slices.SortStableFunc(p.lanes, func(a, b lane) int {
		return slices.Index(laneOrder, a.actor.Role) - slices.Index(laneOrder, b.actor.Role)
	})
	margin := max(gutter, min(76, p.column()/2))
	for i := range p.lanes {
		p.lanes[i].x = margin + float64(i)*(p.width-2*margin)/float64(max(1, len(p.lanes)-1))
	}
}

// column is the width that each lane has for its name.
func (p *painter) column() float64 { return p.width / float64(max(1, len(p.lanes))) }

func (p *painter) x(actor evidence.Actor) float64 {
	for _, l := range p.lanes {
		if l.actor == actor {
			return l.x
		}
	}
	return gutter
}

// heads draws the names of the lanes and returns their height.
func (p *painter) heads() float64 {
	width := p.width
	for i, l := range p.lanes {
		width = min(width, 2*l.x)
		if i > 0 {
			width = min(width, l.x-p.lanes[i-1].x)
		}
	}
	width -= 4
	size, rows := p.size-1, 1
	if width < narrowHead {
		size = 11
	}
	names := make([][]string, len(p.lanes))
	for i, l := range p.lanes {
		names[i] = wrapName(l.actor.Name, width-2, size)
		rows = max(rows, len(names[i]))
	}
	height := float64(rows)*(p.leading-2) + p.gap + 2
	for i, l := range p.lanes {
		p.rails.Box(l.x-width/2, 1, width, height-1, 6, draw.Panel, draw.Line, 1)
		y := height/2 - float64(len(names[i])-1)*(p.leading-2)/2 + size*.36
		for _, line := range names[i] {
			p.words.Words(l.x, y, size, draw.Middle, draw.Text, draw.Bold(line))
			y += p.leading - 2
		}
	}
	return height
}

// wrapName breaks a lane's name into lines. Names often differ only in their middle, as in
// "certificates-issuing controller".
func wrapName(name string, width, size float64) []string {
	lines := draw.WrapName(draw.Bold(name), size, width)
	for i := range lines {
		lines[i] = strings.TrimSpace(lines[i])
	}
	return lines
}

// reconciles draws a bar over the steps that an actor took in one reconcile.
func (p *painter) reconciles() {
	drawn := make([]bool, len(p.steps))
	for i, s := range p.steps {
		if s.Reconcile == 0 || drawn[i] {
			continue
		}
		last := i
		for j := i + 1; j < len(p.steps); j++ {
			if other := p.steps[j]; other.Actor == s.Actor && other.Reconcile == s.Reconcile {
				last, drawn[j] = j, true
			} else if other.Actor == s.Actor {
				break
			}
		}
		x := p.x(s.Actor)
		p.rails.Box(x-barWidth/2, p.top[i], barWidth, p.bottom[last]-p.top[i], 3, draw.Proc, draw.None, 0)
		label := "#" + strconv.Itoa(s.Reconcile)
		size := min(12.5, 12.5*(x-barWidth/2-4)/draw.TextWidth(label, 12.5, true, false))
		p.words.Words(x-barWidth/2-3, p.top[i]+12, size, draw.End, draw.Proc, draw.Bold(label))
	}
}

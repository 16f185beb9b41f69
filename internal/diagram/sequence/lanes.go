package sequence

import (
	"cmp"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/text/listsort"
)

// The width of a bar, and the distance between the middles of two, px.
const barWidth, barPitch = 10, 11

// placeLanes spaces the lanes evenly, so that they stay still when rows are added.
func (p *painter) placeLanes() {
	const usualSide = 56 // from an edge to its lane
	n := float64(len(p.Lanes))
	side := usualSide * p.Size / smallText
	for _, l := range p.Lanes {
		side = max(side, draw.TextWidth(l.Name, p.Size, true, false)/2+margin)
	}
	side = min(side, p.W/n/2)
	gap := min(widestGap, (p.W-2*side)/max(1, n-1))
	for i := range p.Lanes {
		p.x = append(p.x, p.W/2+(float64(i)-(n-1)/2)*gap)
	}
}

// heads draws the names of the lanes, and sets the height at which the lanes start.
func (p *painter) heads() []draw.Shape {
	if len(p.Lanes) == 0 {
		return nil
	}
	const narrowest = 92
	room := 2*p.x[0] - 2
	if len(p.x) > 1 {
		room = min(room, p.x[1]-p.x[0]-3)
	}
	var names [][]string
	lines := 1
	for _, l := range p.Lanes {
		names = append(names, draw.WrapName(draw.Bold(l.Name), p.Size, room-1))
		lines = max(lines, len(names[len(names)-1]))
	}
	var c draw.Canvas
	p.top = float64(lines)*p.leading + 12
	for i, l := range p.Lanes {
		w := min(room, max(narrowest, draw.TextWidth(l.Name, p.Size, true, false)+24))
		fill, stroke := l.Role.inks()
		c.Box(p.x[i]-w/2, 1, w, p.top-1, 7, fill, stroke, 1.5)
		y := (p.top - float64(len(names[i]))*p.leading) / 2
		for _, line := range names[i] {
			c.Words(p.x[i], p.baseline(y), p.Size, draw.Middle, draw.Text, draw.Bold(strings.TrimSpace(line)))
			y += p.leading
		}
	}
	return c.Out
}

// inks returns the colours that the role's box has in the graphs.
func (r Role) inks() (fill, stroke draw.Ink) {
	switch r {
	case Client, Server:
		return draw.Panel, draw.Neutral
	case Queue:
		return draw.DirtyTint, draw.Dirty
	case Worker:
		return draw.ProcTint, draw.Proc
	}
	return draw.Panel, draw.OK
}

// lifelines draws the line of each lane, which is interrupted where text crosses it.
func (p *painter) lifelines(c *draw.Canvas, bottom float64) {
	listsort.Stable(p.texts, func(a, b block) int { return cmp.Compare(a.y, b.y) })
	for _, x := range p.x {
		pen := draw.From(x, p.top)
		for _, t := range p.texts {
			if t.x-3 < x && x < t.x+t.w+3 {
				pen.V(max(pen.Y, t.y)).Move(x, max(pen.Y, t.y+t.h))
			}
		}
		c.Path(pen.V(bottom), draw.Line, 2)
	}
}

// placeBars puts the bars that overlap in time side by side, around their lane.
func (p *painter) placeBars() {
	p.Bars = slices.Clone(p.Bars)
	listsort.Stable(p.Bars, func(a, b Bar) int { return cmp.Compare(a.From, b.From) })
	ends := make([][]Place, len(p.Lanes)) // of the last bar in each column of a lane
	for _, b := range p.Bars {
		column := slices.IndexFunc(ends[b.Lane], func(end Place) bool { return end <= b.From })
		if column < 0 {
			column = len(ends[b.Lane])
			ends[b.Lane] = append(ends[b.Lane], 0)
		}
		ends[b.Lane][column] = b.To
		offset := float64((column+1)/2) * barPitch
		if column%2 == 0 {
			offset = -offset
		}
		p.offsets = append(p.offsets, offset)
	}
}

// reach returns the left and right edge of a lane's bars at a place. Both are the lane's line if it has none.
func (p *painter) reach(lane int, at Place) (left, right float64) {
	left, right = p.x[lane], p.x[lane]
	for i, b := range p.Bars {
		if b.Lane == lane && b.From <= at && at <= b.To {
			left = min(left, p.x[lane]+p.offsets[i]-barWidth/2)
			right = max(right, p.x[lane]+p.offsets[i]+barWidth/2)
		}
	}
	return left, right
}

func (p *painter) hasBars(lane int, at Place) bool {
	left, right := p.reach(lane, at)
	return left < right
}

// edge returns where an arrow touches a lane on the side of another lane.
func (p *painter) edge(lane, toward int, at Place) float64 {
	left, right := p.reach(lane, at)
	if toward < lane {
		return left
	}
	return right
}

func (p *painter) bars(c *draw.Canvas, bottom float64) {
	for i, b := range p.Bars {
		top := p.height(b.From, bottom)
		// A write makes a cache stale when it is stored, which is where its event starts.
		if row := int(b.From) / 2; b.State == Stale && b.From == At(row) {
			top = p.departs[row] + 3
		}
		c.Add(b.shape(p.x[b.Lane]+p.offsets[i], top, p.height(b.To, bottom)-top))
	}
}

// shape returns a bar around the line at x.
func (b Bar) shape(x, y, h float64) draw.Shape {
	const stroke = 1.5
	s := draw.Shape{Kind: draw.Rect, X: x - (barWidth-stroke)/2, Y: y, W: barWidth - stroke, H: h, R: 3, StrokeWidth: stroke}
	switch b.State {
	case Held:
		s.Fill = cmp.Or(b.Ink, draw.Proc)
		s.Stroke = s.Fill
	case Blocked:
		s.Fill, s.Stroke = draw.Bg, draw.Neutral
	case Dirty:
		s.Fill, s.Stroke = draw.Lit, cmp.Or(b.Ink, draw.Dirty)
	case Delayed:
		s.Fill, s.Stroke, s.Dash = draw.WaitTint, cmp.Or(b.Ink, draw.Wait), [2]float64{3, 2}
	case Paused:
		s.Fill, s.Stroke = draw.Text2, draw.Text2
	case Stale:
		s.Fill, s.FillAlpha, s.Stroke = draw.Err, .3, draw.Err
	}
	return s
}

// legend draws what the bars mean and the footer, from the height 0 down to h.
func (p *painter) legend() (shapes []draw.Shape, h float64) {
	const between = 16
	var c draw.Canvas
	size := max(smallText, p.Size-1)
	x := p.W // the first entry starts a line
	for state := Held; state <= Stale; state++ {
		i := slices.IndexFunc(p.Bars, func(b Bar) bool { return b.State == state && b.Name != "" })
		if i < 0 {
			continue
		}
		b := p.Bars[i]
		w := barWidth + 5 + draw.TextWidth(b.Name, size, false, false)
		if x+w > p.W-margin {
			x, h = margin, h+p.leading+4
		}
		c.Add(b.shape(x+barWidth/2, h-p.leading+2, p.leading-4))
		c.Words(x+barWidth+5, p.baseline(h-p.leading), size, draw.Start, draw.Text3, draw.Regular(b.Name))
		x += w + between
	}
	if p.Footer != "" {
		for _, line := range draw.WrapRuns([]draw.Run{draw.Regular(p.Footer)}, size, p.W-2*margin) {
			c.Words(margin, p.baseline(h+2), size, draw.Start, draw.Text3, line...)
			h += p.leading + 2
		}
	}
	return c.Out, h
}

package flow

import (
	"math"
	"slices"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/layout"
)

// Grid is a list in rows beside a track.
type Grid struct {
	*List
	Column bool // from the level Names on, each item has its own row
	Banded bool // it has a background, which ties its tokens to its title
}

// Set places the grid.
func (g Grid) Set(f *Flow) {
	const mostRowsOfDots = 5
	r := g.room(f, f.Style.Token)
	if f.Canvas != nil {
		f.Stops = append(f.Stops, Stop{Place: g.Place, At: layout.Point{X: r.X + r.H/2, Y: r.Centre().Y}})
	}
	g.ask(f)
	rows := min(max(1, f.limit()), 1000)
	if f.inGroup && f.Level < layout.Compact {
		rows = 1
	}
	height := func(rows int) float64 { return float64(rows-1)*f.pitch() + f.Style.Token }
	perRow := func(width float64) int { return max(1, 1+int((r.W-width)/(width+tokenGap))) }
	if g.isComplete() {
		inRow := max(1, (len(g.Cards)+rows-1)/rows)
		fit := g
		fit.List = g.named(f)
		if room := (r.W+tokenGap)/float64(inRow) - tokenGap; fit.widest(f) > room {
			fit.List = g.within(f, room)
		}
		fit.noteCutNames(f)
		labelled := fit
		if !fit.hasWholeNames() { // the label has the name, so the token leaves it the room
			labelled = g
			if _, h := g.labelled(f, r); math.IsInf(h, 1) {
				labelled.List = fit.withoutNames()
			}
		}
		if at, h := labelled.labelled(f, r); h <= height(rows) {
			labelled.putLabelled(f, r, at, true)
			g.reserve(f, h)
			return
		}
		width := fit.widest(f)
		n := perRow(width)
		if needed := max(1, (len(g.Cards)+n-1)/n); needed <= rows {
			for i := range fit.Cards {
				c := &fit.Cards[i]
				x := g.x(f, r, float64(i%n)*(width+tokenGap)+c.tokenW(f)/2)
				c.Put(f, layout.Point{X: x, Y: r.Centre().Y + float64(i/n)*f.pitch()}, g.Place)
			}
			g.reserve(f, height(needed))
			fit.footnotes(f, rows-needed, true)
			return
		}
	}
	if !f.inGroup {
		r.H = height(min(rows, mostRowsOfDots, 1+g.Total/(4*perRow(f.Style.Token))))
	}
	g.reserve(f, r.H)
	g.putDots(f, r, g.isMirrored(f))
	g.footnotes(f, 0, true)
}

// isMirrored reports whether the tokens start at the right, next to their track. In a band, they stay with their title.
func (g Grid) isMirrored(f *Flow) bool { return f.TrackAtRight && !g.Banded }

// x returns the position that is some px from the side at which the tokens start.
func (g Grid) x(f *Flow, r layout.Rect, offset float64) float64 {
	if g.isMirrored(f) {
		return r.Right() - offset
	}
	return r.X + offset
}

func (g Grid) reserve(f *Flow, h float64) {
	r := f.Place(f.Room.W, h).Inset(layout.Even(-3, -2))
	f.afterCards = true
	if g.Banded && f.Canvas != nil {
		fill := draw.Panel
		if g.Title.Lit {
			fill = draw.Lit
		}
		f.Canvas.Box(r.X, r.Y, r.W, r.H, f.Style.Token/4, fill, draw.None, 0).Part = diagram.TrackMark
	}
}

func (g Grid) ask(f *Flow) {
	if !f.asking {
		return
	}
	f.Ask(f.pitch()+wordGap, 0, 0)
	if g.Total > maxLabelled {
		f.Ask(0, 3*f.pitch(), 6*f.pitch())
		return
	}
	g.List = g.deserving(f)
	for i := range g.Cards {
		g.Cards[i].ask(f)
	}
}

// labelled returns the best position for the labels, and the height that it takes. The height is infinite if
// the tokens cannot have labels.
func (g Grid) labelled(f *Flow, r layout.Rect) (position, float64) {
	hasLabel := func(c Card) bool { return c.hasFacts() || c.Name != "" || c.Note != "" && f.Level >= layout.Plain }
	if g.Total > maxLabelled || !g.isComplete() || !slices.ContainsFunc(g.Cards, hasLabel) {
		return beside, math.Inf(1)
	}
	rows := g.putLabelled(f, r, below, false)
	if g.Banded { // its track can be at the right
		return below, rows
	}
	isCutBeside := func(c Card) bool { return c.label(f, r.W-g.widest(f)-textGap, beside).cut }
	if !math.IsInf(rows, 1) && slices.ContainsFunc(g.Cards, isCutBeside) { // below its token, a label has more room
		return below, rows
	}
	column := g.putLabelled(f, r, beside, false)
	if column <= rows || g.Column && f.Level >= layout.Names && !math.IsInf(column, 1) {
		return beside, column
	}
	return below, rows
}

// putLabelled returns the height of the tokens with their labels, and draws them if asked.
func (g Grid) putLabelled(f *Flow, r layout.Rect, at position, put bool) (height float64) {
	const readable, cellStep = 76, 16 // rounding keeps a longer label from moving its neighbours
	size := f.Style.Token
	room, cell := r.W-g.widest(f)-textGap, r.W
	if at == below {
		room, cell = r.W, g.widest(f)
		for i := range g.Cards {
			cell = max(cell, g.Cards[i].label(f, room, at).w)
		}
	}
	pitch := math.Ceil((cell+wordGap)/cellStep) * cellStep
	perRow := 1 + int(max(0, r.W-cell)/pitch)
	top, rowGap := 0.0, f.pitch()-size
	if f.Level >= layout.Names {
		rowGap += gap
	}
	for i := range g.Cards {
		c := &g.Cards[i]
		m := c.label(f, room, at)
		if m.cut && (room < readable || at == below || c.tokenW(f) > size) {
			return math.Inf(1)
		}
		if i > 0 && i%perRow == 0 {
			top = height + rowGap
		}
		offset := float64(i%perRow) * pitch
		box := layout.Rect{X: g.x(f, r, offset), Y: r.Y + top, H: size + lineGap + m.height()}
		if at == beside {
			box.W, box.H = c.size(f, m)
		}
		height = max(height, top+box.H)
		switch {
		case !put:
		case at == below:
			anchor := draw.Start
			if g.isMirrored(f) {
				anchor = draw.End
			}
			c.Put(f, layout.Point{X: g.x(f, r, offset+c.tokenW(f)/2), Y: box.Y + size/2}, g.Place)
			c.putLabel(f, m, layout.Rect{X: box.X, Y: box.Y + size + lineGap}, anchor)
		case g.isMirrored(f):
			box.X -= box.W
			c.putMirrored(f, m, box, g.Place)
		default:
			c.putBeside(f, m, box, g.Place)
		}
	}
	return height
}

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
	const (
		mostRows       = 16 // of tokens; a longer column is no easier to read than dots
		mostRowsOfDots = 5
	)
	r := g.room(f, f.Style.Token, f.Level > layout.OneLine)
	if f.Canvas != nil {
		f.Stops = append(f.Stops, Stop{Place: g.Place, At: layout.Point{X: r.X + r.H/2, Y: r.Centre().Y}})
	}
	g.ask(f)
	rows := min(max(1, f.limit()), mostRows)
	if f.inGroup && f.Level < layout.Compact {
		rows = 1
	}
	height := func(rows int) float64 { return float64(rows-1)*f.pitch() + f.Style.Token }
	if g.isComplete() && g.widest(f) <= r.W {
		at, h := g.labelled(f, r)
		if h <= height(rows) || f.Level >= layout.Compact && !math.IsInf(h, 1) {
			g.putLabelled(f, r, at, true)
			g.reserve(f, h)
			return
		}
		needed := g.putBare(f, r, false)
		isCrowd := needed > maxLabelled && g.hasOwners(f, r.W)
		if needed <= rows && !isCrowd {
			g.putBare(f, r, true)
			g.reserve(f, height(needed))
			g.footnotes(f, rows-needed)
			return
		}
	}
	if g.hasOwners(f, r.W) && (f.Level >= layout.Compact || g.putOwners(f, r, false) <= height(rows)) {
		g.reserve(f, g.putOwners(f, r, true))
		g.footnotes(f, 0)
		return
	}
	if !f.inGroup {
		perRow := max(1, int((r.W-g.pinnedW(f))/f.pitch()))
		r.H = height(min(rows, mostRowsOfDots, 1+g.Total/(4*perRow)))
	}
	if g.needsOwnRow(f, r.W, 0) != nil {
		r.H = max(r.H, height(2))
	}
	g.reserve(f, r.H)
	g.putCount(f, g.Dots(f, r, g.isMirrored(f)))
	g.footnotes(f, 0)
}

// putBare returns the rows that the tokens need without labels, and draws them if asked.
func (g Grid) putBare(f *Flow, r layout.Rect, put bool) int {
	rows := diagram.Rows{W: r.W, Gap: tokenGap}
	for i := range g.Cards {
		c := &g.Cards[i]
		if row, offset := rows.Add(c.tokenW(f)); put {
			c.Put(f, layout.Point{X: g.x(f, r, offset+c.tokenW(f)/2), Y: r.Centre().Y + float64(row)*f.pitch()}, g.Place)
		}
	}
	return max(1, rows.Count)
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
	widest := g.widest(f)
	switch {
	case g.Banded: // the same keys have their names among the items
		f.Ask(0, widest, 0)
	case g.Total > maxLabelled:
		f.Ask(g.pinnedW(f), max(3*f.pitch(), widest, g.ownersW(f)), max(6*f.pitch(), 2*widest+tokenGap))
	default:
		f.Ask(widest, 0, 0)
	}
	for i := 0; g.Total <= maxLabelled && i < len(g.Cards); i++ {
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
	column := g.putLabelled(f, r, beside, false)
	if column <= rows || g.isColumn(f) && !math.IsInf(column, 1) {
		return beside, column
	}
	return below, rows
}

func (g Grid) isColumn(f *Flow) bool { return g.Column && f.Level >= layout.Names }

// putLabelled returns the height of the tokens with their labels, and draws them if asked.
func (g Grid) putLabelled(f *Flow, r layout.Rect, at position, put bool) (height float64) {
	const readable, cellStep = 76, 16 // rounding keeps a longer label from moving its neighbours
	size := f.Style.Token
	room, cell := r.W-g.widest(f)-textGap, r.W
	if at == below {
		room, cell = r.W, g.widest(f)
	} else if isWide := g.widest(f) > size; isWide && !g.isColumn(f) { // short tokens take less room above their labels
		cell = 0
	}
	for i := range g.Cards {
		m := g.Cards[i].label(f, max(room, 1), at)
		if m.broken && (room < readable || at == beside && room < r.W/2) {
			return math.Inf(1)
		}
		if at == beside {
			m.w, _ = g.Cards[i].size(f, m)
		}
		cell = max(cell, m.w)
	}
	apart := wordGap
	if at == beside { // a label must be nearer to its own token than to the next
		apart *= 2
	}
	pitch := math.Ceil((cell+apart)/cellStep) * cellStep
	if 2*cell+apart <= r.W {
		pitch = min(pitch, r.W-cell)
	}
	perRow := 1 + int(max(0, r.W-cell)/pitch)
	top, rowGap := 0.0, f.pitch()-size
	if f.Level >= layout.Names {
		rowGap += gap
	}
	for i := range g.Cards {
		c := &g.Cards[i]
		m := c.label(f, room, at)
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

package flow

import (
	"slices"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram/layout"
)

// This file draws a crowd as dots, in one row for each owner.

// owner is a row of a crowd.
type owner struct {
	name  string
	items []int // their positions in the list
}

// Sizes of those rows, px.
const (
	ownerDot   = 12.0
	ownerPitch = ownerDot + 3
)

// findOwners returns the rows of the list, or none if they would be too many or would not make it shorter.
func (l *List) findOwners() []owner {
	const mostOwners = 16
	if l.owners != nil || l.Owner == nil || l.Total > maxDots {
		return l.owners
	}
	l.owners = []owner{}
	var all []owner
	for i := range l.Total {
		name := l.Owner(i)
		at := slices.IndexFunc(all, func(o owner) bool { return o.name == name })
		if at < 0 {
			at, all = len(all), append(all, owner{name: name})
		}
		if all[at].items = append(all[at].items, i); len(all) > min(mostOwners, l.Total*2/3) {
			return l.owners
		}
	}
	l.owners = all
	return all
}

// ownersW returns the width of the longest name of an owner, px.
func (l *List) ownersW(f *Flow) (w float64) {
	for _, o := range l.findOwners() {
		w = max(w, draw.TextWidth(o.name, f.Style.Size, false, false))
	}
	return w
}

// hasOwners reports whether the list has rows that fit in a width.
func (l *List) hasOwners(f *Flow, width float64) bool {
	return l.Total > maxLabelled && len(l.findOwners()) > 0 && l.ownersW(f) <= width
}

// putOwners returns the height of the rows, and draws them if asked. The pinned items come first, as tokens.
func (g Grid) putOwners(f *Flow, r layout.Rect, put bool) (height float64) {
	const fewDots = 3
	l := g.present()
	paints := put && f.Canvas != nil
	cards := map[int]*Card{} // the height depends only on the pinned ones
	for i := range l.Cards {
		c := &l.Cards[i]
		if paints || c.Pinned {
			cards[c.Index] = c
		}
		if !c.Pinned {
			continue
		}
		if put {
			c.Put(f, layout.Point{X: g.x(f, r, c.tokenW(f)/2), Y: r.Centre().Y + height}, g.Place)
		}
		height += f.pitch()
	}
	indent := g.ownersW(f) + gap
	isBeside := indent+fewDots*ownerPitch <= r.W
	if !isBeside { // the name stays whole, so the dots go below it
		indent = 0
	}
	perRow := max(1, int((r.W-indent)/ownerPitch))
	for _, o := range g.owners {
		if paints {
			f.Canvas.Words(r.X, r.Y+height+baseline-2, f.Style.Size, draw.Start, draw.Text2, draw.Regular(o.name))
		}
		if !isBeside {
			height += LabelH
		}
		dots := 0
		for _, i := range o.items {
			c := cards[i]
			if c != nil && c.Pinned { // it already has a token above the rows
				continue
			}
			at := layout.Point{X: r.X + indent + (float64(dots%perRow)+0.5)*ownerPitch, Y: r.Y + height + (float64(dots/perRow)+0.5)*ownerPitch + 1}
			switch dots++; {
			case !paints: // only the height is wanted
			case c == nil: // a long list has cards only for some of its items
				l.Dot(i).Paint(f.Canvas, at, ownerDot)
			default:
				c.Token.Paint(f.Canvas, at, ownerDot)
				c.own(f.Canvas.Out[len(f.Canvas.Out)-1:])
			}
		}
		height += float64(max(1, (dots+perRow-1)/perRow))*ownerPitch + 2
	}
	return height
}

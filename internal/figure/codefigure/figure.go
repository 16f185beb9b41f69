// Package codefigure draws a source listing with a diagram, for images and animations.
package codefigure

import (
	"math"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/listing"
	"github.com/informerscope/informerscope/internal/listing/upstream"
)

// A listing folds further lines if it has more rows than this.
const rowsBelow, rowsBeside, animatedRows = 64, 30, 20

// Layout is the place of the listings in one picture, or in all frames of an animation.
type Layout struct {
	W, H float64 // of the diagram and the listing together

	stillRows     int
	x, y, scale   float64
	width, height float64 // of the listing before it is scaled
}

// NewLayout returns the layout for a diagram of some size. Still and Tour make it grow.
func NewLayout(w, h float64, beside bool) *Layout {
	const gap, column, besideWidth, besideScale = 16, 640, 600, 1.15
	if beside {
		return &Layout{W: w + gap + besideWidth*besideScale, H: h, stillRows: rowsBeside, x: w + gap, scale: besideScale, width: besideWidth, height: h / besideScale}
	}
	width := min(w, column) // a wider picture shrinks in a blog's column, so its text must be larger
	return &Layout{W: w, H: h, stillRows: rowsBelow, y: h + gap/2, scale: w / width, width: width}
}

// Heights holds the height of each row by its line number. The listings of one call share it, so that no row
// moves when a note appears.
type Heights map[int]float64

// reserve makes room for some listings of one call.
func (a *Layout) reserve(listings ...listing.Listing) Heights {
	heights := Heights{}
	for range 2 { // the first round finds the rows' heights
		for i := range listings {
			p := painter{width: a.width, heights: heights}
			p.listing(&listings[i], 0)
			a.height = max(a.height, p.y)
			a.H = max(a.H, math.Ceil(a.y+p.y*a.scale))
		}
	}
	return heights
}

// Draw returns the shapes of a listing, for a diagram whose corner is at some distance from both edges.
func (a *Layout) Draw(l listing.Listing, heights Heights, edge float64) []draw.Shape {
	p := painter{width: a.width, heights: heights}
	p.listing(&l, a.height)
	for i, s := range p.Out {
		p.Out[i] = s.Scaled(a.scale).Shifted(a.x+edge, a.y+edge)
	}
	return p.Out
}

// Still makes room for the listing of a position. It returns the shapes, and an addition to the picture's text
// alternative.
func (a *Layout) Still(s *listing.Step, position int, lang string) (shapes []draw.Shape, desc string) {
	l := s.At(position, listing.Options{Lang: lang, MaxRows: a.stillRows})
	if l.Func != nil {
		desc = " " + l.Func.Name + ": " + l.URL + " " + upstream.Notice
	}
	return a.Draw(l, a.reserve(l), 0), desc
}

package loadgraph

import (
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
)

// dot is the look of a token: its band and some flags.
type dot uint8

const (
	bandMask dot = 7
	neutral  dot = bands
	noBand   dot = bands + 1 // the colours would flicker
	asHollow dot = 1 << 3    // it has a low priority, or waits for the client limit
	asPale   dot = 1 << 4
	asSlow   dot = 1 << 5
	asDirty  dot = 1 << 6
	asObject dot = 1 << 7

	idleWorker = neutral | asHollow | asPale
)

func (d dot) look() string { return string([]byte{byte(d)}) }

func (d dot) ink() draw.Ink {
	switch d & bandMask {
	case noBand:
		return draw.Proc
	case neutral:
		return draw.Neutral
	}
	byHue := [bands]int{0, 2, 5, 1, 3, 4}
	return draw.TokenInk(byHue[d&bandMask])
}

func (d dot) paint(c *draw.Canvas, at point, size float64) *draw.Shape {
	diagram.Token{Ink: d.ink(), IsKey: d&asObject == 0}.Paint(c, at, size)
	body := &c.Out[len(c.Out)-1]
	switch {
	case d&asDirty != 0:
		outlineInside(body, body.Fill, draw.Dirty, size/4)
	case d&asSlow != 0:
		outlineInside(body, draw.Lit, draw.Text, size/3.5)
	case d&asHollow != 0:
		outlineInside(body, draw.Plate, d.ink(), min(2, size/4.5))
	}
	if d&asPale != 0 {
		body.Alpha = 0.4
	}
	return body
}

// outlineInside gives a circle an edge without making it larger.
func outlineInside(s *draw.Shape, fill, edge draw.Ink, width float64) {
	s.Fill, s.Stroke, s.StrokeWidth = fill, edge, width
	s.X += width / 2
	s.Y += width / 2
	s.W -= width
	s.H -= width
	s.R -= width / 2
}

func (p *painter) keyDot(key int) dot {
	if p.isBlurred {
		return noBand
	}
	return dot(p.g.bandOf(key))
}

func dotSize(g diagram.Grid) float64 { return max(g.Pitch*0.8, g.TokenSize(diagram.SmallToken)) }

// showDots fills the first n cells of a grid, in order. The cells stand still and their colours advance, because a
// sliding lattice would strobe. The dots are in small pieces, so that a frame costs only what has changed.
func (p *painter) showDots(id string, g diagram.Grid, n int, at func(int) point, dotAt func(int) dot) {
	const perPiece = 24
	for first := 0; first < g.Cells; first += perPiece {
		dots := make([]byte, 0, perPiece)
		for i := first; i < min(n, first+perPiece); i++ {
			dots = append(dots, byte(dotAt(i)))
		}
		paint := func(c *draw.Canvas) {
			for i, d := range dots {
				dot(d).paint(c, at(first+i), dotSize(g))
			}
		}
		if p.view.Sparse { // SVG redraws the whole lower layer after any change
			p.pass(id, string(dots), point{}, paint)
		} else {
			p.layers = append(p.layers, p.piece(id, string(dots), paint))
		}
	}
}

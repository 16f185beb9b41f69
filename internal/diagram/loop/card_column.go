package loop

import (
	"math"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram/layout"
)

// paintColumn draws cards from the top of r. Their tokens start at x, which is near one of r's sides.
func (p *painter) paintColumn(s tokenList, d listDemand, r rect, x float64, way siding) {
	const readable = 76 // px of a note
	isMirrored := x > r.Centre().X
	inside := between(x-p.token/2, 0, r.Right()-2, 0)
	if isMirrored {
		inside = between(r.X+p.pad-1, 0, x+p.token/2, 0)
	}
	lines, most, notesW := max(d.lines, 1), r.H/float64(s.total), d.em*minText
	besideW := inside.W - max(d.tokenW, p.token) - p.pad
	linesBelow := p.linesIn(most - p.token - p.pad - lanePad)
	hasAllBelow := notesW > besideW && linesBelow >= lines-1
	isStacked := linesBelow > 0 && lines > 1 && (hasAllBelow || besideW < min(notesW, readable))
	pitch := min(p.cardH(lines), most)
	if isStacked {
		pitch = min(p.cardH(lines)+p.token-p.pad, most)
	} else if notesW > besideW { // a note needs another line
		pitch = min(p.cardH(lines+1), most)
	}
	for i := range s.total {
		c := s.card(i)
		p.dress(&c)
		c.Token = p.within(c.Token, inside.W)
		w := c.Token.Width(p.token)
		plate := rect{X: r.X, Y: r.Y + float64(i)*pitch, W: r.W, H: pitch - p.pad*0.6}
		at, beside := pt(inside.X+w/2, math.Round(plate.Centre().Y)), inside.Inset(layout.Insets{Left: w + p.pad})
		if isMirrored {
			at.X, beside = inside.Right()-w/2, inside.Inset(layout.Insets{Right: w + 2})
		}
		if isStacked {
			at.Y = math.Round(plate.Y + lanePad + p.token/2)
		}
		corners := way(at)
		if aisle := pt(x, at.Y); !isMirrored && s.total > 1 {
			corners = append([]point{aisle}, way(aisle)...)
		}
		beside.Y = at.Y
		below := rect{X: inside.X, Y: at.Y + p.token/2 + 1, W: r.Right() - 1 - inside.X, H: pitch - p.token - p.pad - lanePad}
		if !isMirrored && i < s.total-1 { // the track to the next token passes it
			below = below.Inset(layout.Insets{Left: p.token/2 + p.pad})
		}
		p.putPlate(&c, plate, false, func() {
			p.put(&c, s.place, at, corners...)
			if isStacked {
				p.labelBelow(&c, beside, below)
			} else {
				p.labelBeside(&c, beside, p.linesIn(pitch-p.pad))
			}
		})
		p.noteOwner(&c, pt(plate.X, math.Round(plate.Centre().Y)))
	}
}

// labelBeside writes at most n lines of a card's label around the middle of r.
func (p *painter) labelBeside(c *card, r rect, n int) {
	lines := p.cardLines(c, r.W, n)
	p.putLabel(c, layout.Around(r.Centre(), r.W, float64(len(lines))*p.lineH), lines)
}

// labelBelow writes a card's notes below its token, and its version beside the token if it fits there.
func (p *painter) labelBelow(c *card, beside, below rect) {
	if c.Edge != draw.None {
		below.Y += staleReach - 1
	}
	rest := *c
	if fits(beside.W, c.title()...) {
		p.labelBeside(&card{Card: c.Card}, beside, 1)
		rest.Name, rest.Version = "", ""
	}
	p.putLabel(c, below, p.cardLines(&rest, below.W, p.linesIn(below.H)))
}

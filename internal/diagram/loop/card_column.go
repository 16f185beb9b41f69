package loop

import (
	"math"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram/layout"
)

// column is how the cards of one place stand below each other. Their tokens start at a track near one side.
type column struct {
	x, inwards    float64 // of that track, and the direction from it to the labels
	words         rect    // beside a square token, without a height
	pitch, tokenW float64
	isStacked     bool // the notes stand below the token, because it leaves them too little room
}

// shortNameW is the width of a token whose name also fits in compactW, px.
const shortNameW = compactW + 3*tokenGap

func (m *metrics) columnOf(cards int, d listDemand, r rect, x float64) column {
	const readable = 76 // px of a note
	col := column{x: x, inwards: 1, words: between(x+m.gutter/2+m.pad/2+2, 0, r.Right()-1, 0)}
	if x > r.Centre().X {
		col.inwards, col.words = -1, between(r.X+m.pad, 0, x-m.token/2-1, 0)
	}
	lines, most, notesW := max(d.lines, 1), r.H/float64(cards), d.em*minText
	if notesW > col.words.W { // a name or a version needs another line
		lines++
	}
	col.pitch, col.tokenW = min(m.cardH(lines), most), max(compactW, m.token+col.words.W-min(notesW, readable))
	cutsNotes := col.words.W-notesW < d.tokenW-m.token
	below := m.linesIn(most - m.token - m.pad - lanePad)
	cutsName := d.tokenW-2*tokenGap > col.tokenW
	switch {
	case d.tokenW <= shortNameW && cutsNotes: // a short name gives up its padding first
		col.tokenW = compactW
	case cutsNotes && below >= d.lines, cutsName && below > 0:
		col.isStacked = true
		col.pitch, col.tokenW = min(m.cardH(lines-1)+m.token, most), col.words.W+m.token
	}
	return col
}

// paintColumn draws cards from the top of r, with their tokens at x, which is near one of r's sides.
func (p *painter) paintColumn(s tokenList, d listDemand, r rect, x float64, way siding) {
	col := p.columnOf(s.total, d, r, x)
	for i := range s.total {
		c := s.card(i)
		if p.dressWhole(&c, col.tokenW); !c.Token.IsWhole() {
			p.dressWhole(&c, shortNameW)
		}
		plate := rect{X: r.X, Y: r.Y + float64(i)*col.pitch, W: r.W, H: col.pitch - p.pad*0.6}
		middle := math.Round(plate.Centre().Y)
		extra := max(0, c.Token.Width(p.token)-max(p.token, compactW))
		at := pt(x+col.inwards*extra/2, middle)
		if col.isStacked {
			at.Y = math.Round(plate.Y + lanePad + p.token/2)
		}
		if extra > 0 && col.inwards > 0 {
			extra += tokenGap
		} else if c.alarmed && col.inwards > 0 { // the label starts after the token's outline
			extra = max(0, x+c.Token.Width(p.token)/2+tokenGap-col.words.X)
		}
		corners := way(at)
		if aisle := pt(x, at.Y); col.inwards > 0 && s.total > 1 {
			corners = append([]point{aisle}, way(aisle)...)
		}
		p.putPlate(&c, plate, false, func() {
			p.put(&c, s.place, at, corners...)
			p.labelInColumn(&c, &col, at.Y, extra)
		})
		p.noteOwner(&c, pt(plate.X, middle))
	}
}

// labelInColumn writes the label of a card whose token is at the height y, and takes some px of the label's room.
func (p *painter) labelInColumn(c *card, col *column, y, taken float64) {
	beside := rect{X: col.words.X + max(0, col.inwards*taken), Y: y, W: col.words.W - taken}
	centred := func(lines ...[]draw.Run) {
		p.putLabel(c, layout.Around(beside.Centre(), beside.W, float64(len(lines))*p.lineH), lines)
	}
	if !col.isStacked {
		centred(p.cardLines(c, beside.W, p.linesIn(col.pitch-p.pad))...)
		return
	}
	if title := c.title(); fits(beside.W, title...) {
		centred(title)
		c.Name, c.Version = "", ""
	}
	below := rect{X: col.words.X, Y: y + p.token/2 + 1, W: col.words.W, H: col.pitch - p.token - p.pad - lanePad}
	p.putLabel(c, below, p.cardLines(c, below.W, p.linesIn(below.H)))
}

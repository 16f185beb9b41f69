package loop

import (
	"math"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/flow"
	"github.com/informerscope/informerscope/internal/diagram/layout"
)

// tokenList is the tokens of one place. It is drawn in the largest form that fits: a column of cards, a row of tokens
// above their labels, or a crowd of tokens or dots. No label stands between a token and its track.
type tokenList struct {
	place     string
	component trace.ComponentID
	total     int
	pinned    int // the position of the token that matters most, or -1
	key       func(i int) trace.ID
	card      func(i int) card
}

// siding returns the corners of the way from a token to the tracks.
type siding func(token point) []point

// columnLines returns how many lines each card of a column gets in a height, or 0 if the cards do not fit.
func (m *metrics) columnLines(s tokenList, d listDemand, h float64) int {
	pitch := h / float64(max(s.total, 1))
	if s.total > maxLabelled || pitch < m.token+m.pad {
		return 0
	}
	return min(m.linesIn(pitch-m.pad), max(d.lines, 2))
}

// rowLines returns how many lines each card of a row gets in r, or 0 if the cards do not fit.
func (m *metrics) rowLines(s tokenList, d listDemand, r rect) int {
	const readable = 96 // px of a longer name
	if s.total > maxLabelled {
		return 0
	}
	width := r.W/float64(max(s.total, 1)) - m.pad
	for i := range s.total {
		if width < m.gutter || width < readable && !fits(width, draw.Bold(s.card(i).Name)) {
			return 0
		}
	}
	return min(m.linesIn(r.H-m.gutter), max(d.lines, 2))
}

// paintRow draws tokens along the top of r, with their labels below.
func (p *painter) paintRow(s tokenList, d listDemand, r rect, way siding) {
	cell := min(r.W/float64(s.total), max(d.em*p.size+3*p.pad, d.tokenW+2*p.pad, r.W/float64(max(d.cards, 1))))
	for i := range s.total {
		c := s.card(i)
		left := r.X + float64(i)*cell
		if p.dressWhole(&c, cell-tokenGap); !c.Token.IsWhole() {
			p.dressWhole(&c, cell)
		}
		widest := c.Token.Width(p.token)
		at := pt(math.Round(left+min(p.pad*0.8, cell-widest)+widest/2), r.Y+p.token/2)
		words := between(left+p.pad*0.8, r.Y+p.gutter, left+cell-p.pad*0.2, r.Bottom())
		lines := p.cardLines(&c, words.W, min(p.linesIn(words.H), maxCardLines))
		for _, runs := range lines {
			widest = max(widest, draw.Width(runs, p.size))
		}
		plate := between(left, r.Y-3, left+min(cell-3, widest+2*p.pad), min(words.Y+float64(len(lines))*p.lineH+1, r.Bottom()-1))
		p.putPlate(&c, plate, true, func() {
			p.put(&c, s.place, at, way(at)...)
			p.putLabel(&c, words, lines)
		})
		p.noteOwner(&c, pt(at.X, r.Y))
	}
}

// paintCrowd draws tokens or dots from the top of r, and the label of the pinned or first token below them.
func (p *painter) paintCrowd(s tokenList, r rect, way siding) {
	s.pinned = max(s.pinned, 0)
	tokens := r
	tokens.H = max(p.token, r.H-2*p.lineH-2)
	first := len(p.flow.Items)
	used, per := p.paintTokens(s, tokens, false, way)
	words := between(r.X, r.Y+used+3, r.Right(), r.Bottom())
	if per > 1 {
		p.write(words, draw.Start, p.scale(per))
		words = words.Inset(layout.Insets{Top: p.lineH})
	}
	c := s.card(s.pinned)
	n := p.linesIn(words.H)
	if besideOthers := n - (s.total - 1); besideOthers >= 2 {
		n = besideOthers
	}
	item := p.find(s.place, p.dot(c.component, c.key).Key, 0)
	if isOnlyToken := len(p.flow.Items) == first+1; isOnlyToken && p.showsName(&c) {
		c.Name = ""
	}
	lines := p.footnote(&c, words.W, min(n, maxCardLines))
	isSubject := c.subject != part{}
	p.emphasise(isSubject, c.subject, func() {
		p.outlineIf(isSubject, layout.Around(item.At, max(item.Rect.W, p.token)+6, p.token+6), p.token/4)
		p.putLabel(&c, words, lines)
	})
	p.nameOthers(s, words.Inset(layout.Insets{Top: float64(len(lines)) * p.lineH}))
	if len(lines) > 0 && !p.vertical {
		p.noteOwner(&c, pt(words.X-2, words.Y+p.lineH/2))
	}
}

// nameOthers gives each token but the pinned one a line, if all of them fit.
func (p *painter) nameOthers(s tokenList, words rect) {
	if s.total-1 > min(p.linesIn(words.H), maxLabelled) {
		return
	}
	for i := range s.total {
		if c := s.card(i); i != s.pinned {
			p.putLabel(&c, words, p.footnote(&c, words.W, 1))
			words.Y += p.lineH
		}
	}
}

// footnote is like cardLines for a label that is apart from its token, so the name has the token's colour.
func (p *painter) footnote(c *card, width float64, n int) [][]draw.Run {
	lines := p.cardLines(c, width, n)
	if len(lines) > 0 && lines[0] != nil {
		lines[0][0].Ink = p.dot(c.component, c.key).Ink
	}
	return lines
}

func (p *painter) scale(per int) []draw.Run { return line(grey(p.shared("scale", per))) }

// paintTokens fills r with tokens, or else with dots. It returns the height that it used, and how many items a dot
// stands for. The siding can be nil for one row on a track.
func (p *painter) paintTokens(s tokenList, r rect, fromRight bool, way siding) (used float64, per int) {
	const mostTokens = 40
	pitch := p.token + 4
	columns, rows := max(1, int((r.W+4)/pitch)), max(1, int((r.H+4)/pitch))
	if s.total > min(columns*rows, mostTokens) {
		r.H = min(r.H, 2*p.token)
		return r.H, p.paintDots(s, r, fromRight, way)
	}
	columns, cell := p.tokenGrid(s, r.W, rows)
	taken := 0.0
	for i := range s.total {
		c := s.card(i)
		p.dress(&c, cell)
		offset := cell/2 + float64(i%columns)*(cell+tokenGap)
		if width := c.Token.Width(p.token); s.total <= columns { // one row needs no columns
			offset = taken + width/2
			taken += width + tokenGap
		}
		at := pt(r.X+offset, r.Y+p.token/2+float64(i/columns)*pitch)
		if fromRight {
			at.X = r.Right() - offset
		}
		if way == nil {
			p.put(&c, s.place, at)
		} else {
			p.put(&c, s.place, at, way(at)...)
		}
		used = at.Y + p.token/2 - r.Y
	}
	return used, 1
}

// tokenGrid returns the columns in which tokens show the most of their names, and the width of a column.
func (p *painter) tokenGrid(s tokenList, width float64, rows int) (columns int, cell float64) {
	sum := 0.0
	for i := range s.total {
		w := max(p.token, p.nameW(s.component, s.key(i)))
		cell, sum = max(cell, w), sum+w+tokenGap
	}
	if width += tokenGap; sum <= width || s.total == 0 {
		return s.total, cell
	}
	columns = max(int(width/(cell+tokenGap)), (s.total+rows-1)/rows)
	return columns, max(p.token, min(cell, math.Floor(width/float64(columns))-tokenGap))
}

func (p *painter) paintDots(s tokenList, r rect, fromRight bool, way siding) (per int) {
	list := flow.List{Place: s.place, Total: s.total}
	list.Dot = func(i int) diagram.Token { return p.dot(s.component, s.key(i)) }
	if s.pinned >= 0 {
		c := s.card(s.pinned)
		p.dressWhole(&c, min(r.W/2, r.W-p.token-2*tokenGap))
		if t := c.Token; !t.IsWhole() { // its label has the name, so the dots get the room
			c.Token = diagram.Token{Key: t.Key, Label: t.Label, Ink: t.Ink, IsKey: t.IsKey, Hollow: t.Hollow, Crossed: t.Crossed, Count: t.Count}
		}
		extra := c.Token.Width(p.token) - p.token // Dots makes room for a square
		if r.W -= extra; fromRight {
			r.X += extra
		}
		c.Index, c.Pinned = s.pinned, true
		list.Cards = []flow.Card{c.Card}
	}
	first, firstShape := len(p.flow.Items), len(p.Out)
	per = list.Dots(&p.flow, r, fromRight)
	for i := firstShape; i < len(p.Out); i++ {
		p.Out[i].Part = s.place // see source
	}
	for i := first; i < len(p.flow.Items) && way != nil; i++ {
		item := &p.flow.Items[i]
		item.Siding = way(item.At)
		diagram.PaintTrack(&p.rails, p.trackWidth()/2, append([]point{item.At}, item.Siding...)...)
	}
	return per
}

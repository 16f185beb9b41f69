package loop

import (
	"math"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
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
	if s.total > maxLabelled || r.W/float64(max(s.total, 1)) < max(m.token, d.tokenW)+tokenGap {
		return 0
	}
	return min(m.linesIn(r.H-m.gutter), max(d.lines, 2))
}

// paintRow draws tokens along the top of r, with their labels below.
func (p *painter) paintRow(s tokenList, d listDemand, r rect, way siding) {
	cell := min(r.W/float64(s.total), max(d.em*p.size+3*p.pad, max(d.tokenW, p.token)+2*p.pad, r.W/float64(max(d.cards, 1))))
	for i := range s.total {
		c := s.card(i)
		left := r.X + float64(i)*cell
		p.dress(&c)
		c.Token = p.within(c.Token, cell)
		widest := c.Token.Width(p.token)
		at := pt(math.Round(left+min(p.pad*0.8, (cell-widest)/2)+widest/2), r.Y+p.token/2)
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
	if p.seats(s, r, tokenGap) == nil {
		tokens.H = min(max(p.token, r.H-2*p.lineH-2), 3*p.token)
	}
	first := len(p.flow.Items)
	used, per := p.paintTokens(s, tokens, tokenGap, false, way)
	words := between(r.X, r.Y+used+3, r.Right(), r.Bottom())
	if per > 1 {
		p.write(words, draw.Start, p.scale(per))
		words = words.Inset(layout.Insets{Top: p.lineH})
	}
	c := s.card(s.pinned)
	item := p.find(s.place, p.dot(c.component, c.key).Key, 0)
	n := min(p.linesIn(words.H), maxCardLines)
	var lines [][]draw.Run
	if isOnlyToken := len(p.flow.Items) == first+1; isOnlyToken {
		lines = p.cardLines(&c, words.W, n)
	} else {
		lines = p.footnote(c, words.W, n)
	}
	isSubject := c.subject != part{}
	p.emphasise(isSubject, c.subject, func() {
		p.outlineIf(isSubject, layout.Around(item.At, max(item.Rect.W, p.token)+6, p.token+6), p.token/4)
		p.putLabel(&c, words, lines)
	})
	if !p.vertical && item.Rect.X == r.X {
		p.noteOwner(&c, pt(r.X-2, item.At.Y))
	}
}

// footnote is like cardLines for a label that is apart from its token, so it starts with the name in the token's
// colour. It returns nil if there is no room for more than that name.
func (p *painter) footnote(c card, width float64, n int) [][]draw.Run {
	if c.Name = p.label(c.key); !fits(width, c.title()...) {
		return nil
	}
	lines := p.cardLines(&c, width, n)
	if len(lines) == 0 || len(lines) == 1 && len(lines[0]) == 1 {
		return nil
	}
	lines[0][0].Ink = p.dot(c.component, c.key).Ink
	return lines
}

func (l language) scale(per int) []draw.Run { return line(grey(l.shared("scale", per))) }

// seats returns the places of all tokens, from the top left corner of r, or nil if they do not fit.
func (p *painter) seats(s tokenList, r rect, gap float64) []rect {
	const mostTokens = 40
	if s.total > mostTokens {
		return nil
	}
	seats, lines := make([]rect, s.total), diagram.Rows{W: r.W + 0.5, Gap: gap}
	for i := range seats {
		w := p.tokenOf(s.component, s.key(i)).Width(p.token)
		if !lines.Fits(w, max(1, int((r.H+gap+0.5)/(p.token+gap)))) {
			return nil
		}
		row, offset := lines.Add(w)
		seats[i] = rect{X: offset, Y: float64(row) * (p.token + gap), W: w, H: p.token}
	}
	return seats
}

// seatIn returns the centre of a seat that is measured from the top left or top right corner of r.
func seatIn(r, seat rect, fromRight bool) point {
	if fromRight {
		return pt(r.Right()-seat.Centre().X, r.Y+seat.Centre().Y)
	}
	return pt(r.X+seat.Centre().X, r.Y+seat.Centre().Y)
}

// putFrom draws a card's token with the siding that way gives it, if way is not nil.
func (p *painter) putFrom(c *card, place string, at point, way siding) {
	if way == nil {
		p.put(c, place, at)
	} else {
		p.put(c, place, at, way(at)...)
	}
}

// paintTokens fills r with tokens, or else with dots. It returns the height that it used, and how many items a dot
// stands for. The siding can be nil for tokens that lie on a track.
func (p *painter) paintTokens(s tokenList, r rect, gap float64, fromRight bool, way siding) (used float64, per int) {
	seats := p.seats(s, r, gap)
	if seats == nil {
		return p.paintDots(s, r, fromRight, way)
	}
	for i, seat := range seats {
		used = seat.Bottom()
		c := s.card(i)
		p.dress(&c)
		p.putFrom(&c, s.place, seatIn(r, seat, fromRight), way)
	}
	return used, 1
}

// paintDots draws the pinned or first item as a token, and the others as dots beside or below it.
func (p *painter) paintDots(s tokenList, r rect, fromRight bool, way siding) (used float64, per int) {
	const smallestPitch = 8 // px
	pinned, others := max(s.pinned, 0), s.total-1
	c := s.card(pinned)
	p.dress(&c)
	hasRowBelow := r.H >= p.token+2+smallestPitch
	if c.Token = p.within(c.Token, r.W); others > 0 && !hasRowBelow {
		c.Token = p.within(c.Token, r.W-2*smallestPitch)
	}
	seat := rect{W: c.Token.Width(p.token), H: p.token}
	dots := between(seat.W+2, 0, r.W, r.H)
	below := between(0, p.token+2, r.W, r.H)
	if hasRowBelow && below.W*below.H > dots.W*dots.H {
		dots = below
	}
	if isBehind := fromRight && pinned > 0; isBehind { // it must not look like the head of a queue
		seat.X, seat.Y = r.W-seat.W, r.H-seat.H
		dots.X, dots.Y = 0, 0
	}
	p.putFrom(&c, s.place, seatIn(r, seat, fromRight), way)
	pitch, per := dotScale(others, dots)
	columns, count := max(1, int(dots.W/pitch)), (others+per-1)/per
	height := float64((count+columns-1)/columns) * pitch
	if dots.H <= p.token {
		dots.Y += (dots.H - height) / 2
	}
	first := len(p.Out)
	for n := range count {
		i := n * per
		if i >= pinned {
			i++
		}
		cell := rect{X: dots.X + float64(n%columns)*pitch, Y: dots.Y + float64(n/columns)*pitch, W: pitch, H: pitch}
		p.dot(s.component, s.key(i)).Paint(&p.Canvas, seatIn(r, cell, fromRight), pitch-2)
	}
	for i := first; i < len(p.Out); i++ {
		p.Out[i].Part = s.place // see source
	}
	return max(p.token, dots.Y+height), per
}

// dotScale returns the largest distance at which the dots of n items fit in r, and how many items a dot stands for.
func dotScale(n int, r rect) (pitch float64, per int) {
	const mostDots = 200
	capacity := 0
	for _, pitch = range [...]float64{16, 12, 8} {
		if capacity = min(mostDots, int(r.W/pitch)*int(r.H/pitch)); n <= capacity {
			return pitch, 1
		}
	}
	for power := 1; ; power *= 10 {
		for _, factor := range [...]int{2, 5, 10} {
			if per = factor * power; n <= max(capacity, 1)*per {
				return pitch, per
			}
		}
	}
}

package flow

import (
	"slices"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram/layout"
)

// maxDots limits the dots of one list, so that the cost of a diagram does not grow with its items.
const maxDots = 500

// leastForDots is the width that the dots keep beside a token, px.
const leastForDots = 32

// dotGrid is how a list's dots fill a rectangle, one column after another.
type dotGrid struct {
	pitch float64
	rows  int
	per   int // items for each dot
}

// fitDots returns the largest dots that show n items in w×h px. Each of some tokens also ends a column early.
func (f *Flow) fitDots(n int, w, h float64, tokens int) (g dotGrid) {
	capacity, pitches := 0, []float64{16, 12, 8, 6}
	if !f.isCramped() { // it has a line for the scale
		pitches = pitches[:3]
	}
	for _, g.pitch = range pitches {
		g.rows = int(h / g.pitch)
		capacity = min(maxDots, max(1, (int(w/g.pitch)-tokens)*g.rows))
		if n <= capacity {
			break
		}
	}
	for power := 1; ; power *= 10 {
		for _, factor := range [...]int{1, 2, 5} {
			if g.per = factor * power; n <= capacity*g.per {
				return g
			}
		}
	}
}

// Dots draws the items as dots, and returns how many items a dot stands for. A pinned item stays a token, at its
// position.
func (l *List) Dots(f *Flow, r layout.Rect, fromRight bool) (per int) {
	return l.present().dots(f, r, fromRight, 0)
}

// dots is like Dots for the items from a position on.
func (l *List) dots(f *Flow, r layout.Rect, fromRight bool, first int) (per int) {
	var tokens, above []*Card
	if c := l.needsOwnRow(f, r.W, first); c != nil && r.H > f.pitch() {
		at := layout.Point{X: r.X + c.tokenW(f)/2, Y: r.Y + f.Style.Token/2}
		if fromRight {
			at.X = r.Right() - c.tokenW(f)/2
		}
		c.Put(f, at, l.Place)
		above, r = []*Card{c}, r.Inset(layout.Insets{Top: f.pitch()})
	}
	room := r.W
	for i := range l.Cards {
		c := &l.Cards[i]
		hasRoom := c.roomAmongDots(f)+leastForDots*(1+float64(len(tokens))/2) <= room
		allowsAnother := l.Largest == 0 || tokens == nil
		isNarrowEnough := !f.isCramped() || c.tokenW(f) <= f.Style.Token
		takesToken := above == nil && allowsAnother && isNarrowEnough
		if c.Pinned && c.Index >= first && hasRoom && takesToken {
			tokens = append(tokens, c)
			room -= c.roomAmongDots(f)
		}
	}
	namesHead := l.NamesHead && first == 0 && above == nil && !f.isCramped()
	if head := l.Cards; namesHead && len(head) > 0 && !slices.Contains(tokens, &head[0]) {
		rest := room - head[0].roomAmongDots(f)
		keepsEveryDot := l.Total > maxLabelled && rest >= 2*leastForDots || f.fitDots(l.Total, rest, r.H, len(tokens)+1).per == 1
		if rest >= leastForDots && keepsEveryDot {
			tokens, room = slices.Insert(tokens, 0, &head[0]), rest
		}
	}
	if l.Largest > 0 { // lists that share a scale need the same room for their dots
		if shared := r.W - max(f.Style.Widest, f.Style.Token) - tokenGap; shared >= leastForDots {
			room = min(room, shared)
		}
	}
	g := f.fitDots(max(l.Total-first, l.Largest), room, r.H, max(len(tokens), min(l.Largest, 1)))
	if f.Canvas != nil {
		l.paintDots(f, g, r, dotsWith{tokens, above, first, fromRight})
	}
	f.Hidden += l.Total - first - len(tokens) - len(above)
	return g.per
}

// putCount counts the items below their dots, if they are too many to count by eye.
func (l *List) putCount(f *Flow, per int) {
	isHardToCount := l.Total > 2*maxLabelled && (f.Level > layout.Count || f.Subject)
	if l.Largest > 0 {
		f.per = max(f.per, per)
	} else if per > 1 || isHardToCount {
		l.count(f, per).Set(f)
	}
}

// needsOwnRow returns the first pinned item from a position on if its token leaves the dots no room in a width.
func (l *List) needsOwnRow(f *Flow, width float64, first int) *Card {
	for i := range l.Cards {
		if c := &l.Cards[i]; c.Pinned && !c.Ghost && (first == 0 || c.Index >= first) {
			leavesNoRoom := c.tokenW(f) <= width && c.roomAmongDots(f)+leastForDots > width
			if l.Largest == 0 && !f.isCramped() && leavesNoRoom {
				return c
			}
			break
		}
	}
	return nil
}

func (f *Flow) isCramped() bool { return f.Part != nil && f.IsCramped }

// roomAmongDots returns the width of a token with its margins, px. A dot must not touch its second outline.
func (c *Card) roomAmongDots(f *Flow) float64 {
	if c.Focus || c.Delayed {
		return c.tokenW(f) + 2*tokenGap
	}
	return c.tokenW(f) + tokenGap
}

// pinnedW returns the width of the widest pinned token, px.
func (l *List) pinnedW(f *Flow) (w float64) {
	for i := range l.Cards {
		if c := &l.Cards[i]; c.Pinned {
			w = max(w, c.tokenW(f))
		}
	}
	return w
}

// dotsWith says which items of a list have no dot, and where the dots start.
type dotsWith struct {
	among, above []*Card // tokens
	first        int     // the position of the first dot
	fromRight    bool
}

func (l *List) paintDots(f *Flow, g dotGrid, r layout.Rect, with dotsWith) {
	tokens := slices.Concat(with.among, with.above)
	x := func(offset float64) float64 {
		if with.fromRight {
			return r.Right() - offset
		}
		return r.X + offset
	}
	top := r.Y + (r.H-float64(g.rows)*g.pitch)/2
	trackY := r.Y + f.Style.Token/2
	inPlace := r.H <= f.Style.Token && l.Largest == 0 // in a block of dots, a token would leave a hole
	used, row := 0.0, 0
	pending := with.among
	// putTokens draws the tokens up to a position, and reports whether one is at that position.
	putTokens := func(position int) bool {
		for len(pending) > 0 && (!inPlace || pending[0].Index <= position) {
			pitch := pending[0].roomAmongDots(f)
			pending[0].Put(f, layout.Point{X: x(used + pitch/2), Y: trackY}, l.Place)
			pending = pending[1:]
			used += pitch
			row = 0
		}
		return slices.ContainsFunc(tokens, func(c *Card) bool { return c.Index == position })
	}
	for i := with.first; i < l.Total; i += g.per {
		isToken := putTokens(i)
		if standsForOne := g.per == 1 || i == l.Total-1; isToken && standsForOne {
			continue
		}
		if row == 0 {
			used += g.pitch
		}
		at := layout.Point{X: x(used - g.pitch/2), Y: top + (float64(row)+0.5)*g.pitch}
		row = (row + 1) % g.rows
		size := g.pitch - 2
		shown := i
		for shown < l.Total-1 && slices.ContainsFunc(tokens, func(c *Card) bool { return c.Index == shown }) {
			shown++ // an item with a token has no dot
		}
		if hasCard := shown < len(l.Cards) && l.Cards[shown].Index == shown; !hasCard {
			l.Dot(shown).Paint(f.Canvas, at, size)
			continue
		}
		c := &l.Cards[shown]
		c.Token.Paint(f.Canvas, at, size)
		if g.per == 1 || shown == 0 { // the first item can leave
			c.own(f.Canvas.Out[len(f.Canvas.Out)-1:])
			inside := max(r.X+f.Style.Token/2, min(at.X, r.Right()-f.Style.Token/2))
			c.record(f, layout.Square(at, size), layout.Point{X: inside, Y: trackY}, l.Place)
		}
	}
	putTokens(l.Total - 1)
}

// count returns the label that gives the length of the list, and the scale of its dots.
func (l *List) count(f *Flow, per int) *Text {
	if l.counts[per] == nil {
		t := &Text{Runs: []draw.Run{{Text: f.Style.Count(l.Unit, l.Total), Bold: true, Ink: draw.Text2}}, ID: MorePrefix + f.Zone}
		if per > 1 {
			t.Runs = append(t.Runs, draw.Inked("  "+f.scale(per), draw.Text2))
		}
		if l.counts == nil {
			l.counts = map[int]*Text{}
		}
		l.counts[per] = t
	}
	return l.counts[per]
}

func (f *Flow) scale(per int) string { return f.Style.Say("diagram.scale", "n", draw.Number(per)) }

// Scale says how many items a dot stands for in the lists before it, if that is more than one.
func Scale(f *Flow) {
	if f.per > 1 {
		(&Text{Runs: []draw.Run{draw.Inked(f.scale(f.per), draw.Text2)}}).Set(f)
	}
	f.per = 0
}

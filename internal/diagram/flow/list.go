package flow

import (
	"math"
	"slices"

	"github.com/informerscope/informerscope/internal/diagram/layout"
	"github.com/informerscope/informerscope/wasm/draw"
)

// MorePrefix starts the ID of a label that counts hidden items. The name of a zone follows it.
const MorePrefix = "open:list:"

// maxIndent is the share of the width that a label may take beside a list of several lines.
const maxIndent = 0.45

// columnW is the width of large cards in a column, px.
const columnW = 280

// List is a sequence of cards. The items that it does not draw are counted.
type List struct {
	Cards []Card
	Total int    // the number of items, which can exceed len(Cards); ghosts are not items
	Unit  string // the message that counts the items if none is drawn, such as "{n} keys"

	Reversed bool     // the first card is at the bottom right, where it leaves
	AtBottom bool     // it is the last block, and stands at the bottom of its part
	Column   bool     // at the level Cards, each card has its own line
	Beside   bool     // it follows its label at every level
	Squares  draw.Ink // if set, counted items are also drawn as squares where they fit

	slots       []slot  // reused between measurements
	moreW, allW float64 // of the counts "n more" and "n keys"; 0 until they are needed
}

// slot is the place of a card, or of the count if card is nil.
type slot struct {
	card *Card
	form form
	x, y float64
}

// packing is a list in a width.
type packing struct {
	slots         []slot
	w, h          float64
	lines, hidden int
}

// Set places the list.
func (l *List) Set(f *Flow) {
	if l.Total == 0 && len(l.Cards) == 0 {
		return
	}
	if l.slots == nil {
		l.slots = make([]slot, 0, len(l.Cards)+1)
	}
	if !l.fitsBeside(f) {
		f.afterCards = f.x > 0
		f.Break()
	}
	room := f.rest()
	p := l.choose(f, room)
	widest := p.w
	if l.Column && f.Level == layout.Cards {
		widest = max(widest, min(room, columnW))
	}
	isColumn := p.lines > 1 && p.lines == len(p.slots)
	mayHaveSquares := p.hidden > 0 && f.Level > layout.Count
	if l.Reversed || p.lines > 1 || mayHaveSquares {
		p.w = room
	}
	r := f.Place(p.w, p.h)
	if l.AtBottom {
		r.Y = max(r.Y, f.Room.Bottom()-r.H)
	}
	if isBeside := r.X > f.Room.X && !l.AtBottom; isBeside && len(p.slots) > 0 {
		f.alignLine(p.slots[0].form.h)
	}
	f.afterCards = true
	f.Hidden += p.hidden
	for _, s := range p.slots {
		at := layout.Rect{X: r.X + s.x, Y: r.Y + s.y, W: s.form.w, H: s.form.h}
		if isColumn && s.card != nil {
			at.W = widest
		}
		if l.Reversed {
			at.X = r.Right() - s.x - at.W
			at.Y = r.Bottom() - s.y - at.H
		}
		if s.card != nil {
			s.card.ask(f, s.form)
			s.card.put(f, s.form, at)
		} else if f.Canvas != nil {
			l.paintCount(f, p.hidden, at, r)
		}
	}
}

// HasRoomBeside reports whether a list of several lines can stand beside a label of width w.
func (f *Flow) HasRoomBeside(w float64) bool { return w+wordGap <= f.Room.W*maxIndent }

// AskRoomBeside asks for a width at which HasRoomBeside(w) is true.
func (f *Flow) AskRoomBeside(w float64) { f.Ask(0, (w+wordGap)/maxIndent, 0) }

// fitsBeside reports whether the list should continue the current line.
func (l *List) fitsBeside(f *Flow) bool {
	if f.x == 0 || f.Level > layout.Compact && !l.Beside {
		return false
	}
	p := l.choose(f, f.Room.W)
	if p.lines == 1 && p.w <= f.rest() {
		return true
	}
	tooWide := slices.ContainsFunc(p.slots, func(s slot) bool { return s.form.w > f.rest() })
	return l.Beside && !tooWide && f.x <= f.Room.W*maxIndent
}

// choose packs as many cards as the level allows.
func (l *List) choose(f *Flow, room float64) packing {
	const sampleLines = 8 // of a list that is too long to draw whole
	limit := f.limit()
	if l.Total > len(l.Cards) {
		limit = min(limit, sampleLines)
	}
	if f.inGroup && limit <= sampleLines {
		limit = min(limit, 1)
	}
	if limit == 0 {
		return l.pack(f, room, 0, f.Subject, math.MaxInt)
	}
	for first := len(l.Cards); first > 0; {
		p := l.pack(f, room, first, true, limit)
		if p.lines <= limit {
			return p
		}
		first = min(first, len(p.slots)) - 1
	}
	squaresOnly := f.inGroup && l.Squares != draw.None
	return l.pack(f, room, 0, f.Subject || !squaresOnly, math.MaxInt)
}

// pack places the first cards, the pinned cards if asked, and a count of the others. It gives up when it
// exceeds a number of lines.
func (l *List) pack(f *Flow, room float64, first int, pinned bool, limit int) packing {
	p := packing{slots: l.slots[:0], hidden: l.Total}
	space := gap
	if f.Level == layout.Cards {
		space = 8
	}
	var x, y float64
	add := func(card *Card, m form) {
		if p.lines == 0 {
			p.lines = 1
		} else if x+m.w > room || l.Column && f.Level == layout.Cards {
			p.lines++
			x = 0
			y = p.h + space - 1
		}
		p.slots = append(p.slots, slot{card, m, x, y})
		p.w = max(p.w, x+m.w)
		p.h = max(p.h, y+m.h)
		x += m.w + space
	}
	for i := 0; i < len(l.Cards) && p.lines <= limit; i++ {
		card := &l.Cards[i]
		if i < first || pinned && card.Pinned {
			add(card, card.form(f, room))
			if !card.Ghost {
				p.hidden--
			}
		}
	}
	if p.hidden > 0 {
		if l.moreW == 0 {
			l.moreW = draw.TextWidth(l.count(f, l.Total, true), f.Style.Size, true, false)
			l.allW = draw.TextWidth(l.count(f, l.Total, false), f.Style.Size, true, false)
		}
		w := l.moreW
		if p.hidden == l.Total {
			w = l.allW
		}
		add(nil, form{w: min(w, room), h: LineH})
	}
	l.slots = p.slots
	return p
}

func (l *List) count(f *Flow, n int, more bool) string {
	if more {
		return f.Style.Count("diagram.more", n)
	}
	return f.Style.Count(l.Unit, n)
}

// paintCount writes the number of hidden items, with a square for each if the rest of the line has room.
func (l *List) paintCount(f *Flow, hidden int, at, list layout.Rect) {
	label := l.count(f, hidden, hidden < l.Total)
	if draw.TextWidth(label, f.Style.Size, true, false) > at.W+0.01 {
		label = "+" + draw.Number(hidden)
	}
	f.Canvas.Words(at.X, at.Y+baseline, f.Style.Size, draw.Start, draw.Text2, draw.Bold(label)).ID = MorePrefix + f.Zone
	if l.Squares == draw.None {
		return
	}
	free := list.Right() - at.Right() - gap
	if l.Reversed {
		free = at.X - list.X - gap
	}
	for rows := 1; rows <= 3; rows++ {
		pitch := math.Floor(16 / float64(rows))
		width := float64((hidden+rows-1)/rows) * pitch
		if width > free {
			continue
		}
		x := at.Right() + gap
		if l.Reversed {
			x = at.X - gap - width
		}
		var pen draw.Pen
		for i := range hidden {
			Square(&pen, x+float64(i/rows)*pitch, at.Y+4+float64(i%rows)*pitch, math.Round(pitch*0.75))
		}
		f.Canvas.Path(&pen, draw.None, 0).Fill = l.Squares
		return
	}
}

// Square adds a square to a path.
func Square(pen *draw.Pen, x, y, side float64) {
	pen.Move(x, y).H(x + side).V(y + side).H(x).Push(draw.Seg{Op: 'Z', X: x, Y: y})
}

package closeup

import (
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram/layout"
)

// Horizontal distances in an index, px.
const (
	usualArrows = 72.0 // the two gaps between the columns
	tightArrows = 44.0
	keyIndent   = 22.0 // of a key below its value
	valueInset  = 14.0 // on both sides of a value's text
)

// indexColumns is how one form of the indices shares the width. Its rectangles have no height.
type indexColumns struct {
	values, keys, cards layout.Rect

	keyPitch     float64
	keysHaveDots bool // a key has no letters, and its arrow leads to the card with its name
	isStacked    bool // a value stands above its keys
	hasTallCards bool

	rowH     float64 // the least height of a row of keys
	cardH    float64
	headingH float64 // above an index
}

// columns measures the names, and shares the rest. The arrows give way first, then the notes, and then the values
// wrap. If that is not enough, each value stands above its keys, or else the keys become dots.
func (x *indexer) columns(s *sheet, slots *indexSlots) (c indexColumns) {
	body := s.room.Inset(layout.Even(pad, indexPadY))
	body.H = 0
	leastCardW := max(s.tokenW+2*cardInset, x.leastNoteW+cardMargins, s.width(s.headline(0, "closeup.items.short")...))
	besideW := s.tokenW + cardMargins + x.leastNoteW // of a card with its note beside its token
	cardW := max(x.cardW, besideW)
	c.cards, c.cardH = body, max(32, s.tokenH+6)
	if !s.shows("indices") {
		if c.hasTallCards = besideW > body.W; c.hasTallCards {
			c.cardH = s.tallCardH()
		}
		return c
	}
	if !s.shows("items") {
		leastCardW, besideW, cardW = 0, 0, body.W/8
	}
	if slots.form.headingLines == 0 {
		body = body.Inset(layout.Insets{Left: x.nameW + pad/2})
	}
	abreast := slots.widestRow()
	if slots.lacksObjects {
		abreast++ // for the count
	}
	abreast = min(abreast, max(2, int(body.W/4/(s.tokenH+2))))
	wholeValueW := s.width(draw.Bold(x.longestValue)) + valueInset + 1
	leastValueW := max(40, min(wholeValueW, max(96, 0.6*wholeValueW)))

	c.keyPitch = s.tokenW + 2
	free := body.W - leastCardW - tightArrows
	switch {
	case float64(abreast)*c.keyPitch+leastValueW <= free:
	case slots.form.rowPerKey && keyIndent+c.keyPitch <= free+tightArrows/2:
		c.isStacked = true
	case !s.shows("items"): // nothing else has the names, so the keys that do not fit are counted
		abreast = min(abreast, max(2, int((free-leastValueW)/c.keyPitch)))
		s.needWidth(2*pad + tightArrows + 60 + float64(abreast)*c.keyPitch)
	default:
		c.keysHaveDots, c.keyPitch = s.growth() > 0, s.tokenH+2
		abreast = min(abreast, max(2, int((free-leastValueW)/c.keyPitch)))
	}
	keysW := float64(abreast) * c.keyPitch

	// Each part grows from its least width, in the order of its importance.
	valueW, arrowsW, wantedCardW := leastValueW, tightArrows, cardW
	cardW = leastCardW
	spare := body.W - keysW - valueW - arrowsW - cardW
	if c.isStacked {
		spare += valueW - keyIndent + tightArrows/2
	}
	grow := func(w *float64, wanted float64) {
		more := max(0, min(spare, wanted-*w))
		*w += more
		spare -= more
	}
	if spare < 0 {
		valueW = max(40, valueW+spare)
	}
	if !c.isStacked {
		grow(&valueW, wholeValueW)
	}
	if besideW-cardW <= spare {
		grow(&cardW, besideW)
	}
	grow(&arrowsW, max(usualArrows, body.W/6))
	grow(&cardW, wantedCardW)
	grow(&valueW, x.valueW)
	arrowsW += max(0, spare)

	c.values, c.keys = body, body
	c.values.W = valueW
	c.keys.X, c.keys.W = c.values.Right()+arrowsW*valueToKey/(valueToKey+keyToObject), keysW
	c.cards.X, c.cards.W = body.Right()-cardW, cardW
	if c.isStacked {
		c.keys.X = body.X + keyIndent
		c.values.W = min(wholeValueW+pad, c.keys.Right()-body.X)
	}
	if c.hasTallCards = cardW < besideW; c.hasTallCards {
		c.cardH = s.tallCardH()
	}
	c.rowH = max(s.tokenH+2, 24+s.wrappedH(c.values.W-valueInset, draw.Bold(x.longestValue)))
	c.headingH = slots.form.headingLines * lineH
	if slots.form.headingLines > 0 {
		wrapped := 0.0
		for _, in := range slots.indices {
			own := s.wrappedH(c.headingW(), s.indexHeading(in.Name))
			if slots.form.headingLines == 2 {
				own += s.wrappedH(c.headingW(), indexPath(in))
			}
			wrapped = max(wrapped, own)
		}
		c.headingH += wrapped
	}
	return c
}

// headingW returns the room of an index's heading.
func (c indexColumns) headingW() float64 { return c.cards.X - pad - 2 }

// rowsOf returns how many rows an entry takes.
func (c indexColumns) rowsOf(form indexForm, e entrySlot) float64 {
	if c.isStacked {
		return 1 + float64(len(e.keys))
	}
	return form.rowsOf(e)
}

// height returns the height of all indices, if each of their rows is pitch px high.
func (c indexColumns) height(slots *indexSlots, pitch float64) float64 {
	rows := 0.0
	for _, in := range slots.indices {
		own := 0.0
		for _, e := range in.entries {
			own += c.rowsOf(slots.form, e)
		}
		rows += max(1, own)
	}
	return max(lineH, c.headingH*float64(len(slots.indices))) + rows*pitch
}

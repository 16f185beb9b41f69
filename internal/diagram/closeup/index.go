package closeup

import (
	"slices"
	"strings"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/flow"
	"github.com/informerscope/informerscope/internal/diagram/layout"
)

// indexer draws an Indexer as arrows from each value to its keys, and from each key to its object.
type indexer struct {
	chapter              []*sheet
	nameW, valueW, cardW float64 // of the widest, px
	pathW, keyW          float64
	leastValueW          float64 // at which no value is shortened
	fullest              float64 // the most rows in one step

	shared *indexSlots // of the whole chapter; nil until the first paint

	pending []trace.Event // in the phase objectsWritten, the change that the indices do not show yet
}

// The phases of the index close-up.
const (
	objectsWritten = iota + 1
	valueFound
	keysFound
)

// Horizontal distances, px.
const (
	valueToKey  = 56.0
	keyToObject = 110.0
	indexPadY   = 5.0
)

func (*indexer) exists(s *state.State) bool { return s.Recorder().HasPart("store") }

func (x *indexer) measure(chapter []*sheet) (w, h float64) {
	const mostKeyRows = 9 // more arrows are easier to follow from shared rows
	x.chapter = chapter
	x.leastValueW, x.keyW = 40, TokenSize
	x.cardW = chapter[0].width(chapter[0].say("closeup.items", "kind", chapter[0].brief(chapter[0].state.Kind()))...) + 1
	for i, s := range chapter {
		slots := slotsOf(chapter[i:i+1], maxObjects)
		for _, key := range keyIDs(s.step, slots.objects) {
			keyW := widthOf(s.step.Object(key).FitKey(TokenSize, diagram.MaxTokenW))
			x.cardW = max(x.cardW, keyW-TokenSize+s.cardWidth("", objectNote(s, key, narrowW/2)))
			x.keyW = max(x.keyW, keyW)
		}
		for _, in := range slots.indices {
			x.nameW = max(x.nameW, s.width(draw.Bold(in.Name)))
			x.pathW = max(x.pathW, s.width(draw.Regular(in.Path)), s.width(indexHeading(in.Name)))
			for _, e := range in.entries {
				x.leastValueW = max(x.leastValueW, s.width(draw.Bold(e.value()))+2*pad)
			}
		}
		rows, headings := slots.extent(indexForms[0])
		x.fullest = max(x.fullest, rows)
		if rows > mostKeyRows {
			rows, headings = slots.extent(indexForms[1])
		}
		cardH := usualKeyRow
		if x.keyW > TokenSize && x.cardW > s.view.W/3 {
			cardH = tallCardH
		}
		cardsH := lineH + float64(len(slots.objects))*(cardH+4)
		footerH := s.paragraphHeight(min(s.view.W, narrowW)-2*pad, indexFooter(s, slots)...)
		h = max(h, max(headings+rows*usualKeyRow, cardsH)+max(footerH, lineH))
	}
	x.valueW = max(96, x.leastValueW, x.pathW-valueToKey-chapter[0].tokenW)
	return x.valueW + valueToKey + x.keyW + keyToObject + x.cardW + 2*pad, h + 2*indexPadY
}

// slots returns the slots of a sheet's step. Steps share them, unless that would leave large gaps.
func (x *indexer) slots(s *sheet) *indexSlots {
	const widestGap = 2 // rows
	if x.shared == nil {
		x.shared = fittedSlots(x.chapter...)
	}
	if rows, _ := x.shared.extent(indexForms[0]); rows <= x.fullest+widestGap && !x.shared.isShort {
		return x.shared
	}
	return fittedSlots(s.still())
}

// fittedSlots returns the slots of some steps that fit above their footers.
func fittedSlots(steps ...*sheet) *indexSlots {
	room := steps[0].room.Inset(layout.Even(pad, indexPadY))
	for footerH := lineH; ; {
		h := room.H - footerH
		slots := slotsOf(steps, max(1, min(maxObjects, int((h-lineH)/lowestCardRow))))
		slots.fit(h, steps[0].isNarrow())
		slots.footerH = footerH
		for _, s := range steps {
			footerH = max(footerH, s.paragraphHeight(room.W, indexFooter(s, slots)...))
		}
		if footerH == slots.footerH {
			return slots
		}
	}
}

// indexPainter paints one sheet.
type indexPainter struct {
	*sheet
	*indexSlots
	pending []trace.Event
	ids     map[string]trace.ID
	query   Lookup

	values, keys, cards layout.Rect // the columns
	rowH, keyPitch      float64
	wholeKeyW           float64 // of the widest token with its namespace
	wholeCardW          float64 // of the widest card in one line
}

func (x *indexer) paint(s *sheet) {
	p := indexPainter{sheet: s, indexSlots: x.slots(s), query: s.lookup(), wholeKeyW: x.keyW, wholeCardW: x.cardW}
	p.ids = keyIDs(s.step, p.objects)
	if s.phase == objectsWritten {
		p.pending = x.pending
	}
	s.frame(s.room, flow.InformerBox).ID = "zone:store"
	body := s.room.Inset(layout.Even(pad, indexPadY))
	body.H -= p.footerH
	x.setColumns(&p, body)
	if s.shows("items") {
		p.items()
	}
	if s.shows("indices") {
		p.allIndices()
	}
	hints := []string{"closeup.version"}
	if s.view.Lookups && len(s.state.Index) > 0 && s.shows("indices") {
		hints = []string{"closeup.index.select", "closeup.version"}
	}
	footer := indexFooter(s, p.indexSlots)
	if legend := s.legend(s.tokens); legend != nil && s.paragraphHeight(body.W, slices.Concat(footer, legend)...) <= p.footerH {
		footer = append(footer, legend...)
	}
	s.footer(layout.Rect{X: body.X, Y: body.Bottom(), W: body.W, H: p.footerH}, footer, hints...)
}

// fitKey fits a token in a column. It has its namespace if all keys of that column can.
func (p *indexPainter) fitKey(t diagram.Token, w float64) diagram.Token {
	if p.wholeKeyW <= w {
		return t.FitKey(TokenSize, w)
	}
	return fit(t, w)
}

// setColumns shares the width. The arrows give way first, and then the values and the cards alike.
func (x *indexer) setColumns(p *indexPainter, body layout.Rect) {
	const usualArrows, tightArrows, tightBody = 72.0, 48.0, 340.0
	if !p.shows("indices") {
		p.cards = body
		return
	}
	if p.form.headingLines == 0 {
		body = body.Inset(layout.Insets{Left: min(x.nameW, body.W/6) + pad/2})
	}
	columns := p.widestRow()
	if p.lacksObjects {
		columns++ // for the count
	}
	columns = min(columns, max(2, int(body.W/4/lowestKeyRow)))
	cardW := x.cardW
	if !p.shows("items") {
		cardW = body.W / 8
	}
	keyRoom := max(body.W*min(0.3, 0.17*float64(columns)), body.W*0.8-x.valueW-cardW)/float64(columns) - 2
	shortestArrows := max(usualArrows, body.W/5)
	if body.W < tightBody {
		shortestArrows = tightArrows
	}
	// Short values give their room to the keys, as long as a card can still show its name above its note.
	leastCardW := min(cardW, max(p.tokenW+2*cardInset, body.W/3))
	keyRoom = max(keyRoom, min(p.tokenW, (body.W-shortestArrows-x.leastValueW-leastCardW)/float64(columns)-2))
	p.keyPitch = p.tokenRoom(keyRoom) + 2
	if x.keyW <= keyRoom {
		p.keyPitch = x.keyW + 2
	}
	keysW := float64(columns) * p.keyPitch
	cardW = min(cardW, max(body.W/2, body.W*0.8-keysW-x.valueW)) // a note can take two lines
	arrowsW := max(shortestArrows, body.W-keysW-x.valueW-cardW)
	shrink := (body.W - keysW - arrowsW) / (x.valueW + cardW)
	p.values, p.keys, p.cards = body, body, body
	given := max(0, min(leastCardW-cardW*shrink, x.valueW*shrink-x.leastValueW)) // by the values to the cards
	p.values.W = x.valueW*shrink - given
	p.keys.X = p.values.Right() + arrowsW*valueToKey/(valueToKey+keyToObject)
	p.keys.W = keysW
	p.cards.W = cardW*shrink + given
	p.cards.X = body.Right() - p.cards.W
}

// indexFooter returns the step's call with its outcome, and counts what has no slot.
func indexFooter(s *sheet, slots *indexSlots) (sentences [][]draw.Run) {
	if query := s.lookup(); query.Shown {
		sentence := "*" + query.Call(s.brief) + "* "
		if len(query.Computed) > 0 {
			sentence += s.Msg("closeup.index.computes", "values", s.brief(strings.Join(query.Computed, ", ")))
		}
		if s.phase == 0 {
			sentence += query.Outcome(s.Msg)
		}
		sentences = append(sentences, flow.Rich(sentence))
	} else {
		sentences = s.callSentences()
	}
	ids := keyIDs(s.step, slots.objects)
	objects, values := len(s.state.Store.Items), len(s.state.Index)
	for _, name := range slots.objects {
		if _, exists := s.state.Store.Get(ids[name]); exists {
			objects--
		}
	}
	for _, in := range slots.indices {
		for _, e := range in.entries {
			if len(posting(s.state, e.name)) > 0 {
				values--
			}
		}
	}
	if objects > 0 {
		sentences = append(sentences, s.say("closeup.more.objects", "n", draw.Number(objects)))
	}
	if values > 0 && s.shows("indices") {
		sentences = append(sentences, s.say("closeup.more.values", "n", draw.Number(values)))
	}
	return sentences
}

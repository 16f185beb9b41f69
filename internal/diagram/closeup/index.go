package closeup

import (
	"cmp"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagram/flow"
	"github.com/informerscope/informerscope/internal/diagram/layout"
	"github.com/informerscope/informerscope/wasm/draw"
	"github.com/informerscope/informerscope/wasm/text"
)

// indexer draws an Indexer as arrows from each value to its keys, and from each key to its object.
type indexer struct {
	chapter              []*sheet
	nameW, valueW, cardW float64 // of the widest, px
	pathW                float64
	fullest              float64 // the most rows in one step

	footerH float64
	shared  *indexSlots // of the whole chapter; nil until the first paint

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

func (*indexer) exists(s *state.State) bool { return hasPart(s, "store") }

func hasPart(s *state.State, kind string) bool {
	return slices.ContainsFunc(s.Recorder().Parts(), func(p trace.Part) bool { return strings.HasPrefix(p.Kind, kind) })
}

func (x *indexer) measure(chapter []*sheet) (w, h float64) {
	const mostKeyRows = 9 // more arrows are easier to follow from shared rows
	x.chapter = chapter
	x.valueW, x.cardW = 96, 190
	for i, s := range chapter {
		slots := slotsOf(chapter[i:i+1], maxObjects)
		for name, key := range keyIDs(s.step, slots.objects) {
			x.cardW = max(x.cardW, s.cardWidth(name, objectNote(s, key)))
		}
		for _, in := range slots.indices {
			x.nameW = max(x.nameW, s.width(draw.Bold(in.Name)))
			x.pathW = max(x.pathW, s.width(draw.Regular(in.Path)), s.width(indexHeading(in.Name)))
			for _, e := range in.entries {
				x.valueW = max(x.valueW, s.width(draw.Bold(e.value()))+2*pad)
			}
		}
		rows, headings := slots.extent(indexForms[0])
		x.fullest = max(x.fullest, rows)
		if rows > mostKeyRows {
			rows, headings = slots.extent(indexForms[1])
		}
		cardsH := lineH + float64(len(slots.objects))*(usualKeyRow+4)
		footerH := s.paragraphHeight(min(s.view.W, narrowW)-2*pad, indexFooter(s, slots)...)
		h = max(h, max(headings+rows*usualKeyRow, cardsH)+max(footerH, lineH))
	}
	x.valueW = max(x.valueW, x.pathW-valueToKey-TokenSize)
	return x.valueW + valueToKey + TokenSize + keyToObject + x.cardW + 2*pad, h + 2*indexPadY
}

// slots returns the slots of a sheet's step. Steps share them, unless that would leave large gaps.
func (x *indexer) slots(s *sheet) *indexSlots {
	const widestGap = 2 // rows
	forms := indexForms
	if s.isNarrow() {
		forms = forms[:len(forms)-1]
	}
	fitted := func(steps ...*sheet) *indexSlots {
		h := s.room.H - 2*indexPadY - x.footerH
		slots := slotsOf(steps, max(1, min(maxObjects, int((h-lineH)/lowestCardRow))))
		slots.fit(forms, h)
		return slots
	}
	if x.shared == nil {
		x.footerH = lineH
		for _, step := range slices.Concat(x.chapter, x.chapter) { // a higher footer can leave out more
			x.footerH = max(x.footerH, s.paragraphHeight(s.room.W-2*pad, indexFooter(step, fitted(step))...))
		}
		x.shared = fitted(x.chapter...)
	}
	if rows, _ := x.shared.extent(indexForms[0]); rows <= x.fullest+widestGap && !x.shared.isShort {
		return x.shared
	}
	return fitted(s.still())
}

// indexPainter paints one sheet.
type indexPainter struct {
	*sheet
	*indexSlots
	pending []trace.Event
	ids     map[string]trace.ID
	query   Lookup

	values, keys, cards layout.Rect // the columns
	rowH                float64
}

func (x *indexer) paint(s *sheet) {
	p := indexPainter{sheet: s, indexSlots: x.slots(s), query: s.lookup()}
	p.ids = keyIDs(s.step, p.objects)
	if s.phase == objectsWritten {
		p.pending = x.pending
	}
	s.frame(s.room, flow.InformerBox)
	body := s.room.Inset(layout.Even(pad, indexPadY))
	body.H -= x.footerH
	x.setColumns(&p, body)
	if s.shows("items") {
		p.items()
	}
	if s.shows("indices") {
		p.allIndices()
	}
	footer := indexFooter(s, p.indexSlots)
	withHint := append(slices.Clip(footer), s.say("closeup.index.select"))
	canSelect := s.view.Lookups && len(s.state.Index) > 0 && s.shows("indices")
	if canSelect && s.paragraphHeight(body.W, withHint...) <= x.footerH {
		footer = withHint
	}
	s.paragraph(layout.Rect{X: body.X, Y: body.Bottom(), W: body.W}, footer...)
}

// setColumns shares the width. The arrows give way first, and then the values and the cards alike.
func (x *indexer) setColumns(p *indexPainter, body layout.Rect) {
	const shortestArrows = 72.0
	if !p.shows("indices") {
		p.cards = body
		return
	}
	if p.form.headingLines == 0 {
		body = body.Inset(layout.Insets{Left: min(x.nameW, body.W/6) + pad/2})
	}
	columns := p.widestRow()
	if p.isShort {
		columns++ // for the count
	}
	keysW := float64(min(columns, max(2, int(body.W/4/lowestKeyRow)))) * lowestKeyRow
	cardW := x.cardW
	if !p.shows("items") {
		cardW = body.W / 4
	}
	arrowsW := max(shortestArrows, body.W/5, body.W-keysW-x.valueW-cardW)
	shrink := (body.W - keysW - arrowsW) / (x.valueW + cardW)
	p.values, p.keys, p.cards = body, body, body
	p.values.W = x.valueW * shrink
	p.keys.X = p.values.Right() + arrowsW*valueToKey/(valueToKey+keyToObject)
	p.keys.W = keysW
	p.cards.W = cardW * shrink
	p.cards.X = body.Right() - p.cards.W
}

func objectID(key string) string { return "obj:store:" + key }

// items paints a card for each object.
func (p *indexPainter) items() {
	const highestRow, highestCard = 62.0, 38.0
	p.title(point(p.cards.X, p.cards.Y+lineH/2), p.cards.W, "closeup.items", "kind", p.brief(p.state.Kind())).Zone = "store"
	room := p.cards.Inset(layout.Insets{Top: lineH})
	rowH := min(highestRow, room.H/float64(max(1, len(p.objects))))
	top := room.Y + min(2*lineH, (room.H-rowH*float64(len(p.objects)))/2)
	for i, name := range p.objects {
		key := p.ids[name]
		object, exists, written := p.stored(key)
		if object == 0 {
			continue
		}
		h := min(highestCard, rowH-2)
		r := layout.Rect{X: room.X, Y: top + float64(i)*rowH + (rowH-h)/2, W: room.W, H: h}
		token := p.step.Object(key)
		token.Crossed = !exists
		isReturned := p.query.Returned(key) && p.phase == 0 || hasKey(p.directCall().Returned, key)
		look := plate{lit: isReturned || written && exists && p.showsWrites(), dashed: !exists}
		if item, _ := p.state.Store.Get(key); !exists || item.Touched {
			look.edge = draw.Err
		}
		p.card(objectID(name), r, look, token, draw.Plain(name), objectNote(p.sheet, key))
	}
}

// showsWrites reports whether the step's writes are highlighted. A lookup comes first, and filling an empty store
// would highlight everything.
func (p *indexPainter) showsWrites() bool {
	return !p.query.Shown && (len(p.step.Prev.Store.Items) > 0 || len(p.step.State.Store.Items) == 1)
}

// objectNote returns an object's version, and the index values that its key does not show.
func objectNote(s *sheet, key trace.ID) string {
	const mostValues = 3
	item, exists := s.state.Store.Get(key)
	switch query := s.lookup(); {
	case !exists:
		return s.Msg("stage.removed")
	case item.Touched:
		return s.Msg("diagram.mutated")
	case query.Tested(key) && query.Selector != "" && s.phase == 0:
		verdict := "lookup.mismatch"
		if query.Returned(key) {
			verdict = "lookup.match"
		}
		return strings.TrimSpace(draw.Plain(query.Labels(item)) + "  " + s.Msg(verdict))
	}
	indexed := s.state
	if last, _ := s.step.State.Store.Get(key); last.Object == item.Object { // its entries can still be on their way
		indexed = s.step.State
	}
	var values []string
	for _, in := range indexed.Indexers {
		first := len(values)
		for _, p := range indexed.Index {
			value, isOwn := strings.CutPrefix(p.Name, in.Name+"=")
			isInKey := strings.HasPrefix(in.Path, ".metadata.name")
			if isOwn && !isInKey && slices.Contains(p.Keys, key) {
				values = append(values, shortValue(value))
			}
		}
		slices.Sort(values[first:])
	}
	if len(values) > mostValues {
		values = append(values[:mostValues], "…")
	}
	return strings.TrimSpace(s.version(item.Object) + "  " + strings.Join(values, ", "))
}

func shownValue(value string) string { return cmp.Or(text.Visible(value), `""`) }

// shortValue leaves out the registry or folder of a long value.
func shortValue(value string) string {
	const longest = 20 // bytes
	if len(value) > longest {
		value = LastElement(value)
	}
	return shownValue(value)
}

// indexFooter returns the step's call with its outcome, and counts what has no slot.
func indexFooter(s *sheet, slots *indexSlots) (sentences [][]draw.Run) {
	if query := s.lookup(); query.Shown {
		sentences = append(sentences, rich("*"+query.Call(s.brief)+"*"))
		if s.phase == 0 {
			sentences = append(sentences, rich(query.Outcome(s.Msg)))
		}
	} else {
		sentences = s.callSentences()
	}
	ids := keyIDs(s.step, slots.objects)
	objects, values := len(s.state.Store.Items), len(s.state.Index)
	var drawn []trace.ID
	for _, name := range slots.objects {
		if _, exists := s.state.Store.Get(ids[name]); exists {
			drawn = append(drawn, ids[name])
		}
	}
	for _, in := range slots.indices {
		for _, e := range in.entries {
			if len(s.posting(e.name)) > 0 {
				values--
			}
		}
	}
	if !s.shows("items") {
		sentences = append(sentences, s.legend(drawn)...)
	}
	if objects > len(drawn) {
		sentences = append(sentences, s.say("closeup.more.objects", "n", draw.Number(objects-len(drawn))))
	}
	if values > 0 && s.shows("indices") {
		sentences = append(sentences, s.say("closeup.more.values", "n", draw.Number(values)))
	}
	return sentences
}

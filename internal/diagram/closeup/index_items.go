package closeup

import (
	"cmp"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram/layout"
	"github.com/informerscope/informerscope/internal/text"
)

func objectID(key string) string { return "obj:store:" + key }

// items paints a card for each object.
func (p *indexPainter) items() {
	const highestRow, highestCard = 62.0, 38.0
	heading := "closeup.items"
	if p.width(p.say(heading, "kind", "")...) > p.cards.W {
		heading = "closeup.items.short"
	}
	p.title(point(p.cards.X, p.cards.Y+lineH/2), p.cards.W, heading, "kind", p.brief(p.state.Kind())).Zone = "store"
	room := p.cards.Inset(layout.Insets{Top: lineH})
	rowH := min(highestRow, room.H/float64(max(1, len(p.objects))))
	top := room.Y + min(2*lineH, (room.H-rowH*float64(len(p.objects)))/2)
	h := min(highestCard, rowH-2)
	isTall := p.wholeCardW > room.W+pad && p.wholeKeyW > TokenSize && rowH > tallCardH
	if isTall {
		h = tallCardH
	}
	for i, name := range p.objects {
		key := p.ids[name]
		object, exists, written := p.stored(key)
		if object == 0 {
			continue
		}
		r := layout.Rect{X: room.X, Y: top + float64(i)*rowH + (rowH-h)/2, W: room.W, H: h}
		token := p.step.Object(key)
		token.Crossed = !exists
		isReturned := p.query.Returned(key) && p.phase == 0 || hasKey(p.directCall().Returned, key)
		isNew := written && exists && p.showsWrites()
		look := plate{lit: isReturned || isNew, dashed: !exists}
		if item, _ := p.state.Store.Get(key); !exists || item.Touched {
			look.edge = draw.Err
		}
		if isTall {
			p.tallCard(objectID(name), r, look, token.FitKey(TokenSize, r.W-2*cardInset), objectNote(p.sheet, key, r.W+TokenSize))
			continue
		}
		note := objectNote(p.sheet, key, r.W+TokenSize+pad-p.tokenRoom(r.W/2))
		p.card(objectID(name), r, look, token.FitKey(TokenSize, p.besideNote(r.W, note)), "", note)
	}
}

// showsWrites reports whether the step's writes are highlighted. A lookup comes first, and filling an empty store
// would highlight everything.
func (p *indexPainter) showsWrites() bool {
	return !p.query.Shown && (len(p.step.Prev.Store.Items) > 0 || len(p.step.State.Store.Items) == 1)
}

// objectNote returns an object's version, and the index values that its key does not show. It leaves out those
// that do not fit on a card, because a cut in the middle would make two values look like one.
func objectNote(s *sheet, key trace.ID, cardW float64) string {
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
	var values, gained []string
	for _, in := range indexed.Indexers {
		first := len(values)
		for _, p := range indexed.Index {
			value, isOwn := strings.CutPrefix(p.Name, in.Name+"=")
			isInKey := strings.HasPrefix(in.Path, ".metadata.name")
			if !isOwn || isInKey || !slices.Contains(p.Keys, key) {
				continue
			}
			values = append(values, shortValue(value))
			if old, _ := s.step.Prev.FindEntry(p.Name); item.Old != 0 && !slices.Contains(old.Keys, key) {
				gained = append(gained, shortValue(value))
			}
		}
		slices.Sort(values[first:])
	}
	note, separator, rest := s.version(item.Object), "  ", ""
	if gained != nil && len(gained) < len(values) && s.cardWidth(note, strings.Join(values, ", ")+" …") > cardW {
		values, rest = gained, " …"
	}
	for _, value := range values {
		if s.cardWidth("", note+separator+value+" …") > cardW {
			rest = " …"
			continue
		}
		note += separator + value
		separator = ", "
	}
	return note + rest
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

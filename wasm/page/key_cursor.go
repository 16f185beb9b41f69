package page

import (
	"cmp"

	"github.com/informerscope/informerscope/internal/ui/dom"
	"github.com/informerscope/informerscope/internal/ui/keymark"
	"github.com/informerscope/informerscope/wasm/player"
)

// cursorID stands for the button of the keymark.Cursor.
const cursorID = "cursor"

// cursorLabel names the cursor's key. If the cursor has the focus, it also says where the key is, which takes a
// scan of the whole state.
func (p *Page) cursorLabel() string {
	key, card := p.marks.cursor.Key, ""
	if p.laid.focused() == cursorID {
		card = p.Cards([]string{"key:" + key})[0]
	}
	return p.T("tokens.cursor", "key", cmp.Or(card, visible(key)))
}

// markCursor marks the cursor's key, and gives the card and the button the same text.
func (p *Page) markCursor() {
	if button := p.laid.tokens[cursorID]; button != nil {
		button.setLabel(p.cursorLabel())
		p.marks.focused = p.marks.cursor.Key
		p.markAs(p.marks.cursor.Key, button.label)
	}
}

func (p *Page) moveCursor(e dom.Event) dom.Msg {
	by := map[string]int{"ArrowDown": 1, "ArrowUp": -1}[e.Get("key").String()]
	if by == 0 || tokenOf(e) != cursorID {
		return nil
	}
	e.PreventDefault()
	p.marks.cursor.Move(p.stage.shapes, p.marks.buttoned, by)
	p.placeTokens()
	return p.focusToken(e)
}

// withCursor adds the cursor's button if some key in the diagram has no button.
func (p *Page) withCursor(keys []player.Spot, labels []string, size float64) ([]player.Spot, []string) {
	p.marks.buttoned = map[string]bool{}
	for _, spot := range keys {
		p.marks.buttoned[keymark.Of(p.stage.shapes, spot.ID)] = true
	}
	if p.laid.focused() == cursorID { // the focus stays on a dot that becomes a token
		delete(p.marks.buttoned, p.marks.cursor.Key)
	}
	body := p.marks.cursor.Place(p.stage.shapes, p.marks.buttoned)
	opensPlayground := p.sideIsClosed() && p.Head != nil && p.Head.First() // it starts with only its actions
	if body == nil || opensPlayground {
		return keys, labels
	}
	spot := player.Spot{ID: cursorID, X0: body.X, Y0: body.Y, X1: body.X + body.W, Y1: body.Y + body.H, Gap: outlineAway + outlined}
	return append(keys, grown(spot, size)), append(labels, p.cursorLabel())
}

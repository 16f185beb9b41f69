package page

import (
	"cmp"

	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/internal/ui/dom"
	"github.com/informerscope/informerscope/internal/ui/keymark"
)

// cursorID stands for the button of the keymark.Cursor.
const cursorID = "cursor"

// cursorLabel names the cursor's key. If the cursor has the focus, it also says where the key is, which takes a
// scan of the whole state.
func (ov *overlay) cursorLabel() string {
	key, card := ov.marks.cursor.Key, ""
	if ov.laid.focused() == cursorID {
		card = ov.Inspector.Cards([]string{"key:" + key})[0]
	}
	return ov.T("tokens.cursor", "key", cmp.Or(card, text.Visible(key)))
}

// markCursor marks the cursor's key, and gives the card and the button the same text.
func (ov *overlay) markCursor() {
	if button := ov.laid.tokens[cursorID]; button != nil {
		button.setLabel(ov.cursorLabel())
		ov.marks.focused = ov.marks.cursor.Key
		ov.markAs(ov.marks.cursor.Key, button.label)
	}
}

func (ov *overlay) moveCursor(e dom.Event) dom.Msg {
	by := map[string]int{"ArrowDown": 1, "ArrowUp": -1}[e.Get("key").String()]
	if by == 0 || tokenOf(e) != cursorID {
		return nil
	}
	e.PreventDefault()
	ov.marks.cursor.Move(ov.stage.shapes, ov.marks.buttoned, by)
	ov.placeTokens()
	return ov.focusToken(e)
}

// withCursor adds the cursor's button if some key in the diagram has no button.
func (ov *overlay) withCursor(keys []keymark.Spot, labels []string, size float64) ([]keymark.Spot, []string) {
	ov.marks.buttoned = map[string]bool{}
	for _, spot := range keys {
		ov.marks.buttoned[keymark.Of(ov.stage.shapes, spot.ID)] = true
	}
	if ov.laid.focused() == cursorID { // the focus stays on a dot that becomes a token
		delete(ov.marks.buttoned, ov.marks.cursor.Key)
	}
	body := ov.marks.cursor.Place(ov.stage.shapes, ov.marks.buttoned)
	opensPlayground := ov.onlyActions && ov.Head() != nil && ov.Head().First() // it starts with only its actions
	if body == nil || opensPlayground {
		return keys, labels
	}
	spot := keymark.Spot{ID: cursorID, X0: body.X, Y0: body.Y, X1: body.X + body.W, Y1: body.Y + body.H, Gap: outlineAway + outlined}
	return append(keys, grown(spot, size)), append(labels, ov.cursorLabel())
}

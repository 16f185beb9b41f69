package page

import (
	"strings"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/canvas/svgwriter"
	"github.com/informerscope/informerscope/internal/diagram/scene"
	"github.com/informerscope/informerscope/internal/screen/stage"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/internal/ui/app"
	"github.com/informerscope/informerscope/internal/ui/browser"
	"github.com/informerscope/informerscope/internal/ui/dom"
	"github.com/informerscope/informerscope/internal/ui/keymark"
)

// marks shows the key that the user points at. Its layers lie over the diagram and the timeline, so
// neither is painted again, and the page is not rendered.
type marks struct {
	key                  string // "" if no key is marked
	name                 string // what the card says if the player has nothing to say
	stage, timeline      markLayer
	following            bool // a frame is requested for the rings
	timelineW, timelineH float64

	focused  string // the key whose button had the focus last
	cursor   keymark.Cursor
	buttoned map[string]bool // the keys that the cursor skips
}

type markLayer struct{ slot *app.Slot }

// show lays shapes over the drawing in the element with an id.
func (l *markLayer) show(id string, shapes []draw.Shape, o svgwriter.Options, pal draw.Palette) {
	if l.slot == nil {
		l.slot = app.NewSlot(browser.Window().Get("document"))
	}
	if len(shapes) == 0 {
		l.slot.Clear()
	} else if el := browser.Element(id); el.Truthy() {
		l.slot.Show(el, dom.Div().Class("key-marks").Body(browser.Picture(o, shapes, pal)))
	}
}

// pointerOver marks the key of a mention. It clears the mark if a mouse or a finger arrives at another element.
func (ov *overlay) pointerOver(e dom.Event) {
	target := e.Get("target")
	if mention := target.Call("closest", "[data-mention]"); mention.Truthy() {
		key := mention.Call("getAttribute", "data-mention")
		ov.cardBelow(mention)
		name := text.Visible(key.String())
		if strings.HasPrefix(mention.Get("textContent").String(), name) { // a card would only cover the caption
			name = ""
		}
		ov.markAs(key.String(), name)
		ov.showCard("") // the player's card can be about a token that has the focus
	} else if ov.marks.key != "" && !target.Call("closest", "#"+stage.ID).Truthy() {
		ov.mark("")
	}
}

// markAt marks the key under the pointer. hit is the ID of the shape there.
func (ov *overlay) markAt(e dom.Event, hit string) {
	clientX, clientY := e.Get("clientX").Float(), e.Get("clientY").Float()
	x, y := ov.stage.At(clientX, clientY)
	if key := keymark.At(ov.stage.shapes, x, y, hit); key != ov.marks.key {
		ov.cardAt(clientX, clientY)
		ov.mark(key)
	}
}

// mark marks a key everywhere and names it in the card. The empty key clears both.
func (ov *overlay) mark(key string) { ov.markAs(key, text.Visible(key)) }

func (ov *overlay) markAs(key, name string) {
	if key == ov.marks.key && name == ov.marks.name {
		return
	}
	ov.marks.key, ov.marks.name = key, name
	ov.drawMarks()
	ov.showCard(ov.Inspector.Card)
}

// refreshMarks follows a change of the diagram, the caption or the timeline.
func (ov *overlay) refreshMarks() {
	if ov.marks.key != "" {
		ov.drawMarks()
	}
}

func (ov *overlay) drawMarks() {
	key := ov.marks.key
	var bands []draw.Shape
	if legend := ov.Canvas.Legend(); legend != nil && key != "" {
		bands = keymark.Bands(ov.Scrubber.Shapes, key, legend.Ink(key))
	}
	ov.drawRings()
	ov.marks.timeline.show(stage.ScrubID, bands, svgwriter.Options{W: ov.marks.timelineW, H: ov.marks.timelineH}, ov.Palette())
	mentions := browser.Window().Get("document").Call("querySelectorAll", "[data-mention]")
	for i := range mentions.Length() {
		mention := mentions.Index(i)
		mention.Call("toggleAttribute", "data-marked", mention.Call("getAttribute", "data-mention").String() == key)
	}
}

// drawRings marks the tokens in the diagram, and follows them for as long as they move.
func (ov *overlay) drawRings() {
	m := &ov.marks
	m.stage.show(stage.ID, keymark.Rings(ov.stage.shapes, m.key), svgwriter.Options{W: ov.stage.w, H: ov.stage.h, Margin: scene.Margin}, ov.Palette())
	if m.key != "" && ov.motion.moving() && !m.following {
		m.following = true
		browser.NextFrame(func() {
			m.following = false
			ov.drawRings()
		})
	}
}

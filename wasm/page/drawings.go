package page

import (
	"github.com/informerscope/informerscope/internal/ui/app"
	"github.com/informerscope/informerscope/internal/ui/dom"
	"github.com/informerscope/informerscope/wasm/draw"
	"github.com/informerscope/informerscope/wasm/still"
)

// picture returns the shapes as an SVG element, in the colours of pal.
func picture(o still.Options, shapes []draw.Shape, pal draw.Palette) *dom.Node {
	o.Inherit = true
	drawing := still.Tree(pal.Suit(shapes), o)
	return dom.Drawing(&drawing).Set("style", still.Vars(pal)).Flag("aria-hidden", true)
}

// svg returns the DOM of a drawing that never changes.
func svg(shapes []draw.Shape, w, h float64, pal draw.Palette, prefix string) app.Value {
	return app.Create(window().Get("document"), picture(still.Options{W: w, H: h, Prefix: prefix}, shapes, pal))
}

// drawInto shows the shapes in el, and changes only what differs from the last drawing with this prefix.
// The prefix keeps the drawing's ids apart from those of other drawings.
func (p *Page) drawInto(el app.Value, shapes []draw.Shape, w, h float64, prefix string) {
	if p.drawings == nil {
		p.drawings = map[string]*app.Slot{}
	}
	if p.drawings[prefix] == nil {
		p.drawings[prefix] = app.NewSlot(window().Get("document"))
	}
	p.drawings[prefix].Show(el, picture(still.Options{W: w, H: h, Prefix: prefix}, shapes, p.Palette()))
}

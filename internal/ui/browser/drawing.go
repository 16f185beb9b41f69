package browser

import (
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/canvas/svgwriter"
	"github.com/informerscope/informerscope/internal/ui/app"
	"github.com/informerscope/informerscope/internal/ui/dom"
)

// Picture returns the shapes as an SVG element, in the colours of pal.
func Picture(o svgwriter.Options, shapes []draw.Shape, pal draw.Palette) *dom.Node {
	o.Inherit = true
	drawing := svgwriter.Tree(pal.Suit(shapes), o)
	return dom.Drawing(&drawing).Set("style", svgwriter.Vars(pal)).Flag("aria-hidden", true)
}

// SVG returns the DOM of a drawing that never changes.
func SVG(shapes []draw.Shape, w, h float64, pal draw.Palette, prefix string) app.Value {
	return app.Create(Window().Get("document"), Picture(svgwriter.Options{W: w, H: h, Prefix: prefix}, shapes, pal))
}

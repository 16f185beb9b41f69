package graphhost

import (
	"strconv"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/canvas/svgwriter"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/ui/app"
	"github.com/informerscope/informerscope/internal/ui/dom"
)

// layeredSVG shows frames as two SVG elements. It redraws the lower one only if the resting shapes have changed.
type layeredSVG struct {
	resting, passing *app.Slot // nil if nothing is shown
	shown            diagram.Frame
	sheet            sheet
	tokens           map[diagram.ShapesID][]*dom.Node // of the last frame
}

// sheet is what a drawing needs besides its shapes.
type sheet struct {
	size    Size
	palette draw.Palette
	prefix  string
}

func (s *layeredSVG) show(stage app.Value, f diagram.Frame, on sheet) {
	if s.resting == nil || s.sheet != on {
		s.clear()
		document := app.Window().Get("document")
		s.resting, s.passing = app.NewSlot(document), app.NewSlot(document)
		s.sheet = on
	}
	if !f.RestsLike(s.shown) {
		s.resting.Show(stage, drawing(f.Resting(), on))
	}
	s.shown = f

	layer := drawing(nil, on)
	tokens := make(map[diagram.ShapesID][]*dom.Node, len(f.Passing))
	for _, p := range f.Passing {
		id := p.ShapesID()
		tokens[id] = s.tokens[id]
		if tokens[id] == nil {
			tokens[id] = drawing(p.Shapes, on).Children()
		}
		shift := "translate(" + strconv.FormatFloat(p.DX, 'f', 1, 64) + " " + strconv.FormatFloat(p.DY, 'f', 1, 64) + ")"
		layer.Append(dom.SVG("g").Set("transform", shift).Body(tokens[id]...))
	}
	s.tokens = tokens
	s.passing.Show(stage, layer)
}

func (s *layeredSVG) clear() {
	if s.resting != nil {
		s.resting.Clear()
		s.passing.Clear()
		*s = layeredSVG{}
	}
}

func drawing(shapes []draw.Shape, on sheet) *dom.Node {
	tree := svgwriter.Tree(on.palette.Suit(shapes), svgwriter.Options{W: on.size.W, H: on.size.H, Inherit: true, Prefix: on.prefix})
	return dom.Drawing(&tree).Flag("aria-hidden", true)
}

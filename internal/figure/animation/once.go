package animation

import (
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/canvas/svgwriter"
	"github.com/informerscope/informerscope/internal/diagram"
)

// Once returns an svg element that plays some moves when it enters a page, and then shows their still. It needs
// no script. For reduced motion, the page's style sheet must show the class i-on and hide the class i-off.
func Once(shapes []draw.Shape, moves []diagram.Move, palette draw.Palette, o svgwriter.Options) svgwriter.Node {
	if len(moves) == 0 {
		return svgwriter.Tree(palette.Suit(shapes), o)
	}
	suited := make([]diagram.Move, len(moves))
	for i, m := range moves {
		m.Shapes = palette.Suit(m.Shapes)
		suited[i] = m
	}
	var a Animation
	a.Play(palette.Suit(shapes), suited)
	a.SetStill(palette.Suit(diagram.MarkLastTrip(shapes, moves)))
	return a.Tree(o, inPage{})
}

// inPage is smil without a clock. A page has the diagram's font, so its texts need no fixed width.
type inPage struct{ smil }

func (inPage) Shape(*svgwriter.Node, *draw.Shape) {}

package painter

import (
	"image"
	"math"

	"github.com/informerscope/informerscope/internal/diagram"
)

// layers turns frames into the least drawing: repairs of the resting layer, and the tokens on top of it.
type layers struct {
	cutter  cutter
	canvas  image.Rectangle
	shown   diagram.Frame
	resting resting
	passing []stamp

	tokens, lastTokens map[diagram.ShapesID][]stamp
	stamps             []stamp // scratch
}

// surface is the image that holds the resting layer.
type surface interface {
	erase(areas []image.Rectangle)
	draw(clip image.Rectangle, stamps []stamp)
}

// newLayers returns empty layers. They are valid until the view or the canvas changes, or a label moves.
func newLayers(v view, canvas image.Rectangle, find labels) *layers {
	return &layers{
		cutter:     cutter{view: v, labels: find},
		canvas:     canvas,
		resting:    resting{damage: damage{canvas}},
		tokens:     map[diagram.ShapesID][]stamp{},
		lastTokens: map[diagram.ShapesID][]stamp{},
	}
}

// show cuts the shapes that are new in a frame.
func (l *layers) show(f diagram.Frame) {
	if !f.RestsLike(l.shown) {
		l.resting.update(&f, &l.cutter)
	}
	l.shown = f
	l.tokens, l.lastTokens = l.lastTokens, l.tokens
	clear(l.tokens)
	l.passing = l.passing[:0]
	for _, token := range f.Passing {
		id := token.ShapesID()
		stamps := l.lastTokens[id]
		if stamps == nil {
			for i := range token.Shapes {
				stamps = append(stamps, l.cutter.stamp(&token.Shapes[i]))
			}
		}
		l.tokens[id] = stamps
		// A tag stands on whole pixels. Its body must move in the same steps, or the tag would jitter.
		dx, dy := math.Round(token.DX*l.cutter.scale), math.Round(token.DY*l.cutter.scale)
		for _, s := range stamps {
			l.passing = append(l.passing, stamp{s.triangles, s.dx + float32(dx), s.dy + float32(dy)})
		}
	}
}

// repair paints the areas of the resting layer that have changed since the last call.
func (l *layers) repair(s surface) {
	areas := l.resting.damage
	if len(areas) == 0 {
		return
	}
	s.erase(areas)
	for _, area := range areas {
		if area = area.Intersect(l.canvas); !area.Empty() {
			l.stamps = l.resting.appendWithin(l.stamps[:0], area)
			s.draw(area, l.stamps)
		}
	}
	l.resting.damage = areas[:0]
}

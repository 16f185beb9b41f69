package closeup

import (
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram/flow"
	"github.com/informerscope/informerscope/internal/diagram/layout"
)

// delayBox is the look of the parts that delay a key.
var delayBox = flow.Box{Fill: draw.Plate, Edge: draw.Wait}

// queueID returns the ID of a workqueue's key in a place.
func (s *sheet) queueID(place string, key trace.ID) string { return place + ":" + s.state.Text(key) }

// vacancy paints the dashed outline of a round place.
func (s *sheet) vacancy(at layout.Point, radius float64) {
	s.Disc(at.X, at.Y, radius, draw.Plate, draw.Soft, 1.2).Dash = [2]float64{3, 2.5}
}

// note writes plain text in the secondary colour.
func (s *sheet) note(at layout.Point, anchor draw.Anchor, text string) *draw.Shape {
	return s.label(at, anchor, draw.Inked(text, draw.Text2))
}

package animation

import (
	"strings"
	"testing"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/canvas/svgwriter"
	"github.com/informerscope/informerscope/internal/diagram"
)

// A shape that is alone in its sprite can be taken for a bar or a ring, whatever its paint.
func TestALoneShapeKeepsItsExtent(t *testing.T) {
	for name, paint := range map[string]draw.Shape{
		"only takes clicks": {ID: "area"},
		"no stroke width":   {Stroke: draw.Line},
		"filled":            {Fill: draw.Text},
		"outlined":          {Stroke: draw.Line, StrokeWidth: 1},
		"tinted":            {Fill: draw.Text, FillAlpha: .05},
		"hatched":           {Fill: draw.Plate, Hatch: draw.Dirty, HatchPitch: 6, HatchWidth: 1},
		"clipped":           {Fill: draw.Text, ClipW: 50, ClipH: 50},
		"dirty":             {Fill: draw.Dirty},
		"processing":        {Stroke: draw.Proc, StrokeWidth: 2},
	} {
		for _, theme := range []string{"light", "hc"} {
			bar, ring := paint, paint
			bar.Kind, bar.W, bar.H = draw.Rect, 37, 10
			ring.Kind, ring.R, ring.Frac = draw.Arc, 5, .5
			o := svgwriter.Options{Theme: theme, Inherit: true}
			clip := Sample(SampleMs, func(int) diagram.Frame {
				return diagram.Frame{Shapes: Look{bar, ring}, Passing: []diagram.Passing{{ID: 1, Shapes: Look{bar}}, {ID: 2, Shapes: Look{ring}}}}
			})
			svg := clip.SVG(o)
			for _, element := range svgwriter.Tree(Look{bar}, o).Children {
				for _, a := range element.Attrs {
					if a.Name == "width" && !strings.Contains(svg, `width="`+a.Value+`"`) {
						t.Errorf("%s, %s: the clip lacks the width %s: %s", name, theme, a.Value, svg)
					}
				}
			}
			if strings.Contains(svg, `width="0" height="10"`) {
				t.Errorf("%s, %s: the clip has a rectangle without a width: %s", name, theme, svg)
			}
		}
	}
}

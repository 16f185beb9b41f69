package standalone

import (
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/canvas/svgwriter"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/story/keycolour"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/internal/ui/dom"
)

// keysOf returns the keys that have a token in some step.
func keysOf(steps ...Step) keycolour.Keys {
	var shapes [][]draw.Shape
	for _, step := range steps {
		shapes = append(shapes, step.Wide.Shapes)
		for _, m := range step.Wide.Moves {
			shapes = append(shapes, m.Shapes)
		}
	}
	return KeysIn(shapes...)
}

// KeysIn returns the keys of the tokens in some pictures, with their colours.
func KeysIn(pictures ...[]draw.Shape) keycolour.Keys {
	var keys []string
	inks := map[string]draw.Ink{}
	for _, shapes := range pictures {
		for i := range shapes {
			s := &shapes[i]
			if !diagram.IsBody(s) || inks[s.Key] != draw.None {
				continue
			}
			keys = append(keys, s.Key)
			inks[s.Key] = s.Stroke
			if s.Fill.IsToken() {
				inks[s.Key] = s.Fill
			}
		}
	}
	return keycolour.New(keys, func(key string) draw.Ink { return inks[key] })
}

// addCaption adds a caption whose keys have the colours of their tokens.
func addCaption(in *dom.Node, caption []keycolour.Span) {
	for _, s := range caption {
		element := in
		if s.Key != "" {
			element = in.Add("span", "").Set("data-key", text.Visible(s.Key)).Set("style", "color:"+svgwriter.Var(s.Ink))
		}
		addSpans(element, []text.Span{s.Span})
	}
}

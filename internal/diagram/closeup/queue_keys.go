package closeup

import (
	"cmp"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagram/flow"
	"github.com/informerscope/informerscope/internal/diagram/layout"
	"github.com/informerscope/informerscope/wasm/draw"
)

// delayBox is the look of the parts that delay a key.
var delayBox = flow.Box{Fill: draw.Plate, Edge: draw.Wait}

// tag returns a key for a short sentence, in its colour. That is its name if it is short, and otherwise its tag.
func (s *sheet) tag(key trace.ID) draw.Run {
	const longest = 4 // bytes
	t := s.step.Key(key)
	if name := s.name(key); len(name) <= longest {
		t.Tag = name
	}
	return draw.Run{Text: cmp.Or(t.Tag, s.name(key)), Bold: true, Ink: t.Ink}
}

// queueLegend names the keys of the step's workqueue, if each has a colour of its own.
func (s *sheet) queueLegend() (sentences [][]draw.Run) {
	if len(s.step.State.Keys) > draw.TokenColours {
		return nil
	}
	for _, k := range s.step.State.Keys {
		if tag := s.tag(k.ID); tag.Text != s.name(k.ID) {
			tag.Text += "\u00a0"
			sentences = append(sentences, []draw.Run{tag, draw.Inked(s.brief(s.name(k.ID)), draw.Text2)})
		}
	}
	return sentences
}

// queueLegendHeight returns the height of a chapter's longest legend in a figure of some width.
func queueLegendHeight(chapter []*sheet, w float64) (h float64) {
	for _, s := range chapter {
		h = max(h, s.paragraphHeight(min(w, s.view.W), s.queueLegend()...))
	}
	return h
}

// aboveLegend paints the legend in a strip of height h, and returns the room above it. It leaves the legend out if
// that room would be lower than least.
func (s *sheet) aboveLegend(h, least float64) layout.Rect {
	r := s.room
	h = max(h, s.paragraphHeight(r.W, s.queueLegend()...))
	if r.H-h >= least {
		r.H -= h
		s.paragraph(layout.Rect{Y: r.H, W: r.W}, s.queueLegend()...)
	}
	return r
}

// queueID returns the ID of a workqueue's key in a place.
func (s *sheet) queueID(place string, key trace.ID) string { return place + ":" + s.state.Text(key) }

// vacancy paints the dashed outline of a round place.
func (s *sheet) vacancy(at layout.Point, radius float64) {
	s.Disc(at.X, at.Y, radius, draw.Plate, draw.Soft, 1.2).Dash = [2]float64{3, 2.5}
}

// note writes plain text in the secondary colour.
func (s *sheet) note(at layout.Point, anchor draw.Anchor, text string) *draw.Shape {
	return s.label(at, anchor, s.W, draw.Inked(text, draw.Text2))
}

package running

import (
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/flow"
)

// heading writes a message such as "*dirty*  needs a reconcile", without the words after the name if they do not
// fit. It returns the x of its end.
func (p *painter) heading(c *draw.Canvas, at point, room float64, zone, message string) float64 {
	runs := draw.Rich(message, draw.Text2, p.label)
	for i := range runs {
		if !runs[i].Bold {
			runs[i].Size = p.note
		}
	}
	if textWidth(p.label, runs...) > room {
		runs = runs[:1]
	}
	p.inZone(c, zone)
	c.Words(at.X, at.Y, p.label, draw.Start, draw.Text, runs...)
	return at.X + textWidth(p.label, runs...)
}

// inZone makes the next words the title of a zone, which the Live view explains on a click.
func (p *painter) inZone(c *draw.Canvas, zone string) {
	if p.hasSlots {
		c.Zone = zone
	}
}

func paintSmall(c *draw.Canvas, at point, anchor draw.Anchor, words string) *draw.Shape {
	return c.Words(at.X, at.Y, diagram.LabelSize, anchor, draw.Text2, draw.Regular(words))
}

func textWidth(size float64, runs ...draw.Run) float64 { return draw.Width(runs, size) }

func smallWidth(words string) float64 {
	return textWidth(diagram.LabelSize, draw.Regular(words))
}

// paintCount writes a number of items, in a message if that fits. In the Live view, it opens the list of a zone.
func (p *painter) paintCount(c *draw.Canvas, at point, room float64, zone, key string, n int) {
	link, id := "", ""
	if p.hasSlots && n > 0 {
		link, id = " ›", flow.MorePrefix+zone
	}
	words := draw.Number(n)
	for _, longer := range []string{words + link, c.Msg(key, "n", words) + link} {
		if smallWidth(longer) <= room {
			words = longer
		}
	}
	paintSmall(c, at, draw.Start, words).ID = id
}

// firstThatFits returns the first of some small texts that fits in a width, or "".
func firstThatFits(room float64, texts ...string) string {
	for _, words := range texts {
		if smallWidth(words) <= room {
			return words
		}
	}
	return ""
}

// The labels and other single things of the upper layer.
const (
	queueCount = iota
	hiddenCount
	heapCount
	titleNote
	listMark
	fifoCount
	handlerCount
	othersNote
	writeLabel
	laneNote
	tourRemark
	resultsRow
	indexRow
	markedName
)

// passLabel adds one of those, whose look depends only on n.
func (p *painter) passLabel(label, n int, at point, paint func(*draw.Canvas)) {
	p.pass(look{role: roleLabel, size: float64(label), n: n}, label, at, paint)
}

// passText adds a label that is only some words.
func (p *painter) passText(label int, words string, at point, anchor draw.Anchor, ink draw.Ink) {
	p.pass(look{role: roleLabel, size: float64(label), text: words}, label, at, func(c *draw.Canvas) {
		c.Words(0, 0, diagram.LabelSize, anchor, ink, draw.Bold(words))
	})
}

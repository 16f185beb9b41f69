package running

import (
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
)

// paintPlate writes a few words that can cover a track. at is on their middle line.
func paintPlate(c *draw.Canvas, at point, anchor draw.Anchor, words string, ink draw.Ink) {
	w := plateW(words)
	if anchor == draw.End {
		at.X -= w / 2
	}
	paintRect(c, around(at, w, lineH+2), 5, draw.Plate, ink)
	c.Words(at.X, at.Y+4.5, diagram.LabelSize, draw.Middle, ink, draw.Bold(words))
}

func plateW(words string) float64 { return textWidth(diagram.LabelSize, draw.Bold(words)) + 10 }

// showNotice says in the workqueue's corner why the picture is not the whole truth.
func (p *painter) showNotice(corner point) {
	p.pass(look{role: roleLabel, size: titleNote, text: p.view.Notice}, titleNote, point{}, func(c *draw.Canvas) {
		frame := paintRect(c, p.workqueue, 10, draw.None, draw.Text)
		frame.StrokeWidth, frame.Dash = 2.5, [2]float64{7, 5}
		paintPlate(c, pt(corner.X, corner.Y-4.5), draw.End, p.view.Notice, draw.Text)
	})
}

// paintNoQueue draws an empty frame in place of a workqueue and workers that the recording does not hold.
func (p *painter) paintNoQueue(c *draw.Canvas) {
	paintSeat(c, p.desk, p.token)
	box := p.workqueue.Union(p.cards)
	paintRect(c, box, 10, draw.Panel, draw.Neutral).Dash = [2]float64{7, 5}
	at, room := box.Centre(), box.W-4*p.pad
	for _, line := range draw.Wrap(p.view.Notice, room, room, p.title, true, 4) {
		c.Words(at.X, at.Y, p.title, draw.Middle, draw.Text, draw.Bold(line))
		at.Y += 1.4 * p.title
	}
}

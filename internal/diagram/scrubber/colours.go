package scrubber

import (
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/canvas/draw"
)

// tint is the opacity of a pale bar.
const tint = 0.35

// inkOf returns the colour of a key, or plain if keys have no colours. Key 0 stands for any key, as in the legend.
func (b *Bio) inkOf(key trace.ID, plain draw.Ink) draw.Ink {
	switch {
	case b.Ink == nil:
		return plain
	case key == 0:
		return draw.Text2
	}
	return b.Ink(b.States[b.Now].Text(key))
}

// objectBars returns the bars of an object: outlined on the API server, and pale in the store.
func (b *Bio) objectBars(key trace.ID) (server, store draw.Shape) {
	server = draw.Shape{Stroke: b.inkOf(key, draw.Neutral), StrokeWidth: 1.5}
	store = draw.Shape{Fill: b.inkOf(key, draw.BodyEdge)}
	if b.Ink != nil {
		store.FillAlpha = tint
	}
	return server, store
}

// keyBars returns the bars of a key: hatched while it is dirty, and solid while it is processed.
func (b *Bio) keyBars(key trace.ID) (dirty, processing draw.Shape) {
	ink := b.inkOf(key, draw.Dirty)
	dirty = draw.Shape{Fill: draw.Bg, Stroke: ink, StrokeWidth: 1, Hatch: ink, HatchPitch: 6, HatchWidth: 3}
	return dirty, draw.Shape{Fill: b.inkOf(key, draw.Proc)}
}

// area adds an invisible rectangle with a Key, which tells the page where to mark that key.
func (b *Bio) area(c *draw.Canvas, key trace.ID, x, y, w, h float64) {
	if b.Ink != nil {
		c.Box(x, y, w, h, 3, draw.None, draw.None, 0).Key = b.States[b.Now].Text(key)
	}
}

// colourNames colours a list of keys that is separated by commas. A list that was cut short stays plain.
func (b *Bio) colourNames(c *draw.Canvas, list *draw.Shape, keys []trace.ID) {
	if b.Ink == nil || len(list.Runs) != 1 || list.Runs[0].Text != b.names(keys) {
		return
	}
	var runs []draw.Run
	for _, key := range keys {
		runs = append(runs, draw.Run{Text: b.names([]trace.ID{key}), Bold: true, Ink: b.inkOf(key, draw.Text)}, draw.Bold(", "))
	}
	list.Runs = runs[:len(runs)-1]
	x, y, size := list.X, list.Y, list.Size
	for i, key := range keys {
		b.area(c, key, x+draw.Width(runs[:2*i], size)-2, y-size, draw.Width(runs[2*i:2*i+1], size)+4, size+4)
	}
}

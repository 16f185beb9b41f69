package closeup

import (
	"slices"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/layout"
)

// stairCrowd finds places for the keys above the steps of the backoff.
type stairCrowd struct {
	*sheet
	room  layout.Rect
	taken []layout.Rect // by steps, tokens and labels
	axisX float64       // to the left of it are the labels of the axis

	uncounted int // keys that have neither a name nor a count above their step
}

// find returns the lowest free place of some size in the column above a step. What is wider than the step juts out to
// the left if a higher step is in its way.
func (c *stairCrowd) find(column layout.Rect, w, h float64) (place layout.Rect, found bool) {
	place = layout.Rect{X: min(max(c.axisX+2, column.Centre().X-w/2), c.room.Right()-w), Y: column.Bottom() - 1 - h, W: w, H: h}
	if slices.ContainsFunc(c.taken, place.Overlaps) {
		place.X = max(c.room.X, min(place.X, column.Right()-1-w))
	}
	for place.Y >= c.room.Y-2 {
		i := slices.IndexFunc(c.taken, place.Overlaps)
		if i < 0 {
			return place, true
		}
		place.Y = c.taken[i].Y - 2 - h
	}
	return place, false
}

// stand paints a token above a step, and reports whether it has room. If another step's name is in the way, a stem
// joins it to its own step.
func (c *stairCrowd) stand(id string, t diagram.Token, column layout.Rect) bool {
	place, found := c.find(column, c.widthOf(t), c.tokenH)
	if !found {
		return false
	}
	if x := column.Centre().X; column.Bottom()-place.Bottom() > 2 {
		c.rails.Line(x, place.Bottom(), x, column.Bottom()+1, t.Ink, 1.5).ID = id
	}
	c.taken = append(c.taken, place)
	c.token(id, t, place.Centre())
	return true
}

// pile stacks keys on a step. If they are too many, the last one stands on dots, below their number.
func (c *stairCrowd) pile(column layout.Rect, keys []trace.ID) {
	pitch := c.tokenH + 2
	abreast := max(1, min(len(keys), int(column.W/(c.tokenW+2))))
	cell := func(i int) layout.Rect {
		w := column.W / float64(abreast)
		return layout.Rect{X: column.X + float64(i%abreast)*w, Y: column.Y, W: w, H: column.H}
	}
	levels := float64((len(keys) + abreast - 1) / abreast)
	if _, allFit := c.find(column, float64(abreast)*c.tokenW, levels*pitch-2); !allFit && len(keys) > 1 {
		c.dots(column, keys)
		return
	}
	for i, key := range keys {
		if !c.stand(c.queueID("key", key), c.step.Key(key), cell(i)) {
			c.paintDots(column, keys[i:], 1)
			c.uncounted += len(keys) - i
			return
		}
	}
}

// dots paints the last key with its name, above a dot for each of the others.
func (c *stairCrowd) dots(column layout.Rect, keys []trace.ID) {
	others, last := keys[:len(keys)-1], keys[len(keys)-1]
	id := c.queueID("key", last)
	c.paintDots(column, others, int((column.H-c.tokenH-2-lineH)/dotPitch))
	counted := len(others)
	if !c.stand(id, c.step.Key(last), column) {
		counted++
	}
	count := draw.Inked("+"+draw.Number(counted), draw.Text2)
	if place, found := c.find(column, c.width(count), lineH-4); found {
		c.taken = append(c.taken, place)
		c.Box(place.X, place.Y, place.W, place.H, 0, draw.Plate, draw.None, 0) // hides a grid line
		c.label(place.Centre(), draw.Middle, count).ID = id
	} else {
		c.uncounted += counted
	}
}

const dotPitch = 6.0 // px

// paintDots paints keys as dots in up to some rows, at the lowest free place above a step.
func (c *stairCrowd) paintDots(column layout.Rect, keys []trace.ID, mostRows int) {
	abreast := max(1, min(len(keys), int(column.W/dotPitch)-1))
	rows := min((len(keys)+abreast-1)/abreast, mostRows)
	place, found := c.find(column, float64(abreast)*dotPitch, float64(rows)*dotPitch)
	if rows <= 0 || !found {
		return
	}
	c.taken = append(c.taken, place)
	for i, key := range keys[:min(len(keys), rows*abreast)] {
		at := point(place.X+(float64(i%abreast)+0.5)*dotPitch, place.Bottom()-(float64(i/abreast)+0.5)*dotPitch)
		c.step.Key(key).Paint(&c.Canvas, at, dotPitch-1)
	}
}

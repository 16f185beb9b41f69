package diagram

import (
	"math"
	"strconv"

	"github.com/informerscope/informerscope/internal/diagram/layout"
	"github.com/informerscope/informerscope/wasm/draw"
)

// Token is an object, drawn as a square, or only its key, drawn as a circle.
type Token struct {
	Key   string // the whole key; see draw.Shape
	Tag   string // written on the token
	Ink   draw.Ink
	IsKey bool

	MinText float64 // the size of its smallest text, if that is above TagSize, px

	Hollow  bool // it was deleted or has left, so only its outline is drawn
	Crossed bool // it carries a deletion
	Done    bool // its call has returned
	Busy    bool // it is being processed
	Failed  bool // its reconcile called AddRateLimited
	Count   int  // merged Adds; a count above 1 is drawn as a badge
}

// The sizes of a token with a tag, px. Anything smaller is a dot.
const (
	SmallToken = 24.0
	LargeToken = 32.0
)

// TagSize is the size of the text on a small token, px.
const TagSize = 13.0

// BadgeReach is how far a badge extends above its token, px.
const BadgeReach = 7.0

// Paint draws the token around a point. Its first shape is its body.
func (t Token) Paint(c *draw.Canvas, at layout.Point, size float64) {
	first := len(c.Out)
	isOutline := t.Hollow || t.Crossed || t.Done
	if isOutline && size >= SmallToken { // the outline must not touch a wide tag
		size = max(size, draw.TextWidth(t.Tag, max(TagSize, t.MinText), true, false)+3)
	}
	radius := math.Round(size / 6)
	if t.IsKey {
		radius = size / 2
	}
	body := c.Box(at.X-size/2, at.Y-size/2, size, size, radius, t.Ink, draw.None, 0)
	tagInk := draw.Bg
	if isOutline {
		body.Fill = draw.Plate
		body.Stroke = t.Ink
		body.StrokeWidth = min(2, size/6)
		tagInk = t.Ink
	}
	if t.Hollow {
		body.Dash = [2]float64{4, 3}
	}
	if size >= SmallToken {
		t.paintTag(c, at, size, tagInk)
		t.paintBadge(c, layout.Point{X: at.X + size/2, Y: at.Y - size/2})
	}
	for i := first; i < len(c.Out); i++ {
		c.Out[i].Key = t.Key
	}
}

func (t Token) paintTag(c *draw.Canvas, at layout.Point, size float64, ink draw.Ink) {
	if t.Tag == "" {
		return
	}
	fitting := math.Floor((size - 8) / draw.TextWidth(t.Tag, 1, true, false))
	textSize := max(TagSize, t.MinText, min(size/2, fitting))
	c.Words(at.X, at.Y+textSize*0.32, textSize, draw.Middle, ink, draw.Bold(t.Tag))
}

// paintBadge draws the token's state or its count on the top right corner.
func (t Token) paintBadge(c *draw.Canvas, corner layout.Point) {
	const height, arm = 14, 2.5
	switch {
	case t.Failed:
		x, y := corner.X-1, corner.Y
		c.Disc(x, y, BadgeReach, draw.Err, draw.None, 0)
		c.Path(draw.From(x, y-4.5).V(y+1).Move(x, y+2.5).V(y+4.5), draw.Bg, 2)
	case t.Busy:
		x, y := corner.X-1, corner.Y
		c.Disc(x, y, BadgeReach, draw.Text, draw.None, 0)
		c.Path(draw.From(x-2, y-3.5).To(x+4, y).To(x-2, y+3.5).Close(), draw.None, 0).Fill = draw.Bg
	case t.Crossed:
		x, y := corner.X-1, corner.Y
		c.Disc(x, y, 6, draw.Err, draw.None, 0)
		c.Path(draw.From(x-arm, y-arm).To(x+arm, y+arm).Move(x-arm, y+arm).To(x+arm, y-arm), draw.Bg, 1.6)
	case t.Done:
		x, y := corner.X-1, corner.Y
		c.Disc(x, y, 6, draw.Neutral, draw.None, 0)
		c.Path(draw.From(x-3, y).To(x-1, y+arm).To(x+3, y-arm), draw.Bg, 1.6)
	case t.Count > 1:
		label := "×" + strconv.Itoa(t.Count)
		if t.Count > 99 {
			label = "99+"
		}
		size := max(TagSize, t.MinText)
		w := draw.TextWidth(label, size, true, false) + 4
		right := corner.X + 9
		c.Box(right-w, corner.Y-BadgeReach, w, height, 6, draw.Text, draw.None, 0)
		c.Words(right-w/2, corner.Y-BadgeReach+11.3, size, draw.Middle, draw.Bg, draw.Bold(label))
	}
}

// IsBody reports whether a shape is the body of a token or a dot.
func IsBody(s *draw.Shape) bool {
	isColoured := s.Fill.IsToken() || s.Stroke.IsToken()
	return s.Key != "" && s.Kind == draw.Rect && s.W == s.H && isColoured
}

// SpellOut replaces the tag with a name of three letters, if a token of that size has room for it.
func (t *Token) SpellOut(name string, size float64) {
	if len(name) > len("web") {
		return
	}
	em := draw.TextWidth(name, 1, true, false)
	isNoTag := em*TagSize > SmallToken // so it cannot be another key's
	if isNoTag && em*max(t.MinText, TagSize) <= size {
		t.Tag = name
	}
}

package diagram

import (
	"math"
	"strconv"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram/layout"
	"github.com/informerscope/informerscope/internal/kube/health"
)

// Token is an object, drawn with square corners, or only its key, drawn with round ends.
type Token struct {
	Key   string // the whole key; see draw.Shape
	Label string // written on the token, which is as wide as it needs; "" is a square or a circle
	Ink   draw.Ink
	IsKey bool

	MinText float64 // the size of its smallest text, if that is above LabelSize, px

	Request bool // it is a call such as Add, and no member of a set, so it has no fill
	Hollow  bool // it was deleted or has left, so only its outline is drawn
	Crossed bool // it carries a deletion
	Done    bool // its call has returned
	Busy    bool // it is being processed
	Failed  bool // its reconcile called AddRateLimited
	Count   int  // merged Adds; a count above 1 is drawn as a badge
	Real

	measured *label // saves measuring Label again
}

// The sizes of a token with a label, px. Anything smaller is a dot.
const (
	SmallToken = 24.0
	LargeToken = 32.0
)

// LabelSize is the size of the text on a small token, px.
const LabelSize = 13.0

// BadgeReach is how far a badge extends above its token, px.
const BadgeReach = 7.0

// TwoLineToken returns the height from which a token writes a long label on two lines, px.
func TwoLineToken(minText float64) float64 { return 2*max(LabelSize, minText) + 6 }

// WithLabel returns the token with another label. Without one, it is a square or a circle.
func (t Token) WithLabel(text string) Token {
	t.Label, t.measured = text, nil
	if text != "" {
		t.measured = new(measure(text))
	}
	return t
}

func (t Token) label() label {
	if t.measured != nil && t.measured.text == t.Label {
		return *t.measured
	}
	return measure(t.Label)
}

func (t Token) textSize() float64 { return max(LabelSize, t.MinText) }

func (t Token) hasTwoLines(l label, size float64) bool {
	return l.split > 0 && size >= TwoLineToken(t.MinText)
}

// Width returns the width of the token at a height, px. A dot has no label.
func (t Token) Width(size float64) float64 {
	const padding, roundEnds = 8, 4 // px
	if size < SmallToken || t.Label == "" {
		return size
	}
	l := t.label()
	w := l.em * t.textSize()
	if t.hasTwoLines(l, size) {
		w = l.splitEm*t.textSize() + roundEnds
	}
	if w <= size-roundEnds {
		return size
	}
	return max(size, 2*math.Ceil((w+padding)/2))
}

// Rect returns the place of the token around a point.
func (t Token) Rect(at layout.Point, size float64) layout.Rect {
	return layout.Around(at, t.Width(size), size)
}

// PaintOutline draws a second outline, some px outside the token.
func (t Token) PaintOutline(c *draw.Canvas, at layout.Point, size, apart float64, ink draw.Ink) *draw.Shape {
	r := t.Rect(at, size).Inset(layout.Even(-apart, -apart))
	radius := r.H / 4.5
	if t.IsKey {
		radius = r.H / 2
	}
	return paintRect(c, r, radius, draw.None, ink, 2)
}

// PulseMark is the Part of the glow around a key that an Add was merged into.
const PulseMark = "pulse"

// PaintPulse draws that glow.
func (t Token) PaintPulse(c *draw.Canvas, at layout.Point, size float64) {
	glow := t.PaintOutline(c, at, size, 2, t.Ink)
	glow.Key, glow.Part = t.Key, PulseMark
	glow.StrokeWidth, glow.StrokeAlpha = size/4, 0.4
}

// PaintDelay draws the share of a delay that is left, clockwise around the key's token. Paint the token after it.
func (t Token) PaintDelay(c *draw.Canvas, at layout.Point, size, remaining float64) {
	const apart, thickness = 3.5, 3
	r, straight := size/2+apart, (t.Width(size)-size)/2
	if straight == 0 {
		c.Disc(at.X, at.Y, r, draw.Plate, draw.Line, 1)
		c.Ring(at.X, at.Y, r, remaining, draw.Wait, thickness, draw.None)
		return
	}
	dial := t.PaintOutline(c, at, size, apart, draw.Line)
	dial.Fill, dial.StrokeWidth = draw.Plate, 1
	const perEnd = 12 // corners
	pen := draw.From(at.X, at.Y-r)
	left := min(1, remaining) * (4*straight + 2*math.Pi*r)
	lineTo := func(x, y float64) {
		if length := math.Hypot(x-pen.X, y-pen.Y); left > 0 {
			share := min(1, left/length)
			pen.To(pen.X+(x-pen.X)*share, pen.Y+(y-pen.Y)*share)
			left -= length
		}
	}
	for _, side := range [...]float64{1, -1} {
		for i := 0.0; i <= perEnd; i++ {
			sin, cos := math.Sincos(math.Pi * i / perEnd)
			lineTo(at.X+side*(straight+r*sin), at.Y-side*r*cos)
		}
	}
	lineTo(at.X, at.Y-r)
	if remaining > 0 {
		c.Path(pen, draw.Wait, thickness)
	}
}

// Paint draws the token around a point. size is its height. Its first shape is its body.
func (t Token) Paint(c *draw.Canvas, at layout.Point, size float64) {
	first := len(c.Out)
	isMarked := t.Hollow || t.Crossed || t.Done
	isOutline := t.Request || isMarked || t.isUnready()
	radius := math.Round(size / 6)
	if t.IsKey {
		radius = size / 2
	}
	r := t.Rect(at, size)
	body := paintRect(c, r, radius, t.Ink, draw.None, 0)
	labelInk := draw.Bg
	if isOutline {
		body.Fill = draw.Plate
		body.Stroke = t.Ink
		body.StrokeWidth = min(2, size/6)
		labelInk = t.Ink
	}
	t.outline(body, size)
	if t.Hollow {
		body.Dash = [2]float64{4, 3}
	}
	if size >= SmallToken {
		t.paintLabel(c, at, size, labelInk)
		t.paintBadge(c, r)
	} else if t.is(health.Failing) {
		PaintFailure(c, at, max(size/2+1, 5.5))
	}
	for i := first; i < len(c.Out); i++ {
		c.Out[i].Key = t.Key
	}
}

func (t Token) paintLabel(c *draw.Canvas, at layout.Point, size float64, ink draw.Ink) {
	const belowMiddle = 0.32 // em, of the baseline
	l, textSize := t.label(), t.textSize()
	switch {
	case t.Label == "":
	case t.hasTwoLines(l, size):
		y := at.Y + textSize*belowMiddle - 0.5
		c.Words(at.X, y-textSize/2-0.5, textSize, draw.Middle, ink, draw.Bold(l.text[:l.split]))
		c.Words(at.X, y+textSize/2+0.5, textSize, draw.Middle, ink, draw.Bold(l.text[l.split:]))
	default: // a letter or two grow with their token
		textSize = max(textSize, min(size/2, math.Floor((size-8)/l.em)))
		c.Words(at.X, at.Y+textSize*belowMiddle, textSize, draw.Middle, ink, draw.Bold(l.text))
	}
}

// paintBadge draws the token's state or its count on the top right corner.
func (t Token) paintBadge(c *draw.Canvas, body layout.Rect) {
	const height = 14
	corner := layout.Point{X: body.Right(), Y: body.Y}
	at := layout.Point{X: corner.X - 1, Y: corner.Y}
	switch {
	case t.Crossed && t.IsReal:
		PaintDeletion(c, at, draw.Text)
	case t.paintState(c, corner):
	case t.Failed && t.IsReal:
		PaintRetry(c, at)
	case t.Failed:
		PaintFailure(c, at, BadgeReach)
	case t.Busy:
		x, y := corner.X-1, corner.Y
		c.Disc(x, y, BadgeReach, draw.Text, draw.None, 0)
		c.Path(draw.From(x-2, y-3.5).To(x+4, y).To(x-2, y+3.5).Close(), draw.None, 0).Fill = draw.Bg
	case t.Crossed:
		PaintDeletion(c, at, draw.Err)
	case t.Done:
		PaintCheck(c, at)
	case t.Count > 1:
		label := "×" + strconv.Itoa(t.Count)
		size := t.textSize()
		if t.Count > 99 && draw.TextWidth(label, size, true, false) > body.W+2 { // it would touch the next badge
			label = "99+"
		}
		w := draw.TextWidth(label, size, true, false) + 4
		right := corner.X + 9
		c.Box(right-w, corner.Y-BadgeReach, w, height, 6, draw.Text, draw.None, 0)
		c.Words(right-w/2, corner.Y-BadgeReach+11.3, size, draw.Middle, draw.Bg, draw.Bold(label))
	}
}

// IsBody reports whether a shape is the body of a token or a dot.
func IsBody(s *draw.Shape) bool {
	isColoured := s.Fill.IsToken() || s.Stroke.IsToken() || s.Part == UnownedMark
	return s.Key != "" && s.Kind == draw.Rect && isColoured && s.Part != PulseMark
}

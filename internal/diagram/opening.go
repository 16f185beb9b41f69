package diagram

import (
	"math"
	"slices"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram/layout"
)

// Opening is the animation from the control loop to the inside of its boxes. The loop's labels fade, its boxes
// and tokens move to their new places, and the parts appear around them.
type Opening struct {
	outside, inside []draw.Shape // without what moves
	end             []draw.Shape
	boxes           []growingBox
	tokens          []carriedToken
}

type growingBox struct {
	frame, title draw.Shape // at from
	from, to     layout.Rect
}

type carriedToken struct {
	shapes []draw.Shape // at their destination, the body first
	from   layout.Rect
}

// NewOpening returns the animation between two pictures on one stage. Its frames have the size of the second.
// The opened boxes get a bold edge.
func NewOpening(outside, inside Picture, opened [len(Boxes{})]bool) *Opening {
	outside = outside.fitted(inside.W, inside.H)
	o := &Opening{outside: outside.Shapes, end: inside.Shapes}
	o.carryTokens(outside.Boxes, inside)
	for i, from := range outside.Boxes {
		if to := inside.Boxes[i]; from.W > 0 && to.W > 0 {
			o.growBox(from, to, opened[i])
		}
	}
	return o
}

// fitted returns a copy of the shapes and boxes, scaled to fit a room and centred in it.
func (p Picture) fitted(w, h float64) (fit Picture) {
	k := min(w/p.W, h/p.H)
	dx, dy := (w-k*p.W)/2, (h-k*p.H)/2
	for _, s := range p.Shapes {
		fit.Shapes = append(fit.Shapes, s.Scaled(k).Shifted(dx, dy))
	}
	for i, r := range p.Boxes {
		fit.Boxes[i] = layout.Rect{X: r.X*k + dx, Y: r.Y*k + dy, W: r.W * k, H: r.H * k}
	}
	return fit
}

// BentBoxMark is the Part of a box's frame that is a path, because it reaches around another box.
const BentBoxMark = "bent box"

// straighten adds a rectangular frame if the box at r has a bent one. That frame moves, and the bent one fades.
func (o *Opening) straighten(r layout.Rect) {
	for i := range o.outside {
		s := &o.outside[i]
		if s.Part != BentBoxMark {
			continue
		}
		if bounds := Bounds(s); math.Abs(bounds.X-r.X)+math.Abs(bounds.Bottom()-r.Bottom()) < 4 {
			var c draw.Canvas
			paintRect(&c, r, SetRadius, s.Fill, s.Stroke, s.StrokeWidth).FillAlpha = s.FillAlpha
			o.outside = slices.Insert(o.outside, i, c.Out...)
			return
		}
	}
}

// growBox takes a box's frame and title out of the loop. The title is the label nearest to the top left corner.
func (o *Opening) growBox(from, to layout.Rect, opened bool) {
	const boldEdge = 2.5
	o.straighten(from)
	frame, title, nearest := -1, -1, math.Inf(1)
	for i := range o.outside {
		s := &o.outside[i]
		offset := math.Hypot(s.X-from.X, s.Y-from.Y)
		isFrame := s.Kind == draw.Rect && offset+math.Hypot(s.W-from.W, s.H-from.H) < 1
		if isFrame && s.Stroke != draw.None && frame < 0 {
			frame = i
		}
		if s.Kind == draw.Words && offset < nearest && Bounds(s).Overlaps(from) {
			title, nearest = i, offset
		}
	}
	if frame < 0 || title < frame {
		return
	}
	box := growingBox{o.outside[frame], o.outside[title], from, to}
	box.title.Runs = box.title.Runs[:1] // its explanation would not fit a box that shrinks
	if opened {
		box.frame.StrokeWidth = boldEdge
	}
	o.boxes = append(o.boxes, box)
	o.outside = slices.Delete(o.outside, title, title+1)
	o.outside = slices.Delete(o.outside, frame, frame+1)
}

// carryTokens takes the tokens that both pictures have out of them.
func (o *Opening) carryTokens(boxes Boxes, inside Picture) {
	for rest := inside.Shapes; len(rest) > 0; {
		shapes := rest[:tokenLength(rest)]
		rest = rest[len(shapes):]
		at := o.origin(&shapes[0], boxes, inside.Boxes)
		if at < 0 {
			o.inside = append(o.inside, shapes...)
			continue
		}
		o.tokens = append(o.tokens, carriedToken{shapes, rectOf(&o.outside[at])})
		o.outside = slices.Delete(o.outside, at, at+tokenLength(o.outside[at:]))
	}
}

// origin returns the index of the loop's token that becomes a body, or -1. An object stays in its box. A key can
// come from another, because "Start here" draws the processing set in Reconcile.
func (o *Opening) origin(body *draw.Shape, from, to Boxes) int {
	found := -1
	if !IsBody(body) {
		return found
	}
	box := to.holding(body)
	for i := range o.outside {
		switch s := &o.outside[i]; {
		case s.Key != body.Key || !IsBody(s) || isRound(s) != isRound(body):
		case from.holding(s) == box:
			found = i // the last one, because the cache follows the watch
		case box == Queue && isRound(s) && found < 0:
			found = i
		}
	}
	return found
}

// holding returns the index of the box in which a token stands, or -1.
func (b Boxes) holding(body *draw.Shape) int { return slices.IndexFunc(b[:], rectOf(body).Overlaps) }

func isRound(body *draw.Shape) bool { return body.R > body.H/3 }

func rectOf(s *draw.Shape) layout.Rect { return layout.Rect{X: s.X, Y: s.Y, W: s.W, H: s.H} }

// tokenLength returns how many of the first shapes make one token, or 1 if they do not start with a body.
func tokenLength(shapes []draw.Shape) int {
	n := 1
	for IsBody(&shapes[0]) && n < len(shapes) {
		if next := &shapes[n]; next.Key != shapes[0].Key || IsBody(next) {
			break
		}
		n++
	}
	return n
}

// At returns the frame at t, which runs from 0 to 1.
func (o *Opening) At(t float64) (frame []draw.Shape) {
	if t >= 1 {
		return o.end
	}
	during := func(start, end float64) float64 { return max(0, min((t-start)/(end-start), 1)) }
	add := func(alpha float64, shapes ...draw.Shape) {
		for i := 0; alpha > 0 && i < len(shapes); i++ {
			frame = append(frame, draw.Faded(shapes[i], alpha))
		}
	}
	moved := during(0.15, 0.7)
	moved *= moved * (3 - 2*moved)
	for _, box := range o.boxes {
		r := between(box.from, box.to, moved)
		box.frame.X, box.frame.Y, box.frame.W, box.frame.H = r.X, r.Y, r.W, r.H
		add(1-during(0.8, 1), box.frame)
		add(1-during(0.65, 0.75), box.title.Shifted(r.X-box.from.X, r.Y-box.from.Y))
	}
	gone := 0.2
	if o.boxes == nil { // the stage would be empty
		gone = 0.8
	}
	add(1-during(0, gone), o.outside...)
	add(during(0.7, 1), o.inside...)
	for _, token := range o.tokens {
		to := rectOf(&token.shapes[0])
		r := between(token.from, to, moved)
		k, centre := r.H/to.H, to.Centre()
		for _, s := range token.shapes {
			frame = append(frame, s.Scaled(k).Shifted(r.Centre().X-k*centre.X, r.Y-k*to.Y))
		}
	}
	return frame
}

// between returns the rectangle at the fraction t of the way from a to b.
func between(a, b layout.Rect, t float64) layout.Rect {
	return layout.Rect{X: a.X + (b.X-a.X)*t, Y: a.Y + (b.Y-a.Y)*t, W: a.W + (b.W-a.W)*t, H: a.H + (b.H-a.H)*t}
}

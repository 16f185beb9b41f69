// Package keymark marks one key in the diagram, the caption and the timeline. It finds the key that the
// pointer or the keyboard has chosen, and returns the shapes that the page lays over the drawings.
package keymark

import (
	"math"
	"strings"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
)

// reach is how far beside a token or a dot the pointer still chooses it, px.
const reach = 6.0

// At returns the key of the token, dot or card at a point, or "". hit is the result of draw.Hit for that point.
func At(shapes []draw.Shape, x, y float64, hit string) string {
	key, nearest := Of(shapes, hit), reach
	if key != "" {
		nearest = 0 // a card yields only to a token under the pointer
	}
	for i := range shapes {
		s := &shapes[i]
		distance := max(s.X-x, x-s.X-s.W, s.Y-y, y-s.Y-s.H, 0)
		if distance <= nearest && diagram.IsBody(s) {
			key, nearest = s.Key, distance
		}
	}
	return key
}

// Of returns the key of the shapes with an ID, or "" if they have none or several.
func Of(shapes []draw.Shape, id string) (key string) {
	if id == "" || strings.HasPrefix(id, "zone:") {
		return ""
	}
	for i := range shapes {
		if s := &shapes[i]; s.ID == id && s.Key != "" {
			if key != "" && key != s.Key {
				return ""
			}
			key = s.Key
		}
	}
	return key
}

// Rings returns a ring around each token and dot of a key. It repeats a token's badge on top of the ring.
func Rings(shapes []draw.Shape, key string) (rings []draw.Shape) {
	for i := range shapes {
		s := &shapes[i]
		if s.Key != key || !diagram.IsBody(s) {
			continue
		}
		ink := s.Fill
		if !ink.IsToken() {
			ink = s.Stroke
		}
		if s.H < diagram.SmallToken { // a dot stands among others of its colour
			rings = append(rings, around(s, 3, draw.Bg, 6), around(s, 3, draw.Text, 2))
			continue
		}
		rings = append(rings, around(s, countdownWidth(shapes, s)+3.5, ink, 4))
		rings = append(rings, badge(s, shapes[i+1:])...)
	}
	return rings
}

// badge returns the shapes of a token that extend above its body. They follow the body in the diagram.
func badge(body *draw.Shape, following []draw.Shape) (shapes []draw.Shape) {
	for _, s := range following {
		if s.Key != body.Key || diagram.IsBody(&s) {
			break
		}
		if left, top, _, _ := s.Bounds(); top < body.Y && left > body.X {
			shapes = append(shapes, s)
		}
	}
	return shapes
}

// countdownWidth returns how far a countdown ring extends beyond a token, or 0. A mark must not hide it.
func countdownWidth(shapes []draw.Shape, body *draw.Shape) float64 {
	radius := body.H / 2
	for i := range shapes {
		s := &shapes[i]
		gap := body.Y - s.Y
		surrounds := gap > 0 && math.Hypot(body.X-s.X-gap, s.H-body.H-2*gap) < 1
		if s.Kind == draw.Rect && s.Stroke == draw.Line && surrounds {
			return gap // the dial of a wide token
		}
		isCountdown := s.Stroke == draw.Wait && (s.Kind == draw.Arc || s.Kind == draw.Circle)
		if isCountdown && math.Hypot(s.X-body.X-radius, s.Y-body.Y-radius) < 1 {
			return s.R - radius
		}
	}
	return 0
}

// Bands returns a tinted frame around each row or name of a key in a timeline.
func Bands(shapes []draw.Shape, key string, ink draw.Ink) (bands []draw.Shape) {
	for i := range shapes {
		if s := &shapes[i]; key != "" && s.Key == key {
			band := around(s, 0, ink, 1.5)
			band.Fill, band.FillAlpha = ink, 0.09
			bands = append(bands, band)
		}
	}
	return bands
}

func around(s *draw.Shape, gap float64, ink draw.Ink, width float64) draw.Shape {
	return draw.Shape{Kind: draw.Rect, X: s.X - gap, Y: s.Y - gap, W: s.W + 2*gap, H: s.H + 2*gap, R: s.R + gap, Stroke: ink, StrokeWidth: width}
}

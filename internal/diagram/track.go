package diagram

import (
	"cmp"
	"math"
	"slices"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/canvas/outline"
	"github.com/informerscope/informerscope/internal/diagram/layout"
)

// TrackMark is the Part of the shapes of tracks and lanes. They are painted before any token.
const TrackMark = "track"

// SignMark is the Part of a chevron that shows the usual direction of a track.
const SignMark = "sign"

// Tracks is a network of horizontal and vertical lines. Two lines are joined where one ends on the other.
type Tracks []segment

type segment struct {
	from, to layout.Point
	oneWay   bool
}

// Lay adds a track through some points.
func (t *Tracks) Lay(points ...layout.Point) { t.lay(points, false) }

// LayOneWay adds a track that tokens follow only from its first point to its last.
func (t *Tracks) LayOneWay(points ...layout.Point) { t.lay(points, true) }

func (t *Tracks) lay(points []layout.Point, oneWay bool) {
	for i := 1; i < len(points); i++ {
		*t = append(*t, segment{points[i-1], points[i], oneWay})
	}
}

// samePlace is the distance below which two points count as one, px.
const samePlace = 0.01

func distance(a, b layout.Point) float64 { return math.Abs(a.X-b.X) + math.Abs(a.Y-b.Y) }

func (s segment) holds(p layout.Point) bool {
	return distance(s.from, p)+distance(p, s.to) < distance(s.from, s.to)+samePlace
}

func (s segment) leads(from, to layout.Point) bool {
	forwards := distance(s.from, from) <= distance(s.from, to)
	return s.holds(to) && (forwards || !s.oneWay)
}

// Route returns the corners of the shortest way between two points on the tracks, or nil if there is none.
func (t Tracks) Route(from, to layout.Point) []layout.Point {
	const perCorner = 1 // px; of equally long ways, the straighter one wins
	type junction struct {
		at       layout.Point
		cost     float64
		previous *junction
	}
	goal := &junction{at: to, cost: math.Inf(1)}
	open := []*junction{{at: from}, goal}
	for _, s := range t {
		for _, end := range [...]layout.Point{s.from, s.to} {
			if !slices.ContainsFunc(open, func(j *junction) bool { return j.at == end }) {
				open = append(open, &junction{at: end, cost: math.Inf(1)})
			}
		}
	}
	for {
		here := slices.MinFunc(open, func(a, b *junction) int { return cmp.Compare(a.cost, b.cost) })
		if math.IsInf(here.cost, 1) {
			return nil
		}
		if here == goal {
			break
		}
		open = slices.DeleteFunc(open, func(j *junction) bool { return j == here })
		for _, s := range t {
			if !s.holds(here.at) {
				continue
			}
			for _, next := range open {
				cost := here.cost + distance(here.at, next.at) + perCorner
				if cost < next.cost && s.leads(here.at, next.at) {
					next.cost = cost
					next.previous = here
				}
			}
		}
	}
	var points []layout.Point
	for j := goal; j != nil; j = j.previous {
		points = append(points, j.at)
	}
	slices.Reverse(points)
	return corners(points)
}

// corners returns the ends of a way and the points at which it turns.
func corners(points []layout.Point) []layout.Point {
	kept := append(make([]layout.Point, 0, len(points)), points[0])
	for _, p := range points[1:] {
		n := len(kept)
		continues := n > 1 && (math.Abs(kept[n-2].X-p.X) < samePlace || math.Abs(kept[n-2].Y-p.Y) < samePlace)
		if continues {
			kept[n-1] = p
		} else if distance(kept[n-1], p) > samePlace {
			kept = append(kept, p)
		}
	}
	return kept
}

// Rounded returns a path through points, with round corners.
func Rounded(points ...layout.Point) *draw.Pen {
	const radius = 11
	points = corners(points)
	pen := &draw.Pen{Segs: make([]outline.Seg, 0, max(1, 2*len(points)-2))}
	pen.Move(points[0].X, points[0].Y)
	for i := 1; i < len(points)-1; i++ {
		corner := points[i]
		r := min(radius, distance(points[i-1], corner)/2, distance(corner, points[i+1])/2)
		in := towards(corner, points[i-1], r)
		out := towards(corner, points[i+1], r)
		pen.To(in.X, in.Y).Q(corner.X, corner.Y, out.X, out.Y)
	}
	if last := points[len(points)-1]; len(points) > 1 {
		pen.To(last.X, last.Y)
	}
	return pen
}

func towards(from, to layout.Point, px float64) layout.Point {
	share := px / max(distance(from, to), samePlace)
	return layout.Point{X: from.X + (to.X-from.X)*share, Y: from.Y + (to.Y-from.Y)*share}
}

// PaintTrack draws a track through points.
func PaintTrack(c *draw.Canvas, width float64, points ...layout.Point) *draw.Shape {
	s := c.Path(Rounded(points...), draw.Line, width)
	s.RoundCap = true
	s.Part = TrackMark
	return s
}

// Length returns the length of a way, px.
func Length(way []layout.Point) (px float64) {
	for i := 1; i < len(way); i++ {
		px += distance(way[i-1], way[i])
	}
	return px
}

// Clearance returns how far a token of some size can follow a way before it touches an obstacle, px.
// That is the length of the way if it touches none.
func (t Token) Clearance(way []layout.Point, size float64, obstacles []layout.Rect) (px float64) {
	for i := 1; i < len(way); i++ {
		a, b := way[i-1], way[i]
		from := t.Rect(a, size)
		swept := from.Union(t.Rect(b, size))
		free := math.Inf(1)
		for _, o := range obstacles {
			if swept.Overlaps(o) {
				gap := max(o.X-from.Right(), from.X-o.Right(), o.Y-from.Bottom(), from.Y-o.Bottom())
				free = min(free, max(gap, 0))
			}
		}
		if !math.IsInf(free, 1) {
			return px + free
		}
		px += distance(a, b)
	}
	return px
}

// Between returns a way on which a token of w×h px stays between two x. Where the track is too near a side, the
// token rides on it with its end. The ends of the way stay where they are.
func Between(way []layout.Point, w, h, left, right float64) []layout.Point {
	if w <= h || len(way) < 3 {
		return way
	}
	way = slices.Clone(way)
	for i := 1; i < len(way)-1; i++ {
		x, reach := way[i].X, (w-h)/2
		inside := max(left+w/2, min(x, right-w/2))
		way[i].X = max(x-reach, min(inside, x+reach))
	}
	return way
}

// Until returns the start of a way, up to a distance from its beginning, px.
func Until(way []layout.Point, px float64) []layout.Point {
	for i := 1; i < len(way); i++ {
		length := distance(way[i-1], way[i])
		if px < length {
			return corners(append(slices.Clone(way[:i]), towards(way[i-1], way[i], max(0, px))))
		}
		px -= length
	}
	return way
}

// PointAt returns the point of a way at a distance from its beginning, px.
func PointAt(way []layout.Point, px float64) layout.Point {
	for i := 1; i < len(way); i++ {
		length := distance(way[i-1], way[i])
		if px < length {
			return towards(way[i-1], way[i], max(0, px))
		}
		px -= length
	}
	return way[len(way)-1]
}

// LastStretchOutside returns the last part of a way that is outside all areas, or nil.
func LastStretchOutside(way []layout.Point, areas []layout.Rect) []layout.Point {
	const step = 2 // px
	back, length := Reversed(way), Length(way)
	skipped := 0.0
	for skipped < length && slices.ContainsFunc(areas, layout.Square(PointAt(back, skipped), 1).Overlaps) {
		skipped += step
	}
	if skipped >= length {
		return nil
	}
	back = Reversed(Until(way, length-skipped))
	return Reversed(Until(back, Token{}.Clearance(back, 0.5, areas)))
}

// Reversed returns a way from its end to its beginning.
func Reversed(way []layout.Point) []layout.Point {
	way = slices.Clone(way)
	slices.Reverse(way)
	return way
}

// Bounds returns the rectangle that a shape covers.
func Bounds(s *draw.Shape) layout.Rect {
	x0, y0, x1, y1 := s.Bounds()
	return layout.Rect{X: x0, Y: y0, W: x1 - x0, H: y1 - y0}
}

// Labels returns the bounds of the text that a token must not cover, without that of some items.
func Labels(shapes []draw.Shape, except ...string) (all []layout.Rect) {
	for i := range shapes {
		s := &shapes[i]
		isLabel := s.Kind == draw.Words && s.Key == ""
		if isLabel && (s.ID == "" || !slices.Contains(except, s.ID)) {
			all = append(all, Bounds(s).Inset(layout.Even(1, 1)))
		}
	}
	return all
}

// Chevron paints the sign that shows the direction of a track, in degrees.
func Chevron(c *draw.Canvas, at layout.Point, direction, size float64) {
	sin, cos := math.Sincos(direction * math.Pi / 180)
	c.Arrow(at.X+cos*size/2, at.Y+sin*size/2, direction, draw.Neutral, size).Part = SignMark
}

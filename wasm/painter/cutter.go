package painter

import (
	"image"
	"math"
	"slices"

	"github.com/informerscope/informerscope/internal/canvas/draw"
)

// view is what a shape's triangles depend on, besides the shape and the atlas.
type view struct {
	pal           draw.Palette
	scale, dx, dy float64 // a point x of a shape stands at x*scale+dx
}

// triangles are a shape, ready to be drawn.
type triangles struct {
	batches                  []batch
	left, top, right, bottom float32
}

// stamp is triangles that are drawn some device pixels from where they were cut.
type stamp struct {
	*triangles
	dx, dy float32
}

// pixels returns an area that contains every pixel of the stamp.
func (s stamp) pixels() image.Rectangle {
	if len(s.batches) == 0 {
		return image.Rectangle{}
	}
	floor := func(v float32) int { return int(math.Floor(float64(v))) }
	return image.Rect(floor(s.left+s.dx), floor(s.top+s.dy), floor(s.right+s.dx)+1, floor(s.bottom+s.dy)+1)
}

// cutter cuts shapes into triangles for one view.
type cutter struct {
	view
	labels labels
	mesh   mesh
	boxes  map[place]*box
}

// box is a rectangle at the origin. Thousands of dots share a few boxes.
type box struct {
	shape draw.Shape
	*triangles
}

// maxBoxes limits cutter.boxes, which a growing bar would fill without end.
const maxBoxes = 512

func (c *cutter) stamp(s *draw.Shape) stamp {
	if s.Kind != draw.Rect || s.ClipW > 0 {
		return stamp{triangles: c.cut(*s)}
	}
	if c.boxes == nil || len(c.boxes) == maxBoxes {
		c.boxes = map[place]*box{}
	}
	atOrigin := *s
	atOrigin.X, atOrigin.Y = 0, 0
	key := placeOf(&atOrigin)
	b := c.boxes[key]
	if b == nil || !looksLike(&atOrigin, &b.shape) {
		b = &box{atOrigin, c.cut(atOrigin)}
		c.boxes[key] = b
	}
	return stamp{b.triangles, float32(s.X * c.scale), float32(s.Y * c.scale)}
}

func (c *cutter) cut(s draw.Shape) *triangles {
	shapes := c.pal.Suit([]draw.Shape{s})
	const far = math.MaxFloat32
	t := &triangles{left: far, top: far, right: -far, bottom: -far}
	for _, b := range c.mesh.build(shapes, c.pal, c.scale, c.dx, c.dy, c.labels) {
		t.batches = append(t.batches, batch{slices.Clone(b.vertices), slices.Clone(b.indices)})
		for i := range b.vertices {
			t.include(&b.vertices[i])
		}
	}
	return t
}

// include extends the bounds. In WebAssembly, min and max of floats are function calls.
func (t *triangles) include(v *vertex) {
	if v.x < t.left {
		t.left = v.x
	}
	if v.x > t.right {
		t.right = v.x
	}
	if v.y < t.top {
		t.top = v.y
	}
	if v.y > t.bottom {
		t.bottom = v.y
	}
}

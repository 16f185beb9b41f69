package painter

import (
	"image"
	"slices"

	"github.com/hajimehoshi/ebiten/v2"
)

// target is a surface on an image of Ebitengine.
type target struct {
	image, atlas *ebiten.Image
	vertices     []ebiten.Vertex
	indices      []uint16
}

func (t *target) erase(areas []image.Rectangle) {
	for _, area := range areas {
		area = area.Intersect(t.image.Bounds())
		left, top, right, bottom := float32(area.Min.X), float32(area.Min.Y), float32(area.Max.X), float32(area.Max.Y)
		corners := []vertex{{x: left, y: top}, {x: right, y: top}, {x: right, y: bottom}, {x: left, y: bottom}}
		t.add(batch{corners, []uint16{0, 1, 2, 0, 2, 3}}, 0, 0)
	}
	t.flush(t.image, ebiten.BlendCopy)
}

func (t *target) draw(clip image.Rectangle, stamps []stamp) {
	dst := t.image
	if clip != dst.Bounds() {
		dst = dst.SubImage(clip).(*ebiten.Image)
	}
	for _, s := range stamps {
		for _, b := range s.batches {
			if len(t.vertices)+len(b.vertices) > maxVertices {
				t.flush(dst, ebiten.BlendSourceOver)
			}
			t.add(b, s.dx, s.dy)
		}
	}
	t.flush(dst, ebiten.BlendSourceOver)
}

func (t *target) add(b batch, dx, dy float32) {
	base, first := len(t.vertices), len(t.indices)
	t.vertices = slices.Grow(t.vertices, len(b.vertices))[:base+len(b.vertices)]
	for i := range b.vertices {
		from, to := &b.vertices[i], &t.vertices[base+i]
		to.DstX, to.DstY, to.SrcX, to.SrcY = from.x+dx, from.y+dy, from.u, from.v
		to.ColorR, to.ColorG, to.ColorB, to.ColorA = from.r, from.g, from.b, from.a
	}
	t.indices = append(t.indices, b.indices...)
	added := t.indices[first:]
	for i := range added {
		added[i] += uint16(base)
	}
}

func (t *target) flush(dst *ebiten.Image, blend ebiten.Blend) {
	if len(t.indices) > 0 {
		opts := &ebiten.DrawTrianglesOptions{ColorScaleMode: ebiten.ColorScaleModePremultipliedAlpha, Blend: blend}
		dst.DrawTriangles(t.vertices, t.indices, t.atlas, opts)
	}
	t.vertices, t.indices = t.vertices[:0], t.indices[:0]
}

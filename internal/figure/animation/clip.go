package animation

import (
	"container/list"
	"math"
	"slices"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
)

const (
	// SampleMs is the interval at which Sample reads frames.
	SampleMs = 20
	// Tolerance is how many pixels a sprite can be from its place in a sampled frame.
	Tolerance = .75
	// FullRing is the Extent of a closed arc.
	FullRing = 100
)

// Clip is a stretch of a graph in continuous time. Unlike an Animation, it is made from frames, not from moves.
type Clip struct {
	Ms      int
	StillMs int // the frame to show if nothing plays
	Looks   []Look
	Sprites []*Sprite // in painting order
}

// Look is a group of shapes that move together.
type Look []draw.Shape

// Sprite shows a look from its first keyframe until EndMs. Values are linear between keyframes, and constant
// after the last one.
type Sprite struct {
	Look      int
	EndMs     int
	Keyframes []Keyframe
}

// Numbers returns the sprite as web/app/clip.js reads it. Times count from its start, so that equal trips compress well.
func (s *Sprite) Numbers() []float64 {
	start := s.Keyframes[0].Ms
	numbers := []float64{float64(s.Look), float64(start), float64(s.EndMs - start)}
	for _, k := range s.Keyframes {
		numbers = append(numbers, float64(k.Ms-start), k.X, k.Y, k.Extent)
	}
	return numbers
}

// at returns the values at a time at which the sprite is shown.
func (s *Sprite) at(ms int) Keyframe {
	for i, next := range s.Keyframes[1:] {
		if ms < next.Ms {
			return s.Keyframes[i].towards(next, ms)
		}
	}
	return s.Keyframes[len(s.Keyframes)-1]
}

// Keyframe is the offset of a sprite at a time.
type Keyframe struct {
	Ms     int
	X, Y   float64
	Extent float64 // the width of a bar or the length of a ring
}

func (l Look) isBar() bool  { return l.isOneElement() && l[0].Kind == draw.Rect }
func (l Look) isRing() bool { return l.isOneElement() && l[0].Kind == draw.Arc }

// isOneElement reports whether a look is exactly one SVG element, whose extent one attribute can set in every theme.
func (l Look) isOneElement() bool {
	if len(l) != 1 {
		return false
	}
	s := &l[0]
	hasStroke := s.Stroke != draw.None && s.StrokeWidth > 0
	isTint := s.FillAlpha > 0 && s.FillAlpha < .1 // high contrast omits it
	// An area that only takes clicks has no element.
	isPainted := hasStroke || s.Fill != draw.None && !isTint
	// A hatch adds an element, and both a hatch and a clip add a definition.
	hasMoreElements := s.Hatch != draw.None || s.ClipW > 0
	// High contrast derives the outline of these rectangles from their width.
	isResized := s.Kind == draw.Rect && (s.Fill == draw.Dirty || s.Stroke == draw.Proc)
	return isPainted && !hasMoreElements && !isResized
}

// withoutExtent separates a bar or a ring from its extent, so that it keeps one look while it changes.
func (l Look) withoutExtent() (Look, float64) {
	shape := l[0]
	switch {
	case l.isBar():
		shape.W = 0
		return Look{shape}, l[0].W
	case l.isRing():
		shape.Frac = 0
		return Look{shape}, l[0].Frac * FullRing
	}
	return l, 0
}

// Sample returns a clip of some length. It calls frame with increasing times, from 0 to ms inclusive.
func Sample(ms int, frame func(ms int) diagram.Frame) *Clip {
	s := NewSampler()
	var previous diagram.Frame
	var resting []draw.Shape
	for at := 0; at <= ms; at += SampleMs {
		f := frame(at)
		if !f.RestsLike(previous) {
			resting = slices.Clone(f.Resting())
		}
		previous = f
		s.add(at, append([]diagram.Passing{{Shapes: resting}}, f.Passing...))
	}
	return s.Clip(ms)
}

// Sampler joins the parts of consecutive frames into sprites. Sample makes one sprite of the whole resting layer,
// which is the quickest to paint. Add keeps each resting shape once, which suits a layer that changes often.
type Sampler struct {
	clip  *Clip
	looks map[string]int // by AppendLook
	order list.List      // an empty element, and then each *Sprite
	last  []sampled      // the parts of the last frame

	previous diagram.Frame
	scenery  Animation
	resting  []*layer // of the previous frame
}

// NewSampler returns a sampler without frames.
func NewSampler() *Sampler {
	s := &Sampler{clip: &Clip{}, looks: map[string]int{}}
	s.order.PushFront(nil)
	return s
}

// Add appends a frame. The times must be SampleMs apart, and start at 0.
func (s *Sampler) Add(ms int, f diagram.Frame) {
	if !f.RestsLike(s.previous) {
		s.resting = s.scenery.resting.place(f.Resting(), nil)
	}
	s.previous = f
	s.scenery.show(s.resting, ms, ms+SampleMs)
	s.add(ms, f.Passing)
}

// Clip returns the frames as a clip of some length. Call it once.
func (s *Sampler) Clip(ms int) *Clip {
	s.clip.Ms = ms
	for layers := s.scenery.resting.layers; len(layers) > 0; {
		visible := layers[0].visible
		var together Look
		for ; len(layers) > 0 && slices.Equal(layers[0].visible, visible); layers = layers[1:] {
			together = append(together, layers[0].shape)
		}
		look, extent := s.intern(together)
		for interval := range slices.Chunk(visible, 2) {
			s.clip.Sprites = append(s.clip.Sprites, &Sprite{look, interval[1], []Keyframe{{Ms: interval[0], Extent: extent}}})
		}
	}
	for e := s.order.Front().Next(); e != nil; e = e.Next() {
		sprite := e.Value.(*Sprite)
		sprite.Keyframes = simplified(sprite.Keyframes)
		s.clip.Sprites = append(s.clip.Sprites, sprite)
	}
	return s.clip
}

type sampled struct {
	diagram.Passing
	look   int
	extent float64
	sprite *list.Element
}

// add continues a sprite if it has the same ID, look and painting order as in the last frame, and has not jumped.
func (s *Sampler) add(ms int, parts []diagram.Passing) {
	const longestMove = 60 // px between two samples
	below, above := s.order.Front(), s.last
	s.last = make([]sampled, 0, len(parts))
	for _, p := range parts {
		if len(p.Shapes) == 0 {
			continue
		}
		now := sampled{Passing: p}
		i := slices.IndexFunc(above, func(old sampled) bool { return old.ID == p.ID })
		if i >= 0 && isSameSlice(above[i].Shapes, p.Shapes) {
			now.look, now.extent = above[i].look, above[i].extent
		} else {
			now.look, now.extent = s.intern(p.Shapes)
		}
		if i >= 0 && above[i].look == now.look && math.Hypot(p.DX-above[i].DX, p.DY-above[i].DY) <= longestMove {
			now.sprite = above[i].sprite
			above = above[i+1:]
		} else {
			now.sprite = s.order.InsertAfter(&Sprite{Look: now.look}, below)
		}
		sprite := now.sprite.Value.(*Sprite)
		sprite.Keyframes = append(sprite.Keyframes, Keyframe{ms, p.DX, p.DY, now.extent})
		sprite.EndMs = ms + SampleMs
		below = now.sprite
		s.last = append(s.last, now)
	}
}

func isSameSlice(a, b []draw.Shape) bool { return len(a) == len(b) && &a[0] == &b[0] }

func (s *Sampler) intern(look Look) (index int, extent float64) {
	look, extent = look.withoutExtent()
	var key []byte
	for i := range look {
		key = AppendLook(key, &look[i])
	}
	index, known := s.looks[string(key)]
	if !known {
		index = len(s.clip.Looks)
		s.looks[string(key)] = index
		s.clip.Looks = append(s.clip.Looks, look)
	}
	return index, extent
}

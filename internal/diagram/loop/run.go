package loop

import (
	"strconv"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram/scene"
)

// Run keeps what all moments of one trace share: the colours, the labels and the sizes of the boxes. The zero
// Run is ready to use. It is not safe for concurrent use.
type Run struct {
	// Steps, if set, returns the moments of a lesson. The boxes get the size of the fullest one.
	// Otherwise, they grow with the moments that are drawn.
	Steps func() []Moment
	// Story, if set, is a scenario's code, commands and captions. A card keeps the fields that it names longest.
	Story string

	palette
	drawn   []source // in the latest diagram of a recording, so that a kind stays until another needs its place
	layouts map[layoutKey]*sized
	scratch [layers][]draw.Shape
	passing []*painter // for the states on the way through a step, whose shapes the schedule copies
}

// sized is a layout with the demand that it was made for.
type sized struct {
	demand demand
	places *places // nil until the next use
	crop   float64 // the View.Crop of places

	contentH float64 // of all layouts of a room, or 0 until it is needed
}

// layoutKey is what two frames must share to share a layout.
type layoutKey struct {
	roomKey
	parts string // see frame.partNames; "" notes that the steps have been measured for this room
}

type roomKey struct {
	layout   scene.Layout
	w, h     float64
	lang     string
	controls Controls
}

// maxLayouts limits the layouts that a Run remembers.
const maxLayouts = 64

// place returns the layout of a frame. A frame in motion does not change it.
func (r *Run) place(f *frame) *places {
	if len(r.layouts) > maxLayouts && !f.inMotion {
		r.layouts = nil
	}
	s := r.grow(r.measure(f.view), f)
	if s.places == nil || s.crop != f.view.Crop {
		s.places, s.crop = arrange(f.view, &s.demand), f.view.Crop
	}
	return s.places
}

// measure makes room for all steps in the layouts of a view, once.
func (r *Run) measure(v View) roomKey {
	room := roomKey{v.Layout, v.W, v.H, v.Lang, v.Controls}
	if r.layouts == nil {
		r.layouts = map[layoutKey]*sized{}
	}
	if measured := (layoutKey{roomKey: room}); r.Steps != nil && r.layouts[measured] == nil {
		r.layouts[measured] = &sized{}
		for _, m := range r.Steps() {
			r.grow(room, newFrame(m, v))
		}
	}
	return room
}

func (r *Run) contentHeight(v View) float64 {
	room := r.measure(v)
	all := r.layouts[layoutKey{roomKey: room}]
	if all.contentH > 0 {
		return all.contentH
	}
	for key, s := range r.layouts {
		if key.roomKey == room && s != all {
			all.contentH = max(all.contentH, largestTree(v, &s.demand).contentH())
		}
	}
	return all.contentH
}

func (r *Run) remember(f *frame) {
	r.drawn = r.drawn[:0]
	for _, row := range f.rows {
		if !f.simulated {
			r.drawn = append(r.drawn, row.source)
		}
	}
}

// grow makes room for a frame in the layout of its parts.
func (r *Run) grow(room roomKey, f *frame) *sized {
	key := layoutKey{room, f.partNames()}
	s, known := r.layouts[key]
	if known && f.inMotion {
		return s
	}
	if !known {
		s = &sized{}
		r.layouts[key] = s
	}
	before := s.demand
	s.demand.include(f)
	if r.Steps == nil && f.simulated { // any press can need the overlap, and it must not move the boxes
		s.demand.workqueues[0].holdsDirty = true
	}
	if s.demand != before {
		s.places = nil
	}
	return s
}

// partNames lists the parts that a frame has.
func (f *frame) partNames() string {
	names := strconv.Itoa(len(f.controllers))
	if f.hasChannel() {
		names += " channel"
	}
	for _, r := range f.rows {
		names += "," + r.kind
		if f.drawsInformer(r) {
			names += " informer"
		}
	}
	return names
}

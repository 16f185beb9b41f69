// Package workqueue places and paints the workqueue, which has one arrangement in every graph.
//
//	        ┌ dirty ─────────────── queue ─┐
//	──┬─────█──┬──(      [third][next] )─┐ │     the lane wraps, and its head is at the top right
//	  │     │  │  ┌──────────────────────│─┘
//	  │     │  │ ┌ both ┬ processing ────│─┐
//	  │     │  ├─│─[dirty again]─────────┤─│──── W1
//	  │     │  └─│──────│─[held]─────────┤─│──── W2
//	  │     └────└──────┴────────────────│─┘
//	  └─────────── delay heap ───────────┘
//
// Names are wide, so each worker is a row. The dirty set has the shape of an L, whose leg overlaps the processing set.
// The package knows nothing of time: each graph moves its own tokens along the ways of Places.
package workqueue

import (
	"cmp"
	"math"

	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/layout"
)

type (
	point = layout.Point
	rect  = layout.Rect
)

func pt(x, y float64) point { return point{X: x, Y: y} }

// HeadingH is the height of the title of a set, px. It leaves room for the badge of a token below it.
const HeadingH = 22.0

// Spec is what a workqueue makes room for. All sizes are px.
type Spec struct {
	Token    float64 // the height of a token
	KeyW     float64 // the width of the widest key
	CardH    float64 // the height of what else stands in a worker's row
	BothW    float64 // the width of the overlap's title, or 0 if the dirty set has no leg
	Approach float64 // extra length of the track before the gate
	Pitch    float64 // the height of a worker's row where height is short, or 0 for the usual one
	IsTight  bool    // the tracks and margins are those of small tokens
	IsBare   bool    // the sets have no headings, to save height
}

// headingH returns the height above the contents of a set.
func (s Spec) headingH() float64 {
	if s.IsBare {
		return 2
	}
	return HeadingH
}

// Rail returns the width of a track.
func (s Spec) Rail() float64 {
	if s.IsTight {
		return diagram.SmallToken / 4
	}
	return math.Round(s.Token / 4)
}

// Gap returns the distance between two frames, and from a frame to its contents.
func (s Spec) Gap() float64 { return s.Rail() - 1 }

// Gutter returns the width that a vertical track takes.
func (s Spec) Gutter() float64 { return s.Rail() + 2*s.Gap() }

// Entry returns the width at the left of the sets and the heap, for the track from the heap to the gate.
func (s Spec) Entry() float64 { return s.Gutter()/2 + s.Token/2 + 3 + s.Approach }

// Leg returns how far the processing set stands to the right of the dirty set and the heap.
func (s Spec) Leg() float64 {
	if s.BothW == 0 {
		return 0
	}
	return s.Gutter()
}

// overlapW returns the width of the place that is in both sets.
func (s Spec) overlapW() float64 {
	if s.BothW == 0 {
		return 0
	}
	return math.Ceil(max(s.Token+s.Gap()+1, s.BothW+s.Gap()+2))
}

// LanePad returns the distance from the top of the dirty set to the lane. The heading is above the lane.
func (s Spec) LanePad() layout.Insets {
	return layout.Insets{Left: s.Gutter() + 2, Top: 2, Right: s.Gutter(), Bottom: s.Gap()}
}

// RowsPad returns the distance from the processing set to the room of its heading and its keys.
func (s Spec) RowsPad() layout.Insets {
	return layout.Insets{Left: s.overlapW() + s.Gap() + 1, Top: 1, Right: s.Gutter() + 1, Bottom: 2}
}

// RowH returns the height of a worker's row.
func (s Spec) RowH() float64 { return cmp.Or(s.Pitch, max(s.Token+diagram.BadgeReach, s.CardH+4)) }

// LaneH returns the height of a lane with some rows.
func (s Spec) LaneH(rows int) float64 { return diagram.LaneH(s.Token, rows) }

// Width returns the width at which a workqueue has some of the widest keys in a row of its lane.
func (s Spec) Width(abreast int) float64 {
	lane, rows := s.LanePad(), s.RowsPad()
	laneW := lane.Left + diagram.LaneW(s.Token, s.KeyW, abreast) + lane.Right
	return s.Entry() + max(laneW, s.Leg()+rows.Left+s.KeyW+rows.Right)
}

// Size says how much each part of a workqueue holds.
type Size struct {
	LaneRows int
	Rows     int     // of workers; 0 leaves out the processing set
	HeapH    float64 // 0 leaves out the heap
}

// Height returns the height of a workqueue.
func (s Spec) Height(size Size) float64 {
	p := s.Place(rect{}, size)
	return max(p.Dirty.Bottom(), p.Processing.Bottom(), p.Heap.Bottom())
}

// Places says where the parts of a workqueue are. A part that is left out has the zero value.
type Places struct {
	Spec
	Dirty            rect // without its leg
	Lane             rect
	Processing, Heap rect
	Rows             int
}

// Place puts a workqueue at the top of an area, which is the inside of its box.
func (s Spec) Place(area rect, size Size) Places {
	p := Places{Spec: s, Rows: size.Rows}
	lane, rows := s.LanePad(), s.RowsPad()
	lane.Top += s.headingH()
	p.Dirty = area.Inset(layout.Insets{Left: s.Entry()})
	p.Dirty.H = lane.Top + s.LaneH(size.LaneRows) + lane.Bottom
	p.Lane = p.Dirty.Inset(lane)
	below := func(r rect, indent, h float64) rect {
		return rect{X: p.Dirty.X + indent, Y: r.Bottom() + s.Gap(), W: p.Dirty.W - indent, H: h}
	}
	last := p.Dirty
	if size.Rows > 0 {
		p.Processing = below(last, s.Leg(), rows.Top+s.headingH()+float64(size.Rows)*s.RowH()+rows.Bottom)
		last = p.Processing
	}
	if size.HeapH > 0 {
		p.Heap = below(last, 0, size.HeapH)
	}
	return p
}

// Gate returns the point at which an Add is merged or admitted.
func (p *Places) Gate() point { return pt(p.Dirty.X, p.Lane.Y+p.LaneH(1)/2) }

// Junction returns the point before the gate at which the track from the heap joins the calls.
func (p *Places) Junction() point { return pt(p.Dirty.X-p.Entry()+p.Gutter()/2, p.Gate().Y) }

// BehindGate returns the point at which the leg's track branches off.
func (p *Places) BehindGate() point { return pt(p.Dirty.X+p.Gutter()/2+2, p.Gate().Y) }

// GetX returns the middle of the track that leads down from the head of the lane.
func (p *Places) GetX() float64 { return p.Dirty.Right() - p.Gutter()/2 }

// RowY returns the middle of a worker's row.
func (p *Places) RowY(row int) float64 {
	return math.Round(p.Processing.Y + p.RowsPad().Top + p.headingH() + (float64(row)+0.5)*p.RowH() - 1)
}

// Seat returns the centre of a worker's key of some width. A key that is also dirty reaches into the overlap.
func (p *Places) Seat(row int, w float64, isDirty bool) point {
	left := p.Processing.X + p.RowsPad().Left
	if isDirty && p.BothW > 0 {
		left = p.Processing.X + (p.overlapW()-p.Token)/2
	}
	return pt(left+w/2, p.RowY(row))
}

// Card returns the place of a worker's card, which has its left side at some x.
func (p *Places) Card(row int, x, w float64) rect {
	return rect{X: x, Y: p.RowY(row) - p.CardH/2, W: w, H: p.CardH}
}

// ToRow returns the way of Get, from the head of the lane to the seat of a key of some width.
func (p *Places) ToRow(head point, row int, w float64) []point {
	x := p.GetX()
	return p.riding([]point{head, pt(x, head.Y), pt(x, p.RowY(row)), p.Seat(row, w, false)}, w)
}

// UpLeg returns the way of Done, from the overlap to the entrance of the lane, for a key of some width.
func (p *Places) UpLeg(row int, w float64) []point {
	top := p.BehindGate()
	return p.riding([]point{p.Seat(row, w, true), pt(top.X, p.RowY(row)), top, pt(p.Lane.X+w/2, top.Y)}, w)
}

// ToHeap returns the track from a worker's row down to the height y in the heap.
func (p *Places) ToHeap(row int, y float64) []point {
	return []point{p.Seat(row, p.Token, false), pt(p.GetX(), p.RowY(row)), pt(p.GetX(), y)}
}

// FromHeap returns the track from the height y at the left of the heap to the gate.
func (p *Places) FromHeap(y float64) []point {
	in := p.Junction()
	return []point{pt(p.Heap.X, y), pt(in.X, y), in, p.Gate()}
}

// riding moves the corners of a way so that a key of some width stays inside the sets.
func (p *Places) riding(way []point, w float64) []point {
	return diagram.Between(way, w, p.Token, p.Dirty.X, p.Dirty.Right())
}

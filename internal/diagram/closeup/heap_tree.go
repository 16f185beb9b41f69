package closeup

import (
	"math/bits"
	"slices"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/flow"
	"github.com/informerscope/informerscope/internal/diagram/layout"
	"github.com/informerscope/informerscope/wasm/draw"
)

// The places of the heap that hold no token.
const (
	heapEntrance = "AddAfter"
	arrayEnd     = "array"
	queueTail    = "tail"
)

// levelOf returns the level of entry i. The root has level 0.
func levelOf(i int) int { return bits.Len(uint(i+1)) - 1 }

func (p heapPose) isCompared(i int) bool {
	return p.current != nil && (p.current.i == i || p.current.j == i)
}

// size returns how many entries belong to the heap. An entry that Pop has swapped to the end does not.
func (p heapPose) size() int {
	isRemoving := p.told > 0 && p.call.event.Op == trace.HeapDue
	if n := len(p.array); isRemoving && n > 0 && p.array[n-1].Key == p.call.event.Key {
		return n - 1
	}
	return len(p.array)
}

// edgeLook returns the look of the edge from entry i to its parent. It is strong if the call has swapped along it.
func (p heapPose) edgeLook(i int) (ink draw.Ink, width float64) {
	swapped := func(m siftMove) bool { return m.kind == siftSwap && m.i == i }
	switch {
	case i >= p.size():
		return draw.Line, 1
	case p.isCompared(i) && p.isCompared(parentOf(i)):
		return draw.Text, 4
	case p.told > 0 && slices.ContainsFunc(p.call.moves[:p.told], swapped):
		return draw.Wait, 4
	}
	return draw.Soft, 2.5
}

func (p heapPose) paintTree(s *sheet, r layout.Rect, slots int) {
	const above, below, tallestRow, reach = 24, 32, 76, TokenSize/2 + 9
	leaves := levelOf(slots - 1)
	rowH := min(tallestRow, (r.H-above-below)/float64(leaves))
	top := r.Y + above + (r.H-above-below-rowH*float64(leaves))/2
	pitch := func(i int) float64 { return r.W / float64(int(1)<<levelOf(i)) }
	centre := func(i int) layout.Point {
		column := float64(i + 1 - 1<<levelOf(i))
		return point(r.X+(column+0.5)*pitch(i), top+float64(levelOf(i))*rowH)
	}
	crossesTree := p.isMoving && p.current.kind == siftLast && p.current.j < slots
	if crossesTree {
		diagram.PaintTrack(&s.rails, trackW, centre(p.current.i), centre(p.current.j))
	}
	for i := range slots {
		at := centre(i)
		if i > 0 {
			edge := diagram.PaintTrack(&s.rails, 0, centre(parentOf(i)), at)
			edge.Stroke, edge.StrokeWidth = p.edgeLook(i)
		}
		if i >= len(p.array) {
			s.vacancy(at, 7)
			continue
		}
		if p.isCompared(i) {
			s.Disc(at.X, at.Y, reach-4, draw.Lit, draw.Text, 2)
		}
		entry := p.array[i]
		id, token := s.queueID("ticket", entry.Key), s.step.Key(entry.Key)
		token.Hollow = i >= p.size()
		s.token(id, token, at)
		if crossesTree {
			continue
		}
		if i == 0 { // its edges are the flattest
			at.Y -= 5
		}
		if slots == smallTree {
			s.note(point(at.X-reach, at.Y), draw.End, "["+strconv.Itoa(i)+"]").ID = id
		}
		if levelOf(i) == leaves {
			s.readyTime(point(at.X, at.Y+reach+3), draw.Middle, pitch(i)-2, entry.Due).ID = id
		} else {
			s.readyTime(point(at.X+reach-2, at.Y+2), draw.Start, min(pitch(i)-2*reach, pitch(i)/2), entry.Due).ID = id
		}
	}
}

// readyTime writes a time with as many digits as fit in a room.
func (s *sheet) readyTime(at layout.Point, anchor draw.Anchor, room float64, ns int64) *draw.Shape {
	run := draw.Bold(instant(ns))
	for digits := 3; digits >= 0 && s.width(run) > room; digits-- {
		run = draw.Regular(strings.ReplaceAll(draw.Precise(ns, digits), " ", ""))
	}
	return s.label(at, anchor, room, run)
}

// paintArray draws the entries in a row, on the track that comes from AddAfter. It returns the end of the row.
func (p heapPose) paintArray(s *sheet, r layout.Rect, slots int) layout.Point {
	const cellH, entranceW, widestCell = TokenSize + 4, 112, 54
	pitch := min(widestCell, (r.W-entranceW)/float64(slots))
	y := r.Y + 4 + cellH/2
	end, entrance := point(r.X+pitch*float64(slots)+TokenSize/2, y), point(r.Right()-TokenSize/2, y)
	s.places[arrayEnd], s.places[heapEntrance] = end, entrance
	s.track(point(r.X+pitch/2, y), point(r.Right()-trackW/2, y))
	call, direction := heapEntrance, draw.Left
	if p.call != nil && p.call.event.Op == trace.HeapDue {
		call, direction = "Add", draw.Right
	}
	s.chevron(point(r.Right()-60, y), direction)
	s.note(point(r.Right()-36, r.Bottom()-10), draw.End, call)
	for i := range slots {
		at, fill := point(r.X+(float64(i)+0.5)*pitch, y), draw.Panel
		if p.isCompared(i) {
			fill = draw.Lit
		}
		s.Box(at.X-pitch/2, y-cellH/2, pitch, cellH, 0, fill, draw.Soft, 1)
		s.note(point(at.X, r.Bottom()-10), draw.Middle, strconv.Itoa(i))
		if i < len(p.array) {
			s.token(s.queueID("slot", p.array[i].Key), s.step.Key(p.array[i].Key), at)
		}
	}
	if hidden := len(p.array) - slots; hidden > 0 {
		s.note(point(pad, 16+lineH), draw.Start, s.Msg("closeup.delay.more", "n", draw.Number(hidden))).ID = flow.MorePrefix + "heap"
	}
	return end
}

// slotOf returns the place of a key in the array.
func (s *sheet) slotOf(key trace.ID) string {
	id := s.queueID("slot", key)
	if _, isDrawn := s.places[id]; isDrawn {
		return id
	}
	return arrayEnd
}

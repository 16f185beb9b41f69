package motiontest

import (
	"fmt"
	"slices"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/layout"
	"github.com/informerscope/informerscope/internal/diagram/workqueue"
)

// Zone returns the bounds of the frame with an ID, or the zero value.
func Zone(frame []draw.Shape, id string) layout.Rect {
	for i := range frame {
		if frame[i].ID == id {
			return diagram.Bounds(&frame[i])
		}
	}
	return layout.Rect{}
}

// KeysIn returns the key of every token and dot whose centre is in one of some areas, whether it rests or moves.
func KeysIn(frame []draw.Shape, areas ...layout.Rect) (keys []string) {
	for i := range frame {
		s := &frame[i]
		if diagram.IsBody(s) && slices.ContainsFunc(areas, layout.Square(diagram.Bounds(s).Centre(), 0.01).Overlaps) {
			keys = append(keys, s.Key)
		}
	}
	return keys
}

// Twice returns a key that has two tokens in some areas together, or "".
func Twice(frame []draw.Shape, areas ...layout.Rect) string {
	keys := KeysIn(frame, areas...)
	slices.Sort(keys)
	for i := 1; i < len(keys); i++ {
		if keys[i] == keys[i-1] {
			return keys[i]
		}
	}
	return ""
}

// SetFault reports a key that a frame shows twice in one set, or returns "". In client-go's queue, the dirty and
// processing sets count as one. A priority queue really holds a second entry for a key that is locked.
func SetFault(frame []draw.Shape, isPriorityQueue bool) string {
	sets := [][]string{{diagram.DirtyZone, workqueue.LegZone, diagram.ProcessingZone}, {diagram.HeapZone}}
	if isPriorityQueue {
		sets = [][]string{{diagram.DirtyZone}, {diagram.ProcessingZone}, {diagram.HeapZone}}
	}
	for _, ids := range sets {
		var areas []layout.Rect
		for _, id := range ids {
			areas = append(areas, Zone(frame, id))
		}
		if key := Twice(frame, areas...); key != "" {
			return fmt.Sprintf("%s is twice in %v", key, ids)
		}
	}
	return ""
}

// FrameFault returns the first fault that a check finds in the frames of the motion or in its still, or "".
func (m Motion) FrameFault(check func(frame []draw.Shape) string) string {
	const frameMs = 23
	playback := diagram.NewPlayback(m.Still, m.Moves)
	for ms, end := 0.0, diagram.Total(m.Moves)+frameMs; ms <= end; ms += frameMs {
		if fault := check(playback.At(ms).Shapes); fault != "" {
			return fmt.Sprintf("at %.0f ms, %s", ms, fault)
		}
	}
	return ""
}

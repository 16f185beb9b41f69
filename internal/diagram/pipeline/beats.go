package pipeline

import (
	"slices"
	"strings"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
)

// beat is one change of state, with the hops that show it. No state inside a beat ever existed.
type beat struct {
	first, end int // its events
	hops       []hop
}

// Limits that keep a long step short. The states in between stay exact.
const (
	maxBeats    = 20
	maxHops     = 18 // of one beat
	maxFollowed = 6  // keys
)

// readBeats returns the changes that move tokens. Events that move none belong to the beat before them, unless
// time has passed.
func readBeats(before *state.State, events []trace.Event) (beats []beat) {
	r := &hopReader{s: before.Apart(), left: map[trace.ID]string{}}
	first := 0
	for i, e := range events {
		if row := hopTable[e.Op]; row != nil {
			row(r, e)
		}
		r.s.Apply(e)
		if i+1 < len(events) {
			next := events[i+1]
			isInTransit := len(r.left) > 0 && next.Op != trace.Step
			if next.Flag&trace.First == 0 || isInTransit {
				continue
			}
		}
		last := len(beats) - 1
		continuesLast := last >= 0 && beats[last].end == first && e.At == events[first-1].At && !isNews(events[first].Op)
		if r.hops != nil {
			beats = append(beats, beat{first, i + 1, r.hops})
		} else if continuesLast {
			beats[last].end = i + 1
		}
		first = i + 1
		r.hops, r.entries = nil, nil
		clear(r.left)
	}
	return beats
}

// isNews reports whether an operation moves no token, and yet must not be seen before the last one has arrived.
func isNews(op trace.Op) bool {
	return op == trace.Restart || op == trace.IndexLookup || op == trace.Crash
}

// keepHops returns the beats with only some of their hops.
func keepHops(beats []beat, keep func(hop) bool) (kept []beat) {
	for _, b := range beats {
		all := b.hops
		b.hops = nil
		for _, h := range all {
			if keep(h) {
				b.hops = append(b.hops, h)
			}
		}
		if b.hops != nil {
			kept = append(kept, b)
		}
	}
	return kept
}

func countTrips(beats []beat) (n int) {
	for _, b := range beats {
		for _, h := range b.hops {
			if h.from != "" {
				n++
			}
		}
	}
	return n
}

// sampleBeats returns as many beats as a step can show. It follows a few keys all the way, the pinned ones first.
func sampleBeats(beats []beat, pinned []trace.ID) []beat {
	hasLongTrain := func(b beat) bool { return len(b.hops) > maxHops }
	if len(beats) <= maxBeats && !slices.ContainsFunc(beats, hasLongTrain) {
		return beats
	}
	var keys, others []trace.ID
	for _, b := range beats {
		for _, h := range b.hops {
			switch {
			case slices.Contains(keys, h.key) || slices.Contains(others, h.key):
			case slices.Contains(pinned, h.key):
				keys = append(keys, h.key)
			case len(others) < maxFollowed:
				others = append(others, h.key)
			}
		}
	}
	keys = append(keys, others...)
	for n := min(len(keys), maxFollowed); n > 0; n-- {
		beats = keepHops(beats, func(h hop) bool { return slices.Contains(keys[:n], h.key) })
		if len(beats) <= maxBeats {
			break
		}
	}
	if len(beats) > maxBeats {
		beats = slices.Delete(beats, maxBeats/2, len(beats)-maxBeats/2)
	}
	for i, b := range beats {
		beats[i].hops = b.hops[:min(len(b.hops), maxHops)]
	}
	return beats
}

// isOnlyHopInQueue reports whether a hop is outside the workqueue, or its key's only one there. The hops of a beat
// run together, so a second one would show the key twice.
func (b beat) isOnlyHopInQueue(h hop) bool {
	isInQueue := func(h hop) bool { return h.isKey && !strings.HasPrefix(h.to, IndexPart) }
	n := 0
	for _, other := range b.hops {
		if isInQueue(other) && other.key == h.key {
			n++
		}
	}
	return n == 1 || !isInQueue(h)
}

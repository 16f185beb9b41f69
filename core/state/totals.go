package state

import (
	"slices"
	"sort"

	"github.com/informerscope/informerscope/core/trace"
)

// Totals sums up the keys of a state.
type Totals struct {
	Dirty      int
	Failing    int        // keys for which the rate limiter counts failures
	Adds       int        // Add calls, including those for forgotten keys
	Processing []trace.ID // in the order in which they were taken; do not modify it
}

// HandlerAdds counts the Add calls of the informer's event handlers.
type HandlerAdds struct {
	Calls int // including those for forgotten keys
	Keys  int // that the state still has
}

// HandlerAdds returns the counts in constant time. They are zero if the trace does not say who called Add.
func (s *State) HandlerAdds() HandlerAdds { return s.handlerAdds }

func (s *State) countAdd(k *Key, actor uint16) {
	s.setAdds(k, k.Adds+1)
	// An informer that is not shared has no listeners, and calls its handler inside Pop.
	isHandler := actor == s.FIFO.actor || slices.ContainsFunc(s.Listeners, func(l Listener) bool { return l.actor == actor })
	if actor == 0 || !isHandler {
		return
	}
	s.handlerAdds.Calls++
	if !k.IsHandled {
		k.IsHandled = true
		s.handlerAdds.Keys++
	}
}

// Totals returns the totals in constant time.
func (s *State) Totals() Totals {
	totals := s.totals
	totals.Adds += s.Past.Adds
	return totals
}

func (s *State) setBits(k *Key, bits uint8) {
	gained, lost := bits&^k.Bits, k.Bits&^bits
	k.Bits = bits
	t := &s.totals
	if gained&trace.Dirty != 0 {
		t.Dirty++
	} else if lost&trace.Dirty != 0 {
		t.Dirty--
	}
	if gained&trace.Processing != 0 {
		t.Processing = append(t.Processing, k.ID)
	} else if lost&trace.Processing != 0 {
		t.Processing = removeAt(t.Processing, slices.Index(t.Processing, k.ID))
	}
}

func (s *State) setFailures(k *Key, failures, delay int64) {
	if k.Failures > 0 {
		s.totals.Failing--
	}
	k.Failures, k.Delay = failures, delay
	if k.Failures > 0 {
		s.totals.Failing++
	}
}

func (s *State) setAdds(k *Key, adds int) {
	s.totals.Adds += adds - k.Adds
	k.Adds = adds
}

// writes remembers the keys of a Shelf's last writes.
type writes struct {
	keys  [64]trace.ID // a ring
	count int
}

func (w *writes) add(key trace.ID) {
	w.keys[w.count%len(w.keys)] = key
	w.count++
}

// Latest returns up to n items that were written last, newest first. It scans all items only if the last
// writes were to fewer than n of them.
func (h *Shelf) Latest(n int) []Item {
	n = max(0, min(n, len(h.Items)))
	latest := make([]Item, 0, n+1)
	isListed := func(key trace.ID) bool {
		return slices.ContainsFunc(latest, func(item Item) bool { return item.Key == key })
	}
	ring := &h.writes.keys
	for i := h.writes.count - 1; i >= max(0, h.writes.count-len(ring)) && len(latest) < n; i-- {
		if item, ok := h.Get(ring[i%len(ring)]); ok && !isListed(item.Key) {
			latest = append(latest, item)
		}
	}
	remembered := len(latest)
	for i := len(h.Items) - 1; i >= 0 && remembered < n; i-- { // new items are at the end
		item := &h.Items[i]
		isTooOld := len(latest) == n && item.At <= latest[n-1].At
		if isTooOld || isListed(item.Key) {
			continue
		}
		place := sort.Search(len(latest), func(j int) bool { return latest[j].At < item.At })
		latest = slices.Insert(latest, place, *item)
		latest = latest[:min(len(latest), n)]
	}
	return latest
}

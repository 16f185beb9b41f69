package loadgraph

import "github.com/informerscope/informerscope/core/load"

// order is a copy of the queue. Listing the priority queue sorts it, which is too slow for every frame. The copy
// therefore follows the two frequent events, a Get and a key that is due, and is read again after any other.
type order struct {
	normal, low []int
	isStale     bool
}

func (o *order) push(key int, isLow bool) {
	switch {
	case o.isStale:
	case isLow:
		o.low = append(o.low, key)
	default:
		o.normal = append(o.normal, key)
	}
}

func (o *order) pop() {
	switch {
	case o.isStale:
	case len(o.normal) > 0:
		o.normal = o.normal[1:]
	default:
		o.low = o.low[1:]
	}
}

func (o *order) refresh(run *load.Run) {
	if o.isStale {
		*o = order{normal: o.normal[:0], low: o.low[:0]}
		run.EachQueued(o.push)
	}
}

// at returns the key that has some keys ahead of it.
func (o *order) at(ahead int) int {
	if ahead < len(o.normal) {
		return o.normal[ahead]
	}
	return o.low[ahead-len(o.normal)]
}

package pipeline

import (
	"slices"
	"strings"

	"github.com/informerscope/informerscope/internal/diagram/flow"
	"github.com/informerscope/informerscope/internal/diagram/layout"
)

// standIn returns the place that shows another in this diagram, or "" if none does.
func (d *Diagram) standIn(place string) string {
	if _, ok := d.stops[place]; ok {
		return place
	}
	_, isClosed := d.Parts[closedInformer]
	_, hasCaller := d.stops[callerPlace]
	_, hasQueue := d.stops[QueuePart]
	isInInformer := place == ReflectorPart || place == FIFOPart || place == StorePart
	isUndrawnHandler := hasCaller && hasQueue && strings.HasPrefix(place, "handler ")
	switch {
	case isClosed && (isInInformer || isUndrawnHandler):
		return handlersPlace
	case isUndrawnHandler:
		return callerPlace
	}
	return ""
}

// find returns the item of a key in a place. Of several, it prefers the one with the number which, and then the
// oldest or the newest. If the key is not drawn there, the item has only the place's stop.
func (d *Diagram) find(place, key string, which int64, newest bool) (found flow.Item, drawn bool) {
	found.Stop = d.stops[d.standIn(place)]
	best := 0
	for i := range d.Items {
		item := &d.Items[i].Item
		if item.Place != place || item.Key != key {
			continue
		}
		score := 1
		if item.Which == which {
			score++
		}
		if score > best || score == best && newest {
			found, best = *item, score
		}
	}
	return found, best > 0
}

// sameItem returns where this diagram has an item of another.
func (d *Diagram) sameItem(item flow.Item) (flow.Item, bool) {
	i := slices.IndexFunc(d.Items, func(other Item) bool { return other.ID == item.ID })
	if i < 0 || item.ID == "" {
		return flow.Item{}, false
	}
	return d.Items[i].Item, true
}

// route returns the way from a stop of one diagram to a stop of another, or nil.
func route(before, after *Diagram, from, to flow.Stop) []layout.Point {
	if from.Place == "" || to.Place == "" {
		return nil
	}
	tracks := after.tracks
	if !slices.Equal(before.tracks, tracks) {
		tracks = slices.Concat(before.tracks, tracks)
	}
	return flow.Route(tracks, from, to)
}

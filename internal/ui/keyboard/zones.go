package keyboard

import (
	"slices"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram/scene"
)

// Zones returns the zones of a diagram in the order of their number keys. A diagram with the sets also has
// the queue and the heap, even if there is no room for their titles.
func Zones(shapes []draw.Shape) (all []string) {
	for _, t := range scene.Titles(shapes) {
		all = append(all, t.Zone)
	}
	if !slices.Contains(all, "dirty") {
		return all
	}
	var sets []string
	for _, z := range scene.Zones {
		if z.Name == "queue" || z.Name == "heap" || slices.Contains(all, z.Name) {
			sets = append(sets, z.Name)
		}
	}
	return sets
}

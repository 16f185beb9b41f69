package running

import "github.com/informerscope/informerscope/internal/canvas/draw"

// The colours of a single kind's owners depend on the order in which they came, so a saved trace must carry them.

// Colours returns the colour of each owner, by its namespace and name.
func (g *Graph) Colours() map[string]int {
	colours := map[string]int{}
	for _, o := range g.objects.owners.sorted {
		colours[o.namespace+o.name] = o.colour
	}
	return colours
}

// UseColours gives new owners the colours that Colours has returned.
func (g *Graph) UseColours(colours map[string]int) { g.objects.owners.saved = colours }

func (all *owners) savedColour(o *owner) (colour int, isSaved bool) {
	colour, isSaved = all.saved[o.namespace+o.name]
	return colour, isSaved && colour >= 0 && colour < draw.TokenColours
}

package demo

import (
	"strings"

	"github.com/informerscope/informerscope/internal/diagram"
)

// Size is a size at which the home page draws the graph, which it then scales to fit.
type Size struct {
	Name string
	W, H float64
	From float64 // the narrowest window that uses it, in CSS pixels
}

// The sizes are fixed, so that the pre-rendered animation and the app draw the same picture.
var (
	Wide    = Size{Name: "wide", W: 1318, H: 436, From: 1280}
	Medium  = Size{Name: "medium", W: 960, H: 420, From: 940}
	Compact = Size{Name: "compact", W: 624, H: 250, From: 600}
	Tall    = Size{Name: "tall", W: 358, H: 560}

	Sizes = []Size{Wide, Medium, Compact, Tall} // widest first
)

// SizeFor returns the size for the width of a window.
func SizeFor(width float64) Size {
	for _, size := range Sizes {
		if width >= size.From {
			return size
		}
	}
	return Tall
}

// For returns the size with the height that a link's own workers and names need. The large sizes have it already.
func (s Size) For(l Link) Size {
	const workerH, ownerH, ownerAboveDotsH, listTop = 31, 18, 29, 100 // px
	const usualOwners = 4
	if s.Name != Compact.Name && s.Name != Tall.Name {
		return s
	}
	workers := l.Settings().Workers
	s.H += workerH * float64(max(0, workers-Defaults.Workers))
	if l.Names == "" {
		return s
	}
	names := strings.Split(l.Names, ",")
	// Each worker's row, two rows of the lane and the heap get higher.
	s.H += workerH + float64(max(workers, Defaults.Workers)+3)*(diagram.NewLegend(names).TokenSize(diagram.SmallToken, 0)-diagram.SmallToken)
	if s.Name == Tall.Name { // the API server lists the owners above the other boxes
		s.H += ownerH * float64(max(0, len(names)-usualOwners))
		return s
	}
	s.H = max(s.H, listTop+ownerAboveDotsH*float64(len(names)))
	return s
}

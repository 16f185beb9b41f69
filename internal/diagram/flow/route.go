package flow

import (
	"slices"

	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/layout"
)

// Route returns the way between two stops along their sidings and the tracks, or nil.
func Route(tracks diagram.Tracks, from, to Stop) []layout.Point {
	tracks = slices.Clip(tracks)
	for _, stop := range []Stop{from, to} {
		tracks.Lay(append([]layout.Point{stop.At}, stop.Siding...)...)
	}
	return tracks.Route(from.At, to.At)
}

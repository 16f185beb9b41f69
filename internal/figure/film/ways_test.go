package film_test

import (
	"strings"
	"testing"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/canvas/outline"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/figure/film"
	"github.com/informerscope/informerscope/scenarios"
)

// The marked track of a still is seen on each zone that it crosses, below the tokens, and runs through no label.
func TestWaysLieOnTheZonesThatTheyCross(t *testing.T) {
	if testing.Short() {
		t.Skip("takes seconds; make unit-slow runs it")
	}
	ways := 0
	for _, l := range scenarios.List() {
		f := recordNewest(t, l)
		for i := range 2 * len(film.Layouts) {
			look := film.Look{Layout: film.Layouts[i/2], Lang: []string{"en", "zh"}[i%2]}
			for n := 1; n <= f.Last(); n++ {
				shapes := f.Panel(n, look).Shapes
				for i, way := range shapes {
					if way.Part != diagram.TrackMark || !way.Stroke.IsToken() {
						continue
					}
					ways++
					for j, s := range shapes {
						crossesLabel := s.Kind == draw.Words && s.Key == "" && through(way, s)
						if crossesLabel || j > i && covers(s, way) || j < i && diagram.IsBody(&s) {
							t.Errorf("%s, %v, step %d: a marked track meets %v", l.ID, look, n, s)
						}
					}
				}
			}
		}
	}
	if ways == 0 {
		t.Error("no still marks a track")
	}
}

// through reports whether a point of a way lies in words.
func through(way, words draw.Shape) bool {
	x0, y0, x1, y1 := words.Bounds()
	from := outline.Seg{}
	for _, to := range way.Segs {
		for k := range 51 {
			t := float64(k) / 50
			x, y := between(t, from.X, to.X), between(t, from.Y, to.Y)
			switch to.Op {
			case 'M':
				continue
			case 'Q':
				x, y = between(t, from.X, to.X1, to.X), between(t, from.Y, to.Y1, to.Y)
			case 'C':
				x, y = between(t, from.X, to.X1, to.X2, to.X), between(t, from.Y, to.Y1, to.Y2, to.Y)
			}
			if x0 < x && x < x1 && y0 < y && y < y1 {
				return true
			}
		}
		from = to
	}
	return false
}

// between is the point t of a line or a curve, in one dimension.
func between(t float64, at ...float64) float64 {
	if len(at) == 1 {
		return at[0]
	}
	return (1-t)*between(t, at[:len(at)-1]...) + t*between(t, at[1:]...)
}

// covers reports whether a zone's ground would hide a corner of a way.
func covers(zone, way draw.Shape) bool {
	if !strings.HasPrefix(zone.ID, "zone:") || zone.Kind != draw.Rect || zone.Fill == draw.None {
		return false
	}
	for _, p := range way.Segs {
		if zone.X < p.X && p.X < zone.X+zone.W && zone.Y < p.Y && p.Y < zone.Y+zone.H {
			return true
		}
	}
	return false
}

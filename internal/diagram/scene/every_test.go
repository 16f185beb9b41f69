package scene

import (
	"fmt"
	"math"
	"slices"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/scenarios"
)

// What holds for every step of every lesson, in every layout: what a finger hits, and what may
// move when.

// moment is a step of a lesson as a layout shows it.
type moment struct {
	name   string
	step   int
	now    *state.State
	view   View // Prev is the state before
	events []trace.Event
}

func everyMoment(t *testing.T, do func(moment)) {
	t.Helper()
	for _, l := range scenarios.List() {
		if l.Program() != nil {
			continue // internal/diagram/loop draws and tests control loops
		}
		run, err := l.Run(l.Engines[len(l.Engines)-1])
		if err != nil {
			t.Fatal(err)
		}
		s := state.New(run.Recorder)
		for _, w := range l.Workers {
			s.AddWorker(w)
		}
		var prev *state.State
		for i, st := range run.Steps {
			var events []trace.Event
			for s.Seq < st.To {
				events = append(events, run.Recorder.Event(s.Seq+1))
				s.Apply(events[len(events)-1])
			}
			now := s.Clone()
			for _, layout := range []Layout{Wide, Embed, Phone} {
				do(moment{fmt.Sprintf("%s, step %d, layout %d", l.ID, i, layout), i, now,
					View{Layout: layout, Plan: l.View, Prev: prev, Now: max(now.At, st.At)}, events})
			}
			prev = now
		}
	}
}

// things are the boxes of all that can be hit, a box a shape, without the zones.
func things(shapes []draw.Shape) (ids []string, boxes []rect4) {
	for _, s := range shapes {
		if s.ID != "" && !strings.HasPrefix(s.ID, "zone:") {
			x0, y0, x1, y1 := s.Bounds()
			ids, boxes = append(ids, s.ID), append(boxes, rect4{x0, y0, x1, y1})
		}
	}
	return ids, boxes
}

func beside(r rect4, x, y float64) float64 {
	return max(r.x0-x, x-r.x1, r.y0-y, y-r.y1, 0)
}

// A token is hit in its middle, and up to 10 px beside it where nothing else is nearer: half
// of what a finger needs. Further away it is not, nor is anything where nothing is near.
func TestATokenIsHitWithinAFingersReach(t *testing.T) {
	const finger = 10
	tried := 0
	everyMoment(t, func(m moment) {
		shapes := Build(m.now, m.view)
		ids, boxes := things(shapes)
		for i, r := range boxes {
			for _, p := range []struct{ x, y float64 }{{r.cx(), r.cy()},
				{r.x0 - finger + .5, r.cy()}, {r.x1 + finger - .5, r.cy()}, {r.cx(), r.y0 - finger + .5}, {r.cx(), r.y1 + finger - .5},
				{r.x0 - finger - .5, r.cy()}, {r.x1 + finger + .5, r.cy()}, {r.cx(), r.y0 - finger - .5}, {r.cx(), r.y1 + finger + .5}} {
				var near []string // of all that is near the nearest
				best := math.Inf(1)
				for j, b := range boxes {
					if d := beside(b, p.x, p.y); d < best-1e-9 {
						best, near = d, []string{ids[j]}
					} else if d < best+1e-9 {
						near = append(near, ids[j])
					}
				}
				got := draw.Hit(shapes, p.x, p.y)
				tried++
				if best <= finger && !slices.Contains(near, got) {
					t.Errorf("%s: %.1f px beside %s, at %.1f, %.1f, a finger hits %q, want %q", m.name, best, ids[i], p.x, p.y, got, near)
				}
				if best > finger && got != "" && !strings.HasPrefix(got, "zone:") {
					t.Errorf("%s: %.1f px beside %s, at %.1f, %.1f, a finger hits %q, want a zone or nothing", m.name, best, ids[i], p.x, p.y, got)
				}
			}
		}
	})
	if tried < 50_000 {
		t.Errorf("only %d points were tried", tried)
	}
}

// A zone is hit everywhere inside it where no token is near, and nowhere else.
func TestAZoneIsHitInsideItAlone(t *testing.T) {
	everyMoment(t, func(m moment) {
		if m.step%3 != int(m.view.Layout) { // the layouts take turns
			return
		}
		shapes := Build(m.now, m.view)
		_, boxes := things(shapes)
		w, h := m.view.Size()
		for x := 7.0; x < w; x += 57 {
			for y := 5.0; y < h; y += 41 {
				if slices.ContainsFunc(boxes, func(r rect4) bool { return beside(r, x, y) <= 12 }) {
					continue
				}
				want := "" // the one painted last
				for _, s := range shapes {
					if x0, y0, x1, y1 := s.Bounds(); strings.HasPrefix(s.ID, "zone:") && x >= x0 && x <= x1 && y >= y0 && y <= y1 {
						want = s.ID
					}
				}
				if got := draw.Hit(shapes, x, y); got != want {
					t.Errorf("%s: at %.0f, %.0f stands %q, want %q", m.name, x, y, got, want)
				}
			}
		}
	})
}

// A title is meant up to 6 px beside its words, and no further.
func TestATitleIsMeantBesideItsWords(t *testing.T) {
	everyMoment(t, func(m moment) {
		shapes := Build(m.now, m.view)
		titles := Titles(shapes)
		near := func(x, y, d float64) bool {
			return slices.ContainsFunc(titles, func(a Title) bool { return beside(rect4{a.X0, a.Y0, a.X1, a.Y1}, x, y) < d })
		}
		for _, a := range titles {
			for _, p := range [][2]float64{{a.X0 - 5.5, a.Y0}, {a.X1 + 5.5, a.Y1}, {a.X0, a.Y0 - 5.5}, {a.X1, a.Y1 + 5.5}} {
				if TitleAt(shapes, p[0], p[1]) == "" {
					t.Errorf("%s: at %.1f, %.1f, beside the title of %s, none is meant", m.name, p[0], p[1], a.Zone)
				}
			}
			for _, p := range [][2]float64{{a.X0 - 7, a.Y0}, {a.X1 + 7, a.Y1}, {a.X0, a.Y0 - 7}, {a.X1, a.Y1 + 7}} {
				if at := TitleAt(shapes, p[0], p[1]); at != "" && !near(p[0], p[1], 7) {
					t.Errorf("%s: at %.1f, %.1f the title of %s is meant", m.name, p[0], p[1], at)
				}
			}
		}
	})
}

// A step lasts at most MaxStepMs, and its states follow each other without a gap.
func TestMovesShowOneStateAtATime(t *testing.T) {
	trips := 0
	everyMoment(t, func(m moment) {
		if m.step%3 == int(m.view.Layout) { // the layouts take turns
			trips += len(checkedTrips(t, m))
		}
	})
	if trips < 500 {
		t.Errorf("only %d tokens moved", trips)
	}
}

// checkedTrips checks the times of a moment's moves, and returns those that join two parts.
func checkedTrips(t *testing.T, m moment) (trips []diagram.Move) {
	t.Helper()
	moves := Trips(m.view.Prev, m.now, m.events, m.view)
	held := 0.0
	for _, move := range moves {
		if move.StartMs < 0 || move.DurMs <= 0 {
			t.Errorf("%s: %s moves from %.0f ms for %.0f ms", m.name, move.ID, move.StartMs, move.DurMs)
		}
		if move.Kind == diagram.Hold {
			if math.Abs(move.StartMs-held) > 1e-3 {
				t.Errorf("%s: one state ends at %.0f ms, and the next starts at %.0f ms", m.name, held, move.StartMs)
			}
			held = move.StartMs + move.DurMs
		}
		if move.From != "" {
			trips = append(trips, move)
		}
	}
	if total := diagram.Total(moves); total > diagram.MaxStepMs+1e-3 || total > held+1e-3 {
		t.Errorf("%s: the step takes %.0f ms, and its states %.0f ms", m.name, total, held)
	}
	return trips
}

// around returns the bounds of a shape with a margin.
func around(s draw.Shape, margin float64) rect4 {
	x0, y0, x1, y1 := s.Bounds()
	return rect4{x0 - margin, y0 - margin, x1 + margin, y1 + margin}
}

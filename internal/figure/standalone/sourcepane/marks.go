package sourcepane

import (
	"cmp"
	"iter"
	"maps"
	"slices"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/pipeline"
	"github.com/informerscope/informerscope/internal/figure/standalone"
	"github.com/informerscope/informerscope/internal/listing/walk"
	"github.com/informerscope/informerscope/internal/story/stepview"
	"github.com/informerscope/informerscope/internal/text/listsort"
)

// frame is what a picture says, apart from its emphasis and the order of its shapes.
type frame struct{ tokens, labels items }

// item is a token's body or a label, at a place in whole px.
type item struct {
	x, y int32
	fill draw.Ink
	text string // a token's key
}

// items counts equal items.
type items struct {
	counts map[item]int
	sum    int32 // of the places; it tells most pictures apart without a look at each item
}

func (s *items) add(it item) {
	s.counts[it]++
	s.sum += it.x<<12 + it.y
}

func (s items) equal(other items) bool {
	return s.sum == other.sum && maps.Equal(s.counts, other.counts)
}

func frameOf(shapes []draw.Shape) *frame {
	f := &frame{items{counts: make(map[item]int, len(shapes)/2)}, items{counts: map[item]int{}}}
	for i := range shapes {
		s := &shapes[i]
		it := item{x: int32(s.X + 0.3), y: int32(s.Y + 0.3)}
		if diagram.IsBody(s) {
			it.text, it.fill = s.Key, s.Fill
			f.tokens.add(it)
		} else if s.Kind == draw.Words {
			for _, run := range s.Runs {
				it.text += run.Text
			}
			f.labels.add(it)
		}
	}
	return f
}

// marker finds the moments of a step in the motion that a figure has anyway. A second motion would double the file.
type marker struct {
	figure standalone.Figure
	trips  []diagram.Move // of the figure
	times  map[float64]*frame
	pauses map[pauseKind][]float64
	latest []draw.Shape // of the frame that was added to times last
}

// pauseKind is all that the times at which a motion could show a moment depend on.
type pauseKind struct {
	tokenWaits bool
	sets       uint8 // see walk.Moment
}

// marks returns a figure's mark for each moment after the first, which is the start of the step.
func marks(figure standalone.Figure, step stepview.Step, moments []walk.Moment) iter.Seq[standalone.Mark] {
	if len(moments) < 2 {
		return nil
	}
	return func(yield func(standalone.Mark) bool) {
		m := &marker{figure: figure, trips: trips(figure.Moves), times: map[float64]*frame{}, pauses: map[pauseKind][]float64{}}
		spans, unused := step.Spans(), slices.Clone(m.trips)
		reached, wasFound := 0.0, true
		for i, moment := range moments[1:] {
			previous := moments[i]
			pic := spans.Between(previous, moment)
			mark, isFound := m.find(pic.Shapes, moment, reached)
			departures := m.departures(reached, mark.At)
			isInMotion := wasFound && isFound
			canBorrow := previous.Toward == 0 && moment.Toward == 0 && len(unused) > 0
			// Planning the trips costs several drawings, and most marks do without them.
			var wanted []diagram.Move
			if isInMotion && departures > 0 || !isInMotion && canBorrow {
				wanted = tripsBetween(pic, previous, moment)
			}
			if isInMotion && departures <= len(wanted) {
				mark.From, mark.To = reached, mark.At
			} else if canBorrow {
				unused = borrow(&mark, wanted, unused, reached)
			}
			if !yield(mark) {
				return
			}
			reached, wasFound = max(reached, mark.At), isFound
		}
	}
}

func trips(moves []diagram.Move) []diagram.Move {
	return slices.DeleteFunc(slices.Clone(moves), func(m diagram.Move) bool { return m.From == "" })
}

// tripsBetween returns the trips that the app shows in the span of two moments, or none if they are far apart.
func tripsBetween(span diagram.Picture, from, to walk.Moment) []diagram.Move {
	const mostEvents = 40
	if to.Seq-from.Seq > mostEvents {
		return nil
	}
	return trips(span.Trips())
}

// departures returns how many tokens set out between two times.
func (m *marker) departures(from, to float64) (n int) {
	for i := range m.trips {
		if start := m.trips[i].StartMs; from <= start && start+1 < to {
			n++
		}
	}
	return n
}

// borrow gives a mark the figure's trips that equal the wanted ones, and returns the others.
func borrow(mark *standalone.Mark, wanted, unused []diagram.Move, earliest float64) []diagram.Move {
	const mostTrips = 4 // the picture below them stands still
	if len(wanted) > mostTrips {
		return unused
	}
	for _, want := range wanted {
		i := slices.IndexFunc(unused, func(trip diagram.Move) bool {
			hasSameWay := trip.From == want.From && trip.To == want.To
			return hasSameWay && trip.Shapes[0].Key == want.Shapes[0].Key && trip.StartMs+1 >= earliest
		})
		if i >= 0 {
			mark.Trips = append(mark.Trips, unused[i].StartMs)
			mark.From, mark.To = slices.Min(mark.Trips), max(mark.To, unused[i].StartMs+unused[i].DurMs)
			unused = slices.Delete(unused, i, i+1)
		}
	}
	return unused
}

// find looks for a time from earliest on at which the tokens stand as they do in the picture of a moment.
// The mark has that picture unless the labels are the same too.
func (m *marker) find(shapes []draw.Shape, moment walk.Moment, earliest float64) (mark standalone.Mark, isFound bool) {
	want := frameOf(shapes)
	mark.Shapes = shapes
	for _, ms := range m.pausesFor(moment) {
		if ms < earliest {
			continue
		}
		if m.times[ms] == nil {
			m.latest = diagram.Redraw(m.latest, m.figure.Shapes, m.figure.Moves, ms)
			m.times[ms] = frameOf(m.latest)
		}
		got := m.times[ms]
		switch {
		case !got.tokens.equal(want.tokens):
		case got.labels.equal(want.labels):
			return standalone.Mark{At: ms}, true
		case !isFound:
			mark.At, isFound = ms, true
		}
	}
	return mark, isFound
}

// pausesFor returns the times at which the motion could show a moment.
func (m *marker) pausesFor(moment walk.Moment) []float64 {
	kind := pauseKind{moment.Toward != 0, moment.Sets}
	if times, isKnown := m.pauses[kind]; isKnown {
		return times
	}
	times := []float64{0}
	for _, move := range m.figure.Moves {
		times = append(times, move.StartMs+move.DurMs)
	}
	for i := 0; kind.tokenWaits && i < len(m.trips); i++ {
		times = append(times, pipeline.Pause(m.figure.Shapes, m.trips[i:i+1], kind.sets))
	}
	listsort.Stable(times, cmp.Compare)
	m.pauses[kind] = slices.Compact(times)
	return m.pauses[kind]
}

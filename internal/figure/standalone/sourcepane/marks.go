package sourcepane

import (
	"cmp"
	"slices"
	"strconv"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/pipeline"
	"github.com/informerscope/informerscope/internal/figure/standalone"
	"github.com/informerscope/informerscope/internal/listing/walk"
	"github.com/informerscope/informerscope/internal/story/stepview"
	"github.com/informerscope/informerscope/internal/text/listsort"
)

// frame is a picture with what it says, apart from its emphasis.
type frame struct {
	shapes         []draw.Shape
	tokens, labels []string // sorted
}

func frameOf(shapes []draw.Shape) *frame {
	f := &frame{shapes: shapes}
	for i := range shapes {
		s := &shapes[i]
		place := strconv.Itoa(int(s.X+0.3)) + "," + strconv.Itoa(int(s.Y+0.3)) + " "
		if diagram.IsBody(s) {
			f.tokens = append(f.tokens, place+s.Key+s.Fill.String())
		} else if s.Kind == draw.Words {
			for _, run := range s.Runs {
				place += run.Text
			}
			f.labels = append(f.labels, place)
		}
	}
	slices.Sort(f.tokens)
	slices.Sort(f.labels)
	return f
}

// marker finds the moments of a step in the motion that a figure has anyway. A second motion would double the file.
type marker struct {
	figure  *standalone.Figure
	step    stepview.Step
	moments map[walk.Moment]*frame
	times   map[float64]*frame
	spans   map[[2]walk.Moment][]diagram.Move
	waits   map[uint8][]float64 // where the trips pause, by Moment.Sets
}

func newMarker(figure *standalone.Figure, step stepview.Step) *marker {
	return &marker{figure, step, map[walk.Moment]*frame{}, map[float64]*frame{}, map[[2]walk.Moment][]diagram.Move{}, map[uint8][]float64{}}
}

// mark gives the figure a mark for each moment after the first, which is the start of the step.
func (m *marker) mark(moments []walk.Moment) {
	reached, wasFound := 0.0, true
	unused := trips(m.figure.Moves)
	for i, moment := range moments[1:] {
		previous := moments[i]
		wanted := m.trips(previous, moment)
		mark, isFound := m.find(moment, reached)
		if wasFound && isFound && m.departures(reached, mark.At) <= len(wanted) {
			mark.From, mark.To = reached, mark.At
		} else if previous.Toward == 0 && moment.Toward == 0 {
			unused = borrow(&mark, wanted, unused, reached)
		}
		m.figure.Marks = append(m.figure.Marks, mark)
		reached, wasFound = max(reached, mark.At), isFound
	}
}

func trips(moves []diagram.Move) []diagram.Move {
	return slices.DeleteFunc(slices.Clone(moves), func(m diagram.Move) bool { return m.From == "" })
}

// trips returns the trips that the app shows between two moments, or none if they are far apart.
func (m *marker) trips(from, to walk.Moment) []diagram.Move {
	const mostEvents = 40
	key := [2]walk.Moment{from, to}
	if _, isKnown := m.spans[key]; !isKnown {
		pic := m.step.Span(from, to)
		m.spans[key], m.moments[to] = nil, frameOf(pic.Shapes)
		if to.Seq-from.Seq <= mostEvents {
			m.spans[key] = trips(pic.Trips())
		}
	}
	return m.spans[key]
}

// departures returns how many tokens set out between two times.
func (m *marker) departures(from, to float64) (n int) {
	for _, trip := range trips(m.figure.Moves) {
		if from <= trip.StartMs && trip.StartMs+1 < to {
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

// find looks for a time from earliest on at which the tokens stand as they do at a moment that trips has drawn.
// The mark has its own picture unless the labels are the same too.
func (m *marker) find(moment walk.Moment, earliest float64) (mark standalone.Mark, isFound bool) {
	want := m.moments[moment]
	mark.Shapes = want.shapes
	for _, ms := range m.pauses(moment) {
		if m.times[ms] == nil {
			m.times[ms] = frameOf(diagram.At(m.figure.Shapes, m.figure.Moves, ms))
			m.times[ms].shapes = nil // a long file has thousands of frames
		}
		got := m.times[ms]
		switch {
		case ms < earliest || !slices.Equal(got.tokens, want.tokens):
		case slices.Equal(got.labels, want.labels):
			return standalone.Mark{At: ms}, true
		case !isFound:
			mark.At, isFound = ms, true
		}
	}
	return mark, isFound
}

// pauses returns the times at which the motion could show a moment.
func (m *marker) pauses(moment walk.Moment) []float64 {
	times := []float64{0}
	for _, move := range m.figure.Moves {
		times = append(times, move.StartMs+move.DurMs)
	}
	if moment.Toward != 0 {
		times = append(times, m.waitsIn(moment.Sets)...)
	}
	listsort.Stable(times, cmp.Compare)
	return slices.Compact(times)
}

func (m *marker) waitsIn(sets uint8) []float64 {
	if m.waits[sets] == nil {
		for _, trip := range trips(m.figure.Moves) {
			m.waits[sets] = append(m.waits[sets], pipeline.Pause(m.figure.Shapes, []diagram.Move{trip}, sets))
		}
	}
	return m.waits[sets]
}

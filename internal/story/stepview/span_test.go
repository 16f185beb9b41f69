package stepview

import (
	"math"
	"reflect"
	"slices"
	"testing"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/pipeline"
	"github.com/informerscope/informerscope/internal/diagram/scene"
	"github.com/informerscope/informerscope/internal/listing/walk"
	"github.com/informerscope/informerscope/internal/story/timeline"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/scenarios"
)

// eachChange calls visit for the first lines of each step of each pipeline lesson at which the diagram changes.
func eachChange(t *testing.T, visit func(l *scenarios.Lesson, s Step, function string, from walk.Moment, stop walk.Stop)) {
	const perStep = 8
	for _, l := range scenarios.List() {
		if l.Program() != nil || testing.Short() && l.ID != "dirty-and-processing" {
			continue
		}
		run, err := l.Run(l.Engines[len(l.Engines)-1])
		if err != nil {
			t.Fatal(err)
		}
		line := timeline.Played(run)
		for n := 1; n <= line.Last(); n++ {
			layout := []scene.Layout{scene.Wide, scene.Embed, scene.Phone}[n%3]
			step := At(line, n, scene.View{Plan: l.View, Layout: layout, Text: text.For("en").Text}, "en")
			w := Walk(line, n)
			from, changes := w.Start, 0
			for _, stop := range w.Stops {
				if stop.Moment.Before(from) {
					t.Errorf("%s, step %d: line %d goes back in time", l.ID, n, stop.Line)
				}
				if stop.Moment != from && changes < perStep {
					visit(l, step, w.Calls[stop.Call].Func.Name, from, stop)
					changes++
				}
				from = stop.Moment
			}
		}
	}
}

func TestATokenWaitsInExactlyTheSetsThatHoldItsKey(t *testing.T) {
	checked := 0
	eachChange(t, func(l *scenarios.Lesson, s Step, function string, from walk.Moment, stop walk.Stop) {
		pic := s.Span(from, stop.Moment)
		moves, pause := s.Spans().trip(stop.Moment)
		if pause == 0 {
			return
		}
		x, y := diagram.Position(diagram.TripAt(moves, pause), pause)
		for _, m := range moves {
			if m.From == "" && len(m.Path) > 1 && diagram.Runs(&m, pause) {
				t.Errorf("%s, step %d, %s:%d: %s stands between two places", l.ID, s.N, function, stop.Line, m.ID)
			}
		}
		acts := pic.Acts()
		if arrival := acts[len(acts)-1]; arrival.Ms > 0 {
			endX, endY := diagram.Position(diagram.TripAt(arrival.Plan(), arrival.Ms-0.1), arrival.Ms)
			if math.Hypot(x-endX, y-endY) > 0.5 {
				t.Errorf("%s, step %d, %s:%d: the token jumps when its motion ends", l.ID, s.N, function, stop.Line)
			}
		}
		for _, zone := range pic.Shapes {
			set := map[string]uint8{"zone:dirty": trace.Dirty, "zone:processing": trace.Processing}[zone.ID]
			if set == 0 || zone.Kind != draw.Rect {
				continue
			}
			checked++
			isInside := min(x-zone.X, zone.X+zone.W-x, y-zone.Y, zone.Y+zone.H-y) > 0
			if isInside != (stop.Moment.Sets&set != 0) {
				t.Errorf("%s, step %d, %s:%d: inside %s = %v", l.ID, s.N, function, stop.Line, zone.ID, isInside)
			}
		}
	})
	if checked < 20 {
		t.Errorf("only %d places were checked", checked)
	}
}

func TestTheBoxesStayInPlaceFromLineToLine(t *testing.T) {
	eachChange(t, func(l *scenarios.Lesson, s Step, function string, from walk.Moment, stop walk.Stop) {
		if got, want := s.Span(from, stop.Moment).Boxes, s.Draw().Boxes; got != want {
			t.Errorf("%s, step %d, %s:%d: the boxes are at %v, want %v", l.ID, s.N, function, stop.Line, got, want)
		}
	})
}

func TestTheHeapHasItsNewRootAtTheLineThatPops(t *testing.T) {
	l, err := scenarios.Parse("pop.iq", "id: pop\n\nAddAfter a 10s\nAddAfter b 5s\nAddAfter c 30s\nrun until t=5s\n")
	if err != nil {
		t.Fatal(err)
	}
	run, _ := l.Run(l.Engines[0])
	line := timeline.Played(run)
	stops := Walk(line, 4).Stops
	pop := stops[slices.IndexFunc(stops, func(stop walk.Stop) bool { return stop.Line == 335 })].Moment
	place := func(shapes []draw.Shape) [2]float64 {
		s := shapes[slices.IndexFunc(shapes, func(s draw.Shape) bool { return diagram.IsBody(&s) && s.Key == "a" && s.ID != "" })]
		return [2]float64{s.X, s.Y}
	}
	step := At(line, 4, scene.View{Plan: pipeline.Heap, Text: text.For("en").Text}, "en")
	if got, want := place(step.Span(pop, pop).Shapes), place(step.Draw().Shapes); got != want {
		t.Errorf("a is at %v, want the root at %v", got, want)
	}
	for _, m := range step.Span(pop, Walk(line, 4).End).Trips() {
		if m.From == "" && len(m.Path) > 1 {
			t.Errorf("%s slides again after the line", m.ID)
		}
	}
}

func TestASeriesOfSpansDrawsWhatEachSpanDrawsAlone(t *testing.T) {
	var spans *Spans
	eachChange(t, func(l *scenarios.Lesson, s Step, _ string, from walk.Moment, stop walk.Stop) {
		if spans == nil || spans.step.Line != s.Line || spans.step.N != s.N {
			spans = s.Spans()
		}
		got, want := spans.Between(from, stop.Moment), s.Span(from, stop.Moment)
		if !reflect.DeepEqual(got.Shapes, want.Shapes) || !reflect.DeepEqual(got.Trips(), want.Trips()) {
			t.Errorf("%s, step %d: line %d differs", l.ID, s.N, stop.Line)
		}
	})
}

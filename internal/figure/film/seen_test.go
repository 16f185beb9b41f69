package film_test

import (
	"cmp"
	"slices"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/scene"
	"github.com/informerscope/informerscope/internal/figure/film"
	"github.com/informerscope/informerscope/internal/testing/goldentext"
	"github.com/informerscope/informerscope/internal/testing/picturetext"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/scenarios"
)

var sizes = []scene.Layout{scene.Wide, scene.Embed, scene.Phone}

// In every size and on every engine, a step that does something changes the diagram. A step in which only
// time passes says so, unless the program has ended.
//
// testdata/pictures has each lesson's labels: for each step, the zones that changed and the things that moved.
func TestEveryStepIsSeen(t *testing.T) {
	idle := 0
	pictures, comparisons := map[string]string{}, map[string]string{}
	for _, l := range scenarios.List() {
		var films []*film.Film
		var steps goldentext.Steps
		for _, engine := range l.Engines {
			f, err := film.Record(l, engine)
			if err != nil {
				t.Fatal(err)
			}
			if slices.Contains(l.ComparedEngines(), engine) {
				films = append(films, f)
			}
			before, changes := map[scene.Layout]string{}, changeLog{}
			for n := range f.Last() + 1 {
				s := f.Line.At(n)
				acted := slices.ContainsFunc(f.Line.Events(n), func(e trace.Event) bool { return e.Op != trace.Step })
				var moves []string
				lines := changes.next(func(layout scene.Layout) []draw.Shape {
					v := scene.View{Layout: layout, Plan: l.View, Text: text.For("en").Text, Now: max(s.At, f.Run.Steps[n].At)}
					if n > 0 {
						v.Prev, v.Began = f.Line.At(n-1), f.Run.Steps[n-1].At
					}
					shapes := scene.Build(s, v)
					now := draw.Lines(shapes)
					if n > 0 && layout == scene.Wide {
						moves = describeTrips(scene.Trips(v.Prev, s, f.Line.Events(n), v))
					}
					switch {
					case n > 0 && acted && now == before[layout]:
						t.Errorf("%s on %s, layout %d, step %d: %q is not seen", l.Number, engine, layout, n, f.Run.Steps[n].Label)
					case n > 0 && !acted && s.Crash == "" && v.Now > v.Began && !strings.Contains(now, "no change"):
						if layout == scene.Wide {
							t.Errorf("%s on %s, step %d: only time passed, and the picture does not say so", l.Number, engine, n)
						}
					case n > 0 && !acted:
						idle++
					}
					before[layout] = now
					return shapes
				})
				steps.Add(engine, n, f.Run.Steps[n].Label, append(lines, moves...)...)
			}
		}
		pictures[l.ID] = steps.String()
		if len(films) > 1 {
			comparisons[l.ID] = sideBySide(films)
		}
	}
	goldentext.Dir(t, "testdata/pictures", pictures)
	goldentext.Dir(t, "testdata/side-by-side", comparisons)
	if idle == 0 {
		t.Error("no lesson has a step in which only time passes")
	}
}

// changeLog holds the zones of the previous step in each size.
type changeLog map[scene.Layout]goldentext.Facts

// next draws a step in each size, and returns a line for each zone that changed.
func (c changeLog) next(picture func(scene.Layout) []draw.Shape) []string {
	var names []string
	var changes [][]string
	for _, layout := range sizes {
		zones := picturetext.Zones(picture(layout))
		names = append(names, film.Layouts[layout])
		changes = append(changes, zones.Since(c[layout]))
		c[layout] = zones
	}
	return goldentext.Merge(names, changes)
}

// describeTrips returns a line with the trips of a step, in order. A trip that continues the last one extends it.
func describeTrips(moves []diagram.Move) []string {
	var line, key, place string
	for _, m := range moves {
		if m.From == "" {
			continue
		}
		if m.Shapes[0].Key != key || m.From != place {
			line += "; " + cmp.Or(m.Shapes[0].Key, "no key") + ": " + m.From
		}
		line += " → " + m.To
		key, place = m.Shapes[0].Key, m.To
	}
	if line == "" {
		return nil
	}
	return []string{"trips: " + line[len("; "):]}
}

// sideBySide describes the diagrams that compare a lesson's engines.
func sideBySide(films []*film.Film) string {
	var steps goldentext.Steps
	changes := changeLog{}
	for n := range films[0].Last() + 1 {
		var engines []scene.Engine
		for _, f := range films {
			before, pops := f.Line.RoundPart(n, 0)
			e := scene.Engine{Name: f.Run.Engine, State: f.Line.At(n), Prev: f.Line.At(n - 1), Before: before}
			for _, p := range pops {
				e.Pops = append(e.Pops, scene.Pop{State: p.State, Notes: p.Notes, Open: p.Open})
			}
			engines = append(engines, e)
		}
		steps.Add("all", n, films[0].Run.Steps[n].Label, changes.next(func(layout scene.Layout) []draw.Shape {
			return scene.Compare(engines, scene.View{Layout: layout, Text: text.For("en").Text})
		})...)
	}
	return steps.String()
}

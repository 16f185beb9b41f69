package closeup_test

import (
	"fmt"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/closeup"
	"github.com/informerscope/informerscope/internal/diagram/layout"
	"github.com/informerscope/informerscope/internal/diagram/scene"
	"github.com/informerscope/informerscope/internal/figure/film"
	"github.com/informerscope/informerscope/internal/story/stepview"
	"github.com/informerscope/informerscope/internal/testing/sweep"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/scenarios"
	"github.com/informerscope/informerscope/scenarios/viewname"
)

// filmsOf plays a scenario on each of its engines.
func filmsOf(t testing.TB, name, source string) (films []*film.Film) {
	t.Helper()
	l, err := scenarios.Parse(name, source)
	if err != nil {
		t.Fatal(err)
	}
	for _, engine := range l.Engines {
		f, err := film.Record(l, engine)
		if err != nil {
			t.Fatal(err)
		}
		films = append(films, f)
	}
	return films
}

// allFilms plays the test's scenarios, the gallery, and the lessons about an informer or a workqueue.
func allFilms(t *testing.T) (films []*film.Film) {
	for _, folder := range []string{"testdata", "../../figure/catalog/scenarios", "../../../scenarios/lessons"} {
		files, _ := filepath.Glob(folder + "/*.iq")
		if files == nil {
			t.Fatalf("%s has no scenarios", folder)
		}
		for _, file := range files {
			source, err := os.ReadFile(file)
			if err != nil {
				t.Fatal(err)
			}
			if !strings.Contains(string(source), "\ndetails:") {
				films = append(films, filmsOf(t, file, string(source))...)
			}
		}
	}
	return films
}

func pictureAt(f *film.Film, n int, plan string, room scene.Layout, lang string) diagram.Picture {
	v := scene.View{Plan: plan, Layout: room, Text: text.For(lang).Text}
	v.Detail.Base, v.Detail.Cap = f.Run.World.Ladder()
	v.Options.Lookups = true
	return stepview.At(f.Line, n, v, lang).Draw()
}

func textOf(s draw.Shape) (words string) {
	for _, run := range s.Runs {
		words += run.Text
	}
	return words
}

// inkOf returns the rectangle that a label's letters cover in our own font.
func inkOf(s draw.Shape) layout.Rect {
	w := draw.Width(s.Runs, s.Size)
	x := map[draw.Anchor]float64{draw.Start: s.X, draw.Middle: s.X - w/2, draw.End: s.X - w}[s.Anchor]
	return layout.Rect{X: x + 1, Y: s.Y - 0.7*s.Size, W: w - 2, H: 0.75 * s.Size}
}

// frameFault describes the first label or token that is outside a picture, too small, untranslated or covered.
func frameFault(shapes []draw.Shape, w, h float64) string {
	room := layout.Rect{W: w, H: h}.Inset(layout.Even(-scene.Margin, -scene.Margin))
	isOutside := func(r layout.Rect) bool { return room.Union(r).W > room.W+1 || room.Union(r).H > room.H+1 }
	var labels []draw.Shape
	var inks []layout.Rect
	for _, s := range shapes {
		if s.Kind != draw.Words || s.Key != "" || textOf(s) == "" {
			continue
		}
		ink := inkOf(s)
		switch other := slices.IndexFunc(inks, ink.Overlaps); {
		case isOutside(ink):
			return fmt.Sprintf("%q is outside", textOf(s))
		case s.Size < 12.99:
			return fmt.Sprintf("%q has %.1f px", textOf(s), s.Size)
		case strings.Contains(textOf(s), "closeup."):
			return fmt.Sprintf("%q has no message", textOf(s))
		case other >= 0:
			return fmt.Sprintf("%q overlaps %q", textOf(s), textOf(labels[other]))
		}
		labels, inks = append(labels, s), append(inks, ink)
	}
	for _, s := range shapes {
		if !diagram.IsBody(&s) {
			continue
		}
		body := diagram.Bounds(&s).Inset(layout.Even(2, 2))
		if isOutside(body) {
			return "the token " + s.Key + " is outside"
		}
		mayPassOver := s.ID == "" && len(path.Base(s.Key)) > 2 // it travels, and is not one of the letters of a lesson
		if i := slices.IndexFunc(inks, body.Overlaps); i >= 0 && !mayPassOver {
			return fmt.Sprintf("the token %s covers %q", s.Key, textOf(labels[i]))
		}
	}
	return ""
}

func TestEveryFrameIsLegible(t *testing.T) {
	const frames = 24
	seen := map[string]bool{}
	for _, f := range allFilms(t) {
		for n := range f.Last() + 1 {
			plan := f.Line.Sizer(n).Drawn(f.Lesson.UsualView())
			if viewname.Around(plan) == plan {
				continue
			}
			for _, room := range sweep.InTurn([]scene.Layout{scene.Wide, scene.Embed, scene.Phone}, n) {
				for _, lang := range sweep.InTurn([]string{"en", "zh"}, n) {
					pic := pictureAt(f, n, plan, room, lang)
					seen[plan] = seen[plan] || pic.Shapes[0].Part == closeup.Mark
					moves := pic.Trips()
					for i := frames; i >= 0; i-- {
						frame := diagram.At(pic.Shapes, moves, diagram.Total(moves)*float64(i)/frames)
						if fault := frameFault(frame, pic.W, pic.H); fault != "" {
							t.Errorf("%s %s %s, step %d, layout %d, %s, frame %d: %s", plan, f.Lesson.ID, f.Run.Engine, n, room, lang, i, fault)
							break
						}
					}
				}
			}
		}
	}
	for _, name := range viewname.All {
		if viewname.Around(name) != name && !seen[name] {
			t.Errorf("no scenario draws the close-up %s", name)
		}
	}
}

// A link can ask for any view of any scenario.
func TestEveryCloseUpDrawsEveryScenario(t *testing.T) {
	for _, f := range allFilms(t) {
		for _, plan := range viewname.All {
			if viewname.Around(plan) == plan || !closeup.Draws(plan, f.At(f.Last())) {
				continue
			}
			for n := range f.Last() + 1 {
				pic := pictureAt(f, n, plan, scene.Embed, "en")
				if fault := frameFault(pic.Shapes, pic.W, pic.H); fault != "" {
					t.Errorf("%s %s %s, step %d: %s", plan, f.Lesson.ID, f.Run.Engine, n, fault)
					break
				}
			}
		}
	}
}

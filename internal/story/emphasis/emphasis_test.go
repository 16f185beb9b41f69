package emphasis_test

import (
	"fmt"
	"image/color"
	"math"
	"slices"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram/scene"
	"github.com/informerscope/informerscope/internal/figure/film"
	"github.com/informerscope/informerscope/internal/story/emphasis"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/scenarios"
)

func play(t *testing.T, l *scenarios.Lesson, engine string) *film.Film {
	f, err := film.Record(l, engine)
	if err != nil {
		t.Fatal(err)
	}
	return f
}

func view(f *film.Film, n int, layout scene.Layout, lang string) scene.View {
	v := scene.View{Plan: f.Lesson.View, Layout: layout, Text: text.For(lang).Text, Prev: f.Line.At(n - 1), Now: f.Run.Steps[n].At}
	v.Detail.Base, v.Detail.Cap = f.Run.World.Ladder()
	v.Detail.Asked = f.Run.Asks(n)
	if own := f.Lesson.Items[n].View; own != "" {
		v.Plan = own
	}
	return v
}

func marked(d emphasis.Diagram) (names []string) {
	for _, m := range d.Marks {
		names = append(names, m.Part)
	}
	return names
}

// hidden returns why a part of the subject cannot be seen in a diagram of w×h pixels, or "".
func hidden(d emphasis.Diagram, m emphasis.Mark, w, h float64) string {
	if m.X0 < -scene.Margin || m.Y0 < -scene.Margin || m.X1 > w+scene.Margin || m.Y1 > h+scene.Margin || m.X1-m.X0 < 12 || m.Y1-m.Y0 < 12 {
		return fmt.Sprintf("the outline is clipped or too small: %v", m)
	}
	content := false
	for i, s := range d.Shapes {
		x0, y0, x1, y1 := s.Bounds()
		if x, y := (x0+x1)/2, (y0+y1)/2; s.Piece == draw.Focus || x < m.X0 || x > m.X1 || y < m.Y0 || y > m.Y1 {
			continue
		}
		content = true
		for _, over := range d.Shapes[i+1:] {
			a0, b0, a1, b1 := over.Bounds()
			solid := over.Kind == draw.Rect && over.Fill != draw.None
			if s.Kind == draw.Words && solid && min(x1, a1)-max(x0, a0) > 8 && min(y1, b1)-max(y0, b0) > 5 {
				return s.String() + " is covered by " + over.String()
			}
		}
	}
	if !content {
		return "the outline is empty"
	}
	return ""
}

func TestEveryStepHasAVisibleSubject(t *testing.T) {
	for _, l := range scenarios.List() {
		if l.Program() != nil {
			continue // see package loop
		}
		for _, engine := range l.Engines {
			f := play(t, l, engine)
			for n := 1; n <= f.Last(); n++ {
				for layout, lang := range map[scene.Layout]string{scene.Wide: "en", scene.Embed: "zh", scene.Phone: "en"} {
					v := view(f, n, layout, lang)
					d := film.Stage(f.Line, n, v)
					at := fmt.Sprintf("%s@%d on %s, layout %d", l.ID, n, engine, layout)
					if len(d.Marks) == 0 {
						t.Errorf("%s has no subject", at)
					}
					w, h := v.Size()
					for _, m := range d.Marks {
						if why := hidden(d, m, w, h); why != "" {
							t.Errorf("%s: %s: %s", at, m.Part, why)
						}
					}
				}
			}
		}
	}
}

// A small layout may show the zone that stands for a part, but the wide one has room for the part itself.
func TestNamedSubjectsAreDrawn(t *testing.T) {
	for _, l := range scenarios.List() {
		if l.Program() != nil {
			continue
		}
		f := play(t, l, l.Engines[len(l.Engines)-1])
		for n := 1; n <= f.Last(); n++ {
			got := marked(film.Stage(f.Line, n, view(f, n, scene.Wide, "en")))
			for name := range strings.SplitSeq(strings.TrimPrefix(l.Items[n].Subject, "!"), ",") {
				drawn := slices.ContainsFunc(got, func(part string) bool {
					if _, value, isEntry := strings.Cut(part, "="); isEntry {
						part = "index " + value
					}
					return part == name || name == "handler" && strings.HasPrefix(part, name)
				})
				if name != "" && !drawn && !(strings.HasPrefix(name, "metric ") && l.Side == "metrics") {
					t.Errorf("%s@%d: the subject is %q, want %q", l.ID, n, got, name)
				}
			}
		}
	}
}

func TestTheDefaultSubjectIsWhatHappened(t *testing.T) {
	const head = "id: x\nengines: atomic\nview: all\nworkers: W1\nhandlers: h1=enqueue\nserver: rv=10 p1@5/n1\nstart: list\n\n"
	for commands, want := range map[string]string{
		"Add a":                             "key a",
		"step all {\nAdd a\nAdd b\n}":       "key a,key b",
		"AddAfter a 5s":                     "heap a",
		"AddAfter a 5s\n+1s run until idle": "heap",
		"W1 Get":                            "worker W1",
		"update p1@11":                      "server p1",
		"step all {\nAdd a\nAdd b\nAdd c\nAdd d\n}": "queue",
	} {
		l, err := scenarios.Parse("x.iq", head+commands+"\n")
		if err != nil {
			t.Fatal(err)
		}
		f := play(t, l, "atomic")
		got := marked(film.Stage(f.Line, f.Last(), view(f, f.Last(), scene.Wide, "en")))
		if slices.Sort(got); strings.Join(got, ",") != want {
			t.Errorf("%q: the subject is %q, want %q", commands, got, want)
		}
	}
}

func TestSubjectsShowWhatTheirCaptionsSay(t *testing.T) {
	for _, l := range scenarios.List() {
		c, ok := map[string]struct {
			step int
			want string
		}{
			"worker-panics": {6, "p1"}, "forget-and-done": {6, "a (1 → 0)"}, "retry-keeps-priority": {5, "priority 0"},
			"first-light": {7, "p2@7 removed"}, "pipeline-under-load": {10, "p1@13 removed"}, "resync-is-not-relist": {6, "p3@8 removed"},
			"never-forgotten": {5, "failure count of key a is 12"},
		}[l.ID]
		if !ok {
			continue
		}
		f := play(t, l, l.Engines[len(l.Engines)-1])
		d := film.Stage(f.Line, c.step, view(f, c.step, scene.Wide, "en"))
		var got string
		for _, s := range d.Shapes {
			if m := d.Marks[0]; m.X0 < s.X && s.X < m.X1 && m.Y0 < s.Y && s.Y < m.Y1 {
				for _, r := range s.Runs {
					got += r.Text
				}
			}
		}
		if len(d.Marks) != 1 || !strings.Contains(got, c.want) {
			t.Errorf("%s@%d: the subject %q says %q, want %q", l.ID, c.step, marked(d), got, c.want)
		}
	}
}

func TestAResyncIsAboutTheHandlerOnEveryVersion(t *testing.T) {
	l := scenarios.Find("resync-periods")
	for _, engine := range l.Engines {
		f := play(t, l, engine)
		if got := marked(film.Stage(f.Line, 2, view(f, 2, scene.Wide, "en"))); !slices.Equal(got, []string{"handler A"}) {
			t.Errorf("%s: the subject is %q, want handler A", engine, got)
		}
	}
}

func TestEachCopyOfAKeyHasItsOwnOutline(t *testing.T) {
	f := play(t, scenarios.Find("done-without-get"), "workqueue")
	if got := marked(film.Stage(f.Line, 3, view(f, 3, scene.Wide, "en"))); !slices.Equal(got, []string{"key a", "key a"}) {
		t.Errorf("the subject is %q, want both copies of a", got)
	}
}

func luminance(c color.RGBA) (sum float64) {
	for i, v := range []uint8{c.R, c.G, c.B} {
		sum += []float64{.2126, .7152, .0722}[i] * math.Pow((float64(v)/255+.055)/1.055, 2.4)
	}
	return sum
}

func TestQuietAndHighlightedTextKeepsAAContrast(t *testing.T) {
	for _, p := range []draw.Palette{draw.Light(), draw.Dark()} {
		for _, ground := range []draw.Ink{draw.Bg, draw.Panel, draw.Plate, draw.Body, draw.DirtyTint, draw.ProcTint, draw.Lit} {
			a, b := luminance(p[draw.Text3])+.05, luminance(p[ground])+.05
			if ratio := max(a/b, b/a); ratio < 4.5 {
				t.Errorf("quiet text on %v has a contrast of %.1f", ground, ratio)
			}
		}
	}
}

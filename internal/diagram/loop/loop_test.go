package loop_test

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/loop"
	"github.com/informerscope/informerscope/internal/diagram/scene"
	"github.com/informerscope/informerscope/internal/story/timeline"
	"github.com/informerscope/informerscope/internal/testing/golden"
	"github.com/informerscope/informerscope/scenarios"
)

var layouts = []scene.Layout{scene.Wide, scene.Embed, scene.Phone}

func play(t testing.TB, source string) *timeline.Timeline {
	t.Helper()
	l, err := scenarios.Parse("test.iq", source)
	if err != nil {
		t.Fatal(err)
	}
	run, err := l.Run(l.Engines[0])
	if err != nil {
		t.Fatal(err)
	}
	return timeline.Played(run)
}

func open(t testing.TB, path string) *timeline.Timeline {
	t.Helper()
	data, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	if filepath.Ext(path) == ".iq" {
		return play(t, string(data))
	}
	rec, err := trace.ReadJSON(strings.NewReader(string(data)))
	if err != nil {
		t.Fatal(err)
	}
	line := timeline.New(rec, 0, nil)
	line.CutSteps()
	return line
}

// words returns the labels whose ID has the prefix. A prefix that ends with "\x00" is a whole ID.
func words(shapes []draw.Shape, prefix string) string {
	var all []string
	for _, s := range shapes {
		if s.Kind == draw.Words && s.Key == "" && strings.HasPrefix(s.ID+"\x00", prefix) {
			text := ""
			for _, r := range s.Runs {
				text += r.Text
			}
			all = append(all, text)
		}
	}
	return strings.Join(all, " | ")
}

// labelOf returns the name on the token whose body is the first shape. A name can have two lines.
func labelOf(shapes []draw.Shape) (label string) {
	for _, s := range shapes[1:] {
		if s.Kind != draw.Words || s.Key != shapes[0].Key {
			break
		}
		label += s.Runs[0].Text
	}
	return label
}

// tokenNames returns the texts on the tokens whose ID has the prefix.
func tokenNames(shapes []draw.Shape, prefix string) string {
	var all []string
	for i := 1; i < len(shapes); i++ {
		if s := &shapes[i]; s.Kind == draw.Words && diagram.IsBody(&shapes[i-1]) && s.Key != "" && strings.HasPrefix(s.ID, prefix) {
			all = append(all, s.Runs[0].Text)
		}
	}
	return strings.Join(all, " ")
}

// inked returns the box that a shape covers. The table of advances allows 12% for other fonts than ours.
func inked(s draw.Shape) (x0, y0, x1, y1 float64) {
	if x0, y0, x1, y1 = s.Bounds(); s.Kind == draw.Words {
		slack := (x1 - x0) * .1
		x0, x1 = x0+slack*float64(s.Anchor)/2, x1-slack*(1-float64(s.Anchor)/2)
	}
	return x0, y0, x1, y1
}

// problem returns the first reason why shapes are not legible, or "".
func problem(shapes []draw.Shape, w, h float64) string {
	for i, s := range shapes {
		x0, y0, x1, y1 := inked(s)
		if m := scene.Margin; !(x0 >= -m && y0 >= -m && x1 <= w+m && y1 <= h+m && x0 <= x1 && y0 <= y1) {
			return "outside the diagram: " + s.String()
		}
		if s.Kind != draw.Words {
			continue
		}
		if text := words(shapes[i:i+1], ""); s.Size < 11.99 || strings.Contains(text, "loop.") || strings.Contains(text, "{") {
			return "too small or untranslated: " + s.String()
		}
		for _, other := range shapes[:i] {
			if other.Kind != draw.Words {
				continue
			}
			if a0, b0, a1, b1 := inked(other); min(x1, a1)-max(x0, a0) > 2 && min(y1, b1)-max(y0, b0) > 3 {
				return s.String() + " overlaps " + other.String()
			}
		}
	}
	return ""
}

func TestDifferentNamesLookDifferent(t *testing.T) {
	line := play(t, `id: alike
title: Names that differ only in the middle
kind Widget
object Widget prometheus-kube-prometheus-shard{1..3}-stack-alertmanager-main-replica

controller widget {
  For Widget
  Reconcile {
    Sleep 1s
  }
}

start
run until synced
`)
	for _, layout := range layouts {
		shapes := loop.Build(line.Loop(line.Last(), 0), loop.View{Layout: layout, Lang: "en"}).Shapes
		owners := map[string]string{} // by the name as it is drawn
		for i, s := range shapes {
			at := strings.Index(s.ID, "shard")
			if !diagram.IsBody(&s) || at < 0 {
				continue
			}
			drawn := labelOf(shapes[i:])
			if owner := owners[drawn]; owner != "" && owner != s.ID[at:] {
				t.Errorf("layout %d: %q stands for %s and %s", layout, drawn, owner, s.ID[at:])
			}
			owners[drawn] = s.ID[at:]
		}
		if len(owners) < 2 {
			t.Errorf("layout %d draws only %v", layout, owners)
		}
	}
}

func TestEveryStepIsLegible(t *testing.T) {
	lines := map[string]*timeline.Timeline{}
	for _, path := range []string{"testdata/trip.iq", "testdata/crowd.iq", "../../../core/trace/testdata/format2.jsonl"} {
		lines[path] = open(t, path)
	}
	for _, l := range scenarios.List() {
		if source, _ := scenarios.Files(l.ID + ".iq"); l.Program() != nil {
			lines[l.ID] = play(t, source)
		}
	}
	for name, line := range lines {
		var steps loop.Steps
		for n := range line.Last() + 1 {
			steps.Ends, steps.Times = append(steps.Ends, line.Step(n).End), append(steps.Times, line.Step(n).At)
		}
		reported := map[string]bool{"": true}
		for n := range line.Last() + 1 {
			for _, lang := range []string{"en", "zh"} {
				steps.Current = n
				for _, layout := range layouts {
					d := loop.Build(line.Loop(n, 0), loop.View{Layout: layout, Lang: lang})
					why := loop.Build(line.Loop(n, 0), loop.View{Layout: layout, Lang: lang, Why: true})
					found := problem(d.Shapes, d.W, d.H) + problem(why.Shapes, d.W, d.H)
					if layout == scene.Phone {
						found += problem(d.Timeline(steps, 358, 84), 358, 84)
					}
					if !reported[found] {
						reported[found] = true
						t.Errorf("%s, step %d, %s, layout %d: %s", name, n, lang, layout, found)
					}
				}
				if caption := loop.Caption(line.Loop(n, 0), lang); strings.Contains(caption, "loop.") || strings.ContainsAny(caption, "{|") {
					t.Errorf("%s, step %d: untranslated caption %q", name, n, caption)
				}
			}
		}
	}
}

func TestCaptionsAndTables(t *testing.T) {
	line := open(t, "testdata/trip.iq")
	var out strings.Builder
	for n := 1; n <= line.Last(); n++ {
		m := line.Loop(n, 0)
		fmt.Fprintf(&out, "%d\n%s\n%s\n", n, loop.Caption(m, "en"), loop.Caption(m, "zh"))
		for _, table := range loop.Build(m, loop.View{}).Tables()[:2] {
			for _, row := range table.Rows {
				fmt.Fprintln(&out, " ", table.Line(row.Cells))
			}
		}
	}
	golden.Holds(t, "testdata/trip.txt", out.String())
}

func TestBadgesFollowTheSelectedCause(t *testing.T) {
	m := open(t, "testdata/trip.iq").Loop(9, 0)
	status, pod := loop.Build(m, loop.View{Why: true}), loop.Build(m, loop.View{Cause: 1})
	if len(status.Why.Causes) != 3 {
		t.Fatalf("web has %d causes, want two Pods and the status update", len(status.Why.Causes))
	}
	for want, d := range map[string]*loop.Diagram{"Status().Update(web) | @1 → @4": status, "Create(web-0) | @2": pod} {
		if got := words(d.Shapes, "badge:"); got != "1 | 2 | 3 | 4" || !strings.Contains(words(d.Shapes, ""), want) {
			t.Errorf("badges %q, want four and the write %q in %s", got, want, words(d.Shapes, ""))
		}
	}
	_, first, _ := draw.Centre(status.Shapes, "badge:2")
	if _, second, _ := draw.Centre(pod.Shapes, "badge:2"); second <= first {
		t.Errorf("the Pod watch's badge is at y=%v, not below the Widget watch's at %v", second, first)
	}
	if got := tokenNames(status.Shapes, "key:"); got != "web" {
		t.Errorf("a key that is dirty and processing has the tokens %q, want one", got)
	}
}

func TestLagAndFilterAreVisible(t *testing.T) {
	line := open(t, "testdata/trip.iq")
	lagging := loop.Build(line.Loop(12, 0), loop.View{})
	if got := words(lagging.Shapes, "watch:"); got != "@5" || !strings.Contains(words(lagging.Shapes, "obj:"), "@4  stale") {
		t.Errorf("want an event on the watch and a stale @4 in the cache: %s", words(lagging.Shapes, ""))
	}
	if strings.Contains(words(lagging.Shapes, ""), "GenerationChanged") {
		t.Error("the predicate appears before it is deployed")
	}
	filtered := loop.Build(line.Loop(18, 0), loop.View{})
	if got := words(filtered.Shapes, ""); len(filtered.Why.Ignored) != 3 || !strings.Contains(got, "filtered by") || strings.Count(got, "For(Widget)") != 1 {
		t.Errorf("want one handler that filters the event: %s", got)
	}
}

func TestOnlyCurrentCausesUseTheWatch(t *testing.T) {
	line := play(t, "id: quiet\n\nobject Pod a\ncontroller c {\nFor Pod\nReconcile {\nreturn TerminalError \"no\"\n}\n}\n\n"+
		"start\nrun until idle\nkubectl create Secret unwatched\nresync\nrun until handled\n")
	shapes := func(n int) []draw.Shape { return loop.Build(line.Loop(n, 0), loop.View{Why: true}).Shapes }
	if got := words(shapes(2), ""); !strings.Contains(got, "TerminalError") {
		t.Errorf("the result is missing: %s", got)
	}
	if got := words(shapes(3), "badge:"); got != "" {
		t.Errorf("a change that causes no event has the badges %s", got)
	}
	watch, _, _ := draw.Centre(shapes(2), "badge:1")
	if resync, _, _ := draw.Centre(shapes(5), "badge:1"); resync <= watch {
		t.Errorf("a resync starts at x=%v, want the cache, to the right of the watch at %v", resync, watch)
	}
}

func TestActiveComponentsAreDrawn(t *testing.T) {
	source := "id: many\n\n"
	for _, kind := range []string{"Aa", "Bb", "Cc", "Dd", "Ee", "Ff"} {
		source += "kind " + kind + " spec.x\ncontroller " + strings.ToLower(kind) + " {\nFor " + kind + "\nReconcile {\nreturn\n}\n}\n"
	}
	m := play(t, source+"\nstart\nrun until idle\nkubectl create Ff one\nrun until handled\n").Loop(4, 0)
	for _, layout := range layouts {
		d := loop.Build(m, loop.View{Layout: layout, Why: true})
		omitted := fmt.Sprint(6-strings.Count(words(d.Shapes, ""), "watch"), " more informers · 4 more controllers")
		if got := words(d.Shapes, ""); words(d.Shapes, "badge:") != "1 | 2 | 3 | 4" || !strings.Contains(got, omitted) {
			t.Errorf("layout %d: want the whole chain and the omitted counts: %s", layout, got)
		}
		if found := problem(d.Shapes, d.W, d.H); found != "" {
			t.Errorf("layout %d: %s", layout, found)
		}
	}
	if d := loop.Build(m, loop.Selection{Controller: "ee"}.Apply(m, loop.View{})); !strings.Contains(words(d.Shapes, "open:"), "Informer  Ee") || !strings.Contains(words(d.Shapes, "open:"), "Workqueue ee") {
		t.Errorf("the selected controller's watch is missing: %s", words(d.Shapes, ""))
	}
}

const fanOut = `id: fan-out

kind Widget spec.x
object ConfigMap settings
object Widget w{1..5000}

controller widget {
  For Widget
  Watches ConfigMap -> all
  Reconcile {
    return
  }
}

start
run until idle
kubectl patch ConfigMap settings data.a=b
run until handled
`

func TestFanOutIsCounted(t *testing.T) {
	line := play(t, fanOut)
	for _, layout := range layouts {
		d := loop.Build(line.Loop(4, 0), loop.View{Layout: layout, Key: "w4321"})
		if want := "| " + draw.Number(5000); len(d.Shapes) > 400 || !strings.Contains(words(d.Shapes, ""), want) {
			t.Errorf("layout %d: %d shapes, want few and %s: %s", layout, len(d.Shapes), want, words(d.Shapes, ""))
		}
		if keys := d.Tables()[0]; keys.Rows[0].Cells[0] != "w4321" || len(d.Why.Causes) != 1 {
			t.Errorf("layout %d: the selected key is not listed first and explained: %v", layout, keys.Rows[0])
		}
		if n := len(d.Timeline(loop.Steps{Ends: []uint64{0, line.Step(4).End}, Current: 1}, 900, 104)); n > 600 {
			t.Errorf("the timeline has %d shapes", n)
		}
	}
}

func BenchmarkBuild(b *testing.B) {
	for _, c := range []struct {
		name string
		at   loop.Moment
	}{{"lesson", open(b, "testdata/trip.iq").Loop(9, 0)}, {"5000keys", play(b, fanOut).Loop(4, 0)}} {
		b.Run(c.name, func(b *testing.B) {
			for b.Loop() {
				loop.Build(c.at, loop.View{})
			}
		})
	}
}

func BenchmarkStep(b *testing.B) {
	line := open(b, "testdata/trip.iq")
	for b.Loop() {
		for n := 1; n <= line.Last(); n++ {
			loop.Build(line.Loop(n, 0), loop.View{}).Trips()
		}
	}
}

func BenchmarkFrame(b *testing.B) {
	m := motionOf(loop.Build(open(b, "testdata/trip.iq").Loop(9, 0), loop.View{}))
	playback, total := diagram.NewPlayback(m.Still, m.Moves), int(diagram.Total(m.Moves))
	for ms := 0; b.Loop(); ms += 16 {
		playback.At(float64(ms % total))
	}
}

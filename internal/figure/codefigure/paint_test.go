package codefigure

import (
	"io"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/listing"
	"github.com/informerscope/informerscope/internal/listing/extract"
	"github.com/informerscope/informerscope/internal/listing/upstream"
	"github.com/informerscope/informerscope/internal/story/timeline"
	"github.com/informerscope/informerscope/scenarios"
)

func withoutSpaces(s string) string { return strings.Join(strings.Fields(s), "") }

// drawnText returns the text of some shapes. It fails if a text overlaps another or leaves the picture.
func drawnText(t *testing.T, a *Layout, shapes []draw.Shape) string {
	t.Helper()
	var all strings.Builder
	ends := map[float64]float64{} // by baseline
	for _, s := range shapes {
		if s.Kind != draw.Words {
			continue
		}
		left, _, right, _ := s.Bounds()
		if left < ends[s.Y] || right > a.W+0.1 || s.Y > a.H {
			t.Fatalf("%v does not fit in %v × %v", s, a.W, a.H)
		}
		ends[s.Y] = right
		for _, run := range s.Runs {
			all.WriteString(run.Text)
		}
	}
	return withoutSpaces(all.String())
}

func TestNoLineOrNoteIsCutOrCovered(t *testing.T) {
	lib := extract.Library(t.Context(), nil, io.Discard)
	notes := []string{"true", "", "true：W1 正在处理 payments/checkout-7d9f8b6c5d-x2x4z", strings.Repeat("n", 253)}
	for _, f := range upstream.Funcs {
		l := listing.Listing{Func: f, Credit: f.File}
		want := ""
		for i, line := range lib.Lines(f) {
			row := listing.Row{Number: i, Text: line.Text, State: listing.Current, Note: notes[i%len(notes)]}
			if i < len(notes) {
				row.Author = row.Note
			}
			l.Rows = append(l.Rows, row)
			want += strconv.Itoa(i) + row.Text + row.Note + row.Author
		}
		for _, a := range []*Layout{NewLayout(374, 448, false), NewLayout(880, 496, true)} {
			if got := drawnText(t, a, a.Draw(l, a.reserve(l), 0)); want == "" || !strings.Contains(got, withoutSpaces(want)) {
				t.Errorf("%s lacks text at a width of %v", f.Name, a.W)
			}
		}
	}
}

// addStep returns a step that adds a key.
func addStep(t *testing.T, lib *listing.Library) *listing.Step {
	run, err := scenarios.Find("dirty-and-processing").Play("workqueue", nil)
	if err != nil {
		t.Fatal(err)
	}
	o := Options{Library: lib, Author: run.Author}
	return o.Step(timeline.Played(run), 1, "workqueue", "en")
}

func TestWithoutTextAPictureShowsTheLink(t *testing.T) {
	a, step := NewLayout(374, 448, false), addStep(t, &listing.Library{})
	shapes, _ := a.Still(step, 0, "en")
	if got, want := drawnText(t, a, shapes), upstream.Named("Typed.Add").URL(268); !strings.Contains(got, want) {
		t.Errorf("got %q, want %s", got, want)
	}
}

func TestAShortTourKeepsTheLinesThatChangeTheDiagram(t *testing.T) {
	const limit = 4
	step := addStep(t, extract.Library(t.Context(), nil, io.Discard))
	whole := NewLayout(624, 252, false).Tour(step, MaxStepLines, "en")
	short := NewLayout(624, 252, false).Tour(step, limit, "en")
	if len(whole.Listings) != step.Len()+1 || len(short.Listings) > limit+1 {
		t.Errorf("the tours have %d and %d listings for %d lines", len(whole.Listings), len(short.Listings), step.Len())
	}
	if got, want := slices.Compact(short.Moments), slices.Compact(whole.Moments); !slices.Equal(got, want) {
		t.Errorf("got the moments %v, want %v", got, want)
	}
}

package sourcepane

import (
	"io"
	"slices"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/scene"
	"github.com/informerscope/informerscope/internal/figure/standalone"
	"github.com/informerscope/informerscope/internal/listing"
	"github.com/informerscope/informerscope/internal/listing/extract"
	"github.com/informerscope/informerscope/internal/listing/upstream"
	"github.com/informerscope/informerscope/internal/story/stepview"
	"github.com/informerscope/informerscope/internal/story/timeline"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/scenarios"
)

// lessonFile returns a lesson's file without the panel, and its steps.
func lessonFile(t *testing.T, id string, lib *listing.Library) (doc *standalone.Doc, steps []Step) {
	l := scenarios.Find(id)
	run, err := l.Play(l.Engines[0], nil)
	if err != nil {
		t.Fatal(err)
	}
	doc = &standalone.Doc{Lang: "en"}
	line := timeline.Played(run)
	for n := 1; n <= line.Last(); n++ {
		view := stepview.At(line, n, scene.View{Plan: l.View, Text: text.For("en").Text}, "en")
		pic := view.Draw()
		figure := standalone.Figure{Shapes: pic.Shapes, W: pic.W, H: pic.H, Moves: pic.Trips()}
		doc.Steps = append(doc.Steps, standalone.Step{Number: n, Wide: figure, Narrow: figure})
		steps = append(steps, Step{Source: listing.NewStep(lib, stepview.Walk(line, n), l.View, upstream.Author{}), Wide: view, Narrow: view})
	}
	return doc, steps
}

func TestEachMarkShowsWhatTheAppShowsAtItsLine(t *testing.T) {
	lib := extract.Library(t.Context(), nil, io.Discard)
	for _, id := range []string{"dirty-and-processing", "two-fifos", "two-indexes"} {
		doc, steps := lessonFile(t, id, lib)
		moving := 0
		e := newEncoder(lib, "en")
		for i, step := range steps {
			figure, moments := doc.Steps[i].Wide, e.step(step.Source, positionsOf(step.Source))
			if len(moments) == 1 {
				continue
			}
			for j, mark := range slices.Collect(marks(figure, step.Wide, moments)) {
				if mark.Shapes == nil {
					mark.Shapes = diagram.At(figure.Shapes, figure.Moves, mark.At)
				}
				got, want := frameOf(mark.Shapes), frameOf(steps[i].Wide.Span(moments[j+1], moments[j+1]).Shapes)
				if !got.tokens.equal(want.tokens) || !got.labels.equal(want.labels) {
					t.Errorf("%s, step %d: mark %d shows %v, want %v", id, i+1, j, got.labels, want.labels)
				}
				if mark.To > mark.From {
					moving++
				}
			}
		}
		if moving < len(steps)/2 {
			t.Errorf("%s: tokens move at only %d lines of %d steps", id, moving, len(steps))
		}
	}
}

func TestAFileHasEveryLineOfAStepWithinTheLimit(t *testing.T) {
	lib := extract.Library(t.Context(), nil, io.Discard)
	for id, wantsLimit := range map[string]bool{"dirty-and-processing": false, "first-light": false, "everyone-waits": true} {
		_, steps := lessonFile(t, id, lib)
		e := newEncoder(lib, "en")
		isLimited := false
		for i, step := range steps {
			e.step(step.Source, positionsOf(step.Source))
			kept, omitted := len(e.Steps[i])-1, e.Entries[i][2]
			if kept > standalone.MaxLines || kept+omitted != step.Source.Len() {
				t.Errorf("%s, step %d: %d of %d lines are kept, and %d are reported as omitted", id, i+1, kept, step.Source.Len(), omitted)
			}
			isLimited = isLimited || omitted > 0
		}
		if isLimited != wantsLimit {
			t.Errorf("%s omits lines: %t, want %t", id, isLimited, wantsLimit)
		}
	}
}

func TestWithoutTheTextAFileHasTheLink(t *testing.T) {
	lib := &listing.Library{}
	doc, steps := lessonFile(t, "dirty-and-processing", lib)
	pane := New(lib, "en")
	for i, step := range steps {
		pane.Mark(&doc.Steps[i], step)
	}
	pane.AddTo(doc)
	for _, want := range []string{"Follow the link", upstream.ClientGo.FileURL("util/workqueue/queue.go")} {
		if !strings.Contains(doc.Source.Data, want) {
			t.Errorf("the file lacks %q", want)
		}
	}
}

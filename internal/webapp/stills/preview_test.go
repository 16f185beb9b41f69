package stills

import (
	"encoding/xml"
	"slices"
	"testing"

	"github.com/informerscope/informerscope/scenarios"
	"github.com/informerscope/informerscope/wasm/text"
)

func TestPreviewMatchesTheLesson(t *testing.T) {
	if testing.Short() {
		t.Skip("takes seconds; make unit-slow runs it")
	}
	for _, l := range scenarios.List() {
		for _, lang := range scenarios.Languages {
			v, err := embedPreview(l, lang)
			if err != nil || len(v.Steps) != len(l.Items) {
				t.Fatalf("%s: %d steps, want %d: %v", l.ID, len(v.Steps), len(l.Items), err)
			}
			for n, step := range v.Steps {
				if len(step.Caption) == 0 || step.ID != "" && !slices.Equal(step.Caption, text.Spans(l.Said(lang, step.ID, v.Engine))) {
					t.Errorf("%s step %d in %s: wrong caption %v", l.ID, n, lang, step.Caption)
				}
				if want := n+1 < len(l.Items) && l.Items[n+1].Gate != nil; step.Asks != want {
					t.Errorf("%s step %d: asks = %v, want %v", l.ID, n, step.Asks, want)
				}
				if err := xml.Unmarshal([]byte(v.diagram(step.SVG)), new(struct{})); err != nil {
					t.Errorf("%s step %d in %s: invalid SVG: %v", l.ID, n, lang, err)
				}
			}
		}
	}
}

func (v *preview) diagram(indexes []int) (svg string) {
	for _, i := range indexes {
		svg += v.Pieces[i]
	}
	return svg
}

func TestDiagramsShareTheirPieces(t *testing.T) {
	var v preview
	for _, svg := range []string{"<svg><g/><text>a</text></svg>", "<svg><g/><g/><text>b</text></svg>"} {
		if got := v.diagram(v.addDiagram(svg)); got != svg {
			t.Errorf("got %s, want %s", got, svg)
		}
	}
	if want := []string{"<svg>", "<g/>", "<text>", "a</text>", "</svg>", "", "b</text>"}; !slices.Equal(v.Pieces, want) {
		t.Errorf("got the pieces %q, want %q", v.Pieces, want)
	}
}

package stills

import (
	"encoding/xml"
	"slices"
	"testing"

	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/scenarios"
)

func TestPreviewMatchesTheLesson(t *testing.T) {
	if testing.Short() {
		t.Skip("takes seconds; make unit-slow runs it")
	}
	for _, l := range scenarios.List() {
		for _, lang := range scenarios.Languages {
			v, err := embedPreview(l, lang, laptopFrame)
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
				if err := xml.Unmarshal([]byte(step.SVG), new(struct{})); err != nil {
					t.Errorf("%s step %d in %s: invalid SVG: %v", l.ID, n, lang, err)
				}
			}
		}
	}
}

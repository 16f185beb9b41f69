package film_test

import (
	"testing"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram/scene"
	"github.com/informerscope/informerscope/internal/figure/film"
	"github.com/informerscope/informerscope/internal/testing/sweep"
	"github.com/informerscope/informerscope/scenarios"
)

// A page scales a figure down to its column, together with the figure's margins.
func TestTextOfANarrowFigureHas13pxInAPhonesColumn(t *testing.T) {
	const column, least = 340, 13 // px
	for _, l := range scenarios.List() {
		f := recordNewest(t, l)
		for step := range f.Last() + 1 {
			for _, lang := range sweep.InTurn(scenarios.Languages, step) {
				p := f.Panel(step, film.Look{Layout: "phone", Lang: lang})
				scale := min(1, column/(p.W+2*scene.Margin))
				for _, s := range p.Shapes {
					if s.Kind == draw.Words && s.Size*scale < least-0.01 {
						t.Errorf("render %s --step %d --layout phone --lang %s: %.1f px: %v", l.ID, step, lang, s.Size*scale, s)
						break
					}
				}
			}
		}
	}
}

package raster

import (
	"fmt"
	"slices"
	"testing"

	"github.com/informerscope/informerscope/internal/figure/film"
	"github.com/informerscope/informerscope/scenarios"
)

// pipelineLessons returns the lessons that internal/diagram/scene draws.
func pipelineLessons() []*scenarios.Lesson {
	return slices.DeleteFunc(slices.Clone(scenarios.List()), func(l *scenarios.Lesson) bool { return l.Program() != nil })
}

func TestEveryLabelOfTheControlLoopFits(t *testing.T) {
	if testing.Short() {
		t.Skip("takes seconds; make unit-slow runs it")
	}
	g := watch(t)
	g.eye.cut = true // object cards shorten long field values
	for _, l := range scenarios.List() {
		if l.Program() == nil {
			continue
		}
		s := stories(t, l)[0]
		for n := range s.states {
			for lang := range words {
				for layout := range layouts {
					p := s.Panel(n, film.Look{Layout: layout, Lang: lang})
					g.look(fmt.Sprintf("%s, step %d, %s, %s", l.ID, n, layout, lang), p.Shapes, p.W, p.H)
				}
			}
		}
	}
	g.report(t)
}

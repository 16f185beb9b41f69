package programfigure

import (
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/internal/figure/program"
	"github.com/informerscope/informerscope/internal/figure/program/steps"
)

func TestAListingFitsAndHasTheStepsLine(t *testing.T) {
	for seed := range uint64(40) {
		random := rand.New(rand.NewPCG(seed, 0))
		length := 1 + random.IntN(200)
		source := program.Source{Path: "main.go", Text: "package main\nfunc main() {\n" + strings.Repeat("\tq.Add(1)\n", length) + "}\n"}
		all := []steps.Step{{}}
		for range 1 + random.IntN(60) {
			site := program.Site{File: source.Path, Line: 3 + random.IntN(length)}
			all = append(all, steps.Step{Lines: []steps.Line{{Site: site, Method: "Add"}}})
		}
		for n, shown := range excerpts(all, []program.Source{source}, imageRows)[1:] {
			if line := all[n+1].Lines[0].Line; len(shown.rows) > imageRows || !slices.Contains(shown.rows, line) {
				t.Fatalf("seed %d: the step at line %d shows %v", seed, line, shown.rows)
			}
		}
	}
}

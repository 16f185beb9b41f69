package export

import (
	"fmt"
	"testing"

	"github.com/informerscope/informerscope/internal/figure/film"
	"github.com/informerscope/informerscope/internal/screen/route"
	"github.com/informerscope/informerscope/scenarios"
)

func TestTheStepsOfAFigureShareTheirLayouts(t *testing.T) {
	const steps = 30
	var source string
	for i := range steps {
		source += fmt.Sprintf("create shop/web-7c79c4bf97-x%d\n", i)
	}
	l, err := scenarios.Parse("pods.iq", source)
	if err != nil {
		t.Fatal(err)
	}
	allocations := func(from, to int) float64 {
		return testing.AllocsPerRun(1, func() {
			f, err := film.Open(l)
			if err != nil {
				t.Fatal(err)
			}
			Standalone(f, from, to, route.Hash{Lang: "en"}, "", nil, true)
		})
	}
	// The first step that is drawn pays for the layouts of all.
	one, all := allocations(steps, steps), allocations(1, steps)
	if all > one*steps/4 {
		t.Errorf("one step allocates %.0f times, and %d steps %.0f times", one, steps, all)
	}
}

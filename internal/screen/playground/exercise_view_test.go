package playground_test

import (
	"maps"
	"testing"

	"github.com/informerscope/informerscope/internal/screen/playground"
	"github.com/informerscope/informerscope/scenarios"
)

func TestAnExerciseNeedsNoExplanation(t *testing.T) {
	x, err := scenarios.ParseExercise("x.iq", "id: x\ntitle: T\ngoal: G\nafter: S01\nallow: Add\n\n----\nq=[a]\n\nhint: H\nsolution:\nAdd a\n")
	if err != nil {
		t.Fatal(err)
	}
	box := maps.Collect(opened("#ex=two-hold-a", playground.Solve{}).Playground.Exercise.Explanation(x).Attrs())
	if x.Lint() != nil || box["hidden"] != "true" {
		t.Errorf("the linter reports %q, and the page shows %s", x.Lint(), box)
	}
}

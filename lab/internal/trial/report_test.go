package trial

import (
	"slices"
	"testing"
)

func TestALongHistoryKeepsEveryStepOfTheTrial(t *testing.T) {
	writes := func(n int) []string { return slices.Repeat([]string{"  write"}, n) }
	got := shorten(slices.Concat([]string{"create"}, writes(50), []string{"hold"}, writes(700)))
	want := slices.Concat([]string{"create"}, writes(4), []string{"  … 46 more lines …", "hold"}, writes(4), []string{"  … 686 more lines …"}, writes(10))
	if !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

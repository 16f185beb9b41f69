package sorting

import (
	"math/rand/v2"
	"slices"
	"testing"
)

func TestResultsEqualThoseOfPackageSlices(t *testing.T) {
	byTens := func(a, b int) int { return a/10 - b/10 }
	for seed := range uint64(100) {
		input := rand.New(rand.NewPCG(seed, 0)).Perm(int(seed) * 3)
		for i, pair := range [][2]func([]int, func(a, b int) int){{Sort[int], slices.SortFunc[[]int]}, {Stable[int], slices.SortStableFunc[[]int]}} {
			got, want := slices.Clone(input), slices.Clone(input)
			pair[0](got, byTens)
			pair[1](want, byTens)
			if !slices.Equal(got, want) {
				t.Fatalf("seed %d, function %d: got %v, want %v", seed, i, got, want)
			}
		}
	}
}

package smallsort

import (
	"cmp"
	"math/rand/v2"
	"slices"
	"testing"
)

func TestSortsLikeSlices(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	byLastDigit := func(a, b int) int { return a%10 - b%10 }
	for n := range 100 {
		list := random.Perm(n)
		want := slices.SortedStableFunc(slices.Values(list), byLastDigit)
		if StableFunc(list, byLastDigit); !slices.Equal(list, want) {
			t.Fatalf("StableFunc gives %v, want %v", list, want)
		}
		if Func(list, cmp.Compare); !slices.IsSorted(list) {
			t.Fatalf("Func gives %v", list)
		}
	}
}

package apiserver

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"
)

func TestObjectSetStaysSortedAcrossBlocks(t *testing.T) {
	const perKind = 2 * maxBlock
	kinds := []string{"A", "B", "C"}
	random := rand.New(rand.NewPCG(1, 1))
	slots := make([]*Object, len(kinds)*perKind) // in sorted order; nil is absent
	var set ObjectSet
	for _, percent := range []int{100, 50, 1, 0, 80} {
		for _, i := range random.Perm(len(slots)) {
			o := &Object{Kind: kinds[i/perKind], Name: fmt.Sprintf("%05d", i)}
			if set.get(o) != slots[i] {
				t.Fatalf("get(%s) = %v, want %v", o.Name, set.get(o), slots[i])
			}
			if random.IntN(100) < percent {
				set.Put(o)
				slots[i] = o
			} else {
				set.Remove(o)
				slots[i] = nil
			}
		}
		for _, kind := range append(kinds, "") {
			want := slices.DeleteFunc(slices.Clone(slots), func(o *Object) bool { return o == nil || kind != "" && o.Kind != kind })
			if got := set.List(kind); !slices.Equal(got, want) {
				t.Fatalf("at %d%%, List(%q) has %d objects, want %d in order", percent, kind, len(got), len(want))
			}
		}
	}
}

package state

import (
	"math/rand/v2"
	"slices"
	"strconv"
	"testing"

	"github.com/informerscope/informerscope/core/trace"
)

func TestShelfKeepsInsertionOrder(t *testing.T) {
	const seed = 1
	random := rand.New(rand.NewPCG(seed, 0))
	var shelf, snapshot Shelf
	var keys, snapshotKeys []trace.ID
	check := func(h *Shelf, want []trace.ID) {
		if !slices.EqualFunc(h.Items, want, func(it Item, key trace.ID) bool { got, _ := h.Get(key); return it.Key == key && got == it }) {
			t.Fatalf("seed %d: items %v, want keys %v", seed, h.Items, want)
		}
	}
	for n := range 2000 {
		key := trace.ID(random.IntN(40))
		if i := slices.Index(keys, key); i >= 0 {
			shelf.drop(key)
			keys = slices.Delete(keys, i, i+1)
		} else {
			shelf.put(key, key, 0)
			keys = append(keys, key)
		}
		if n%50 == 0 {
			snapshot, snapshotKeys = shelf.clone(), slices.Clone(keys)
		}
		check(&shelf, keys)
		check(&snapshot, snapshotKeys)
	}
}

func TestDeletingTheOldestObjectMovesNothing(t *testing.T) {
	var shelf Shelf
	for key := range trace.ID(100) {
		shelf.put(key, key, 0)
	}
	second := &shelf.Items[1]
	if shelf.drop(0); &shelf.Items[0] != second {
		t.Error("the remaining items were moved")
	}
}

func BenchmarkStoreThenDelete(b *testing.B) {
	for _, order := range []string{"oldest", "random"} {
		for _, n := range []int{2500, 10_000, 50_000} {
			b.Run(order+"/"+strconv.Itoa(n), func(b *testing.B) {
				keys := rand.New(rand.NewPCG(1, 0)).Perm(n)
				if order == "oldest" {
					slices.Sort(keys)
				}
				for b.Loop() {
					s := New(trace.New(0))
					for key := range n {
						s.Apply(trace.Event{Op: trace.StorePut, Key: trace.ID(key)})
					}
					for _, key := range keys {
						s.Apply(trace.Event{Op: trace.StoreDel, Key: trace.ID(key)})
					}
				}
			})
		}
	}
}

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

func TestLargeHeapLookupsMatchAScan(t *testing.T) {
	for _, duplicates := range []bool{false, true} {
		random, s := rand.New(rand.NewPCG(1, 0)), New(trace.New(0))
		for n := range 5000 {
			key := trace.ID(random.IntN(300))
			want := slices.IndexFunc(s.Heap, func(w Wait) bool { return w.Key == key })
			if got, ok := s.Waiting(key); ok != (want >= 0) || ok && got != s.Heap[want] {
				t.Fatalf("event %d: Waiting(%d) = %v, %v; want entry %d", n, key, got, ok, want)
			}
			op := []trace.Op{trace.HeapEarlier, trace.HeapDue, trace.QueueFetch}[n%3]
			if want < 0 || duplicates && n%200 == 0 {
				op = trace.HeapAdd
			}
			s.Apply(trace.Event{Op: op, Key: key, A: random.Int64N(1000)})
			if n%100 == 0 {
				s.Clone().Apply(trace.Event{Op: trace.HeapDue, Key: key})
			}
		}
		if !duplicates && len(s.heapIndex) != len(s.Heap) {
			t.Errorf("%d of %d entries are indexed", len(s.heapIndex), len(s.Heap))
		}
	}
}

func TestRaisingKeysInALongQueue(t *testing.T) {
	rec := trace.New(0)
	rec.AddPart("queue", trace.PriorityKind)
	s := New(rec)
	for key := range trace.ID(300) {
		s.Apply(trace.Event{Seq: s.Seq + 1, Op: trace.QueueAdd, Key: key, After: trace.Queued | trace.Dirty})
	}
	var want []trace.ID
	for _, key := range rand.New(rand.NewPCG(1, 0)).Perm(300) {
		want = append(want, trace.ID(key))
		s.Apply(trace.Event{Seq: s.Seq + 1, Op: trace.QueueRaise, Key: trace.ID(key), A: 1, Before: trace.Queued | trace.Dirty, After: trace.Queued | trace.Dirty})
	}
	if !slices.Equal(s.Queue, want) {
		t.Errorf("the queue is %v, want %v", s.Queue, want)
	}
}

func BenchmarkDelayThenRemove(b *testing.B) {
	for _, n := range []int{2500, 10_000, 50_000} {
		b.Run(strconv.Itoa(n), func(b *testing.B) {
			keys := rand.New(rand.NewPCG(1, 0)).Perm(n)
			for b.Loop() {
				s := New(trace.New(0))
				for key := range n {
					s.Apply(trace.Event{Op: trace.HeapAdd, Key: trace.ID(key)})
				}
				for _, key := range keys {
					s.Apply(trace.Event{Op: trace.HeapDue, Key: trace.ID(key)})
				}
			}
		})
	}
}

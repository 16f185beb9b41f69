package state

import (
	"math/rand/v2"
	"reflect"
	"testing"

	"k8s.io/utils/buffer"
)

func TestRingPositionMatchesRingGrowing(t *testing.T) {
	r := rand.New(rand.NewPCG(1, 0))
	var ours Listener
	theirs := buffer.NewTypedRingGrowing[int](buffer.RingGrowingOptions{InitialSize: initialRingSize})
	for i := range 30_000 {
		switch {
		case len(ours.Pending) == 0: // pop holds it
			ours.push(Note{})
		case r.IntN(100) < 55:
			ours.push(Note{})
			theirs.WriteOne(i)
		default:
			ours.take()
			theirs.ReadOne()
		}
		read, size := ours.RingPosition()
		want := [3]int{int(reflect.ValueOf(theirs).Elem().FieldByName("beg").Int()), theirs.Cap(), theirs.Len()}
		if got := [3]int{read, size, len(ours.Ring())}; got != want {
			t.Fatalf("after %d calls: read position, size and length are %v, want %v", i, got, want)
		}
	}
	if theirs.Cap() == initialRingSize {
		t.Error("the ring never grew")
	}
}

package lazy

import (
	"sync"
	"testing"
)

func TestOnlyTheFirstGetComputes(t *testing.T) {
	calls := 0
	v := New(func() int { calls++; return 7 })
	if v.Peek() != 0 || calls != 0 {
		t.Fatal("the value was computed before Get")
	}
	var readers sync.WaitGroup
	for range 4 {
		readers.Go(func() { v.Get() })
	}
	readers.Wait()
	if v.Peek() != 7 || v.Get() != 7 || calls != 1 {
		t.Errorf("got %d after %d calls, want 7 after 1", v.Peek(), calls)
	}
}

func TestNilHasTheZeroValue(t *testing.T) {
	var v *Value[int]
	if v.Get() != 0 || v.Peek() != 0 {
		t.Error("a nil Value has a result")
	}
}

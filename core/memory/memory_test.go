package memory

import (
	"runtime"
	"testing"
)

func TestOnlyLiveObjectsExhaustTheMemory(t *testing.T) {
	const size = 32 << 20
	most := Heap() + size/2
	live := make([]byte, size)
	if Exhausted() {
		t.Error("the memory is exhausted without a limit")
	}
	limit.Store(most)
	defer limit.Store(0)
	if !Exhausted() {
		t.Error("live objects above the limit do not exhaust the memory")
	}
	runtime.KeepAlive(live)
	if Exhausted() {
		t.Error("garbage exhausts the memory")
	}
	if !Lacks(size) {
		t.Error("more bytes than the limit fit")
	}
}

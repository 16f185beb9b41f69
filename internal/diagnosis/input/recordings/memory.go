package recordings

import (
	"fmt"
	"runtime"
	"runtime/debug"

	"github.com/informerscope/informerscope/core/memory"
)

const (
	// eventShare is the percentage of the available memory that events may take. The analysis needs the rest.
	eventShare = 40
	// checkEvery is the number of bytes that are read between two looks at the heap.
	checkEvery = 256 << 10
)

// memoryGuard refuses a recording before the Go runtime runs out of memory, which cannot be recovered from.
type memoryGuard struct {
	available, limit, next int64
}

// newMemoryGuard returns nil if the available memory is unknown. It also tells the garbage collector
// about the limit.
func newMemoryGuard() *memoryGuard {
	available := memory.Available()
	if available <= 0 {
		return nil
	}
	used := memory.Heap()
	debug.SetMemoryLimit(min(debug.SetMemoryLimit(-1), used+available*3/4))
	return &memoryGuard{available: available, limit: used + available*eventShare/100}
}

func (g *memoryGuard) check(read int64) error {
	if g == nil || read < g.next {
		return nil
	}
	if g.next = read + checkEvery; memory.Heap() <= g.limit {
		return nil
	}
	// Stop a little early, so that a recording near the limit does not collect garbage at every look.
	if runtime.GC(); memory.Heap() <= g.limit*9/10 {
		return nil
	}
	return fmt.Errorf("the recording needs more than the %d MB of memory that are available; read one process with --process, or fewer segment files", g.available/1e6)
}

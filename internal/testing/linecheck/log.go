package linecheck

import (
	"fmt"
	"runtime"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	_ "unsafe" // for go:linkname
)

// Log holds the calls that the instrumented library made in one scenario.
type Log struct {
	// Pause, if set, is called before a line runs, on the line's goroutine. It may block.
	Pause func(f *Frame, line int)
	// Order, if set, sorts the keys of a map before a line in mapRanges visits them.
	Order func(f *Frame, line int, keys []any)

	mu     sync.Mutex
	frames []*Frame
	period int
}

// Frame is one real call. A closure that runs on another goroutine has its own frame.
type Frame struct {
	Function string
	Key      any // the first argument that is in keyParameters, or else the receiver, or nil

	log       *Log
	goroutine string
	period    int // in which the call began
	lines     []line
	returned  bool
	matched   int // how many of the lines an earlier call of a walk has used or passed
	claimed   bool
}

// line is a statement that started.
type line struct {
	number int
	mark   string // "+" if its body ran, "-" if not, and "" if it is no branch
	period int
}

func (l line) String() string { return fmt.Sprint(l.number, l.mark) }

// idlesInFirstLine is the function in whose first line a worker waits for a key. A walk shows that line when
// the wait ends, so the log dates it then.
const idlesInFirstLine = "Controller.processNextWorkItem"

var current atomic.Pointer[Log]

// Start makes l the log of the calls that begin from now on. Tests that use it cannot run in parallel.
func (l *Log) Start() { current.Store(l) }

// Stop leaves later calls out of the log.
func (l *Log) Stop() { current.CompareAndSwap(l, nil) }

// Next ends a period, such as a step of the scenario. The first period is 0.
func (l *Log) Next() {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.period++
}

func (l *Log) add(function string, key any) *Frame {
	l.mu.Lock()
	defer l.mu.Unlock()
	f := &Frame{Function: function, Key: key, log: l, goroutine: goroutine(), period: l.period}
	l.frames = append(l.frames, f)
	return f
}

func goroutine() string {
	var header [32]byte
	runtime.Stack(header[:], false)
	return strings.Fields(string(header[:]))[1]
}

// The library calls the functions below. Their frame is nil if the call began without a log.
var _ = []any{enter, closure, reach, take, leave, order}

//go:linkname enter
func enter(function string, key any) any {
	if l := current.Load(); l != nil {
		return l.add(function, key)
	}
	return nil
}

//go:linkname closure
func closure(frame any) any {
	if f, ok := frame.(*Frame); ok && f.goroutine != goroutine() {
		return f.log.add(f.Function, f.Key)
	}
	return frame
}

//go:linkname reach
func reach(frame any, number int, branches bool) {
	f, ok := frame.(*Frame)
	if !ok {
		return
	}
	if f.log.Pause != nil {
		f.log.Pause(f, number)
	}
	f.log.mu.Lock()
	defer f.log.mu.Unlock()
	l := line{number: number, period: f.log.period}
	if branches {
		l.mark = "-"
	}
	if f.Function == idlesInFirstLine && len(f.lines) == 1 {
		f.period, f.lines[0].period = l.period, l.period
	}
	f.lines = append(f.lines, l)
}

//go:linkname take
func take(frame any, number int) {
	f, ok := frame.(*Frame)
	if !ok {
		return
	}
	f.log.mu.Lock()
	defer f.log.mu.Unlock()
	for i, l := range slices.Backward(f.lines) {
		if l.number == number && l.mark != "" {
			f.lines[i].mark = "+"
			return
		}
	}
}

//go:linkname leave
func leave(frame any) {
	if f, ok := frame.(*Frame); ok {
		f.log.mu.Lock()
		defer f.log.mu.Unlock()
		f.returned = true
	}
}

//go:linkname order
func order(frame any, number int, keys []any) {
	if f, ok := frame.(*Frame); ok && f.log.Order != nil {
		f.log.Order(f, number, keys)
	}
}

package trial

import (
	"fmt"
	"testing"
	"time"
)

// An empty loop has two instructions, and a stack dump can catch either of them.
func TestBlockedLineFindsAnEmptyLoopAtEveryMoment(t *testing.T) {
	position := make(chan source)
	go spin(position)
	loop := <-position
	w := &world{}
	w.source.Store(&source{file: loop.file, line: 2})
	want := fmt.Sprintf("%s:%d", loop.file, loop.line)
	beforeTheLoop := fmt.Sprintf("%s:%d", loop.file, loop.line-2)
	for w.blockedLine() == beforeTheLoop {
		time.Sleep(time.Millisecond)
	}
	for range 50 {
		if got := w.blockedLine(); got != want {
			t.Fatalf("got %s, want %s", got, want)
		}
		time.Sleep(time.Millisecond) // lets the loop run on
	}
}

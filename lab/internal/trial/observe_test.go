package trial

import (
	"fmt"
	"testing"
)

func TestBlockedLineSkipsTheJumpOfAnEmptyLoop(t *testing.T) {
	for _, test := range []struct {
		name  string
		lines []int // of the dumps in turn; the last one repeats
		want  string
	}{
		{"in the body", []int{41}, "/c.go:41"},
		{"at the jump first", []int{1, 1, 41}, "/c.go:41"},
		{"always at the jump", []int{1}, "/c.go:40"},
	} {
		w := &world{}
		w.source.Store(&source{file: "/c.go", line: 40})
		dumps := 0
		got := w.blockedLine(func() []byte {
			line := test.lines[min(dumps, len(test.lines)-1)]
			dumps++
			return fmt.Appendf(nil, "controller.Reconcile()\n\t/c.go:%d +0x3\n", line)
		})
		if got != test.want {
			t.Errorf("%s: got %s, want %s", test.name, got, test.want)
		}
	}
}

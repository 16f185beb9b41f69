package editor

import (
	"strconv"
	"strings"
	"unicode/utf16"

	"github.com/informerscope/informerscope/internal/story/tell"
	"github.com/informerscope/informerscope/scenarios"
)

// StepAt returns the step that a line belongs to. The lines above the first step belong to step 0.
func StepAt(run *scenarios.Run, line int) (step int) {
	for i, s := range run.Steps {
		if s.Line <= line {
			step = i
		}
	}
	return step
}

// Annotations returns what web/editor shows in the text. The first line is the number of the current
// step's line, or 0. Each other line has the line number of a problem, a space, and its message.
func (m *Model) Annotations(t tell.Teller, current int) string {
	lines := []string{strconv.Itoa(current)}
	for _, p := range m.Marks {
		lines = append(lines, strconv.Itoa(p.Line)+" "+strings.ReplaceAll(t.Tell(p.Says), "\n", " "))
	}
	return strings.Join(lines, "\n")
}

// utf16Length returns the length of a text as a browser counts it.
func utf16Length(s string) int { return len(utf16.Encode([]rune(s))) }

// lineAt returns the line, from 1, of a UTF-16 offset.
func lineAt(text string, offset int) int {
	n := 1
	for line := range strings.Lines(text) {
		offset -= utf16Length(line)
		if offset < 0 || !strings.HasSuffix(line, "\n") {
			break
		}
		n++
	}
	return n
}

// LineStart returns the UTF-16 offset of a line, and the number of lines.
func LineStart(text string, line int) (offset, count int) {
	lines := strings.SplitAfter(text, "\n")
	above := lines[:max(min(line, len(lines))-1, 0)]
	return utf16Length(strings.Join(above, "")), len(lines)
}

package report

import (
	"fmt"
	"strings"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/input/excerpt"
)

// sourceLines returns the source around a frame with the frame's line marked, and any notice about it.
func (s FindingStyle) sourceLines(frame trace.Frame) (lines []string) {
	if s.Source == nil {
		return nil
	}
	const before, after = 2, 1
	e := s.Source(frame)
	for _, line := range excerpt.Lines(e, before, after) {
		mark := " "
		if line.Recorded {
			mark = ">"
		}
		lines = append(lines, strings.TrimRight(fmt.Sprintf("%s %4d | %s", mark, line.Number, line.Text), " "))
	}
	if notice := excerpt.Notice(e, s.Lang); notice != "" {
		lines = append(lines, notice)
	}
	return lines
}

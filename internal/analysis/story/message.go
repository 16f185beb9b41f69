package story

import (
	"slices"
	"strings"

	"github.com/informerscope/informerscope/internal/analysis/explain"
)

const (
	maxWholeMessage = 6   // lines
	messageHead     = 3   // the first lines, which say what was compared
	maxShortLine    = 160 // bytes; a longer line is usually the dump of an object
)

// messageLines removes empty lines, and the lines in which testify repeats the test's name and place.
func messageLines(message string) (lines []string) {
	if _, rest, isTestify := strings.Cut(message, "\n\tError: "); isTestify {
		message = rest
	}
	for line := range strings.Lines(message) {
		if words := strings.Fields(line); len(words) > 0 && !strings.HasPrefix(line, "\tTest: ") {
			lines = append(lines, explain.Safe(strings.Join(words, " ")))
		}
	}
	return lines
}

// gist returns the lines of a long message that say what differs: the changes of a diff, or Gomega's matcher. If it
// finds neither, it returns all lines.
func gist(lines []string) (kept []string) {
	isChange := func(line string) bool { return line[0] == '-' || line[0] == '+' }
	isMatcher := func(line string) bool { return strings.HasPrefix(line, "to ") || strings.HasPrefix(line, "not to ") }
	if len(lines) <= maxWholeMessage || !slices.ContainsFunc(lines, isChange) && !slices.ContainsFunc(lines, isMatcher) {
		return lines
	}
	for i, line := range lines {
		isHead := i == 0 || i < messageHead && len(line) <= maxShortLine
		isRemark := strings.HasPrefix(line, "Messages: ")
		if isHead || isChange(line) || isRemark {
			kept = append(kept, line)
		} else if isMatcher(line) || isMatcher(lines[i-1]) {
			kept = append(kept, line)
		}
	}
	return kept
}

package story

import (
	"slices"
	"strings"

	"github.com/informerscope/informerscope/internal/diagnosis/analysis/explain"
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
	// The legend of a diff takes one line, which leaves room for a change.
	if i := slices.Index(lines, "+++ Actual"); i > 0 {
		lines[i-1] += " " + lines[i]
		lines = append(lines[:i], lines[i+1:]...)
	}
	return lines
}

// gist returns the lines of a long message that say what differs. If it finds none, it returns all lines.
func gist(lines []string) []string {
	if len(lines) <= maxWholeMessage {
		return lines
	}
	startsStack := func(line string) bool { return strings.HasPrefix(line, "goroutine ") && strings.HasSuffix(line, "]:") }
	if i := slices.IndexFunc(lines, startsStack); i > 0 {
		return lines[:i]
	}
	isMatcher := func(line string) bool { return strings.HasPrefix(line, "to ") || strings.HasPrefix(line, "not to ") }
	if slices.ContainsFunc(lines, isChange) {
		return gistOfDiff(lines)
	}
	if i := slices.IndexFunc(lines, isMatcher); i > 0 {
		return gistOfMatch(lines[:i], lines[i:])
	}
	return lines
}

func isChange(line string) bool { return strings.HasPrefix(line, "-") || strings.HasPrefix(line, "+") }

// gistOfDiff keeps the start, the changes with the field that opens just before them, and testify's remark.
func gistOfDiff(lines []string) (kept []string) {
	for i, line := range lines {
		isHead := i == 0 || i < messageHead && len(line) <= maxShortLine
		opensChange := strings.HasSuffix(line, "{") && i+1 < len(lines) && isChange(lines[i+1])
		if isHead || opensChange || isChange(line) || strings.HasPrefix(line, "Messages: ") {
			kept = append(kept, line)
		}
	}
	return kept
}

// gistOfMatch takes the two sides of Gomega's message, and keeps the first lines of each that the other lacks.
func gistOfMatch(actual, expected []string) []string {
	only := func(side, other []string) []string {
		side = slices.DeleteFunc(slices.Clone(side), func(line string) bool { return slices.Contains(other, line) })
		return side[:min(len(side), messageHead)]
	}
	return append(only(actual, expected), only(expected, actual)...)
}

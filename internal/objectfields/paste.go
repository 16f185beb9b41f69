package objectfields

import (
	"slices"
	"strings"
	"unicode"
)

// MarkPasted returns a scenario's lines with "| " before each line of an object that was pasted directly below a
// create or update command. isCommand reports whether a line is a command. The argument is not changed.
func MarkPasted(lines []string, isCommand func(string) bool) []string {
	marked, copied := lines, false
	for i := 1; i < len(lines); i++ {
		if !startsSection(lines[i]) || !isWrite(lines[i-1]) || !isCommand(lines[i-1]) {
			continue
		}
		if !copied {
			marked, copied = slices.Clone(lines), true
		}
		for end := i + pastedLength(lines[i:], indent(lines[i-1]), isCommand); i < end; i++ {
			marked[i] = "| " + lines[i]
		}
	}
	return marked
}

// pastedLength returns the number of lines of the object that lines start with.
func pastedLength(lines []string, commandIndent int, isCommand func(string) bool) (n int) {
	for i, line := range lines {
		text := strings.TrimSpace(line)
		if text == "" { // a value can have blank lines
			continue
		}
		isNested := indent(line) > indent(lines[0]) || strings.HasPrefix(text, "- ")
		isScenario := indent(line) <= commandIndent && (isCommand(text) || text[0] == '@' || text == "----")
		if !startsSection(line) && (!isNested || isScenario) {
			break
		}
		n = i + 1
	}
	return n
}

func indent(line string) int { return len(line) - len(strings.TrimLeftFunc(line, unicode.IsSpace)) }

func startsSection(line string) bool {
	line = strings.TrimSpace(line)
	for _, key := range [...]string{"apiVersion:", "kind:", "metadata:", "spec:", "status:", "items:"} {
		if strings.HasPrefix(line, key) {
			return true
		}
	}
	return false
}

func isWrite(line string) bool {
	words := strings.Fields(line)
	return slices.Contains(words, "create") || slices.Contains(words, "update")
}

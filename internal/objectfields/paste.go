package objectfields

import (
	"bytes"
	"encoding/json"
	"slices"
	"strings"
	"unicode"
)

// MarkPasted returns a scenario's lines with "| " before each line of an object that was pasted directly below a
// create or update command. isCommand reports whether a line is a command. The argument is not changed.
func MarkPasted(lines []string, isCommand func(string) bool) []string {
	marked, copied := lines, false
	for i := 1; i < len(lines); i++ {
		if !startsPaste(lines[i:]) || !isWrite(lines[i-1]) || !isCommand(lines[i-1]) {
			continue
		}
		if !copied {
			marked, copied = slices.Clone(lines), true
		}
		first := unmarked(lines[i])
		if i+1 < len(lines) && startsSection(lines[i+1]) { // an editor indents only the first line of a paste
			marked[i] = lines[i+1][:indent(lines[i+1])] + first
		}
		n := pastedLength(marked[i:], indent(lines[i-1]), isCommand)
		if first == "{" {
			n = jsonLength(lines[i:])
		}
		for end := i + n; i < end; i++ {
			marked[i] = "| " + marked[i]
		}
	}
	return marked
}

func unmarked(line string) string { return strings.Trim(line, "| \t\r") }

// startsPaste reports whether lines start with YAML or JSON that lacks its "|" marks.
func startsPaste(lines []string) bool {
	first := unmarked(lines[0])
	if first == "---" || strings.HasPrefix(first, "apiVersion:") {
		return len(lines) > 1 && startsSection(lines[1])
	}
	return startsSection(lines[0]) || strings.TrimSpace(lines[0]) == "{"
}

// jsonLength returns the number of lines of the JSON value that lines start with, or 1 if it is invalid.
func jsonLength(lines []string) int {
	var value json.RawMessage
	_ = json.NewDecoder(strings.NewReader(strings.Join(lines, "\n"))).Decode(&value) // the parser reports the next line
	return 1 + bytes.Count(value, []byte("\n"))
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
		continues := startsSection(line) || isNested && !isScenario
		if i > 0 && !continues {
			break
		}
		n = i + 1
	}
	return n
}

func indent(line string) int { return len(line) - len(strings.TrimLeftFunc(line, unicode.IsSpace)) }

func startsSection(line string) bool {
	line = strings.TrimSpace(line)
	for _, key := range [...]string{"apiVersion", "kind", "metadata", "spec", "status", "items"} {
		if rest, ok := strings.CutPrefix(line, key); ok {
			return strings.HasPrefix(rest, ":") || strings.HasPrefix(rest, "：")
		}
	}
	return false
}

func isWrite(line string) bool {
	words := strings.Fields(line)
	return slices.Contains(words, "create") || slices.Contains(words, "update")
}

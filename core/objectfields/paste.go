package objectfields

import (
	"bytes"
	"encoding/json"
	"slices"
	"strings"
	"unicode"

	"github.com/informerscope/informerscope/internal/text/pasted"
)

// MarkPasted puts "| " before each line of an object that was pasted below a create or update command, and turns
// the lines that were copied along with it into comments. isCommand reports whether a line is a command, and isOwn
// whether it is any line of a scenario.
// With hasStructure, an object can follow any call.
func MarkPasted(lines []string, hasStructure bool, isCommand, isOwn func(string) bool) {
	for i := 1; i < len(lines); i++ {
		command := lines[i-1]
		if !hasStructure && !isWrite(command) || !isCommand(command) {
			continue
		}
		before, fence := wrapping(lines[i:], 1, isOwn)
		start := i + before
		for start < len(lines)-1 && strings.Trim(lines[start], "> \t\r") == "" {
			start++
		}
		object := lines[start:]
		if len(object) == 0 || !startsPaste(object) {
			unwrapMarked(lines[i:])
			continue
		}
		remove(lines[i:start])
		n := mark(object, indent(command), fence != "", isCommand)
		closingFences := min(len(fence), 1)
		after, _ := wrapping(object[n:], closingFences, isOwn)
		remove(object[n : n+after])
		i = start + n + after
	}
}

// mark marks the object that lines start with, and returns its number of lines.
func mark(lines []string, commandIndent int, isFenced bool, isCommand func(string) bool) (n int) {
	margin, _ := pasted.CutMargin(lines[0])
	pasted.Unquote(lines, margin)
	first := unmarked(lines[0])
	if len(lines) > 1 && startsSection(lines[1]) && !strings.HasSuffix(first, ":") { // an editor indents only the first line of a paste
		lines[0] = lines[1][:indent(lines[1])] + first
	}
	if strings.HasPrefix(first, "{") {
		n = jsonLength(lines)
	} else {
		n = pastedLength(lines, commandIndent, isFenced, isCommand)
	}
	top := indent(lines[0])
	for i, line := range lines[:n] {
		lines[i] = "| " + line
		if indent(line) <= top && isWarning(line) {
			lines[i] = pasted.Comment
		}
	}
	return n
}

func isWarning(line string) bool { return pasted.IsWarning(strings.TrimSpace(line)) }

func unmarked(line string) string { return strings.Trim(line, "| \t\r") }

// startsPaste reports whether lines start with YAML or JSON that lacks its "|" marks.
func startsPaste(lines []string) bool {
	_, text := pasted.CutMargin(lines[0])
	if first := unmarked(text); first == "---" || strings.HasPrefix(first, "apiVersion:") {
		return len(lines) > 1 && (startsSection(lines[1]) || isWarning(lines[1]))
	}
	return startsSection(text) || text == "{" || strings.HasPrefix(text, `{"`)
}

// jsonLength returns the number of lines of the JSON value that lines start with, or 1 if it is invalid.
func jsonLength(lines []string) int {
	var text bytes.Buffer
	for _, line := range lines {
		if !isWarning(line) {
			text.WriteString(line)
			if !pasted.CanBeJSON(line) {
				break
			}
		}
		text.WriteByte('\n')
	}
	var value json.RawMessage
	_ = json.NewDecoder(&text).Decode(&value) // the parser reports the next line
	return 1 + bytes.Count(value, []byte("\n"))
}

// pastedLength returns the number of lines of the object that lines start with.
func pastedLength(lines []string, commandIndent int, isFenced bool, isCommand func(string) bool) (n int) {
	var values pasted.Values
	for i, line := range lines {
		text := strings.TrimSpace(line)
		if text == "" { // a value can have blank lines
			continue
		}
		isNested := indent(line) > indent(lines[0]) || strings.HasPrefix(text, "- ")
		if !isNested && isWarning(line) {
			continue
		}
		isScenario := indent(line) <= commandIndent && (isCommand(text) || text[0] == '@' || text == "----")
		isWrapping := pasted.IsFence(text) || !isNested && pasted.IsPrompt(text)
		isOther := isScenario || isWrapping && !values.Continues(line)
		isField := isFenced && (text[0] == '#' || strings.Contains(text+" ", ": "))
		isContent := isNested || isField || startsSection(line)
		if i > 0 && (isOther || !isContent) {
			break
		}
		if !values.Continues(line) {
			values.Add(line)
		}
		n = i + 1
	}
	return n
}

func indent(line string) int { return len(line) - len(strings.TrimLeftFunc(line, unicode.IsSpace)) }

func startsSection(line string) bool {
	_, line = pasted.CutMargin(line)
	for _, key := range [...]string{"apiVersion", "kind", "metadata", "spec", "status", "data", "items"} {
		if rest, ok := strings.CutPrefix(line, key); ok {
			return strings.HasPrefix(rest, ":") || strings.HasPrefix(rest, "：")
		}
	}
	return false
}

func isWrite(line string) bool {
	if !strings.Contains(line, "create") && !strings.Contains(line, "update") { // spares splitting most lines
		return false
	}
	words := strings.Fields(line)
	return slices.Contains(words, "create") || slices.Contains(words, "update")
}

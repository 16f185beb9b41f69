package figure

import (
	"slices"
	"strconv"
	"strings"
)

// This file reads and writes a block that stands alone, as in an editor or on the clipboard. Package post finds the
// blocks of a whole post, with a Markdown parser that is too large for the web app.

const shortestFence = 3

// Fenced returns a block's content between fences that are longer than any run of backticks in it.
func Fenced(content string) string {
	fence := strings.Repeat("`", shortestFence)
	for strings.Contains(content, fence) {
		fence += "`"
	}
	return fence + Language + "\n" + strings.TrimRight(strings.TrimLeft(content, "\n"), " \t\n") + "\n" + fence
}

// ReadAlone is like ReadBlock for a text that may still have its fences. The block's Line is that of the opening
// fence, or 0 if there is none. second is the line that opens another block, or 0.
func ReadAlone(text string) (b *Block, second int) {
	text = strings.ReplaceAll(strings.TrimPrefix(text, "\ufeff"), "\r\n", "\n")
	lines := slices.Collect(strings.Lines(text))
	opening := openingLine(text, lines)
	if opening == 0 {
		return ReadBlock(text), 0
	}
	margin, marker, info := cutFence(lines[opening-1])
	var content strings.Builder
	closing := 0
	for i, line := range lines[opening:] {
		line = withoutMargin(line, len(margin))
		if closes(line, marker) {
			closing = opening + i + 1
			break
		}
		content.WriteString(line)
	}
	b = ReadBlock(content.String())
	b.Line = opening
	if closing == 0 {
		b.Refuse(NewProblem("block.unclosed"))
		return b, 0
	}
	if extra := afterLanguage(info); extra != "" {
		b.Refuse(NewProblem("block.extra", "text", strconv.Quote(extra)))
	}
	if later := openingFences(strings.Join(lines[closing:], "")); len(later) > 0 {
		second = closing + later[0]
	}
	return b, second
}

// openingLine returns the number of the line that opens the block, or 0.
func openingLine(text string, lines []string) int {
	if numbers := openingFences(text); len(numbers) > 0 {
		return numbers[0]
	}
	// A listing of a scenario is no figure, but one that is the whole text must not end up inside a second fence.
	first := slices.IndexFunc(lines, func(line string) bool { return strings.TrimSpace(line) != "" })
	if first < 0 {
		return 0
	}
	margin, marker, info := cutFence(lines[first])
	isFence := len(marker) >= shortestFence && strings.TrimSpace(margin) == ""
	isListing := isFence && (info == "" || info == "iq")
	rest := strings.Split(strings.TrimSpace(strings.Join(lines[first+1:], "")), "\n")
	if isListing && slices.IndexFunc(rest, func(line string) bool { return closes(line, marker) }) == len(rest)-1 {
		return first + 1
	}
	return 0
}

// cutFence splits a line into what stands before a fence, its backticks or tildes, and what follows them.
func cutFence(line string) (margin, marker, info string) {
	start := strings.IndexAny(line, "`~")
	if start < 0 {
		return line, "", ""
	}
	info = strings.TrimLeft(line[start:], line[start:start+1])
	return line[:start], line[start : len(line)-len(info)], strings.TrimSpace(info)
}

// afterLanguage returns the text that follows the language of a fence, which may be in braces.
func afterLanguage(info string) string {
	name := strings.TrimLeft(info, "{. \t")
	if len(name) < len(Language) {
		return ""
	}
	return strings.TrimSpace(strings.TrimPrefix(strings.TrimSpace(name[len(Language):]), "}"))
}

// withoutMargin removes the indentation of a list or a quote, up to width bytes.
func withoutMargin(line string, width int) string {
	return line[min(width, len(line)-len(strings.TrimLeft(line, " \t>"))):]
}

func closes(line, marker string) bool {
	line = strings.TrimSpace(line)
	return strings.HasPrefix(line, marker) && strings.Trim(line, marker[:1]) == ""
}

// ScenarioLines returns the line of each line of Scenario, counted from the opening fence.
func (b *Block) ScenarioLines() []int { return b.scenarioLines }

package pasted

import (
	"slices"
	"strings"

	"github.com/informerscope/informerscope/internal/text/charset"
)

// Comment replaces a line that was removed from a scenario or from YAML.
const Comment = "#"

// DocumentMarker starts a YAML document. People also put it above and below the settings of our files.
const DocumentMarker = "---"

// TrimStart returns the lines of a document without colours and quote marks, and without the text up to the fence
// or the prompt before it. isFirst reports whether a line's text can start the document. The result has a line for
// each of the given lines.
func TrimStart(lines []string, isFirst func(text string) bool) (clean []string, isFenced bool) {
	clean = make([]string, len(lines))
	for i, line := range lines {
		clean[i] = Uncolour(line)
		if commandsTerminal(line) && !IsPrompt(clean[i]) {
			clean[i] = line // the parser refuses it
		}
	}
	start, isIntroduced, hasMarker := 0, true, false
	for i, line := range clean {
		margin, text := CutMargin(charset.TrimMark(line))
		switch {
		case text == "", text[0] == '#', IsGoComment(text):
		case isIntroduced && isFirst(text):
			copy(clean, slices.Repeat([]string{Comment}, start))
			Unquote(clean[start:], margin)
			if hasMarker {
				removeClosingMarker(clean[i:])
			}
			return clean, isFenced
		case isIntroduced && TrimSpace(text) == DocumentMarker:
			start, hasMarker = i+1, true
		case IsFence(text):
			start, isIntroduced, isFenced = i+1, true, !isFenced
		case IsPrompt(text):
			start, isIntroduced = i+1, true
		default:
			isIntroduced = false
		}
	}
	return clean, false
}

// removeClosingMarker empties the first line that ends a YAML document.
func removeClosingMarker(lines []string) {
	isMarker := func(line string) bool { return TrimSpace(line) == DocumentMarker || line == "..." }
	if i := slices.IndexFunc(lines, isMarker); i >= 0 {
		lines[i] = ""
	}
}

// Unquote removes a margin with Markdown's quote marks from the lines that have it.
func Unquote(lines []string, margin string) {
	if strings.Contains(margin, ">") {
		for i, line := range lines {
			lines[i], _ = TrimMargin(line, margin)
		}
	}
}

// TrimEnd removes the prompt after a document, and the text after its closing fence. The document goes on after a
// later fence if isOwn reports that the next line's text belongs to it.
func TrimEnd(lines []string, isFenced bool, isOwn func(text string) bool) {
	isInside, afterFence := true, false
	for i, line := range lines {
		switch _, text := CutMargin(line); {
		case text == "", text[0] == '#':
		case IsFence(text):
			lines[i], afterFence = Comment, isFenced
		case afterFence:
			isInside, afterFence = isOwn(text), false
		}
		if !isInside {
			lines[i] = ""
		}
	}
	below := ""
	for i, line := range slices.Backward(lines) {
		switch text := strings.TrimSpace(line); {
		case text == "", text[0] == '#':
		case (IsPrompt(text) || IsAbovePrompt(text, below)) && !isOwn(text):
			lines[i], below = Comment, text
		default:
			return
		}
	}
}

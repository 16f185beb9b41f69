package pasted

import (
	"strings"

	"github.com/informerscope/informerscope/internal/text/charset"
)

// This file reads the fences around a single pasted block. A whole document needs a Markdown parser; see package post.

// ShortestFence is the least number of backticks or tildes in a fence.
const ShortestFence = 3

// Fence is a line that opens or closes a Markdown code block.
type Fence struct {
	Margin string // the indentation, and the marks of lists and quotes
	Marker string // the backticks or tildes
	Info   string // the rest of the line, without spaces around it
}

// CutFence splits a line that is a fence.
func CutFence(line string) (f Fence, ok bool) {
	line = charset.TrimMark(line)
	rest := strings.TrimLeft(line, " \t>-*+.)"+digits)
	if !startsIn(rest, "`~") {
		return Fence{}, false
	}
	info := strings.TrimLeft(rest, rest[:1])
	f = Fence{Margin: line[:len(line)-len(rest)], Marker: rest[:len(rest)-len(info)], Info: strings.TrimSpace(info)}
	return f, len(f.Marker) >= ShortestFence
}

// StartsWithFence reports whether a text starts with the backticks or tildes of a fence.
func StartsWithFence(text string) bool {
	f, ok := CutFence(text)
	return ok && f.Margin == ""
}

// IsFence reports whether a line's text opens or closes a code block of Markdown or Jira, which can be an item of a list.
func IsFence(text string) bool {
	if marker, rest, _ := strings.Cut(text, " "); strings.Trim(marker, digits+"-*+.)") == "" {
		text = strings.TrimSpace(rest)
	}
	isJira := startsWithAny(text, "{code}", "{noformat}") || strings.HasPrefix(text, "{code:") && !strings.Contains(text, " ")
	return isJira || StartsWithFence(text)
}

// IsClosedBy reports whether a line, however it is indented, closes the block that f opens.
func (f Fence) IsClosedBy(line string) bool {
	line = strings.TrimSpace(line)
	return strings.HasPrefix(line, f.Marker) && strings.Trim(line, f.Marker[:1]) == ""
}

// Unwrap returns the content of the block that f opens, without its margin. below has the lines after f, with their
// line breaks. end is the index of the closing fence among them, or -1.
func (f Fence) Unwrap(below []string) (content string, end int) {
	var kept strings.Builder
	for i, line := range below {
		margin := len(line) - len(strings.TrimLeft(line, " \t>"))
		line = line[min(margin, len(f.Margin)):]
		if f.IsClosedBy(line) {
			return kept.String(), i
		}
		kept.WriteString(line)
	}
	return kept.String(), -1
}

// Indent returns the margin of the block's other lines, in which spaces replace the marker of a list.
func (f Fence) Indent() string {
	return strings.Map(func(r rune) rune {
		if r == '>' || r == '\t' {
			return r
		}
		return ' '
	}, f.Margin)
}

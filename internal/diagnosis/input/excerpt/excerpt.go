// Package excerpt asks for the source code of a recorded frame and prepares the answer for display.
// It reads no files, so the web app can use it. Package source answers the queries.
package excerpt

import (
	"slices"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/text"
)

// The values of trace.Excerpt.Notice.
const (
	Missing = "missing"
	Changed = "changed"
	Newer   = "newer"
)

// Lookup returns the excerpt of a frame. The zero Excerpt means that no source is available.
type Lookup func(trace.Frame) trace.Excerpt

// Carried returns a Lookup for the excerpts that a file carries.
func Carried(f *trace.File) Lookup {
	return func(frame trace.Frame) trace.Excerpt {
		if i := slices.IndexFunc(f.Excerpts(), func(e trace.Excerpt) bool { return e.Frame == frame }); i >= 0 {
			return f.Excerpts()[i]
		}
		for _, e := range f.Excerpts() { // a line of a whole function
			if e.Frame.Func == frame.Func && e.Frame.File == frame.File && e.First == e.Frame.Line && frame.Line >= e.First && frame.Line < e.First+len(e.Lines) {
				e.Frame = frame
				return e
			}
		}
		return trace.Excerpt{}
	}
}

// Position returns a frame as "file.go:88", or its function if it has no file.
func Position(f trace.Frame) string {
	if f.File == "" {
		return text.Visible(f.Func)
	}
	return text.Visible(f.File[strings.LastIndexAny(f.File, `/\`)+1:]) + ":" + strconv.Itoa(f.Line)
}

// Notice returns the sentence that goes with an excerpt, or "".
func Notice(e trace.Excerpt, lang string) string {
	switch e.Notice {
	case Missing, Changed, Newer:
		return text.In(lang, "source."+e.Notice, "position", Position(e.Frame))
	}
	return ""
}

// Line is one line of an excerpt, as plain text without control characters.
type Line struct {
	Number   int
	Text     string
	Recorded bool // the line that the frame names
}

// maxLine limits the characters of a line.
const maxLine = 300

// Lines returns the recorded line with up to before and after lines around it. It removes their common
// indentation, and empty lines at both ends.
func Lines(e trace.Excerpt, before, after int) []Line {
	at := e.Frame.Line - e.First
	if at < 0 || at >= len(e.Lines) {
		return nil
	}
	from, to := max(0, at-before), min(len(e.Lines)-1, at+after)
	for from < at && strings.TrimSpace(e.Lines[from]) == "" {
		from++
	}
	for to > at && strings.TrimSpace(e.Lines[to]) == "" {
		to--
	}
	var lines []Line
	indent := maxLine
	for i := from; i <= to; i++ {
		s := strings.ReplaceAll(strings.TrimRight(e.Lines[i], " \t\r"), "\t", "  ")
		if runes := []rune(s); len(runes) > maxLine {
			s = string(runes[:maxLine]) + "…"
		}
		if s != "" {
			indent = min(indent, len(s)-len(strings.TrimLeft(s, " ")))
		}
		lines = append(lines, Line{e.First + i, text.Visible(s), i == at})
	}
	for i := range lines {
		lines[i].Text = lines[i].Text[min(indent, len(lines[i].Text)):]
	}
	return lines
}

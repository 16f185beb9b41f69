// Package codepane prepares the code pane of a standalone file.
package codepane

import (
	"cmp"
	"math"
	"slices"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/internal/screen/stage/loopplay"
	"github.com/informerscope/informerscope/internal/ui/standalone"
	"github.com/informerscope/informerscope/wasm/model"
	"github.com/informerscope/informerscope/wasm/text"
)

// Convert converts a listing. mark reports whether a line is running, and returns the text for its margin.
// With aboutBug, the pane scrolls to the bug or its fix rather than to the running line.
func Convert(title string, code loopplay.Code, aboutBug bool, mark func(line int) (current bool, note string)) standalone.Code {
	out := standalone.Code{Title: title}
	code.Wrap(math.MaxInt32) // the browser wraps the lines
	for _, row := range code.Rows {
		source := code.Lines[row.Line]
		current, note := mark(row.Line)
		line := standalone.Line{Gutter: strconv.Itoa(source.Number), Note: note}
		switch {
		case source.Number == 0:
			line.Gutter, line.Class = "−", "removed"
		case source.OldNumber == 0:
			line.Gutter, line.Class = "+"+line.Gutter, "added"
		case row.Line == code.Bug:
			line.Class, line.Note = "faulty", cmp.Or(text.Plain(code.BugText), note)
		}
		if current {
			line.Class += " current"
		}
		for _, span := range row.Spans {
			line.Spans = append(line.Spans, text.Span{Text: text.Isolated(span.Text), Bold: span.Style == model.Word, Italic: span.Style == model.Note})
		}
		if source.Folded {
			check := loopplay.Code{Lines: source.Unfold(), Bug: -1}
			line.Check = Convert("", check, false, func(int) (bool, string) { return false, "" }).Lines
			line.Check[0].Class, line.Check[0].Note = line.Class, line.Note
		}
		out.Lines = append(out.Lines, line)
	}
	for _, wanted := range []func(standalone.Line) bool{
		func(l standalone.Line) bool { return aboutBug && l.Class != "" && l.Class != " current" },
		func(l standalone.Line) bool { return strings.HasSuffix(l.Class, "current") },
		func(l standalone.Line) bool { return l.Note != "" },
	} {
		if i := slices.IndexFunc(out.Lines, wanted); i >= 0 {
			out.Lines[i].Class += " focus"
			break
		}
	}
	return out
}

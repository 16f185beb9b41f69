package share

import (
	"cmp"
	"math"
	"slices"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/internal/figure/standalone"
	"github.com/informerscope/informerscope/internal/screen/route"
	"github.com/informerscope/informerscope/internal/screen/stage/loopplay"
	"github.com/informerscope/informerscope/internal/story/timeline"
	"github.com/informerscope/informerscope/internal/text"
)

// codePane converts a listing. mark reports whether a line is running, and returns the text for its margin.
// With aboutBug, the pane scrolls to the bug or its fix rather than to the running line.
func codePane(title string, code loopplay.Code, aboutBug bool, mark func(line int) (current bool, note string)) standalone.Code {
	out := standalone.Code{Title: title}
	code.Wrap(math.MaxInt32) // the browser wraps the lines
	for _, row := range code.Rows {
		source := code.Lines[row.Line]
		current, note := mark(row.Line)
		line := standalone.Line{Gutter: strconv.Itoa(source.Number), Note: note}
		switch {
		case source.Number == 0:
			line.Gutter = "−"
			line.Class = "removed"
		case source.OldNumber == 0:
			line.Gutter = "+" + line.Gutter
			line.Class = "added"
		case row.Line == code.Bug:
			line.Class = "faulty"
			line.Note = cmp.Or(text.Plain(code.BugText), note)
		}
		if current {
			line.Class += " current"
		}
		for _, span := range row.Spans {
			line.Spans = append(line.Spans, text.Span{Text: text.Isolated(span.Text), Bold: span.Style == timeline.Word, Italic: span.Style == timeline.Note})
		}
		if source.Folded {
			check := loopplay.Code{Lines: source.Unfold(), Bug: -1}
			line.Check = codePane("", check, false, func(int) (bool, string) { return false, "" }).Lines
			line.Check[0].Class = line.Class
			line.Check[0].Note = line.Note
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

// standaloneCode returns the controller with its current line. A trace has no code.
func (rc *Recorder) standaloneCode() standalone.Code {
	switch {
	case !rc.Code.HasCode() || rc.Head().World == nil:
		return standalone.Code{}
	case rc.HasLoop():
		code := rc.Loop.Panel().Code
		return codePane(code.File, code, true, func(i int) (bool, string) { return i == code.Line, "" })
	}
	code := rc.Code.Listing()
	own, _ := rc.Code.Own()
	title := rc.T("code.tab." + route.OwnCode)
	if own.Count == 0 && own.Origin.Line == 0 {
		title += " · " + rc.Teller().OwnSays(own)
	}
	return codePane(title, code, rc.Code.AboutBug(), func(i int) (bool, string) {
		line := code.Running(i) - 1
		if line < 0 {
			return false, ""
		}
		return line >= own.Line && line < own.Line+own.Count, rc.Teller().OwnMargin(rc.Here(), own, line)
	})
}

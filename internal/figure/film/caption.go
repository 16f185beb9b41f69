package film

import (
	"slices"
	"strings"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram/flow"
	"github.com/informerscope/informerscope/internal/story/keycolour"
	"github.com/informerscope/informerscope/internal/story/timeline"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/internal/text/linebreak"
)

// keysAt returns the keys whose tokens step n can show.
func keysAt(line *timeline.Timeline, n int) keycolour.Keys {
	return keycolour.OfRun(line.Head(), line.Sizer(n).Legend(line.Head().Recorder()))
}

// captionRuns converts a caption's markup to runs. Code is bold as well as monospaced, because
// the typeface alone does not set a one-letter key apart. A key has the colour of its token.
func captionRuns(caption string, keys keycolour.Keys) (runs []draw.Run) {
	for _, span := range keys.Split(text.Spans(text.Isolated(caption))) {
		run := draw.Run{Text: span.Text, Ink: draw.Text2}
		if span.Code {
			run.Mono, run.Bold, run.Ink = true, true, draw.Text
		}
		if span.Key != "" {
			run.Bold, run.Ink = true, span.Ink
		}
		runs = flow.AppendRun(runs, run)
	}
	return runs
}

// FrameAbove is like Frame, with a caption of the caller's below the diagram. The caption can have markup.
func (f *Film) FrameAbove(caption string, n int, k Look) Picture {
	p := f.Frame(n, k)
	for _, line := range wrapRuns(captionRuns(caption, keysAt(f.Line, n)), p.W-2*edge, saidSize) {
		p.H += saidLead
		p.words(edge, p.H-saidLead+saidSize, saidSize, 0, line...)
	}
	p.H += edge / 2
	return p
}

func runsText(runs []draw.Run) string {
	var b strings.Builder
	for _, r := range runs {
		b.WriteString(r.Text)
	}
	return b.String()
}

// cutRuns splits runs after n bytes of text.
func cutRuns(runs []draw.Run, n int) (head, rest []draw.Run) {
	runs = slices.Clone(runs)
	for n > 0 {
		r := runs[0]
		if len(r.Text) > n {
			r.Text, runs[0].Text = r.Text[:n], r.Text[n:]
		} else {
			runs = runs[1:]
		}
		head, n = append(head, r), n-len(r.Text)
	}
	return head, runs
}

// wrapRuns is Wrap for styled text. It returns at least one line.
func wrapRuns(runs []draw.Run, width, size float64) (lines [][]draw.Run) {
	breaker := linebreak.Breaker{Rule: linebreak.BetweenWords, Hang: true}
	breaker.Fits = func(line string) bool {
		head, _ := cutRuns(runs, len(line))
		return draw.Width(head, size) <= width
	}
	for s := runsText(runs); len(lines) == 0 || s != ""; {
		first, rest := breaker.Cut(s)
		if at := selectorBreak(first, breaker.Fits); at > 0 {
			first, rest = s[:at], s[at:]
		}
		line, _ := cutRuns(runs, len(first))
		for i, r := range line {
			words := r.Text
			if strings.ContainsFunc(first, linebreak.IsWide) {
				words = strings.TrimRight(words, linebreak.Closers) // a hanging mark does not count
			}
			if draw.TextWidth(words, size, r.Bold, r.Mono) > width {
				line[i].Text = draw.Ellipsis(r.Text, width, size, r.Bold, r.Mono)
			}
		}
		lines = append(lines, line)
		_, runs = cutRuns(runs, len(s)-len(rest))
		s = rest
	}
	return lines
}

// selectorBreak returns the position after the last dot at which a word that is wider than a line can break, as in
// "cache.DeletedFinalStateUnknown". It returns 0 for any other line.
func selectorBreak(line string, fits func(string) bool) int {
	word := strings.TrimRight(line, linebreak.Closers+" ")
	if strings.Contains(word, " ") || fits(word) {
		return 0
	}
	for at := strings.LastIndexByte(word, '.'); at > 0; at = strings.LastIndexByte(word[:at], '.') {
		if fits(word[:at+1]) {
			return at + 1
		}
	}
	return 0
}

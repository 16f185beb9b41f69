package film

import (
	"slices"
	"strings"

	"github.com/informerscope/informerscope/internal/ui/keycolour"
	"github.com/informerscope/informerscope/wasm/draw"
	"github.com/informerscope/informerscope/wasm/model"
	"github.com/informerscope/informerscope/wasm/text"
)

// keysAt returns the keys whose tokens step n can show.
func keysAt(line *model.Timeline, n int) keycolour.Keys {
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
		runs = appendRun(runs, run)
	}
	return runs
}

// appendRun appends r, merging it into the last run if both have the same style.
func appendRun(runs []draw.Run, r draw.Run) []draw.Run {
	if n := len(runs); n > 0 && runs[n-1].Mono == r.Mono && runs[n-1].Ink == r.Ink {
		runs[n-1].Text += r.Text
		return runs
	}
	return append(runs, r)
}

func runsText(runs []draw.Run) string {
	var b strings.Builder
	for _, r := range runs {
		b.WriteString(r.Text)
	}
	return b.String()
}

// cutRuns splits runs after n bytes of text. It modifies runs.
func cutRuns(runs []draw.Run, n int) (head, rest []draw.Run) {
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
	var line, word []draw.Run
	runs = slices.Clone(runs)
	for _, piece := range pieces(runsText(runs)) {
		word, runs = cutRuns(runs, len(piece))
		if len(line) > 0 && draw.Width(line, size)+draw.Width(word, size) > width && !strings.ContainsRune(Closers, []rune(piece)[0]) {
			lines, line = append(lines, line), nil
			word[0].Text = strings.TrimLeft(word[0].Text, " ")
		}
		for _, r := range word {
			if r.Text != "" {
				r.Text = draw.Ellipsis(r.Text, width, size, r.Bold, r.Mono)
				line = appendRun(line, r)
			}
		}
	}
	return append(lines, line)
}

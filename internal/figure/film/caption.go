package film

import (
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram/flow"
	"github.com/informerscope/informerscope/internal/story/keycolour"
	"github.com/informerscope/informerscope/internal/story/timeline"
	"github.com/informerscope/informerscope/internal/text"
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
	for _, line := range draw.WrapProse(captionRuns(caption, keysAt(f.Line, n)), saidSize, p.W-2*edge) {
		p.H += saidLead
		p.words(edge, p.H-saidLead+saidSize, saidSize, line...)
	}
	p.H += edge / 2
	return p
}

package clipfile

import (
	"strings"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/layout"
	"github.com/informerscope/informerscope/internal/diagram/replay"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/internal/text/linebreak"
)

// The sizes of the sentence and the footer, px.
const (
	largestText  = 18.0
	smallestText = 14.0
	leading      = 1.25 // times the size
	gap          = 8
	footerLine   = 20
)

func (t *take) isNarrow() bool { return t.Size.W < 600 }

func (t *take) sentenceHeight() float64 {
	if t.isNarrow() {
		return 80
	}
	return 54
}

func (t *take) footerHeight() float64 {
	if t.camera != nil {
		return float64(len(t.footerLines)*t.footerRows())*footerLine + gap/2
	}
	if t.isNarrow() {
		return 2*footerLine + gap/2
	}
	return footerLine + gap/2
}

// words returns the sentence without its key.
func (t *take) words() string {
	if t.sentence.Lead == "" {
		return t.sentence.Rest
	}
	return strings.TrimRight(t.sentence.Lead+text.In(t.Lang, "play.between")+t.sentence.Rest, " ")
}

func (t *take) plainSentence() string {
	return strings.TrimSpace(t.sentence.Name + " " + t.words())
}

// paintSentence draws the key's token, and beside it the sentence in the largest size that fits.
func (t *take) paintSentence() []draw.Shape {
	var c draw.Canvas
	room := t.top - gap
	left, middle := 0.0, room/2-t.top
	if t.label != "" {
		token := t.player.Token(t.label)
		token.IsKey = true
		const size = diagram.LargeToken // a long label has two lines
		token.Paint(&c, layout.Point{X: token.Width(size) / 2, Y: middle}, size)
		left = token.Width(size) + gap
	}
	for size := largestText; ; size-- {
		lines, isCut := wrap(t.words(), len(t.sentence.Lead), t.Size.W-left-size, size, int(room/(size*leading)))
		if isCut && size > smallestText {
			continue
		}
		for i, line := range lines {
			centre := middle + (float64(i)-float64(len(lines)-1)/2)*size*leading
			c.Words(left, centre+size/3, size, draw.Start, draw.Text, line...)
		}
		return c.Out
	}
}

// wrap breaks a text whose first bytes are bold into lines. If it needs more than maxLines, it ends with an ellipsis.
func wrap(s string, bold int, width, size float64, maxLines int) (lines [][]draw.Run, isCut bool) {
	styled := func(line string) []draw.Run {
		switch {
		case bold <= 0:
			return []draw.Run{draw.Regular(line)}
		case bold >= len(line):
			return []draw.Run{draw.Bold(line)}
		}
		return []draw.Run{draw.Bold(line[:bold]), draw.Regular(line[bold:])}
	}
	breaker := linebreak.Breaker{Rule: linebreak.BetweenWords}
	breaker.Fits = func(line string) bool { return draw.Width(styled(line), size) <= width }
	for s != "" && len(lines) < maxLines {
		line, rest := breaker.CutToFit(s)
		lines = append(lines, styled(line))
		bold -= len(s) - len(rest)
		s = rest
	}
	if s != "" {
		lines[maxLines-1] = append(lines[maxLines-1], draw.Regular("…"))
	}
	return lines, s != ""
}

func (t *take) paintFooter() []draw.Shape {
	var c draw.Canvas
	footer := draw.FirstWords([]draw.Run{draw.Regular(replay.Footer(t.player, t.Lang))}, smallestText, t.Size.W)
	c.Words(0, t.Size.H+footerLine, smallestText, draw.Start, draw.Text2, footer...)
	return c.Out
}

func (t *take) paintNote() []draw.Shape {
	var c draw.Canvas
	note := func(width float64) []draw.Run {
		lines, _ := wrap(t.Note, len(t.Note), width-smallestText, smallestText, 1)
		return lines[0]
	}
	switch {
	case t.Note == "":
	case t.isNarrow():
		c.Words(0, t.Size.H+2*footerLine, smallestText, draw.Start, draw.Text2, note(t.Size.W)...)
	default:
		c.Words(t.Size.W, t.Size.H+footerLine, smallestText, draw.End, draw.Text2, note(t.Size.W*.4)...)
	}
	return c.Out
}

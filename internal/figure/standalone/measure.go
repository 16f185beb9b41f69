package standalone

import (
	"cmp"
	"strings"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/internal/text/linebreak"
)

// countLines estimates the lines of a text in a browser. It prefers one too many, which only leaves some room.
func countLines(spans []text.Span, width, size float64) (lines float64) {
	const reserve = 1.03 // for coloured keys, which are bold, and for system fonts
	var plain strings.Builder
	offsets := []float64{0} // the width before each byte
	for _, s := range spans {
		for _, r := range s.Text {
			end := offsets[plain.Len()] + draw.TextWidth(string(r), size, s.Bold, s.Code)
			plain.WriteRune(r)
			for len(offsets) <= plain.Len() {
				offsets = append(offsets, end)
			}
		}
	}
	start := 0
	breaker := linebreak.Breaker{Rule: linebreak.BetweenWords}
	breaker.Fits = func(line string) bool { return reserve*(offsets[start+len(line)]-offsets[start]) <= width }
	for paragraph := range strings.SplitSeq(plain.String(), "\n") {
		for rest := paragraph; rest != ""; lines++ {
			_, after := breaker.CutToFit(rest)
			start += len(rest) - len(after)
			rest = after
		}
		start++
	}
	return lines
}

// The measures of a listing in web/player/player.css and web/player/source.css, px.
const (
	codeSize, codeLead = 12.5, 18
	noteSize           = 13
	gutter             = 48
	hangingIndent      = 45
	aroundCode         = 26
	aroundSource       = 62
	buttonRow          = 32
	buttonPadding      = 8   // around the title of a program
	programRows        = 24  // a longer listing of a program scrolls
	sourceBarFits      = 400 // the width at which the buttons fit in one row
)

// codeHeight estimates the height of the listing that step i opens with.
func (d *Doc) codeHeight(i int, width float64) float64 {
	code, height := d.Steps[i].Code, float64(aroundCode)
	folds := false
	switch {
	case d.Source != nil && d.Source.Opens:
		code, height = d.Source.Listings[i], aroundSource
		if width < sourceBarFits {
			height += buttonRow
		}
	case len(code.Lines) == 0:
		return 0
	case width < wideFrom:
		folds = true
		height += buttonRow
	}
	if d.IsProgram {
		height += buttonPadding
	}
	lines := countLines([]text.Span{{Text: code.Title}}, width-2*gutter, noteSize)
	for n, line := range code.Lines {
		if !folds || !code.isFar(n) {
			lines += line.count(width - gutter)
		}
	}
	if d.IsProgram {
		lines = min(lines, programRows)
	}
	return height + codeLead*lines
}

// count estimates the rows of a line of code. A note that does not fit beside the code goes below it.
func (l Line) count(width float64) float64 {
	const gap = 24 // px
	code := text.Span{Code: true}
	for _, s := range l.Spans {
		code.Text += s.Text
	}
	codeWidth := draw.TextWidth(code.Text, codeSize, false, true)
	rows := 1.0
	if codeWidth > width {
		rows = countLines([]text.Span{code}, width-hangingIndent, codeSize)
	}
	note := cmp.Or(l.Room, l.Note)
	noteFits := codeWidth+gap+draw.TextWidth(note, noteSize, true, false) <= width
	if !noteFits || strings.Contains(l.Class, "faulty") {
		rows += countLines([]text.Span{{Text: note, Bold: true}}, width-gap, noteSize)
	}
	return rows
}

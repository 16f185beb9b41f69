package codefigure

import (
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/core"
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/listing"
	"github.com/informerscope/informerscope/internal/listing/upstream"
	"github.com/informerscope/informerscope/internal/story/timeline"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/internal/text/linebreak"
)

// Copyright is the short form of the first sentence of upstream.Notice.
const Copyright = "© The Kubernetes Authors"

// Sizes in px.
const (
	nameSize, codeSize, noteSize, creditSize, copyrightSize = 15., 13., 13.5, 12.5, 11.

	lead, baseline = 20., 14.5 // of a row
	gutter, pad    = 48., 8.
	columnWidth    = 0.602 * codeSize
)

// painter draws a listing from top to bottom.
type painter struct {
	draw.Canvas
	width, y float64
	heights  Heights
}

// listing draws l, and stretches its panel to fill a height.
func (p *painter) listing(l *listing.Listing, height float64) {
	if l.Func != nil {
		p.heading(l)
	}
	p.y += pad / 2
	panel, top := len(p.Out), p.y
	p.Box(0, top, p.width, 0, 8, draw.Panel, draw.None, 0)
	p.y += pad
	for _, row := range l.Rows {
		p.row(row)
	}
	link, copyright := l.RemarkURL, Copyright+" · "+upstream.LicenceURL
	if isOwn := l.URL == ""; isOwn || l.Rows == nil {
		link, copyright = l.URL, ""
	}
	p.paragraph(draw.Inked(l.Remark, draw.Text2), pad, noteSize)
	p.paragraph(draw.Inked(link, draw.Proc), pad, creditSize)
	footer := lead * float64(len(wrap(draw.Regular(copyright), p.width-pad, copyrightSize)))
	p.y = max(p.y+pad, height-footer)
	p.Out[panel].H = p.y - top
	p.paragraph(draw.Inked(copyright, draw.Text3), 0, copyrightSize)
}

// heading draws the function's name, and as many of the facts beside it as fit. The others go below it.
func (p *painter) heading(l *listing.Listing) {
	name := draw.WrapRuns([]draw.Run{draw.Bold(l.Func.Name)}, nameSize, p.width)
	for _, line := range name[:len(name)-1] {
		p.line(0, nameSize, draw.Start, line...)
	}
	line := name[len(name)-1]
	y := p.y + baseline
	p.y += lead
	for _, fact := range []string{l.Older, l.Credit} {
		longer := append(line, draw.Run{Text: "   " + fact, Size: creditSize, Ink: draw.Text3})
		if fact != "" && draw.Width(longer, nameSize) <= p.width {
			line = longer
		} else {
			p.paragraph(draw.Inked(fact, draw.Text3), 0, creditSize)
		}
	}
	p.Words(0, y, nameSize, draw.Start, draw.Text, line...)
}

func (p *painter) row(row listing.Row) {
	top, band := p.y, len(p.Out)
	isCurrent := row.State == listing.Current
	if isCurrent {
		p.Box(0, top, p.width, 0, 0, draw.Lit, draw.None, 0)
		p.Box(0, top, 4, 0, 0, draw.Dirty, draw.None, 0)
	} else if row.State == listing.Ran {
		p.Box(0, top, 4, 0, 0, draw.Soft, draw.None, 0)
	}
	bandEnd := len(p.Out)
	end := p.code(row)
	note := draw.Run{Text: row.Note, Ink: draw.Proc}
	if isCurrent {
		note.Bold, note.Ink = true, draw.Text
	} else if row.State != listing.Ran {
		note.Ink = draw.Text3
	}
	if note.Text != "" && end+2*pad+draw.TextWidth(note.Text, noteSize, true, false) <= p.width {
		p.y -= lead
	}
	for _, line := range wrap(note, p.width-gutter-pad, noteSize) {
		p.line(p.width-pad, noteSize, draw.End, line)
	}
	if row.State != listing.Fold {
		p.heights[row.Number] = max(p.heights[row.Number], p.y-top)
		p.y = top + p.heights[row.Number]
	}
	for i := band; i < bandEnd; i++ {
		p.Out[i].H = p.y - top
	}
	if row.Author != "" {
		p.authorsNote(row.Author)
	}
}

// code draws a row's number and its text, and returns where the text ends.
func (p *painter) code(row listing.Row) (end float64) {
	const dimmed = 0.55
	first := len(p.Out)
	if row.State != listing.Fold {
		p.Words(gutter-pad, p.y+baseline, creditSize, draw.End, draw.Text3, draw.Regular(strconv.Itoa(row.Number)))
	}
	for _, part := range Wrap(row, int((p.width-gutter-pad)/columnWidth)) {
		var runs []draw.Run
		for _, span := range part.Spans {
			runs = append(runs, draw.Run{Text: span.Text, Mono: true, Bold: span.Style == timeline.Word})
		}
		end = gutter + draw.Width(runs, codeSize)
		size := codeSize * min(1, (p.width-gutter)/max(1, end-gutter)) // a name can be longer than a row
		p.line(gutter, size, draw.Start, runs...)
	}
	for i := first; row.State == listing.Skipped && i < len(p.Out); i++ {
		p.Out[i].Alpha = dimmed
	}
	return end
}

func (p *painter) authorsNote(note string) {
	const margin = 3
	box, top := len(p.Out), p.y+margin
	p.Box(gutter, top, p.width-gutter-pad, 0, 5, draw.Bg, draw.Wait, 1.2)
	p.y = top + margin
	for _, line := range wrap(draw.Regular(text.Isolated(note)), p.width-gutter-3*pad, noteSize) {
		p.line(gutter+pad, noteSize, draw.Start, line)
	}
	p.Out[box].H = p.y + margin - top
	p.y += 2 * margin
}

func (p *painter) paragraph(run draw.Run, x, size float64) {
	for _, line := range wrap(run, p.width-x-pad, size) {
		p.line(x, size, draw.Start, line)
	}
}

func (p *painter) line(x, size float64, anchor draw.Anchor, runs ...draw.Run) {
	p.Words(x, p.y+baseline, size, anchor, draw.Text, runs...)
	p.y += lead
}

// wrap breaks a text into lines. It breaks a word only if that is wider than a line.
func wrap(run draw.Run, width, size float64) (lines []draw.Run) {
	fits := func(line string) bool { return draw.TextWidth(line, size, run.Bold, false) <= width }
	breaker := linebreak.Breaker{Rule: linebreak.BetweenWords, Fits: fits}
	for rest := run.Text; rest != ""; {
		run.Text, rest = breaker.CutToFit(rest)
		lines = append(lines, run)
	}
	return lines
}

// Wrap returns a row's indented code in parts of at most some columns. A fold is an ellipsis.
func Wrap(row listing.Row, columns int) []timeline.Row {
	if row.State == listing.Fold {
		row.Text = "…"
	}
	return timeline.Rows(&core.Func{Lines: []string{strings.Repeat("\t", row.Indent) + row.Text}}, columns)
}

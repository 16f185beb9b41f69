package play

import (
	"cmp"
	"fmt"
	"strings"

	"github.com/informerscope/informerscope/internal/cli"
	"github.com/informerscope/informerscope/internal/figure/codefigure"
	"github.com/informerscope/informerscope/internal/listing"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/internal/text/columns"
)

// gutter is as wide as a row's mark and number.
const gutter = "          "

// The marks tell the rows apart without colour.
var (
	rowMarks  = map[listing.State]string{listing.Ran: "|", listing.Current: ">"}
	rowStyles = map[listing.State]string{listing.Current: strong + ";" + dirty, listing.Skipped: quiet, listing.Fold: quiet}
)

// source prints the listing of step n, if the flags ask for it.
func (p *teller) source(n int) {
	if p.look.Code == nil {
		return
	}
	step := p.film.Source(n, p.look)
	isBlankStart := n == 0 && step.Len() == 0
	if !isBlankStart && p.look.Code.Shows(step) {
		p.listing(step.At(0, listing.Options{Lang: p.lang}))
	}
}

func (p *teller) listing(l listing.Listing) {
	p.print("")
	if l.Func != nil {
		p.print(strings.TrimRight("  "+p.ink.paint(strong, l.Func.Name)+"  "+p.ink.paint(quiet, l.Older), " "))
		p.paragraph("  ", quiet, l.Credit)
	}
	for _, row := range l.Rows {
		p.row(row)
	}
	p.paragraph("  ", "", l.Remark)
	p.paragraph("  ", quiet, l.RemarkURL)
	if l.Rows == nil {
		p.paragraph("  ", "", l.URL)
	}
}

// row prints a line of source. Its note ends at the right edge, and goes below the line if it does not fit.
func (p *teller) row(row listing.Row) {
	line := gutter
	if row.State != listing.Fold {
		line = fmt.Sprintf("  %s %4d  ", cmp.Or(rowMarks[row.State], " "), row.Number)
	}
	style, room := rowStyles[row.State], p.width-len(gutter)
	for _, part := range codefigure.Wrap(row, room) {
		for _, span := range part.Spans {
			line += span.Text
		}
		line = p.ink.paint(style, line)
		if !part.Last {
			p.print(line)
			line = gutter
		}
	}
	if row.Note != "" {
		const marker, gap = "# ", 2
		for _, note := range cli.Wrap(row.Note, room-len(marker)) {
			if columns.Width(line+marker+note)+gap > p.width {
				p.print(line)
				line = ""
			}
			line += strings.Repeat(" ", max(0, p.width-columns.Width(line+marker+note))) + p.ink.paint(cmp.Or(style, literal), marker+note)
		}
	}
	p.print(line)
	p.paragraph(gutter+"» ", waiting, text.Isolated(row.Author))
}

// paragraph prints a wrapped text, unless it is empty.
func (p *teller) paragraph(prefix, style, s string) {
	if s == "" {
		return
	}
	for _, line := range cli.Wrap(s, p.width-columns.Width(prefix)) {
		p.print(prefix + p.ink.paint(style, line))
	}
}

package report

import (
	"bufio"
	"fmt"
	"io"
	"strings"

	"github.com/informerscope/informerscope/internal/diagnosis/analysis/evidence"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/explain"
	"github.com/informerscope/informerscope/internal/text"
)

// Page writes the indented lines of a text report. Call Flush at the end.
type Page struct {
	w    *bufio.Writer
	lang string
	all  bool
	rows func(lines string) int // how many rows some lines take
}

// NewPage returns a page in a language. With all, it does not shorten lists.
func NewPage(w io.Writer, lang string, all bool) *Page {
	p := &Page{bufio.NewWriter(w), lang, all, func(lines string) int { return strings.Count(lines, "\n") }}
	if terminal, wraps := w.(interface{ Rows(string) int }); wraps {
		p.rows = terminal.Rows
	}
	return p
}

// Line is the only way out, so no text from a file or a cluster can control a terminal or a CI runner.
func (p *Page) Line(indent int, s string) {
	fmt.Fprintln(p.w, strings.Repeat("  ", indent)+evidence.LogLine(text.Visible(s)))
}

// Heading writes a line after an empty one.
func (p *Page) Heading(s string) {
	p.Line(0, "")
	p.Line(0, s)
}

// Header writes what was examined, and what is missing from it.
func (p *Page) Header(title string, caveats []string) {
	p.Line(0, title)
	for _, caveat := range caveats {
		p.Line(1, caveat)
	}
}

// Some calls write for the first items of a list of n, and says how many it left out.
func (p *Page) Some(indent, n, limit int, write func(i int)) {
	for i := range n {
		if i == limit && n > limit+1 && !p.all {
			p.Line(indent, p.count("report.hidden", n-i))
			return
		}
		write(i)
	}
}

// Flush returns the first error of any write.
func (p *Page) Flush() error { return p.w.Flush() }

func (p *Page) say(key string, args ...string) string {
	return text.In(p.lang, "analysis."+key, args...)
}

func (p *Page) count(key string, n int) string { return p.say(key, "n", explain.Count(n)) }

// Command returns an informerscope command line that is safe to paste into a POSIX shell.
func Command(args ...string) string { return evidence.Command(args...) }

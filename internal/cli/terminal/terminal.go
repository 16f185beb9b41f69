// Package terminal fits the lines of a report to a terminal: it wraps and colours them.
package terminal

import (
	"bytes"
	"fmt"
	"io"
	"os"
	"regexp"
	"strings"

	"golang.org/x/term"

	"github.com/informerscope/informerscope/internal/cli"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/evidence"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/internal/text/columns"
)

// The terminal styles.
const (
	bold   = "1"
	red    = "31"
	green  = "1;32"
	yellow = "1;33"
	cyan   = "1;36"
)

// style paints the first group of a pattern.
type style struct {
	pattern *regexp.Regexp
	code    string
}

// painter wraps and colours lines. Each Write must end with a whole line, or be followed by the rest.
type painter struct {
	w       io.Writer
	width   int // 0 if it is unknown
	styles  []style
	partial []byte
}

// Width returns the number of columns of w, or 0 if it is not a terminal.
func Width(w io.Writer) int {
	f, isTerminal := cli.Terminal(w)
	if !isTerminal {
		return 0
	}
	width, _, _ := term.GetSize(int(f.Fd())) // 0 if it fails
	return width
}

// Report returns w, or for a terminal a writer that wraps lines and colours them if the user wants it.
func Report(w io.Writer, lang string, noColor bool) io.Writer {
	if _, isTerminal := cli.Terminal(w); !isTerminal {
		return w
	}
	p := &painter{w: w, width: Width(w)}
	if !noColor && os.Getenv("NO_COLOR") == "" && os.Getenv("TERM") != "dumb" {
		p.styles = stylesIn(lang)
	}
	return p
}

// Say prints a line that can quote a file or a cluster.
func Say(w io.Writer, line string) {
	fmt.Fprintln(w, strings.Join(wrap(evidence.LogLine(text.Visible(line)), Width(w)), "\n"))
}

func stylesIn(lang string) []style {
	word := func(key string) string {
		return regexp.QuoteMeta(strings.TrimSpace(text.In(lang, "analysis.report."+key, "value", "")))
	}
	re := regexp.MustCompile
	return []style{
		{re(`^ *((\d+\. )?` + word("warning") + ` \[.*)`), yellow},
		{re(`^((\d+\. )?` + word("note") + ` \[.*)`), cyan},
		{re(`^ +(\^ .*)`), red},
		{re(`^ +(> +\d+ \| .*  ← .*)`), yellow},
		{re(`^ +(` + word("fix") + `)`), green},
		{re(`^(\S.*)`), bold},
	}
}

func (p *painter) Write(data []byte) (int, error) {
	p.partial = append(p.partial, data...)
	for {
		line, rest, whole := bytes.Cut(p.partial, []byte("\n"))
		if !whole {
			return len(data), nil
		}
		if _, err := io.WriteString(p.w, p.paint(string(line))+"\n"); err != nil {
			return 0, err
		}
		p.partial = rest
	}
}

// Rows returns how many rows of the terminal some lines would take.
func (p *painter) Rows(lines string) (rows int) {
	for line := range strings.Lines(lines) {
		for _, piece := range wrap(strings.TrimSuffix(line, "\n"), p.width) {
			if rows++; p.width > 0 { // the terminal breaks a long source line itself
				rows += max(0, columns.Width(piece)-1) / p.width
			}
		}
	}
	return rows
}

func (p *painter) paint(line string) string {
	wrapped := strings.Join(wrap(line, p.width), "\n")
	for _, s := range p.styles {
		if at := s.pattern.FindStringSubmatchIndex(line); at != nil {
			start, end := at[2], at[3]
			if end == len(line) || !strings.HasPrefix(wrapped, line[:end]) {
				end = len(wrapped)
			}
			return wrapped[:start] + "\x1b[" + s.code + "m" + wrapped[start:end] + "\x1b[0m" + wrapped[end:]
		}
	}
	return wrapped
}

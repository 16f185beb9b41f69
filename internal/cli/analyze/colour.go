package analyze

import (
	"bytes"
	"io"
	"os"
	"regexp"
	"strings"

	"github.com/informerscope/informerscope/server/cli"
	"github.com/informerscope/informerscope/wasm/text"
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

// painter colours the lines of a report. Each Write must end with a whole line, or be followed by the rest.
type painter struct {
	w       io.Writer
	styles  []style
	partial []byte
}

// coloured returns w, or a writer that adds colour if w is a terminal and the user wants it.
func coloured(w io.Writer, lang string, noColor bool) io.Writer {
	if _, terminal := cli.Terminal(w); !terminal || noColor || os.Getenv("NO_COLOR") != "" || os.Getenv("TERM") == "dumb" {
		return w
	}
	return newPainter(w, lang)
}

func newPainter(w io.Writer, lang string) *painter {
	word := func(key string) string {
		return regexp.QuoteMeta(strings.TrimSpace(text.In(lang, "analysis.report."+key, "value", "")))
	}
	re := regexp.MustCompile
	return &painter{w: w, styles: []style{
		{re(`^ *((\d+\. )?` + word("warning") + ` \[.*)`), yellow},
		{re(`^((\d+\. )?` + word("note") + ` \[.*)`), cyan},
		{re(`^ +(\^ .*)`), red},
		{re(`^ +(` + word("fix") + `)`), green},
		{re(`^(\S.*)`), bold},
	}}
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

func (p *painter) paint(line string) string {
	for _, s := range p.styles {
		if at := s.pattern.FindStringSubmatchIndex(line); at != nil {
			return line[:at[2]] + "\x1b[" + s.code + "m" + line[at[2]:at[3]] + "\x1b[0m" + line[at[3]:]
		}
	}
	return line
}

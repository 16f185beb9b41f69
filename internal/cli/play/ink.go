package play

import (
	"strings"

	"github.com/informerscope/informerscope/internal/text"
)

// ink colours text for a terminal; the zero ink leaves it plain. A colour means what it
// means on the stage.
type ink struct{ on bool }

// styles by what they mean.
const (
	strong  = "1"
	quiet   = "2"
	slanted = "3"
	literal = "36"
	dirty   = "33"
	working = "34"
	waiting = "35"
	added   = "32"
	removed = "31"
)

func (k ink) paint(style, s string) string {
	if !k.on || style == "" || s == "" {
		return s
	}
	return "\x1b[" + style + "m" + s + "\x1b[0m"
}

// viewStyle is the colour of a part of the state.
func viewStyle(view string) string {
	switch view {
	case "d":
		return dirty
	case "p":
		return working
	case "heap", "rq":
		return waiting
	}
	return ""
}

// prose converts a caption's **bold**, *italic* and `code` markup to terminal styles. Without colour,
// code keeps its backticks so that a key named a does not read as an article.
func (k ink) prose(s string) string {
	var b strings.Builder
	for _, span := range text.Spans(s) {
		var styles []string
		if span.Bold {
			styles = append(styles, strong)
		}
		if span.Italic {
			styles = append(styles, slanted)
		}
		if span.Code {
			styles = append(styles, literal)
			if !k.on {
				span.Text = "`" + span.Text + "`"
			}
		}
		b.WriteString(k.paint(strings.Join(styles, ";"), span.Text))
	}
	return b.String()
}

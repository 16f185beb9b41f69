package loadfile

import (
	"strconv"

	"github.com/informerscope/informerscope/core/load"
)

// Problem says why a file is refused.
type Problem struct {
	File string
	Line int // from 1; 0 is the whole file

	refused *load.Problem // a bad value; otherwise key and args are the message
	key     string
	args    []string
}

// Say returns the place and the cause.
func (p *Problem) Say(t load.Text) string {
	place := p.File
	if p.Line > 0 {
		place += ":" + strconv.Itoa(p.Line)
	}
	return place + ": " + p.Cause(t)
}

// Cause returns what is wrong and how to correct it.
func (p *Problem) Cause(t load.Text) string {
	if p.refused != nil {
		return p.refused.Say(t, p.refused.Field)
	}
	return t(p.key, p.args...)
}

// maxQuoted limits the characters of a line that a problem quotes.
const maxQuoted = 40

func quote(text string) string {
	if runes := []rune(text); len(runes) > maxQuoted {
		text = string(runes[:maxQuoted]) + "…"
	}
	return strconv.Quote(text)
}

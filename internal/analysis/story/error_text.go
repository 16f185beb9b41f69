package story

import (
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/internal/input/excerpt"
)

// minErrorText is how many bytes of its own a format needs to identify an error.
const minErrorText = 8

var (
	errorFormat = regexp.MustCompile(`(?:Errorf|[eE]rrors\.New|Wrapf?)\((?:\w+, )?("(?:[^"\\]|\\.)*")`)
	formatVerb  = regexp.MustCompile(`%[^a-zA-Z%]*[a-zA-Z%]`)
)

// MarkErrorText marks the lines that ran and make the text of the reconcile's error. That finds an error which was
// kept in a variable and returned much later. It needs the source, and can be called again when more has arrived.
func (t *Teller) MarkErrorText(l *Lines, lookup excerpt.Lookup) {
	if l.failure == "" {
		return
	}
	for _, f := range l.Path.Funcs() {
		for i, text := range sourceOf(f, lookup) {
			m := Mark{"return", f, f.First + i, t.say("mark.error")}
			if makesError(text, l.failure) && l.Path.Ran(f.File, m.Line) && l.Path.FuncAt(m.Frame()) == f {
				l.mark(m)
			}
		}
	}
}

func makesError(line, message string) bool {
	match := errorFormat.FindStringSubmatch(line)
	if match == nil {
		return false
	}
	format, _ := strconv.Unquote(match[1]) // an invalid literal is too short
	pieces := formatVerb.Split(format, -1)
	isMissing := func(piece string) bool { return !strings.Contains(message, piece) }
	return len(strings.Join(pieces, "")) >= minErrorText && !slices.ContainsFunc(pieces, isMissing)
}

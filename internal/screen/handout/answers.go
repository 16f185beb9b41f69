package handout

import (
	"slices"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/internal/text/linebreak"
	"github.com/informerscope/informerscope/internal/ui/dom"
	"github.com/informerscope/informerscope/scenarios"
)

// The room for the answers on one page of Letter paper, which is shorter than A4, in two columns. A Han character is
// two units wide. The lines leave a reserve, because the estimate ignores where words break.
const (
	lineUnits = 58
	pageLines = 108
)

// answer is an entry of the last page. Its texts are markup.
type answer struct {
	label, right string
	reason       string
	code         string
}

// answers returns the last page, or nil if the sheet asks nothing. It has the reasons if they fit.
func (s *sheet) answers() []*dom.Node {
	var all []answer
	for _, pt := range s.parts {
		for _, q := range pt.questions {
			all = append(all, s.answerOf(q))
		}
		if l := pt.Lesson(); l != nil && l.Exercise() != nil {
			all = append(all, s.solutionOf(pt, l.Exercise()))
		}
	}
	if len(all) == 0 {
		return nil
	}
	lines := 0.0
	for _, a := range all {
		lines += a.lines()
	}
	hasRoom := lines <= pageLines

	list := dom.Div().Class("columns")
	for _, a := range all {
		entry := dom.P().Body(dom.B().Body(dom.Text(a.label + " ")).Append(dom.Markup(a.right)...))
		if hasRoom && a.reason != "" {
			entry.Append(dom.Br()).Append(dom.Markup(a.reason)...)
		}
		list.Append(dom.Div().Body(entry, dom.Pre().Hidden(a.code == "").Text(a.code)))
	}
	if !hasRoom {
		list.Class("brief")
	}
	return []*dom.Node{dom.Section().Class("answers").Body(dom.H2().Text(s.say("handout.answers")), list)}
}

func (s *sheet) answerOf(q *question) answer {
	place := slices.Index(q.Gate.Order(), 0) + 1
	return answer{
		label:  s.numbered("handout.question", q.number),
		right:  "(" + strconv.Itoa(place) + ") " + q.Lesson.Options(s.lang, q.Gate.ID)[0],
		reason: q.Lesson.Why(s.lang, q.Gate.ID, 0),
	}
}

func (s *sheet) solutionOf(pt *part, x *scenarios.Exercise) answer {
	a := answer{label: s.titleOf(pt, pt.heading), reason: x.Text(s.lang, "explanation"), code: x.Fixed()}
	if x.Program() == nil {
		var calls []string
		for _, line := range x.Solution() {
			calls = append(calls, line.String())
		}
		a.code = strings.Join(calls, "; ")
	}
	return a
}

// lines estimates the height of the answer with its reason.
func (a answer) lines() float64 {
	const gap, codeUnits = 0.4, 46
	n := wrapped(text.Plain(a.label+" "+a.right), lineUnits) + wrapped(text.Plain(a.reason), lineUnits)
	for line := range strings.Lines(a.code) {
		n += wrapped(line, codeUnits)
	}
	return float64(n) + gap
}

// wrapped returns the number of lines that a text takes at a width.
func wrapped(s string, width int) int {
	return (linebreak.Columns(s) + width - 1) / width
}

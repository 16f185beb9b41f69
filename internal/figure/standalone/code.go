package standalone

import (
	"regexp"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/internal/ui/dom"
)

// Code is the listing beside a step.
type Code struct {
	Title string
	Lines []Line
	// Into labels the button that opens the source panel, in a figure of a program. There is none if it is "".
	Into string
}

// Line is a line of code.
type Line struct {
	Gutter string
	Class  string // any of "current", "faulty", "added", "removed", "gap", and "focus" for the line to scroll to
	Spans  []text.Span
	Note   string
	Room   string // the line's longest note in any step; its room keeps the rows still
	Check  []Line // the lines that replace a folded line when the reader opens it
}

// isFar reports whether line i is far from the marked lines. The narrow layout folds such lines, so that the marked
// ones fit on the screen with the picture. A listing without marks keeps its first lines.
func (c *Code) isFar(i int) bool {
	const context = 3
	isMarked := func(l Line) bool { return l.Class != "" && l.Class != "gap" }
	if !slices.ContainsFunc(c.Lines, isMarked) {
		return i > context
	}
	return !slices.ContainsFunc(c.Lines[max(0, i-context):min(len(c.Lines), i+context+1)], isMarked)
}

func (d *Doc) code(in *dom.Node, c *Code) {
	box := in.Add("section.code", "").Set("role", "group").Set("aria-label", d.t("loop.tab.code"))
	if d.IsProgram {
		box.Set("data-into", c.Into)
	}
	box.Add("h2", c.Title)
	lines := dom.New("div.lines").Set("tabindex", "0").Set("role", "group").Set("aria-label", c.Title).Set("translate", "no")
	d.lines(lines, c.Lines)
	for i, row := range lines.Children() {
		row.Flag("data-far", c.isFar(i))
	}
	box.Append(lines.Printed()) // a listing has hundreds of nodes, and every step has one
	box.Add("footer", "").Add("button.unfold", d.t("listing.unfold"))
}

// longChain matches a word that may be wider than a listing.
var longChain = regexp.MustCompile(`\S{36}`)

// addCode lets a long chain of calls in a program wrap after a parenthesis, and not inside a name.
func (d *Doc) addCode(in *dom.Node, span text.Span) {
	if !d.IsProgram || !longChain.MatchString(span.Text) {
		addSpans(in, []text.Span{span})
		return
	}
	for _, span.Text = range strings.SplitAfter(span.Text, "(") {
		addSpans(in, []text.Span{span})
		in.Add("span.break", "")
	}
}

func (d *Doc) lines(in *dom.Node, lines []Line) {
	for _, line := range lines {
		row := in.Add("p", "")
		if line.Class != "" {
			row.Set("class", strings.TrimSpace(line.Class))
		}
		if strings.Contains(line.Class, "current") {
			row.Set("aria-current", "step")
		}
		row.Add("i", line.Gutter)
		code := row.Add("code", "")
		for _, span := range line.Spans {
			d.addCode(code, span)
		}
		if line.Check != nil {
			code.Add("button", "…").Set("aria-label", d.t("loop.code.check.show"))
			d.lines(row.Add("template", ""), line.Check)
		}
		if line.Room != "" {
			row.Add("small", line.Note).Set("data-room", line.Room)
		} else if line.Note != "" {
			row.Add("small", line.Note)
		}
	}
}

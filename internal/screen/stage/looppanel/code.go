package looppanel

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/internal/screen/stage/loopplay"
	"github.com/informerscope/informerscope/internal/story/timeline"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/internal/ui/app"
	"github.com/informerscope/informerscope/internal/ui/dom"
)

// Tabbed returns the tabs and the panel of the selected one.
func (p Panels) Tabbed() *dom.Node {
	var tabs []*dom.Node
	for _, tab := range p.Tabs {
		if tab == loopplay.StateTab && !slices.Contains(p.Tabs, loopplay.WhyTab) { // the other tabs keep their places
			tabs = append(tabs, el("span", "tab-gap", "").DataSet("label", p.say("tab."+loopplay.WhyTab)))
		}
		button := p.button("", p.say("tab."+tab), loopplay.ShowTab, tab).Attr("id", loopplay.TabID+tab).Attr("role", "tab").Attr("tabindex", "-1")
		if tab == p.Tab {
			button.Attr("tabindex", "0")
		}
		tabs = append(tabs, button.Attr("aria-selected", strconv.FormatBool(tab == p.Tab)).Attr("aria-controls", loopplay.PanelID))
	}
	var body *dom.Node
	file := ""
	switch p.Tab {
	case loopplay.CodeTab:
		body, file = p.Listing(), p.Code.File
	case loopplay.SourceTab:
		body = p.Source
	case loopplay.WhyTab:
		body = p.Why()
	case loopplay.AboutTab:
		body = p.About
	default:
		body = p.Tables()
	}
	return el("section", "loop-tabs", "",
		el("div", "tabbar", "", el("div", "", "", tabs...).Attr("role", "tablist").Attr("aria-label", p.say("tabs")), el("code", "", file)),
		el("div", "", "", body).Attr("id", loopplay.PanelID).Attr("role", "tabpanel").Attr("tabindex", "-1").Attr("aria-labelledby", loopplay.TabID+p.Tab))
}

// Listing returns the controller as Go, with the current line, the faulty line and the fix marked.
// The element has a tag of its own, so that a render never reuses another panel's scroll position for it.
func (p Panels) Listing() *dom.Node {
	rows := p.CodeRows(func(line int) (class, margin string) {
		if line == p.Code.Line {
			class = Current + "proc"
		} else if p.Code.Line >= 0 && line == p.Code.Line+2 {
			class = " check-end" // if the current line starts an error check
		}
		return class, ""
	})
	var tools *dom.Node
	if p.About == nil {
		tools = p.CodeTools()
	} else if p.Code.HasFolds() {
		tools = el("div", "code-tools", p.say("code.folded"))
	}
	return el("loop-code", "loop-code", "",
		el("div", "lines", "", rows...).Attr("id", loopplay.CodeID).Attr("tabindex", "0").Attr("role", "region").Attr("aria-label", p.say("code")),
		tools,
	).Attr("hidden", p.Code.Rows == nil)
}

// Current starts the class of the current line. A colour follows it.
const Current = " lit main "

// CodeRows returns the rows of the code. mark returns a line's further classes, each after a space,
// and the text for its margin.
func (p Panels) CodeRows(mark func(line int) (class, margin string)) (rows []*dom.Node) {
	c := &p.Code
	for i, r := range c.Rows {
		class, margin := mark(r.Line)
		rows = append(rows, p.codeRow(r, i == 0 || c.Rows[i-1].Last, class, margin))
		if r.Line == c.Bug && r.Last {
			rows = append(rows, el("p", "bug", text.Plain(c.BugText)))
		}
	}
	return rows
}

// CodeTools returns the buttons that unfold the error checks and show the diff.
func (p Panels) CodeTools() *dom.Node {
	c := &p.Code
	fold, diff := "code.unfold", "code.compare"
	if c.Unfolded {
		fold = "code.fold"
	}
	if c.Diff {
		diff = "code.plain"
	} else if c.IsFix {
		diff = "code.changes"
	}
	return el("div", "code-tools", "", el("span", "", p.say("code.folded")).Attr("hidden", !c.HasFolds()),
		p.button("", p.say(fold), loopplay.ToggleFold, ""), p.button("", p.say(diff), loopplay.ToggleDiff, "").Attr("hidden", !c.HasDiff))
}

// codeRow returns one row. Only the first row of a line has its number, or the sign of a diff.
func (p Panels) codeRow(r timeline.Row, first bool, marked, margin string) *dom.Node {
	line := p.Code.Lines[r.Line]
	class, gutter, tag := "row", strconv.Itoa(line.Number), "code"
	switch {
	case line.Number == 0:
		class, gutter, tag = "row removed", "−", "del"
	case line.OldNumber == 0:
		class, gutter, tag = "row added", "+"+gutter, "ins"
	}
	if r.Line == p.Code.Bug {
		class += " faulty"
	}
	if !first {
		gutter = ""
	}
	var spans []*dom.Node
	for _, s := range r.Spans {
		switch s.Style {
		case timeline.Word:
			spans = append(spans, el("b", "", s.Text))
		case timeline.Note:
			spans = append(spans, el("i", "", s.Text))
		default:
			spans = append(spans, withStrings(s.Text)...)
		}
	}
	body := []*dom.Node{el("small", "", gutter), el(tag, "", "", spans...)}
	if line.Check != nil && r.Last {
		body[1].Append(p.checkButton(r.Line))
	}
	if r.Last && margin != "" {
		marked += " met"
		body = append(body, el("span", "mark", margin))
	}
	row := el("div", class+marked, "", body...)
	if strings.HasPrefix(marked, Current) {
		row.Attr("aria-current", "step")
	}
	return row
}

// checkButton returns the button that opens or closes a line's error check. Its sign is in page.css, so
// that it is not copied with the code.
func (p Panels) checkButton(i int) *dom.Node {
	line := p.Code.Lines[i]
	label := p.say("code.check", "n", strconv.Itoa(cmp.Or(line.Number, line.OldNumber)))
	return dom.Button().Type("button").ID(loopplay.CheckID+strconv.Itoa(i)).DataSet("act", "error-check").
		Aria("expanded", !line.Folded).Aria("label", label).Title(label).OnClick(dom.Send(p.ToggleCheck(i)))
}

// withStrings returns code with each string literal in an element of its own.
func withStrings(code string) (spans []*dom.Node) {
	for {
		start := strings.IndexByte(code, '"')
		literal, err := strconv.QuotedPrefix(code[max(start, 0):])
		if start < 0 || err != nil {
			return append(spans, el("span", "", code))
		}
		spans = append(spans, el("span", "", code[:start]), el("span", "string", literal))
		code = code[start+len(literal):]
	}
}

// scrollCode keeps the current line and its error check in view, and prefers the faulty line to them.
// It prefers the first change of a new diff too, until another line runs.
// Opening an error check does not scroll.
func (p Panels) scrollCode(pane app.Value) {
	height := pane.Get("clientHeight").Int()
	c := &p.Code
	state := c.File + strconv.FormatBool(c.Diff) + strconv.FormatBool(c.Unfolded)
	for _, n := range [...]int{c.Running(c.Line), c.Running(c.Bug), c.Running(len(c.Lines) - 1), height, pane.Get("offsetWidth").Int()} {
		state += " " + strconv.Itoa(n)
	}
	if !changed(pane, state) {
		return
	}
	if diff := c.File + strconv.FormatBool(c.Diff); pane.Get("diff").String() != diff {
		pane.Set("diff", diff)
		pane.Set("diffLine", c.Running(c.Line))
	}
	selectors := [...]string{".added, .removed", ".check-end", ".lit", ".faulty", ".bug"} // the last one wins
	if pane.Get("diffLine").Int() == c.Running(c.Line) {
		selectors = [...]string{".check-end", ".lit", ".added, .removed", ".faulty", ".bug"}
	}
	top, margin := 0, min(40, height/10)
	for _, selector := range selectors {
		if row := pane.Call("querySelector", selector); row.Truthy() {
			y := row.Get("offsetTop").Int()
			top = min(max(top, y+row.Get("offsetHeight").Int()+margin-height), max(y-margin, 0))
		}
	}
	pane.Set("scrollTop", top)
}

// changed reports whether an element exists and was last synced to another state.
func changed(e app.Value, state string) bool {
	if !e.Truthy() || e.Get("synced").String() == state {
		return false
	}
	e.Set("synced", state)
	return true
}

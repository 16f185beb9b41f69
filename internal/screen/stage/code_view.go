package stage

import (
	"math"
	"slices"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/core"
	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/stage/looppanel"
	"github.com/informerscope/informerscope/internal/screen/stage/loopplay"
	"github.com/informerscope/informerscope/internal/story/tell"
	"github.com/informerscope/informerscope/internal/story/timeline"
	"github.com/informerscope/informerscope/internal/ui/browser"
	"github.com/informerscope/informerscope/internal/ui/dom"
)

// CodeID is the id of the element that scrolls.
const CodeID = "code"

// CodeOn returns the code pane, which is hidden unless the page has one of the layouts.
func (cd *Code) CodeOn(layouts ...string) *dom.Node {
	if !cd.HasCode() || !slices.Contains(layouts, cd.Layout()) {
		return dom.Section().Hidden(true)
	}
	if source := cd.Source.SourceView(); source != nil {
		cd.seen = litLine{}
		return dom.Section().Class("code unfolded").Body(dom.H2().Hidden(true), cd.codeTabs(), source.ID(CodeID).Role("tabpanel").Aria("label", cd.T("listing.toggle")))
	}
	f := cd.litNow().of
	if f == nil {
		return dom.Section().Hidden(true)
	}
	open := cd.CodeOpen()
	head := dom.H2().Body(
		foldButton("code", cd.T("code.title", "func", f.Name), open).Aria("controls", CodeID),
		dom.Span().Title(f.File).Text(f.File).Hidden(cd.OwnCode()),
	)
	if cd.Tidy() { // the tabs above open and close it
		head = dom.H2().Hidden(cd.OwnCode()).Body(dom.Text(cd.T("code.title", "func", f.Name)), dom.Span().Title(f.File).Text(f.File))
	}
	if !open {
		cd.seen = litLine{} // the pane loses its scroll position
		return dom.Section().Class("code").Body(head)
	}
	cd.Shell.Later(cd.showLit)
	pane := looppanel.Panels{Panel: &loopplay.Panel{Code: cd.Listing()}, Lang: cd.Lang(), ToggleCheck: toggleCheck, Do: func(action loopplay.Action, _ string) dom.Msg {
		return screen.Fold{What: string(action)}
	}}
	class := "code unfolded"
	mark := cd.markSource
	var tools *dom.Node
	if cd.OwnCode() {
		pane.Code.HasDiff = pane.Code.HasDiff && !cd.QuestionOpen() // the fix could give the answer away
		class += " own"
		mark = cd.markController(&pane.Code)
		tools = pane.CodeTools()
	}
	lines := dom.Div().ID(CodeID).Class("lines").TabIndex(0).Role("tabpanel").Aria("label", cd.T("code.region", "func", f.Name, "file", f.File))
	return dom.Section().Class(class).Body(head, cd.codeTabs(), cd.origin(), lines.Body(pane.CodeRows(mark)...), tools)
}

func (cd *Code) codeTabs() *dom.Node {
	tabs := cd.shownTabs()
	return dom.Div().Class("tabs").Role("tablist").Aria("label", cd.T("code.tabs")).Body(dom.Each(tabs, func(i int) *dom.Node {
		tab := tabs[i]
		chosen := tab == cd.CodeTab()
		return dom.Button().Type("button").ID(CodeTabID+tab).Role("tab").DataSet("act", "code-tab").Aria("selected", chosen).Aria("controls", CodeID).
			TabIndex(map[bool]int{true: 0, false: -1}[chosen]).Text(cd.T("code.tab." + tab)).OnClick(dom.Send(ChooseCode{Tab: tab}))
	})...)
}

func toggleCheck(line int) dom.Msg { return ToggleCheck{Line: line} }

// markController returns a function that gives the class and the margin of a line of the sample controller.
func (cd *Code) markController(code *loopplay.Code) func(int) (class, margin string) {
	o, _ := cd.Own()
	return func(shown int) (class, margin string) {
		line := code.Running(shown) - 1
		switch {
		case line < 0:
			return "", ""
		case line >= o.Line && line < o.Line+o.Count:
			class = looppanel.Current + tell.Role(o.Event)
		case slices.ContainsFunc(o.Ran, func(ran timeline.Run) bool { return ran.Runs(line) }):
			class = " lit also"
		case strings.HasPrefix(o.Func.Lines[line], "func (c *Controller) Reconcile("):
			class = " entry" // where the pane opens if no line is running
		}
		return class, cd.Teller().OwnMargin(cd.Here(), o, line)
	}
}

// markSource returns the class and the margin of a line of the simulator's function.
func (cd *Code) markSource(line int) (class, margin string) {
	c, _ := cd.Function()
	if line >= c.Line && line < c.Line+c.Count {
		class = looppanel.Current + tell.Role(c.Event)
	}
	return class, cd.Teller().Margin(cd.Here(), c, line)
}

// origin links to the line of client-go that matches the highlight, or explains why no controller line runs.
func (cd *Code) origin() *dom.Node {
	var of core.Origin
	said := ""
	if cd.OwnCode() {
		o, _ := cd.Own()
		of = o.Origin
		said = cd.Teller().OwnSays(o)
	} else {
		c, _ := cd.Function()
		of = c.Origin
		said = cd.Teller().OriginSays(c.Origin)
	}
	return dom.P().Class("origin").Hidden(said == "").Body(dom.Span().Text(said), originLink(of))
}

// originLink links to a line of client-go.
func originLink(o core.Origin) *dom.Node {
	url := tell.OriginURL(o)
	if url == "" {
		return dom.Span().Hidden(true)
	}
	return sourceLink(url).Title(o.File + ":" + strconv.Itoa(o.Line)).Text(o.Func + ", " + tell.Place(o))
}

// The height of a row of code, and the padding above the first row.
const codeRowPx, codeTopPx = 20, 8

// showLit scrolls each new highlight into view once. Without a highlight, the pane keeps its position.
func (cd *Code) showLit() {
	el := browser.Element(CodeID)
	if !el.Truthy() || !cd.HasCode() {
		return
	}
	height := el.Get("clientHeight").Float()
	seen := cd.litNow()
	if seen.of == nil {
		return
	}
	code := cd.Listing()
	seen.width, seen.height = el.Get("offsetWidth").Float(), height
	seen.diff = code.Diff
	seen.unfolded = code.Unfolded
	seen.bug = (code.Bug >= 0 || code.Diff) && cd.AboutBug()
	hasNoTarget := seen.count == 0 && !seen.bug
	keepsPosition := hasNoTarget && cd.seen.of == seen.of
	if seen == cd.seen || keepsPosition && el.Get("scrollTop").Float() > 0 {
		return
	}
	cd.seen = seen
	top := 0.0
	target := ".lit.main"
	if seen.bug {
		target = ".faulty, .added, .removed"
	}
	if row := el.Call("querySelector", target); row.Truthy() && code.Diff {
		top = row.Get("offsetTop").Float() - codeRowPx // further changes follow the first
	} else if row.Truthy() {
		if at := row.Get("offsetTop").Float(); at+3*codeRowPx > height {
			top = math.Floor((at-height/2)/codeRowPx)*codeRowPx + codeTopPx // no row is cut in two
		}
	} else if row := el.Call("querySelector", ".entry"); row.Truthy() {
		top = row.Get("offsetTop").Float()
	}
	el.Set("scrollTop", top)
}

// litNow returns the highlight of the selected tab.
func (cd *Code) litNow() litLine {
	if cd.OwnCode() {
		o, _ := cd.Own()
		return litLine{of: o.Func, line: o.Line, count: o.Count}
	}
	c, _ := cd.Function()
	return litLine{of: c.Func, line: c.Line, count: c.Count}
}

// litLine is a highlight, with everything else that decides the scroll position.
type litLine struct {
	of             *core.Func
	line, count    int
	diff, unfolded bool
	bug            bool // the pane shows the bug or its fix instead of the line
	width, height  float64
}

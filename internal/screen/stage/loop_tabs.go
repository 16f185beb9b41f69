package stage

import (
	"slices"

	"github.com/informerscope/informerscope/internal/screen/stage/looppanel"
	"github.com/informerscope/informerscope/internal/screen/stage/loopplay"
	"github.com/informerscope/informerscope/internal/screen/stage/sourcepanel"
	"github.com/informerscope/informerscope/internal/ui/browser"
	"github.com/informerscope/informerscope/internal/ui/dom"
)

// hasLoopCode reports whether there is a tab "Code". A lesson always has it, because selecting "State"
// in an earlier lesson sets code=0.
func (lp *Loop) hasLoopCode() bool {
	return lp.Head().World != nil && (lp.Hash.Code != "0" || lp.Tidy())
}

func (lp *Loop) loopTabs() []string {
	tabs := []string{loopplay.CodeTab, loopplay.SourceTab, loopplay.WhyTab, loopplay.StateTab}
	if lp.Tidy() {
		tabs = append(tabs, loopplay.AboutTab)
	}
	if lp.QuestionOpen() { // the causes could give the answer away
		tabs = slices.Delete(tabs, 2, 3)
	}
	if !lp.hasLoopCode() {
		return tabs[2:]
	}
	return tabs
}

// loopTab returns the tab that the user chose, or "Why?" if a key is selected, or "State" in a lesson with code=0,
// or "Worker" if the lesson names a function of that tab for the step, or else the first.
func (lp *Loop) loopTab() string {
	tab := lp.Tab
	switch {
	case tab != "":
	case lp.Hash.Token != "":
		tab = loopplay.WhyTab
	case lp.Hash.Code == "0" && lp.Tidy():
		tab = loopplay.StateTab
	case lp.Hash.Code == sourcepanel.Tab && lp.Hash.Embed:
		tab = loopplay.SourceTab
	case lp.Tidy() && lp.Source.AuthorOf(lp.Head().Step).Func != "":
		tab = loopplay.SourceTab
	}
	if tabs := lp.loopTabs(); !slices.Contains(tabs, tab) {
		return tabs[0]
	}
	return tab
}

// showsTabs reports whether the tabs are visible. An embed shows them only on request.
func (lp *Loop) showsTabs() bool { return lp.Layout() != "embed" || lp.WhyOpen || lp.Code.HasCode() }

func (lp *Loop) loopCodeOptions() loopplay.CodeOptions {
	if !lp.hasLoopCode() {
		return loopplay.CodeOptions{}
	}
	o := loopplay.CodeOptions{Columns: lp.Code.codeColumns(), Unfolded: lp.unfolded, Opened: lp.Code.openedChecks(), Flipped: lp.flipped}
	showsWholeAction := lp.InTurn() && lp.Head().Part == 0 // it runs to the end, but its caption is about the write
	o.MainLine = lp.InFigure || showsWholeAction
	if lp.QuestionOpen() { // the fix could give the answer away
		o.Flipped = ""
	}
	if l := lp.Head().Lesson; l != nil {
		if bug := l.BugAt(lp.LessonStep()); bug != nil {
			o.BugLine = bug.Line
			o.BugText = l.Text(lp.Lang(), bug.ID)
		}
	}
	return o
}

func (lp *Loop) LoopClass() string {
	l := lp.Panel()
	switch {
	case l == nil:
		return ""
	case l.Pipeline != "":
		return " loop"
	}
	class := " loop"
	if l.Editor != nil && lp.Head().Exercise != nil {
		class += " fixing"
	}
	if l.WhyOpen {
		class += " why-open"
	}
	return class
}

// navigation stands beside the controls in an embed, and below the caption elsewhere.
func (lp *Loop) navigation(embed bool) *dom.Node {
	if embed != (lp.Layout() == "embed") || !lp.HasLoop() {
		return nil
	}
	return lp.Views().Navigation(embed)
}

// SidePanels returns the panels for the side column, and scrolls them after the render.
func (lp *Loop) SidePanels() looppanel.Panels {
	lp.Shell.Later(func() {
		if lp.HasLoop() {
			lp.Views().Sync(browser.Element, browser.Enrich, browser.MarkLines)
		}
	})
	panels := lp.Views()
	if panels.Pipeline == "" {
		panels.Source = lp.Source.SourceView()
	}
	return panels
}

// Sections returns the control loop's tabs, or the panels of its open pipeline.
func (lp *Loop) Sections(panels looppanel.Panels) []*dom.Node {
	if panels.Pipeline == "" {
		return []*dom.Node{panels.Tabbed()}
	}
	p := lp.Panels
	return []*dom.Node{lp.Source.SourceSection(), p.Inspected(), p.Metrics(true), p.Table(), panels.Listing(), p.Metrics(false)}
}

// Views returns the control loop's panels. The page must have a control loop.
func (lp *Loop) Views() looppanel.Panels {
	return looppanel.Panels{Panel: lp.Panel(), Lang: lp.Lang(), ToggleCheck: toggleCheck, Do: func(action loopplay.Action, value string) dom.Msg {
		return LoopAction{Action: action, Value: value}
	}}
}

package player

import (
	"slices"

	"github.com/informerscope/informerscope/internal/screen/course/corepath"
	"github.com/informerscope/informerscope/internal/screen/stage/loopplay"
	"github.com/informerscope/informerscope/internal/screen/stage/sourcepanel"
)

// hasLoopCode reports whether there is a tab "Code". A lesson always has it, because selecting "State"
// in an earlier lesson sets code=0.
func (p *Player) hasLoopCode() bool { return p.Head.World != nil && (p.Hash.Code != "0" || p.Tidy()) }

func (p *Player) loopTabs() []string {
	tabs := []string{loopplay.CodeTab, loopplay.SourceTab, loopplay.WhyTab, loopplay.StateTab}
	if p.Tidy() {
		tabs = append(tabs, loopplay.AboutTab)
	}
	if p.QuestionOpen() { // the causes could give the answer away
		tabs = slices.Delete(tabs, 2, 3)
	}
	if !p.hasLoopCode() {
		return tabs[2:]
	}
	isAskedFor := p.Hash.Code == sourcepanel.Tab
	if p.Tidy() && p.Head.Lesson == corepath.Lessons()[0] && !isAskedFor { // the first lesson has few controls
		return slices.Delete(tabs, 1, 2)
	}
	return tabs
}

// loopTab returns the tab that the user chose, or "Why?" if a key is selected, or "State" in a
// lesson with code=0, or else the first.
func (p *Player) loopTab() string {
	tab := p.loop.tab
	if tab == "" && p.Hash.Token != "" {
		tab = loopplay.WhyTab
	} else if tab == "" && p.Hash.Code == "0" && p.Tidy() {
		tab = loopplay.StateTab
	} else if tab == "" && p.Hash.Code == sourcepanel.Tab && p.Hash.Embed {
		tab = loopplay.SourceTab
	}
	if tabs := p.loopTabs(); !slices.Contains(tabs, tab) {
		return tabs[0]
	}
	return tab
}

// loopTabKey moves between the tabs with the arrow keys, Home and End.
func (p *Player) loopTabKey(k Key) Msg {
	tabs := p.loopTabs()
	i, n := slices.Index(tabs, p.loopTab()), len(tabs)
	to, ok := map[string]int{"ArrowRight": (i + 1) % n, "ArrowLeft": (i + n - 1) % n, "Home": 0, "End": n - 1}[k.Name]
	if !ok {
		return nil
	}
	return LoopAction{loopplay.ShowTab, tabs[to]}
}

func (p *Player) loopCodeOptions() loopplay.CodeOptions {
	if !p.hasLoopCode() {
		return loopplay.CodeOptions{}
	}
	o := loopplay.CodeOptions{Columns: p.codeColumns(), Unfolded: p.loop.unfolded, Opened: p.openedChecks(), Flipped: p.loop.flipped}
	if p.QuestionOpen() { // the fix could give the answer away
		o.Flipped = ""
	}
	if l := p.Head.Lesson; l != nil {
		if bug := l.BugAt(p.lessonStep()); bug != nil {
			o.BugLine, o.BugText = bug.Line, l.Text(p.Lang(), bug.ID)
		}
	}
	return o
}

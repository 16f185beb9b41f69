package stage

import (
	"cmp"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/core"
	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/route"
	"github.com/informerscope/informerscope/internal/screen/stage/loopplay"
	"github.com/informerscope/informerscope/internal/screen/stage/sourcepanel"
	"github.com/informerscope/informerscope/internal/story/timeline"
	"github.com/informerscope/informerscope/internal/ui/effect"
)

// The code panel has three tabs: client-go's source, the sample controller and the simulator's source. The
// browser keeps the user's last choice, and a link names the tab while the panel is open.

// ownPanel holds the chosen tab, and caches the sample controller's code.
type ownPanel struct {
	chosen     string                  // the tab that the user chose, or ""
	isRestored bool                    // chosen was read from the browser
	sources    map[string]*core.Source // by the bugs in them
	key        codeKey
	own        timeline.Own
	cols       int
	of         *core.Func // the function in rows
	rows       []timeline.Row
}

// CodeTabKey is the name under which the browser keeps the tab.
const CodeTabKey = "informerscope.code"

// OwnCode reports whether the sample controller's tab is selected.
func (cd *Code) OwnCode() bool { return cd.CodeTab() == route.OwnCode }

// CodeTab returns the selected tab: the link's, or else the user's last choice, or else the page's default.
func (cd *Code) CodeTab() string {
	if !cd.own.isRestored {
		cd.own.chosen = cmp.Or(cd.own.chosen, cd.Kept(CodeTabKey))
		cd.own.isRestored = true
	}
	tab := sourcepanel.Tab
	switch {
	case slices.Contains(CodeTabs, cd.Hash.Code):
		tab = cd.Hash.Code
	case slices.Contains(CodeTabs, cd.own.chosen):
		tab = cd.own.chosen
	case cd.isAboutController():
		tab = route.OwnCode
	}
	if tab == "1" && cd.sourceDownload == screen.DownloadFailed {
		return route.OwnCode
	}
	return tab
}

// isAboutController reports whether the page is a control loop, or shows a bug in the sample controller.
func (cd *Code) isAboutController() bool {
	return cd.HasCode() && (cd.HasLoop() || cd.bugAt(0) != nil)
}

// foldCode closes the panel, or opens it at the tab that was chosen last.
func (cd *Code) foldCode() {
	cd.aboutOf = ""
	if cd.CodeOpen() {
		cd.RememberTab()
		cd.Hash.Code = "0"
	} else {
		cd.Hash.Code = cd.CodeTab()
	}
}

// ChooseCode selects one of CodeTabs.
type ChooseCode struct{ Tab string }

func (m ChooseCode) do(cd *Code) {
	cd.Hash.Code = m.Tab
	cd.own.chosen = m.Tab
	if m.Tab == "1" && cd.sourceDownload == screen.DownloadFailed {
		cd.sourceDownload = screen.NotRequested
		cd.Say(nil, false)
	}
	cd.Emit(effect.Keep{Name: CodeTabKey, Text: m.Tab})
	cd.Emit(effect.Focus{ID: CodeTabID + m.Tab, Stay: true})
}

// CodeTabs lists the tabs: the sample controller, the simulator and client-go.
var CodeTabs = []string{route.OwnCode, "1", sourcepanel.Tab}

// shownTabs returns the tabs above the code. A lesson has the simulator's source in its menu, so that tab is there
// only while it is selected.
func (cd *Code) shownTabs() []string {
	if cd.Tidy() && cd.CodeTab() != "1" {
		return []string{sourcepanel.Tab, route.OwnCode}
	}
	return sourcepanel.Tabs
}

// TabKey returns the message for a key that moves between tabs, or nil.
func (cd *Code) TabKey(k screen.Key) screen.Msg {
	switch current := cd.CodeTab(); {
	case k.On.Role != "tab":
	case cd.ShowsLoop():
		if tab, ok := tabAfterKey(cd.Loop.loopTabs(), cd.Loop.loopTab(), k.Name); ok {
			return LoopAction{loopplay.ShowTab, tab}
		}
	case cd.HasCode() && cd.CodeOpen():
		if tab, ok := tabAfterKey(cd.shownTabs(), current, k.Name); ok {
			return ChooseCode{tab}
		}
	}
	return nil
}

// tabAfterKey returns the tab that an arrow key, Home or End selects. ok is false for any other key.
func tabAfterKey(tabs []string, current, key string) (tab string, ok bool) {
	i, n := slices.Index(tabs, current), len(tabs)
	to, ok := map[string]int{"ArrowRight": (i + 1) % n, "ArrowLeft": (i + n - 1) % n, "Home": 0, "End": n - 1}[key]
	return tabs[to], ok
}

// CodeTabID is the prefix of the tabs' ids.
const CodeTabID = "code-tab-"

// Own returns the sample controller's code for the step. No line runs while the wait before the step plays.
func (cd *Code) Own() (timeline.Own, []timeline.Row) {
	k, asked, passing := cd.codeKey(nil)
	slips := cd.versionsAt(k.step)
	k.slips = strings.Join(slips, " ")
	if cd.own.sources[k.slips] == nil {
		cd.own.sources[k.slips] = core.Own(slips...)
	}
	asked.Source = cd.own.sources[k.slips]
	if k != cd.own.key {
		cd.own.key = k
		cd.own.own = k.line.OwnPart(k.step, k.part, asked)
	}
	if k.cols != cd.own.cols || cd.own.own.Func != cd.own.of {
		cd.own.cols = k.cols
		cd.own.of = cd.own.own.Func
		cd.own.rows = timeline.Rows(cd.own.own.Func, k.cols)
	}
	o := cd.own.own
	if passing {
		o = timeline.Own{Func: o.Func, At: o.At}
	}
	return o, cd.own.rows
}

// SideTab returns the tab that a lesson about a single pipeline shows: code, state or about.
func (cd *Code) SideTab() string {
	switch {
	case cd.Tidy() && cd.aboutOf == cd.Hash.Lesson:
		return loopplay.AboutTab
	case cd.CodeOpen():
		return loopplay.CodeTab
	}
	return loopplay.StateTab
}

// ShowSide selects one of the tabs that SideTab returns.
type ShowSide struct{ Tab string }

func (m ShowSide) do(cd *Code) {
	cd.aboutOf = ""
	if m.Tab == loopplay.AboutTab {
		cd.aboutOf = cd.Hash.Lesson
	} else if m.Tab != cd.SideTab() {
		cd.foldCode()
	}
}

// RememberTab makes the pane open on its current tab the next time.
func (cd *Code) RememberTab() { cd.own.chosen = cd.CodeTab() }

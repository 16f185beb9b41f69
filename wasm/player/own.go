package player

import (
	"cmp"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/core"
	"github.com/informerscope/informerscope/internal/screen/stage/sourcepanel"
	"github.com/informerscope/informerscope/wasm/model"
)

// The code panel has three tabs: client-go's source, the sample controller and the simulator's source. The
// browser keeps the user's last choice, and a link names the tab while the panel is open.

// ownPanel is the tab of the reader's controller as it was shown last.
type ownPanel struct {
	chosen     string                  // the tab that the user chose, or ""
	isRestored bool                    // chosen was read from the browser
	sources    map[string]*core.Source // by the slips in them
	key        codeKey
	own        model.Own
	cols       int
	of         *core.Func // whose rows
	rows       []model.Row
}

// codeTabKey is the name under which the browser keeps the tab.
const codeTabKey = "informerscope.code"

// OwnCode reports whether the tab of the reader's controller is chosen: by the link, or else by
// the reader before.
func (p *Player) OwnCode() bool { return p.CodeTab() == OwnCode }

// CodeTab is the tab that is chosen.
func (p *Player) CodeTab() string {
	if !p.own.isRestored {
		p.own.chosen, p.own.isRestored = cmp.Or(p.own.chosen, p.kept(codeTabKey)), true
	}
	tab := sourcepanel.Tab
	switch {
	case slices.Contains(CodeTabs, p.Hash.Code):
		tab = p.Hash.Code
	case slices.Contains(CodeTabs, p.own.chosen):
		tab = p.own.chosen
	case isAboutController(p):
		tab = OwnCode
	}
	if tab == "1" && p.sourceDownload == downloadFailed {
		return OwnCode
	}
	return tab
}

// isAboutController reports whether the page is a control loop, or shows a bug in the sample controller.
func isAboutController(p *Player) bool {
	return p.HasCode() && (p.hasLoop() || p.bugAt(0) != nil)
}

// foldCode closes the panel, or opens it at the tab that was chosen last.
func (p *Player) foldCode() {
	p.aboutOf = ""
	if p.CodeOpen() {
		p.own.chosen = p.CodeTab()
		p.Hash.Code = "0"
	} else {
		p.Hash.Code = p.CodeTab()
	}
}

// ChooseCode chooses a tab of the code's panel: "1" the machine, OwnCode the reader's controller.
type ChooseCode struct{ Tab string }

func (m ChooseCode) do(p *Player) {
	p.Hash.Code, p.own.chosen = m.Tab, m.Tab
	if m.Tab == "1" && p.sourceDownload == downloadFailed {
		p.sourceDownload = notRequested
		p.say(nil, false)
	}
	p.emit(Keep{Name: codeTabKey, Text: m.Tab})
	p.emit(Focus{ID: CodeTabID + m.Tab, Stay: true})
}

// CodeTabs lists the tabs.
var CodeTabs = []string{OwnCode, "1", sourcepanel.Tab}

// tabKey is what an arrow says on a tab; nil where the key is another.
func (p *Player) tabKey(k Key) Msg {
	tabs := sourcepanel.Tabs
	i, n := slices.Index(tabs, p.CodeTab()), len(tabs)
	switch {
	case k.On.Role == "tab" && p.showsLoop():
		return p.loopTabKey(k)
	case k.On.Role != "tab" || !p.HasCode() || !p.CodeOpen():
		return nil
	case k.Name == "ArrowRight":
		return ChooseCode{tabs[(i+1)%n]}
	case k.Name == "ArrowLeft":
		return ChooseCode{tabs[(i+n-1)%n]}
	case k.Name == "Home":
		return ChooseCode{tabs[0]}
	case k.Name == "End":
		return ChooseCode{tabs[n-1]}
	}
	return nil
}

// CodeTabID is how the ids of the tabs begin.
const CodeTabID = "code-tab-"

// Own returns the reader's controller beside the step that is shown. While time passes to that step
// nobody runs a line of it.
func (p *Player) Own() (model.Own, []model.Row) {
	k, asked, passing := p.codeKey(nil)
	slips := p.versionsAt(k.step)
	k.slips = strings.Join(slips, " ")
	if asked.Source = p.own.sources[k.slips]; asked.Source == nil {
		if asked.Source = core.Own(slips...); p.own.sources == nil {
			p.own.sources = map[string]*core.Source{}
		}
		p.own.sources[k.slips] = asked.Source
	}
	if k != p.own.key {
		p.own.key, p.own.own = k, k.line.OwnPart(k.step, k.part, asked)
	}
	if k.cols != p.own.cols || p.own.own.Func != p.own.of {
		p.own.cols, p.own.of, p.own.rows = k.cols, p.own.own.Func, model.Rows(p.own.own.Func, k.cols)
	}
	o := p.own.own
	if passing {
		o = model.Own{Func: o.Func, At: o.At}
	}
	return o, p.own.rows
}

package player

import (
	"slices"

	"github.com/informerscope/informerscope/core"
	"github.com/informerscope/informerscope/internal/ondemand"
	"github.com/informerscope/informerscope/internal/screen/stage/sourcepanel"
	"github.com/informerscope/informerscope/wasm/model"
	"github.com/informerscope/informerscope/wasm/scene"
)

// codePanel is what the panel of the code showed last. Reading the code of a step walks its
// past, so it is done once a step.
type codePanel struct {
	key    codeKey
	code   model.Code
	rows   []model.Row
	pinned pinned
}

type codeKey struct {
	line          *model.Timeline
	step, last    int
	part          int
	view          string
	limiter, cols int
	slips         string // of the reader's controller
}

// pinned is a function that the reader asked for, at a step.
type pinned struct {
	name       string
	step, part int
}

// Sizes of the code pane, in px. page.css has the same figures.
const (
	codeCharPx       = 7.2
	codePadPx        = 58   // the line numbers, the padding and a scrollbar
	codeSidePx       = 492  // the side column, with 60 columns of code
	narrowCodeSidePx = 400  // of a control loop in a narrower window
	projectedSidePx  = 360  // in presentation mode, before page.css zooms it
	projectedWindow  = 800  // the narrowest window that has room for projectedSidePx
	wideCodeWindow   = 1280 // the narrowest window that has room for codeSidePx
)

// HasCode reports whether there is code to be shown here at all.
func (p *Player) HasCode() bool {
	return p.Head != nil && (p.Hash.Page == "lesson" || p.Hash.Page == "play") &&
		(p.Layout() != "embed" || slices.Contains(CodeTabs, p.Hash.Code))
}

// codeRoom is how high a window has to be to show the code unasked where other things than
// the state table want the side column: the buttons of a playground, the versions of a pipeline.
const codeRoom = 960

// CodeOpen reports whether the code is unfolded: as the link says, else where there is room.
func (p *Player) CodeOpen() bool {
	if p.Hash.Code == "" && p.Ask.Open && !p.Stacked() && p.Window.H < codeRoom {
		return false // the question needs the side column
	}
	return p.codeWanted()
}

// codeWanted reports whether the code is unfolded when no question is open.
func (p *Player) codeWanted() bool {
	isBelow := p.Layout() == "phone" || p.Stacked()
	switch {
	case p.Hash.Code != "":
		return p.Hash.Code != "0"
	case p.MetricsOpen():
		return false
	case p.Tidy() && isBelow && p.CodeTab() == sourcepanel.Tab: // it takes no room from the diagram
		return true
	case p.Layout() != "wide":
		return false
	}
	fitsBeside := p.Plan() != scene.All || p.Window.W >= wideCodeWindow
	return p.Window.H >= codeRoom || p.Hash.Page == "lesson" && fitsBeside
}

// WideCode reports whether a pipeline's side column is widened for the code. A question does not
// change that, so that the diagram keeps its size.
func (p *Player) WideCode() bool {
	return p.Layout() == "wide" && p.Window.W >= wideCodeWindow && p.HasCode() && !p.hasLoop() && p.Compared() == nil && p.codeWanted()
}

// codeColumns returns how many characters fit in a row of the code pane.
func (p *Player) codeColumns() int {
	width := p.sidePx()
	switch {
	case p.Hash.Present && p.Window.W >= projectedWindow:
		width = projectedSidePx
	case p.Layout() != "wide" || p.Stacked():
	case p.Window.W >= wideCodeWindow && p.Hash.Page != "edit":
		width = codeSidePx
	case p.hasLoop():
		width = narrowCodeSidePx
	}
	return min(int((width-codePadPx)/codeCharPx), 80)
}

// sidePx is how wide the side column is unless the code widens it: page.css says the same.
func (p *Player) sidePx() float64 {
	switch {
	case p.Layout() == "phone":
		return p.Window.W - 32
	case p.Stacked():
		return (p.Window.W - 24 - 32) / 2
	case p.Narrow():
		return 288
	}
	return 320
}

// Code returns what stands beside the step that is shown. While time passes to that step it is
// still the code of the step before, and nothing of it is lit.
func (p *Player) Code() (model.Code, []model.Row) {
	if !ondemand.Source.Available() {
		return model.Code{}, nil
	}
	if p.source == nil {
		p.source = core.Read()
	}
	k, asked, passing := p.codeKey(p.source)
	if k != p.code.key {
		c := k.line.CodePart(k.step, k.part, asked)
		if f := p.pin(); f != nil {
			c = model.Code{Func: f}
		}
		p.code.key, p.code.code, p.code.rows = k, c, nil
		if c.Func != nil {
			p.code.rows = model.Rows(c.Func, k.cols)
		}
	}
	c := p.code.code
	if passing {
		c.Count, c.Origin.Line = 0, 0
	}
	return c, p.code.rows
}

// codeKey is what a panel of code depends on, and for whom src is read; passing tells that time
// passes to the step.
func (p *Player) codeKey(src *core.Source) (k codeKey, a model.Asked, passing bool) {
	h := p.Head
	k = codeKey{line: h.Line, step: h.Step, part: h.Part, last: h.Line.Last(), view: p.Plan(), cols: p.codeColumns()}
	a = model.Asked{Source: src, View: k.view}
	if h.World.Config().QPS != 0 {
		k.limiter = 1
		a.Holds = []string{"max"}
	}
	if passing = p.motion.what == "time"; passing {
		k.step--
	}
	return k, a, passing
}

// pin is the function asked for at the step that is shown; nil when there is none.
func (p *Player) pin() *core.Func {
	at := p.code.pinned
	if at.name == "" || at.step != p.Head.Step || at.part != p.Head.Part {
		return nil
	}
	for _, place := range p.source.Places {
		if place.Func.Name == at.name {
			return place.Func
		}
	}
	return nil
}

package stage

import (
	"slices"

	"github.com/informerscope/informerscope/core"
	"github.com/informerscope/informerscope/internal/diagram/pipeline"
	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/stage/sourcepanel"
	"github.com/informerscope/informerscope/internal/story/tell"
	"github.com/informerscope/informerscope/internal/story/timeline"
	"github.com/informerscope/informerscope/internal/text/ondemand"
	"github.com/informerscope/informerscope/internal/ui/effect"
)

// Code is the pane with the sample controller or the simulator's source.
type Code struct {
	*Stage
	code           codePanel
	own            ownPanel
	listing        listing
	source         *core.Source // read when it is first shown
	sourceDownload screen.Download
	aboutOf        string // the lesson whose tab "About" is selected
	seen           litLine
}

// codePanel caches the simulator's code for a step, because finding it reads the earlier steps.
type codePanel struct {
	key    codeKey
	code   timeline.Code
	rows   []timeline.Row
	pinned pinned
}

type codeKey struct {
	line          *timeline.Timeline
	step, last    int
	part          int
	view          string
	limiter, cols int
	slips         string // the bugs in the sample controller
}

// pinned is a function that the user opened at a step.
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
	askingSidePx     = 450  // the same column with less zoom, above a question or its answer
	askingWindow     = 1000 // the narrowest window that has room for askingSidePx
	wideCodeWindow   = 1280 // the narrowest window that has room for codeSidePx
)

// HasCode reports whether the page has a code pane.
func (cd *Code) HasCode() bool {
	hasRoom := cd.Layout() != "embed" || slices.Contains(CodeTabs, cd.Hash.Code)
	return cd.Head() != nil && cd.Has().Code && hasRoom
}

// codeRoom is the window height, in px, from which the code opens by default even if a playground's buttons or a
// pipeline's versions also need the side column.
const codeRoom = 960

// CodeOpen reports whether the pane is expanded. The link decides, or else the available room.
func (cd *Code) CodeOpen() bool {
	isBelow := cd.Layout() == "phone" || cd.Stacked()
	switch {
	case cd.Hash.Code != "":
		return cd.Hash.Code != "0"
	case cd.Panels.MetricsOpen():
		return false
	case cd.Tidy() && isBelow && cd.CodeTab() == sourcepanel.Tab: // it takes no room from the diagram
		return true
	case cd.Layout() != "wide":
		return false
	}
	fitsBeside := cd.Plan() != pipeline.All || cd.Window.W >= wideCodeWindow
	return cd.Window.H >= codeRoom || cd.Has().Guided && fitsBeside
}

// WideCode reports whether a pipeline's side column is widened for the code.
func (cd *Code) WideCode() bool {
	isWide := cd.Layout() == "wide" && cd.Window.W >= wideCodeWindow
	hasPipelineCode := cd.HasCode() && !cd.HasLoop() && !cd.isCompared()
	return isWide && hasPipelineCode && cd.CodeOpen()
}

// codeColumns returns how many characters fit in a row of the code pane.
func (cd *Code) codeColumns() int {
	width := cd.sidePx()
	isAsking := cd.QuestionOpen() || cd.HasVerdict()
	switch {
	case cd.Hash.Present && isAsking && cd.Window.W >= askingWindow:
		width = askingSidePx
	case cd.Hash.Present && cd.Window.W >= projectedWindow:
		width = projectedSidePx
	case cd.Layout() != "wide" || cd.Stacked():
	case cd.Window.W >= wideCodeWindow && !cd.Has().Editor:
		width = codeSidePx
	case cd.HasLoop():
		width = narrowCodeSidePx
	}
	return min(int((width-codePadPx)/codeCharPx), 80)
}

// sidePx returns the width of the side column unless the code widens it. page.css has the same figures.
func (cd *Code) sidePx() float64 {
	switch {
	case cd.Layout() == "phone":
		return cd.Window.W - 32
	case cd.Stacked():
		return (cd.Window.W - 24 - 32) / 2
	case cd.IsQuiet() && cd.Window.BoxW >= cd.Window.W: // the code is below the diagram
		return cd.Window.W - captionMargins
	case cd.Narrow():
		return 288
	}
	return 320
}

// codeKey returns the pane's cache key and the query for src. passing is true while the wait before the step plays.
func (cd *Code) codeKey(src *core.Source) (k codeKey, a timeline.Asked, passing bool) {
	h := cd.Head()
	k = codeKey{line: h.Line, step: h.Step, part: h.Part, last: h.Line.Last(), view: cd.Plan(), cols: cd.codeColumns()}
	a = timeline.Asked{Source: src, View: k.view}
	if h.World.Config().QPS != 0 {
		k.limiter = 1
		a.Holds = []string{"max"}
	}
	passing = cd.Motion.what == "time"
	if passing {
		k.step--
	}
	return k, a, passing
}

// pin returns the function that the user opened at this step, or nil.
func (cd *Code) pin() *core.Func {
	at := cd.code.pinned
	if at.name == "" || at.step != cd.Head().Step || at.part != cd.Head().Part {
		return nil
	}
	for _, place := range cd.source.Places {
		if place.Func.Name == at.name {
			return place.Func
		}
	}
	return nil
}

// Function returns the simulator's code for the step. While the wait before the step plays, it returns the previous
// step's code with no highlight.
func (cd *Code) Function() (timeline.Code, []timeline.Row) {
	if !ondemand.Source.Available() {
		return timeline.Code{}, nil
	}
	if cd.source == nil {
		cd.source = core.Read()
	}
	k, asked, passing := cd.codeKey(cd.source)
	if k != cd.code.key {
		c := k.line.CodePart(k.step, k.part, asked)
		if f := cd.pin(); f != nil {
			c = timeline.Code{Func: f}
		}
		cd.code.key = k
		cd.code.code = c
		cd.code.rows = nil
		if c.Func != nil {
			cd.code.rows = timeline.Rows(c.Func, k.cols)
		}
	}
	c := cd.code.code
	if passing {
		c.Count, c.Origin.Line = 0, 0
	}
	return c, cd.code.rows
}

const SourceWhat = "source"

// WantSource requests the simulator's source for the code pane.
func (cd *Code) WantSource() {
	if cd.HasCode() && !ondemand.Source.Available() && cd.sourceDownload == screen.NotRequested {
		cd.sourceDownload = screen.Requested
		cd.Emit(effect.Get{What: SourceWhat, URL: cd.Env.Web + ondemand.Source.File})
	}
}

func (cd *Code) GotSource(m effect.Got) {
	if m.Code != 200 || ondemand.Source.Load(string(m.Body)) != nil {
		if cd.HasCode() && !cd.OwnCode() {
			cd.Say(tell.Message("code.failed"), true)
		}
		cd.sourceDownload = screen.DownloadFailed // the pane shows the sample controller instead
	}
}

// Machine opens the simulator's function for a zone, or for the step if Func is empty.
type Machine struct{ Func string }

func (m Machine) do(cd *Code) {
	if cd.Head() == nil {
		return
	}
	cd.Hash.Code = "1"
	cd.Hash.Zone = ""
	cd.aboutOf = ""
	cd.code.pinned = pinned{m.Func, cd.Head().Step, cd.Head().Part}
	cd.code.key = codeKey{}
	cd.Emit(effect.ToCode{})
}

package player

import (
	"slices"
	"strings"

	"github.com/informerscope/informerscope/core/sim"
	"github.com/informerscope/informerscope/internal/diagram/loop"
	"github.com/informerscope/informerscope/internal/diagram/pipeline"
	"github.com/informerscope/informerscope/internal/screen/playground"
	"github.com/informerscope/informerscope/wasm/scene"
)

// This file connects package playground.

// hasActions reports whether the page has the playground's controls. The player that records an export is
// never opened.
func (p *Player) hasActions() bool {
	isOpen := p.Hash.Page == "play" && p.opened
	hasSession := p.Head != nil && p.Head.Session != nil
	return isOpen && hasSession && !p.Head.fixing()
}

// hasSlots reports whether the diagram has room for buttons.
func (p *Player) hasSlots() bool {
	isWide := p.Layout() == "wide" && p.Window.BoxW >= narrowStage
	return p.hasActions() && isWide && !p.Tools.exporting
}

// listsByPart reports whether a tap on the diagram chooses the actions below it.
func (p *Player) listsByPart() bool {
	return p.hasActions() && p.Layout() != "wide" && !p.Tools.exporting
}

// isUntouched reports whether a playground without a lesson or a goal has no steps yet.
func (p *Player) isUntouched() bool {
	return p.Head.Base == nil && p.Head.Exercise == nil && p.Head.Line.Last() == 0
}

func (p *Player) pipelineActions() playground.Pipeline {
	h := p.Head
	actions := playground.Pipeline{State: h.Whole, Now: h.At(), Cluster: h.World.Cluster() != nil, Key: p.Tools.Key, Object: p.Tools.Pod, Fresh: p.isUntouched(), Say: p.plainT}
	if h.Exercise != nil {
		actions.Allow = h.Exercise.Allow
		actions.Solution = h.Exercise.Solution()
	}
	return actions
}

// pipelineControls returns what the pipeline diagram needs to know of the controls.
func (p *Player) pipelineControls() (c pipeline.Controls) {
	if !p.hasActions() || p.hasLoop() {
		return c
	}
	if p.hasSlots() {
		c = p.pipelineActions().Room()
	}
	c.Cluster, c.Areas = p.Head.World.Cluster() != nil, p.listsByPart()
	return c
}

// loopControls is like pipelineControls, for the control loop.
func (p *Player) loopControls(layout scene.Layout) loop.Controls {
	if p.hasSlots() && layout == scene.Wide && playground.LoopFits(p.Head.World, p.Window.H) {
		return playground.Loop{Say: p.plainT}.Room()
	}
	return loop.Controls{Areas: p.listsByPart()}
}

// Playground returns the playground's controls, or nil if the page has none. The type is internal to this
// module, and its API can change.
func (p *Player) Playground() *playground.Controls {
	if !p.hasActions() {
		return nil
	}
	pic, _ := p.Picture()
	c := &playground.Controls{Model: p.Tools.controls, ByPart: p.listsByPart(), Say: p.plainT, CanUndo: p.Head.Session.CanUndo(), Code: p.showsCode()}
	c.HasForm = p.Layout() != "embed"
	if p.Hash.isSandbox() {
		c.OtherLink, c.NewLink = modeLinks(p)
	}
	c.Slots = playground.Slots(pic.Shapes, pic.W, pic.H, p.Window.BoxW, p.Window.BoxH)
	switch {
	case p.Layout() == "embed" && p.Hash.Frame.ReadOnly:
	case p.hasLoop():
		c.Groups = playground.Loop{Commands: p.Loop().Commands, Chosen: c.Objects, Fresh: p.isUntouched(), Say: p.plainT}.Groups(c.Slots)
	default:
		actions := p.pipelineActions()
		actions.Keys, actions.Names = p.Keys(), p.Pods()
		c.Groups = actions.Groups(c.Slots)
	}
	return c
}

func (p *Player) showsCode() bool {
	return slices.Contains(CodeTabs, p.Hash.Code) || p.hasLoop() && p.loop.editor.Open
}

// forwardPlayground handles a message of the playground's controls, and reports whether it is one.
func (p *Player) forwardPlayground(m any) bool {
	if !p.hasActions() {
		return false
	}
	switch m := m.(type) {
	case playground.ShowPart, playground.ShowMenu, playground.ToggleSettings, playground.ChooseObject:
	case playground.Do:
		p.Tools.controls.Part = p.Playground().ListedPart() // the list must not follow the suggestion any longer
		p.press(m.Command)
	case playground.Choose:
		Choose(m).do(p)
	case playground.Undo:
		Undo{}.do(p)
	case playground.ToggleCode:
		p.toggleCode()
	case playground.AllCommands:
		p.Tools.Form.Shown = true
	default:
		return false
	}
	p.Tools.controls.Update(m)
	return true
}

func (p *Player) toggleCode() {
	if !p.showsCode() {
		p.Hash.Code, p.loop.tab = p.CodeTab(), ""
		return
	}
	p.own.chosen = p.CodeTab()
	p.Hash.Code, p.loop.editor.Open = "", false
}

// hidesInformer reports whether the diagram would not show the steps of an event through the informer.
func (p *Player) hidesInformer() bool {
	return p.hasActions() && !p.hasLoop() && p.Head.Exercise == nil && p.Plan() == scene.Workqueue
}

// press runs the command of a button. If the informer is closed, a second step delivers a write to the queue.
func (p *Player) press(c sim.Command) {
	p.give(sim.Line{Command: c})
	if !p.Bad && p.hidesInformer() && playground.NeedsDelivery(c, p.Head.World) {
		p.give(sim.Line{Command: playground.Deliver})
	}
}

// tap handles a click on the diagram that concerns the controls. It returns false if the click should also
// have its usual effect.
func (p *Player) tap(hit string) bool {
	if !p.hasActions() {
		return false
	}
	key, isObject := strings.CutPrefix(hit, "obj:server:")
	if isObject {
		p.Tools.Pod = key
	}
	pic, _ := p.Picture()
	part := playground.PartAt(pic.Shapes, hit)
	isLink := strings.HasPrefix(hit, "open:")
	if part == "" || isLink || part == p.Playground().ListedPart() {
		return isObject
	}
	p.Tools.controls.Update(playground.ShowPart{ID: part})
	return true
}

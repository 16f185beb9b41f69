package playground

import (
	"slices"
	"strings"

	"github.com/informerscope/informerscope/core/sim"
	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/internal/diagram/loop"
	"github.com/informerscope/informerscope/internal/diagram/pipeline"
	"github.com/informerscope/informerscope/internal/diagram/scene"
	"github.com/informerscope/informerscope/internal/figure/calls"
	"github.com/informerscope/informerscope/internal/screen/stage"
	"github.com/informerscope/informerscope/internal/ui/effect"
)

// Buttons are the actions in and below the diagram.
type Buttons struct{ *Page }

// HasActions reports whether the page has the playground's controls. It is false while an export is recorded, because
// the recorder's page is never opened.
func (bt *Buttons) HasActions() bool {
	isOpen := bt.Shows(bt.Page) && bt.IsOpen
	hasSession := bt.Head() != nil && bt.Head().Session != nil
	return isOpen && hasSession && !bt.Head().Fixing()
}

// hasSlots reports whether the diagram has room for buttons.
func (bt *Buttons) hasSlots() bool {
	isWide := bt.Layout() == "wide" && bt.Window.BoxW >= stage.NarrowStage
	return bt.HasActions() && isWide && !bt.Exporting
}

// listsByPart reports whether a tap on the diagram chooses the actions below it.
func (bt *Buttons) listsByPart() bool {
	return bt.HasActions() && bt.Layout() != "wide" && !bt.Exporting && !bt.AttendsOnPhone()
}

// isUntouched reports whether a playground without a lesson or a goal has no steps yet.
func (bt *Buttons) isUntouched() bool {
	return bt.Head().Base == nil && bt.Head().Exercise == nil && bt.Head().Line.Last() == 0
}

func (bt *Buttons) pipelineActions() Pipeline {
	h := bt.Head()
	actions := Pipeline{State: h.Whole, Now: h.At(), Cluster: h.World.Cluster() != nil, Key: bt.Tools.Key, Object: bt.Tools.Pod, Fresh: bt.isUntouched(), Say: bt.PlainT}
	actions.Keys, actions.Names, actions.Legend = bt.Keys(), bt.Pods(), h.Line.Legend()
	if h.Exercise != nil {
		actions.Allow = h.Exercise.Allow
		actions.Solution = h.Exercise.Solution()
	}
	return actions
}

func (bt *Buttons) showsCode() bool {
	return slices.Contains(stage.CodeTabs, bt.Hash.Code) || bt.HasLoop() && bt.Loop.Editor.Open
}

// update handles a message of the playground's controls, and reports whether it is one.
func (bt *Buttons) update(m any) bool {
	if !bt.HasActions() {
		return false
	}
	switch m := m.(type) {
	case ShowPart, ShowMenu, ToggleSettings, ChooseObject:
	case AskForKey:
		bt.Emit(effect.Select{ID: idPrefix + ownKeyField})
	case AddOwnKey:
		if !bt.addOwnKey(m.Key) {
			return true // the field stays open, with its text
		}
	case Do:
		bt.Tools.controls.Part = bt.Controls().ListedPart() // the list must not follow the suggestion any longer
		bt.press(m.Command)
	case Choose:
		bt.choose(m)
	case calls.Call:
		if c, err := sim.ParseCommand(m.Commands); err == nil {
			bt.press(c)
		}
		return true
	case ToggleCode:
		bt.toggleCode()
	case AllCommands:
		bt.Tools.Form.Shown = true
	default:
		return false
	}
	bt.Tools.controls.Update(m)
	return true
}

func (bt *Buttons) toggleCode() {
	if !bt.showsCode() {
		bt.Hash.Code = bt.Code.CodeTab()
		bt.Loop.Tab = ""
		return
	}
	bt.Code.RememberTab()
	bt.Hash.Code = ""
	bt.Loop.Editor.Open = false
}

// hidesInformer reports whether the diagram would not show the steps of an event through the informer.
func (bt *Buttons) hidesInformer() bool {
	isPipeline := bt.HasActions() && !bt.HasLoop()
	return isPipeline && bt.Head().Exercise == nil && bt.PicturePlan() == pipeline.Workqueue
}

// press runs the command of a button. If the informer is closed, a second step delivers a write to the queue.
func (bt *Buttons) press(c sim.Command) {
	bt.Give(sim.Line{Command: c})
	if !bt.Bad && bt.hidesInformer() && NeedsDelivery(c, bt.Head().World) {
		bt.Give(sim.Line{Command: Deliver})
	}
}

// tap handles a click on the diagram that concerns the controls. It returns false if the click should also
// have its usual effect.
func (bt *Buttons) tap(hit string) bool {
	if !bt.HasActions() {
		return false
	}
	key, isObject := strings.CutPrefix(hit, "obj:server:")
	if isObject {
		bt.Tools.Pod = key
	}
	pic, _ := bt.Canvas.Picture()
	part := PartAt(pic.Shapes, hit)
	isLink := strings.HasPrefix(hit, "open:")
	if part == "" || isLink || part == bt.Controls().ListedPart() {
		return isObject
	}
	bt.Tools.controls.Update(ShowPart{ID: part})
	return true
}

// maxChoices bounds the keys and pods that the playground's menus offer.
const maxChoices = 12

// Keys returns the keys that the buttons offer: those of the session, and a few new ones.
func (bt *Buttons) Keys() []string {
	newest := bt.Head().Line.Head()
	keys := StructureKeys(newest)
	for _, k := range newest.Keys {
		if len(keys) < maxChoices {
			keys = append(keys, newest.Text(k.ID))
		}
	}
	// The user's own key can be past the limit.
	isKnown := func(k state.Key) bool { return newest.Text(k.ID) == bt.Tools.Key }
	if !slices.Contains(keys, bt.Tools.Key) && slices.ContainsFunc(newest.Keys, isKnown) {
		keys = append(keys, bt.Tools.Key)
	}
	more := []string{"a", "b", "c", "d"}
	if bt.Head().Exercise != nil && bt.Head().World.Cluster() != nil {
		more = nil // the keys of its objects
	} else if bt.Head().World.Cluster() != nil && bt.Head().Base == nil && !bt.Forms.Settings().Reconciled {
		more = append(more, "default/p1", "default/p2")
	}
	return sortedWith(keys, more)
}

// Pods returns the names in the menu of the API server's buttons.
func (bt *Buttons) Pods() []string {
	if bt.Structure() != "" {
		return bt.Keys()
	}
	if bt.Head().World.Cluster() == nil {
		return nil
	}
	newest := bt.Head().Line.Head()
	var pods []string
	for _, it := range newest.Server.Objects.Items {
		if len(pods) < maxChoices {
			pods = append(pods, newest.Text(it.Key))
		}
	}
	if bt.Head().Exercise != nil {
		return sortedWith(pods, []string{"p1"})
	}
	if bt.Head().Base == nil && !bt.Forms.Settings().Reconciled {
		return sortedWith(pods, []string{"default/p1", "default/p2", "default/p3", "default/p4"})
	}
	return sortedWith(pods, []string{"p1", "p2", "p3", "p4"})
}

// sortedWith sorts list, and appends the items of more that it lacks.
func sortedWith(list, more []string) []string {
	slices.Sort(list)
	for _, m := range more {
		if !slices.Contains(list, m) {
			list = append(list, m)
		}
	}
	return list
}

// Plans returns the diagrams that the playground offers.
func (bt *Buttons) Plans() []string {
	if bt.Structure() != "" {
		return []string{bt.Plan()}
	}
	plans := []string{pipeline.All, pipeline.Workqueue, pipeline.Store}
	if bt.Head().World.Cluster() == nil {
		plans = []string{pipeline.Workqueue, pipeline.Heap}
	}
	if own := bt.DefaultPlan(); bt.Head().Base != nil && !slices.Contains(plans, own) {
		plans = append([]string{own}, plans...) // the lesson's own comes first
	}
	return plans
}

// Controls returns the playground's controls, or nil if the page has none.
func (bt *Buttons) Controls() *Controls {
	if !bt.HasActions() {
		return nil
	}
	pic, _ := bt.Canvas.Picture()
	c := &Controls{Model: bt.Tools.controls, ByPart: bt.listsByPart(), Say: bt.PlainT, CanUndo: bt.Head().Session.CanUndo(), Code: bt.showsCode()}
	c.HasForm = bt.Layout() != "embed"
	if bt.Hash.IsSandbox() {
		c.NewLink = bt.Href(newMode(bt.Hash.Program != ""))
	}
	c.Slots = Slots(pic.Shapes, pic.W, pic.H, bt.Window.BoxW, bt.Window.BoxH)
	switch {
	case bt.Layout() == "embed" && bt.Hash.Frame.ReadOnly:
	case bt.HasLoop():
		c.Groups = Loop{Commands: bt.Loop.Panel().Commands, Chosen: c.Objects, Fresh: bt.isUntouched(), Say: bt.PlainT}.Groups(c.Slots)
	default:
		c.Groups = bt.pipelineActions().Groups(c.Slots)
	}
	return c
}

func (bt *Buttons) choose(m Choose) {
	if m.What == "key" {
		bt.Tools.Key = m.Value
	} else {
		bt.Tools.Pod = m.Value
	}
}

// PipelineControls returns what the pipeline diagram needs to know of the controls.
func (p *Page) PipelineControls() (c pipeline.Controls) {
	if !p.Buttons.HasActions() || p.HasLoop() {
		return c
	}
	if p.Buttons.hasSlots() {
		c = p.Buttons.pipelineActions().Room()
	}
	c.Cluster = p.Head().World.Cluster() != nil
	c.Areas = p.Buttons.listsByPart()
	return c
}

// LoopControls is like PipelineControls, for the control loop.
func (p *Page) LoopControls(layout scene.Layout) loop.Controls {
	if p.Buttons.hasSlots() && layout == scene.Wide && LoopFits(p.Head().World, p.Window.H) {
		return Loop{TitleW: p.Tools.titles.width(p.Head().World.Recorder()), Say: p.PlainT}.Room()
	}
	return loop.Controls{Areas: p.Buttons.listsByPart()}
}

func (p *Page) TakesLookups() bool {
	isOnePipeline := !p.HasLoop() && p.Comparison.Names() == nil
	isAllowed := !p.Hash.Frame.ReadOnly && !p.Exporting && p.Exercise.Offers(sim.Command{Verb: "ByIndex"})
	return isOnePipeline && isAllowed && p.Buttons.HasActions()
}

// CloseMenu closes the open menu of actions, and reports whether there was one.
func (bt *Buttons) CloseMenu() bool {
	controls := &bt.Tools.controls
	wasOpen := bt.HasActions() && (controls.Menu != "" || controls.OwnKey)
	controls.Update(ShowMenu{})
	return wasOpen
}

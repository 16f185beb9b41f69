package player

import (
	"sort"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/internal/diagram/loop"
	"github.com/informerscope/informerscope/internal/screen/course/corepath"
	"github.com/informerscope/informerscope/internal/screen/quiz"
	"github.com/informerscope/informerscope/internal/screen/stage/loopplay"
	"github.com/informerscope/informerscope/internal/ui/stepview"
	"github.com/informerscope/informerscope/wasm/draw"
	"github.com/informerscope/informerscope/wasm/model"
	"github.com/informerscope/informerscope/wasm/scene"
	"github.com/informerscope/informerscope/wasm/tell"
)

// This file connects the control loop diagram. While one of its pipelines is open, the playhead runs on
// that pipeline's timeline, so the rest of the player needs no special cases.

// loopState is what the player keeps for a control loop.
type loopState struct {
	panel   loopplay.Panel
	key     loopKey // of panel
	cause   int     // see loop.View
	causeAt uint64  // the event at which cause was chosen
	whyOpen bool
	editor  loopplay.Editor
	code    loopplay.CodePane

	place    string // the page, lesson and exercise that the following belong to
	tab      string // "" is the default
	unfolded bool
	flipped  string // see loopplay.CodeOptions
}

// loopKey is everything that the diagram and its panels depend on.
type loopKey struct {
	line             *model.Timeline
	step, part, last int
	code             loopplay.CodeOptions
	selection        loop.Selection
	layout           scene.Layout
	w, h             float64
	lang             string
	cause            int
	why, noBadges    bool
	controls         loop.Controls
}

// hasLoop reports whether the page plays a trace with components, and showsLoop whether no pipeline is open.
func (p *Player) hasLoop() bool   { return p.Detailed() && p.Head.Line.Source().IsLoop() }
func (p *Player) showsLoop() bool { return p.Detailed() && p.Head.Line.IsLoop() }

func (h Hash) selection() loop.Selection {
	return loop.Selection{Informer: h.Informer, Controller: h.Controller, Key: h.Token, Plan: h.View}
}

// sideBySideEmbed is the width, in px, from which an embed shows an exercise's editor beside the diagram.
// page.css has the same limit.
const sideBySideEmbed = 900

// revealDiagram closes an exercise's editor if it has replaced the diagram.
func (p *Player) revealDiagram() {
	if p.Head.fixing() && p.Layout() == "embed" && p.Window.W < sideBySideEmbed {
		p.loop.whyOpen = false
	}
}

// followSelection puts the playhead on the timeline that the link selects.
func (p *Player) followSelection() {
	if !p.hasLoop() {
		return
	}
	h := p.Head
	if place := p.Hash.Page + " " + p.Hash.Lesson + " " + p.Hash.Exercise; place != p.loop.place {
		p.loop.place, p.loop.tab, p.loop.flipped = place, "", ""
		p.loop.whyOpen = h.fixing() && p.Layout() == "embed" // the editor is the main control
	}
	if s := p.Hash.selection(); s != h.selection {
		if kind, name, known := s.Unknown(h.Line.Source().Head().Recorder()); kind != "" {
			p.Hash.Informer, p.Hash.Controller = "", ""
			p.reportLink([]tell.Problem{{Key: "link.other", Name: kind, Value: short(name), Want: tell.OrDash(visible(middle(strings.Join(known, ", "), quiz.MaxViewLength)))}})
		}
		part := h.Part
		h.selection = p.Hash.selection()
		h.Seek(h.Step)
		h.SeekPart(min(part, h.Parts))
		p.stop()
	}
	if from := p.walked.from; from != nil && from.Recorder() != h.Now.Recorder() {
		p.walked = walk{} // the step restarted the manager
	}
	if p.showsLoop() {
		p.Hash.Zone = ""
	}
}

func (p *Player) loopView() loop.View {
	v := loop.View{Lang: p.Lang(), Layout: p.layoutFor(loop.Plan)}
	switch w, h := p.Window.BoxW, p.Window.BoxH; {
	case w <= 0 || h <= 0:
	case v.Layout == scene.Wide:
		v.W, v.H = loop.Room(w, h)
	default:
		v.W, v.H = roomOnStage(scene.View{Layout: v.Layout}, w, h, 1)
	}
	v.Controls = p.loopControls(v.Layout)
	v.Closed = corepath.Position(p.Head.Lesson) > 0 // the path opens the boxes after its control loop lessons
	v.NoBadges = p.Ask.Open && p.Gate() != nil      // a question hides the panel that explains them
	v.Why = p.loopTab() == loopplay.WhyTab && (p.Layout() != "embed" || p.loop.whyOpen || p.HasCode())
	if v.Why && p.loop.causeAt == p.Head.Now.Seq {
		v.Cause = p.loop.cause
	}
	return v
}

// Loop returns the control loop's diagram and panels, or nil if the page has none. The type is internal to
// this module, and its API can change.
func (p *Player) Loop() *loopplay.Panel {
	if !p.hasLoop() {
		return nil
	}
	h, panel, v := p.Head, &p.loop.panel, p.loopView()
	key := loopKey{h.Line, h.Step, h.Part, h.Line.Last(), p.loopCodeOptions(), p.Hash.selection(), v.Layout, v.W, v.H, v.Lang, v.Cause, v.Why, v.NoBadges, v.Controls}
	if !p.showsLoop() {
		key.part = 0 // a pipeline numbers its own parts
	}
	if key != p.loop.key {
		d := stepview.Step{Line: h.Line, N: key.step, Part: key.part, Loop: v, Selection: key.selection}.BuildLoop()
		p.loop.key, *panel = key, loopplay.Panel{Diagram: d, Selection: key.selection, Plan: p.Plan()}
		if r := d.Roster; !p.showsLoop() {
			informer, controller, _ := r.Pair(p.Hash.Informer, p.Hash.Controller)
			panel.Pipeline = visible(strings.Trim(r.Name(r.Informers, informer)+" → "+r.Name(r.Controllers, controller), " →"))
			panel.Priorities = h.Now.Priorities()
		}
		if p.hasLoopCode() {
			panel.Code = p.loop.code.At(h.World.Loop().Program(), d, key.code)
		}
		if h.Session != nil {
			panel.Editor, panel.Commands = &p.loop.editor, p.loopCommands()
		}
	}
	panel.WhyOpen, panel.Tabs, panel.Tab = p.loop.whyOpen, p.loopTabs(), p.loopTab()
	return panel
}

// shownLoop returns the diagram on the stage, or nil if that is not the control loop.
func (p *Player) shownLoop() *loop.Diagram {
	if !p.showsLoop() {
		return nil
	}
	return p.Loop().Diagram
}

func (p *Player) loopTimeline(width float64) []draw.Shape {
	h := p.Head
	p.scrub0 = h.Line.First()
	steps := loopplay.TimelineSteps(h.Line, h.Lesson, h.Run, h.Step, p.Lang())
	return p.Loop().Diagram.Timeline(steps, width, p.ScrubHeight())
}

// LoopAction is a message from the panels of the control loop.
type LoopAction struct {
	Action loopplay.Action
	Value  string
}

func (m LoopAction) do(p *Player) {
	if !p.hasLoop() {
		return
	}
	n, _ := strconv.Atoi(m.Value)
	switch h := p.Head; m.Action {
	case loopplay.Select:
		p.selectInLoop(m.Value)
	case loopplay.Explain:
		p.explainKey(p.Hash.Controller, strings.TrimSpace(m.Value))
	case loopplay.Controller:
		p.Hash.Controller, p.Hash.Token = m.Value, ""
	case loopplay.Cause:
		p.loop.cause, p.loop.causeAt = n, h.Now.Seq
	case loopplay.Seek:
		p.mode().seek(sort.Search(h.Line.Last(), func(step int) bool { return h.Line.Source().Step(step).End >= uint64(n) }))
	case loopplay.Close:
		p.explainKey(p.Hash.Controller, "")
		p.Hash.Informer, p.Hash.View = "", ""
		h.SeekPart(0)
		p.emit(Focus{ID: loopplay.PanelID, Stay: true})
	case loopplay.Plan:
		p.Hash.View = m.Value
	case loopplay.ToggleWhy:
		p.loop.whyOpen = !p.loop.whyOpen
	case loopplay.ShowTab:
		if m.Value != loopplay.WhyTab {
			p.explainKey(p.Hash.Controller, "")
		}
		p.loop.tab = m.Value
		p.emit(Focus{ID: loopplay.TabID + m.Value, Stay: true})
	case loopplay.ToggleFold:
		p.loop.unfolded, p.loop.tab = !p.loop.unfolded, loopplay.CodeTab
	case loopplay.ToggleDiff:
		file := p.Loop().Code.File
		if file == p.loop.flipped {
			file = ""
		}
		p.loop.flipped, p.loop.tab = file, loopplay.CodeTab
	default:
		p.playLoop(m)
	}
}

// explainKey selects a key, or none. The controller stays selected only if it makes a difference.
func (p *Player) explainKey(controller, key string) {
	if n := len(p.Loop().Diagram.Roster.Controllers); n < 2 || key == "" && n <= loop.MaxControllers {
		controller = ""
	}
	p.Hash.Controller, p.Hash.Token, p.loop.cause = controller, key, 0
	if key != "" {
		p.loop.tab = ""
	}
}

// selectInLoop handles a click on the shapes with that ID.
func (p *Player) selectInLoop(id string) {
	d := p.Loop().Diagram
	r := d.Roster
	hit, ok := loop.Target(id)
	informer, controller := r.Name(r.Informers, hit.Component), r.Name(r.Controllers, hit.Component)
	p.noCard()
	switch {
	case !ok, hit.Kind == "key" && hit.Key == p.Hash.Token && hit.Component == d.Why.Controller:
		p.explainKey(p.Hash.Controller, "")
	case hit.Kind == "key":
		p.explainKey(controller, hit.Key)
	default:
		if p.Hash.Informer = informer; controller != "" {
			p.Hash.Controller, p.Hash.View = controller, scene.Workqueue
		} else if p.layoutFor(scene.All) != scene.Wide { // the whole pipeline could close the Informer for lack of room
			p.Hash.View = scene.FIFO
		}
		p.Hash.Token, p.loop.whyOpen = "", false
		p.Head.SeekPart(0)
		p.emit(Focus{ID: loopplay.CloseID, Stay: true})
	}
}

// pipelineState returns the state after the current step. For a control loop, that is the state of the
// selected pipeline, or else of the first.
func (p *Player) pipelineState() *state.State {
	if h, s := p.Head, p.Hash.selection(); p.showsLoop() {
		s.Plan = scene.All
		return h.Line.Open(h.Step, s).At(h.Step)
	}
	return p.Head.Whole
}

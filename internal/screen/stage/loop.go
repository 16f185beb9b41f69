package stage

import (
	"sort"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/internal/diagram/loop"
	"github.com/informerscope/informerscope/internal/diagram/pipeline"
	"github.com/informerscope/informerscope/internal/diagram/scene"
	"github.com/informerscope/informerscope/internal/screen/quiz"
	"github.com/informerscope/informerscope/internal/screen/route"
	"github.com/informerscope/informerscope/internal/screen/stage/loopplay"
	"github.com/informerscope/informerscope/internal/story/stepview"
	"github.com/informerscope/informerscope/internal/story/tell"
	"github.com/informerscope/informerscope/internal/story/timeline"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/internal/ui/effect"
)

// Loop shows a control loop: its diagram, its tabs and its open pipeline. While a pipeline is open, the playhead
// runs on that pipeline's timeline, so the rest of the stage needs no special cases.
type Loop struct {
	*Stage
	panel   loopplay.Panel
	key     loopKey // of panel
	cause   int     // see loop.View
	causeAt uint64  // the event at which cause was chosen
	WhyOpen bool
	Editor  loopplay.Editor
	code    loopplay.CodePane

	place    string // the page, lesson and exercise that the following belong to
	Tab      string // "" is the default
	unfolded bool
	flipped  string // see loopplay.CodeOptions
}

// loopKey is everything that the diagram and its panels depend on.
type loopKey struct {
	line             *timeline.Timeline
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

// Sync puts the playhead on the timeline that the link selects.
func (lp *Loop) Sync() {
	if !lp.HasLoop() {
		return
	}
	h := lp.Head()
	if place := lp.Hash.Page + " " + lp.Hash.Lesson + " " + lp.Hash.Exercise; place != lp.place {
		lp.place = place
		lp.Tab = ""
		lp.flipped = ""
		lp.WhyOpen = h.Fixing() && lp.Layout() == "embed" // the editor is the main control
	}
	if s := lp.selection(); s != h.selection {
		if kind, name, known := s.Unknown(h.Line.Source().Head().Recorder()); kind != "" {
			lp.Hash.Informer, lp.Hash.Controller = "", ""
			lp.ReportLink([]tell.Problem{{Key: "link.other", Name: kind, Value: route.Short(name), Want: tell.OrDash(text.Visible(tell.Middle(strings.Join(known, ", "), quiz.MaxViewLength)))}})
		}
		part := h.Part
		h.selection = lp.selection()
		h.Seek(h.Step)
		h.SeekPart(min(part, h.Parts))
		lp.Stop()
	}
	if from := lp.Walked.From; from != nil && from.Recorder() != h.Now.Recorder() {
		lp.Walked = Walk{} // the step restarted the manager
	}
	if lp.ShowsLoop() {
		lp.Hash.Zone = ""
	}
}

func (lp *Loop) loopView() loop.View {
	v := loop.View{Lang: lp.Lang(), Layout: lp.layoutFor(loop.Plan)}
	switch w, h := lp.Window.BoxW, lp.Window.BoxH; {
	case w <= 0 || h <= 0:
	case v.Layout == scene.Wide:
		v.W, v.H = loop.Room(w, h)
	default:
		v.W, v.H = lp.roomOnStage(scene.View{Layout: v.Layout}, 1)
	}
	v.Controls = lp.Mode().LoopControls(v.Layout)
	v.Closed = lp.Head().Lesson.IsOnCorePath()   // the path has other lessons for the inside of the boxes
	v.NoBadges = lp.Ask.Open && lp.Gate() != nil // a question hides the panel that explains them
	v.Why = lp.loopTab() == loopplay.WhyTab && lp.showsTabs()
	if v.Why && lp.causeAt == lp.Head().Now.Seq {
		v.Cause = lp.cause
	}
	if lp.InFigure {
		v = stepview.Step{Line: lp.Head().Line, N: lp.Head().Step, Selection: lp.selection()}.LoopInColumn(v)
	}
	return v
}

// shownLoop returns the diagram on the stage, or nil if that is not the control loop.
func (lp *Loop) shownLoop() *loop.Diagram {
	if !lp.ShowsLoop() {
		return nil
	}
	return lp.Panel().Diagram
}

// LoopAction is a message from the panels of the control loop.
type LoopAction struct {
	Action loopplay.Action
	Value  string
}

func (m LoopAction) do(lp *Loop) {
	if !lp.HasLoop() {
		return
	}
	n, _ := strconv.Atoi(m.Value)
	switch h := lp.Head(); m.Action {
	case loopplay.Select:
		lp.selectInLoop(m.Value)
	case loopplay.Explain:
		lp.explainKey(lp.Hash.Controller, strings.TrimSpace(m.Value))
	case loopplay.Controller:
		lp.Hash.Controller = m.Value
		lp.Hash.Token = ""
	case loopplay.Cause:
		lp.cause, lp.causeAt = n, h.Now.Seq
	case loopplay.Seek:
		lp.Mode().Seek(sort.Search(h.Line.Last(), func(step int) bool { return h.Line.Source().Step(step).End >= uint64(n) }))
	case loopplay.Close:
		lp.explainKey(lp.Hash.Controller, "")
		lp.Hash.Informer = ""
		lp.showGraph("")
		h.SeekPart(0)
		lp.Emit(effect.Focus{ID: loopplay.PanelID, Stay: true})
	case loopplay.Plan:
		lp.Hash.View = m.Value
	case loopplay.ToggleWhy:
		lp.WhyOpen = !lp.WhyOpen
	case loopplay.ShowTab:
		if m.Value != loopplay.WhyTab {
			lp.explainKey(lp.Hash.Controller, "")
		}
		lp.Tab = m.Value
		lp.Emit(effect.Focus{ID: loopplay.TabID + m.Value, Stay: true})
	case loopplay.ToggleFold:
		lp.unfolded = !lp.unfolded
		lp.Tab = loopplay.CodeTab
	case loopplay.ToggleDiff:
		file := lp.Panel().Code.File
		if file == lp.flipped {
			file = ""
		}
		lp.flipped = file
		lp.Tab = loopplay.CodeTab

	}
}

// explainKey selects a key, or none. The controller stays selected only if it makes a difference.
func (lp *Loop) explainKey(controller, key string) {
	if n := len(lp.Panel().Diagram.Roster.Controllers); n < 2 || key == "" && n <= loop.MaxControllers {
		controller = ""
	}
	lp.Hash.Controller = controller
	lp.Hash.Token = key
	lp.cause = 0
	if key != "" {
		lp.Tab = ""
	}
}

// selectInLoop handles a click on the shapes with that ID.
func (lp *Loop) selectInLoop(id string) {
	d := lp.Panel().Diagram
	r := d.Roster
	hit, ok := loop.Target(id)
	informer, controller := r.Name(r.Informers, hit.Component), r.Name(r.Controllers, hit.Component)
	lp.Inspector.NoCard()
	isSelected := hit.Kind == "key" && hit.Key == lp.Hash.Token && hit.Component == d.Why.Controller
	switch {
	case !ok, isSelected:
		lp.explainKey(lp.Hash.Controller, "")
	case hit.Kind == "key":
		lp.explainKey(controller, hit.Key)
	default:
		lp.showGraph(lp.Hash.GraphPlan())
		lp.Hash.Informer = informer
		if controller != "" {
			lp.Hash.Controller = controller
			lp.Hash.View = pipeline.Workqueue
		} else if lp.layoutFor(pipeline.All) != scene.Wide { // the whole pipeline could close the Informer for lack of room
			lp.Hash.View = pipeline.FIFO
		}
		lp.Hash.Token = ""
		lp.WhyOpen = false
		lp.Head().SeekPart(0)
		lp.Emit(effect.Focus{ID: loopplay.CloseID, Stay: true})
	}
}

// PipelineState returns the state after the current step. For a control loop, that is the state of the
// selected pipeline, or else of the first.
func (lp *Loop) PipelineState() *state.State {
	if h, s := lp.Head(), lp.selection(); lp.ShowsLoop() {
		s.Plan = pipeline.All
		return h.Line.Open(h.Step, s).At(h.Step)
	}
	return lp.Head().Whole
}

// Panel returns the control loop's diagram and panels, or nil if the page has none.
func (lp *Loop) Panel() *loopplay.Panel {
	if !lp.HasLoop() {
		return nil
	}
	h := lp.Head()
	panel := &lp.panel
	v := lp.loopView()
	key := loopKey{h.Line, h.Step, h.Part, h.Line.Last(), lp.loopCodeOptions(), lp.selection(), v.Layout, v.W, v.H, v.Lang, v.Cause, v.Why, v.NoBadges, v.Controls}
	if !lp.ShowsLoop() {
		key.part = 0 // a pipeline numbers its own parts
	}
	if key != lp.key {
		d := stepview.Step{Line: h.Line, N: key.step, Part: key.part, Loop: v, Selection: key.selection}.BuildLoop()
		lp.key = key
		*panel = loopplay.Panel{Diagram: d, Selection: key.selection, Plan: lp.Plan()}
		if r := d.Roster; !lp.ShowsLoop() {
			informer, controller, _ := r.Pair(lp.Hash.Informer, lp.Hash.Controller)
			panel.Pipeline = text.Visible(strings.Trim(r.Name(r.Informers, informer)+" → "+r.Name(r.Controllers, controller), " →"))
			panel.Priorities = h.Now.Priorities()
		}
		if lp.hasLoopCode() {
			panel.Code = lp.code.At(h.World.Loop().Program(), d, key.code)
		}
		if h.Session != nil {
			panel.Editor = &lp.Editor
			panel.Commands = lp.Mode().LoopCommands()
		}
	}
	panel.WhyOpen = lp.WhyOpen
	panel.Tabs = lp.loopTabs()
	panel.Tab = lp.loopTab()
	return panel
}

// selection returns the part of the control loop that the link selects.
func (st *Stage) selection() loop.Selection {
	h := &st.Hash
	s := loop.Selection{Informer: h.Informer, Controller: h.Controller, Key: h.Token, Plan: st.Hash.GraphPlan()}
	if st.ShowsSequence() { // it has all pipelines; the link keeps the informer for the graph
		s.Informer = ""
	}
	return s
}

package interleavings

import (
	"slices"
	"strconv"

	"github.com/informerscope/informerscope/core/controlloop/engine"
	"github.com/informerscope/informerscope/internal/diagram/scene"
	"github.com/informerscope/informerscope/internal/story/tell"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/internal/ui/dom"
)

// The ids of elements. The host draws [Screen.Graph] and [Screen.Diagram] into the last two.
const (
	DialogID  = "orders"
	GraphID   = "orders-graph"
	DiagramID = "orders-state"

	titleID = "orders-title"
)

const (
	maxListedFaults = 12
	maxStepName     = 40 // characters
)

// Screen is the dialog with what its view needs.
type Screen struct {
	*Model
	Teller tell.Teller
	// Pipeline has the plan, the texts and the backoff of a pipeline's diagram.
	Pipeline scene.View
	// LimitsRequeues is true if the search follows at most engine.MaxRequeues requeues of a key.
	LimitsRequeues bool
	// Scripted is true for a scenario, and false in the playground.
	Scripted bool
	// HasPlayground is true if the host can carry out [Replay].
	HasPlayground bool
}

// CanPlay reports whether the selected path can be opened in the playground.
func (s Screen) CanPlay() bool { return s.X != nil && len(s.Way) > 0 && s.HasPlayground }

// Summary says how much has been explored, and what that proves.
func (s Screen) Summary() string {
	if s.X == nil {
		return ""
	}
	summary := s.Teller.Proven(s.X, s.Going, s.timedOut)
	if !s.LimitsRequeues || s.Going {
		return summary
	}
	if correct := s.X.Whole() && len(s.X.Steps()) > 0 && len(s.X.Faults()) == 0; correct {
		return s.join(summary, s.Teller.Say("loop.orders.none", "requeues", strconv.Itoa(engine.MaxRequeues)))
	}
	return summary
}

// DescribeWay says which path is selected, and what is wrong at its end.
func (s Screen) DescribeWay() string {
	if s.X == nil {
		return ""
	}
	key := "orders.picked"
	switch {
	case len(s.Way) == 0:
		key = "orders.start"
	case s.original && s.Scripted:
		key = "orders.own"
	case s.original:
		key = "orders.ownPlay"
	}
	out := s.Teller.Say(key, "n", strconv.Itoa(len(s.Way)))
	end := s.X.States()[s.Picked]
	marks := end.Marks
	if n := len(s.Way); n > 0 {
		marks = slices.Concat(s.X.Steps()[s.Way[n-1]].Marks, marks)
	}
	for _, mark := range marks {
		out = s.join(out, s.Teller.Wrong(mark))
	}
	if end.Ended && len(marks) == 0 {
		out = s.join(out, s.Teller.Say("orders.ended"))
	}
	return out
}

func (s Screen) join(first, second string) string {
	return first + s.Teller.Say("play.between") + second
}

// View returns the dialog, which is empty while it is closed. The host handles a click on the graph,
// because only the browser knows where the graph is.
func (s Screen) View(clickGraph dom.Handler) *dom.Node {
	dialog := dom.Dialog().ID(DialogID).Class("share orders").Aria("labelledby", titleID).On("close", dom.Send(Closed{}))
	if !s.Open || s.X == nil {
		return dialog
	}
	say, summary, way := s.Teller.Say, s.Summary(), s.DescribeWay()
	return dialog.Body(dom.Div().Class("inner").Body(
		dom.H2().ID(titleID).Body(
			dom.Text(say("orders.title")),
			button("×", Close{}).Class("close").DataSet("act", "orders-close").Aria("label", say("page.close")),
		),
		dom.P().Class("quiet").Text(say("orders.about")),
		dom.P().Class("said").DataSet("role", "orders-known").Role("status").Aria("live", "polite").Text(summary),
		dom.Div().Class("halves").Body(
			dom.Div().ID(GraphID).Class("graph").Role("img").TabIndex(0).Aria("label", summary).OnClick(clickGraph),
			dom.Div().Class("state").Body(
				dom.Div().ID(DiagramID).Role("img").Aria("label", way),
				dom.P().Aria("live", "polite").Text(way),
				s.tools(),
				s.nextSteps(),
				s.faults(),
			),
		),
	))
}

func (s Screen) tools() *dom.Node {
	say := s.Teller.Say
	return dom.Div().Class("tools").Body(
		button(say("orders.back"), UntakeStep{}).DataSet("act", "orders-back").Disabled(len(s.Way) == 0),
		button(say("orders.ownWay"), PickOriginal{}).DataSet("act", "orders-own"),
		button(say("orders.play"), Play{}).Class("go").DataSet("act", "orders-play").Disabled(!s.CanPlay()),
	)
}

// nextSteps lists the steps that leave the selected state, so that a keyboard can walk the graph.
func (s Screen) nextSteps() *dom.Node {
	steps, label := s.X.States()[s.Picked].Out, s.Teller.Say("orders.next")
	group := dom.Div().Class("tools").Role("group").Aria("label", label).Hidden(len(steps) == 0)
	group.Append(dom.Span().Class("lab").Text(label))
	for _, n := range steps {
		name := tell.Middle(text.Visible(s.X.Steps()[n].Name), maxStepName)
		group.Append(button(name, TakeStep{n}).DataSet("take", n))
	}
	return group
}

func (s Screen) faults() *dom.Node {
	faults := s.X.Faults()
	list := dom.Ul().Class("faults").Aria("label", s.Teller.Say("orders.wrong")).Hidden(len(faults) == 0)
	for i, fault := range faults[:min(len(faults), maxListedFaults)] {
		label := s.join(s.Teller.Wrong(fault.Mark), s.Teller.Say("orders.steps", "n", strconv.Itoa(len(fault.Way))))
		list.Append(dom.Li().Body(button(label, PickFault{i}).DataSet("fault", i)))
	}
	return list
}

// OpenButton returns the button that opens the dialog.
func OpenButton(say tell.Say) *dom.Node {
	return button(say("orders.open"), Open{}).Class("whatif").DataSet("act", "orders").Title(say("orders.open.title"))
}

// Invitation returns a panel that opens the dialog, with a lesson's hint. It is hidden unless shown is true.
func Invitation(say tell.Say, hint string, shown bool) *dom.Node {
	panel := dom.Section().Class("orders-hint")
	if !shown {
		return panel.Hidden(true)
	}
	return panel.Body(
		dom.H2().Text(say("orders.open")),
		dom.P().Hidden(hint == "").Text(hint),
		dom.Div().Class("tools").Body(button(say("orders.show"), Open{}).DataSet("act", "orders-below").Title(say("orders.open.title"))),
	)
}

func button(label string, m dom.Msg) *dom.Node {
	return dom.Button().Type("button").Text(label).OnClick(dom.Send(m))
}

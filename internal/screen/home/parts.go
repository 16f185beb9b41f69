package home

import (
	"cmp"
	"slices"

	"github.com/informerscope/informerscope/internal/diagram/pipeline"
	"github.com/informerscope/informerscope/internal/diagram/running"
	"github.com/informerscope/informerscope/internal/screen/home/demo"
	"github.com/informerscope/informerscope/internal/ui/dom"
	"github.com/informerscope/informerscope/scenarios"
)

// Explain opens the explanation of a part of the graph. The open part, or "", closes it.
type Explain struct{ Part string }

// Toggled returns the part that is explained after the message.
func (e Explain) Toggled(open string) string {
	if e.Part == open {
		return ""
	}
	return e.Part
}

// explanation says where the words about a part are. The lessons have a message for each of their zones, and the
// glossary has the boxes around those.
type explanation struct{ message, term, lesson string }

var explanations = map[string]explanation{
	pipeline.ServerPart:     {message: "explain.server", lesson: "control-loop"},
	running.InformerArea:    {term: "informer", lesson: "first-light"},
	pipeline.ReflectorPart:  {message: "explain.reflector", lesson: "first-light"},
	pipeline.FIFOPart:       {message: "explain.fifo.coalesced", lesson: "first-light"}, // that of the newest engine
	pipeline.StorePart:      {message: "explain.store", lesson: "first-light"},
	pipeline.IndexPart:      {message: "explain.index", lesson: "two-indexes"},
	pipeline.HandlersPart:   {message: "explain.handlers", lesson: "slow-handler"},
	running.WorkqueueArea:   {term: "workqueue", lesson: "three-adds-one-job"},
	running.DirtyArea:       {message: "explain.dirty", lesson: "three-adds-one-job"},
	pipeline.QueuePart:      {message: "explain.queue", lesson: "three-adds-one-job"},
	pipeline.ProcessingPart: {message: "explain.processing", lesson: "dirty-and-processing"},
	pipeline.HeapPart:       {message: "explain.heap", lesson: "backoff-ladder"},
	pipeline.WorkersPart:    {term: "worker", lesson: "dirty-and-processing"},
}

func (e explanation) words(env Env) string {
	if e.message != "" {
		return env.Text(e.message)
	}
	return scenarios.TermNamed(e.term).Text(env.Lang)
}

// Parts are the parts of a running graph, which explain themselves.
type Parts struct {
	Areas []running.Area
	Open  string // the part that is explained, or ""
	// Instead replaces the explanation of the open part, unless it is "".
	Instead string
	// OnClick returns the handler that sends a message.
	OnClick func(Explain) dom.Handler
}

// Buttons returns a button over each part.
func (p Parts) Buttons(env Env) *dom.Node {
	group := dom.Div().Class("front-parts").Role("group").Aria("label", env.Text("running.parts"))
	for i, area := range p.Areas {
		name := env.Text("zone.explain", "zone", env.Text("running.part."+area.Part))
		button := dom.Button().Type("button").DataSet("part", area.Part).Aria("label", name).Aria("expanded", area.Part == p.Open)
		if isRepeated := i > 0 && p.Areas[i-1].Part == area.Part; isRepeated { // one is enough for the keyboard
			button.TabIndex(-1).Aria("hidden", true)
		}
		group.Append(place(button.OnClick(p.OnClick(Explain{area.Part})), area.Rect, env.Size))
	}
	return group
}

// Panel returns the explanation of the open part. The element is always there, so that screen readers announce
// its new text while the focus stays on the part.
func (p Parts) Panel(env Env) *dom.Node {
	status := dom.Div().Aria("live", "polite")
	i := slices.IndexFunc(p.Areas, func(a running.Area) bool { return a.Part == p.Open })
	if i < 0 {
		return status
	}
	t, about := env.Text, explanations[p.Open]
	closes := p.OnClick(Explain{})
	closeButton := dom.Button().Type("button").Class("close").DataSet("act", "part-close").Aria("label", t("page.close")).Text("×")
	closeButton.OnClick(func(e dom.Event) dom.Msg {
		focusOpenPart(e)
		return closes(e)
	})
	lesson := dom.A().DataSet("act", "part-lesson").Href(env.Href("lesson", about.lesson)).Body(dom.Text(t("tour.lesson")), chevron())
	if env.Embed {
		lesson.Target("_blank").Rel("noopener")
	}
	area := p.Areas[i]
	panel := dom.Div().Class("front-explained").DataSet("side", freeSide(area, env.Size))
	panel.Style("--above", percent(area.Y, env.Size.H)).Style("--below", percent(area.Bottom(), env.Size.H))
	panel.Style("--before", percent(area.X, env.Size.W)).Style("--after", percent(area.Right(), env.Size.W))
	return status.Body(panel.Body(
		dom.B().Text(t("running.part."+p.Open)),
		closeButton,
		dom.P().Body(slices.Concat(dom.Markup(cmp.Or(p.Instead, about.words(env))), []*dom.Node{dom.Text(" "), lesson})...),
	))
}

// focusOpenPart keeps the keyboard's place in the page when the close button disappears.
func focusOpenPart(e dom.Event) {
	if e.Source != nil {
		e.Source.Call("closest", ".front-graph").Call("querySelector", "[data-part][aria-expanded=true]").Call("focus")
	}
}

// freeSide returns the side of a part that has more room for a panel.
func freeSide(area running.Area, size demo.Size) string {
	centre, isTall := area.Centre(), size.Name == demo.Tall.Name
	switch {
	case isTall && centre.Y < size.H/2:
		return "bottom"
	case isTall:
		return "top"
	case centre.X < size.W/2:
		return "right"
	}
	return "left"
}

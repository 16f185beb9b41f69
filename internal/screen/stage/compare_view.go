package stage

import (
	"strconv"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/scene"
	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/ui/dom"
	"github.com/informerscope/informerscope/internal/ui/effect"
)

// EngineChoice returns the buttons that select an engine, if the lesson has several.
func (cp *Comparison) EngineChoice() *dom.Node {
	return cp.sides("engine", cp.T("page.engine"), cp.Engines(), cp.Engines(), (*Playhead).OnEngine, func(name string) screen.Msg { return Engine{Name: name} })
}

// QueueChoice returns the buttons that select a queue. On a phone, the playground has them in its settings.
func (cp *Comparison) QueueChoice() *dom.Node {
	names := cp.Queues()
	if cp.Has().Commands && cp.Layout() != "wide" && !cp.isCompared() {
		names = nil
	}
	return cp.sides("queue", cp.T("page.workqueue"), names, cp.Turns(), (*Playhead).Queue, func(name string) screen.Msg { return Queue{Name: name} })
}

// sides returns one button per variant in turns, plus one that shows all variants side by side.
func (cp *Comparison) sides(of, label string, names, turns []string, shown func(*Playhead) string, says func(string) screen.Msg) *dom.Node {
	if len(names) < 2 {
		return dom.Div().Hidden(true)
	}
	button := func(name, label string, pressed bool) *dom.Node {
		return dom.Button().Type("button").DataSet(of, name).Aria("pressed", pressed).Text(label).OnClick(dom.Send(says(name)))
	}
	var body []*dom.Node
	for _, name := range turns {
		label := name
		if of == "engine" {
			label = cp.T("version." + name)
		}
		body = append(body, button(name, label, !cp.isCompared() && name == shown(cp.Head())))
	}
	if cp.Has().Comparison && cp.Loop.Panel() == nil {
		body = append(body, button("compare", cp.T("page.compare"), cp.isCompared() && cp.TwoQueues() == (of == "queue")))
	}
	return dom.Div().Class("engines").Role("group").Aria("label", label).Title(label).Body(body...)
}

// EngineNote describes the engine and the queue, if the lesson offers a choice.
func (cp *Comparison) EngineNote() *dom.Node {
	l := cp.Head().Lesson
	var body []*dom.Node
	if len(l.Engines) > 1 {
		body = append(body, dom.H2().Text(cp.T("page.engine")), dom.P().Text(cp.T("engine."+cp.Head().Engine)))
		if l.Lists() {
			body = append(body, dom.P().Text(cp.T("engine.lists")))
		}
	}
	if len(l.Queues) > 1 {
		body = append(body, dom.H2().Text(cp.T("page.workqueue")), dom.P().Text(cp.T("queue."+cp.Head().Queue())))
	}
	if body == nil {
		return dom.Section().Hidden(true)
	}
	return dom.Section().Body(body...)
}

// comparedTable returns the comparison as a table for screen readers.
func (cp *Comparison) comparedTable() *dom.Node {
	if !cp.isCompared() {
		return dom.Div().Hidden(true)
	}
	of := "engine"
	heads := []string{"page.engine", "table.fifo", "table.store", "page.compare.calls"}
	views := []string{"F", "S", "calls"}
	if cp.TwoQueues() {
		of = "queue"
		views = []string{"q", "d", "p", "heap", "rq"}
		heads = []string{"page.workqueue", "table.queue", "table.dirty", "table.processing", "table.heap", "table.failures"}
	}
	var head []*dom.Node
	for _, h := range heads {
		head = append(head, dom.Th().Text(cp.T(h)))
	}
	rows := []*dom.Node{dom.Tr().Body(head...)}
	for _, r := range cp.Rivals() {
		calls := 0
		if r.Before != nil {
			calls = r.Before.CallCount
		}
		row := []*dom.Node{dom.Th().Scope("row").Text(cp.Column(r))}
		for _, v := range views {
			row = append(row, dom.Td().Text(r.Now.View(v, calls, 0)))
		}
		rows = append(rows, dom.Tr().Attr("data-"+of, cp.Column(r)).Body(row...))
	}
	return dom.Div().Class("sr").Body(dom.Table().Class("compared").Body(dom.Caption().Text(cp.T("page.compare.table"))).Append(rows...))
}

// CompareClass returns the page's classes for the number and the kind of columns.
func (cp *Comparison) CompareClass() string {
	switch n := len(cp.Names()); {
	case n < 2:
		return ""
	case !cp.TwoQueues():
		return " compare n" + strconv.Itoa(n)
	case cp.Has().Commands && cp.Layout() == "wide":
		return "" // they stand under each other, beside the controls
	}
	return " compare queues"
}

// comparisonView returns the view of a comparison, in which keys have the colours of the caption and the timeline.
func (cp *Comparison) comparisonView() scene.View {
	v := cp.Canvas.Scene(cp.Head().Now)
	v.Options.Legend = cp.Canvas.Legend()
	return v
}

// stacksQueues reports whether queues stand under each other, to leave room for the playground's controls.
func (cp *Comparison) stacksQueues() bool { return cp.Has().Commands }

// comparison returns the picture of some playheads side by side, and its size.
func (cp *Comparison) comparison(heads []*Playhead) (shapes []draw.Shape, w, h float64) {
	v := cp.comparisonView()
	if cp.TwoQueues() {
		w, h = scene.QueuesSize(v.Layout, len(heads), cp.stacksQueues())
		return scene.Queues(cp.queueColumns(heads), v, cp.stacksQueues()), w, h
	}
	w, h = scene.CompareSize(v.Layout, len(heads))
	return scene.Compare(engineColumns(heads), v), w, h
}

func (cp *Comparison) queueColumns(heads []*Playhead) (queues []scene.Queue) {
	for _, r := range heads {
		q := scene.Queue{Name: r.Queue(), State: r.Now, Prev: r.Before, Now: r.Time(), Sizer: r.sizer()}
		if c, ok := r.Refused(); ok {
			q.Refused = cp.T("compare.queue.refused", "call", c.String())
		}
		queues = append(queues, q)
	}
	return queues
}

func engineColumns(heads []*Playhead) (engines []scene.Engine) {
	for _, r := range heads {
		before, pops := r.Line.RoundPart(r.Step, r.Part)
		e := scene.Engine{Name: r.Engine, State: r.Now, Prev: r.Before, Before: before}
		for _, pop := range pops {
			e.Pops = append(e.Pops, scene.Pop{State: pop.State, Notes: pop.Notes, Open: pop.Open})
		}
		engines = append(engines, e)
	}
	return engines
}

// rivalsBeforeWalk returns copies of the compared playheads that stand where the walk began.
func (cp *Comparison) rivalsBeforeWalk() (heads []*Playhead) {
	step, part := cp.Head().Step, cp.Head().Part
	switch what := cp.Walked.What; {
	case what == "back":
		step, part = step+1, 0
	case what == "unpart":
		part++
	case what == "part" && part > 1:
		part--
	default:
		step, part = step-1, 0
	}
	for _, r := range cp.Rivals() {
		head := *r
		head.Seek(step)
		head.SeekPart(part)
		heads = append(heads, &head)
	}
	return heads
}

// comparisonMove plays the walk in every column. A walk back plays the same trips in reverse, at twice the speed.
func (cp *Comparison) comparisonMove(pic Picture) effect.Move {
	from, to := cp.rivalsBeforeWalk(), cp.Rivals()
	if cp.Walked.isBack() {
		pic.Shapes, _, _ = cp.comparison(from)
		return playback("engines", pic, diagram.Planned(cp.comparisonTrips(to, from)), rewind)
	}
	return playback("engines", pic, diagram.Planned(cp.comparisonTrips(from, to)), cp.Head().Speed)
}

func (cp *Comparison) comparisonTrips(earlier, later []*Playhead) []diagram.Move {
	if cp.TwoQueues() {
		return scene.QueuesTrips(cp.queueColumns(earlier), cp.queueColumns(later), cp.comparisonView(), cp.stacksQueues())
	}
	return scene.CompareTrips(engineColumns(earlier), engineColumns(later), cp.comparisonView())
}

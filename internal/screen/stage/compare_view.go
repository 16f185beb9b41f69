package stage

import (
	"strconv"

	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/ui/dom"
)

// EngineChoice is there on lessons that list several engines: one of them, or all side by side.
func (cp *Comparison) EngineChoice() *dom.Node {
	return cp.sides("engine", cp.T("page.engine"), cp.Engines(), cp.Engines(), cp.shownOf((*Playhead).OnEngine), func(name string) screen.Msg { return Engine{Name: name} })
}

// QueueChoice is there on lessons that list both queues, and in the playground: one of them, or both side by
// side. A phone has it among the playground's settings.
func (cp *Comparison) QueueChoice() *dom.Node {
	names, turns := cp.Queues(), cp.Turns()
	if cp.Has().Commands && cp.Layout() != "wide" && cp.Names() == nil {
		names = nil
	}
	return cp.sides("queue", cp.T("page.workqueue"), names, turns, cp.shownOf((*Playhead).Queue), func(name string) screen.Msg { return Queue{Name: name} })
}

// shownOf is the one that the page shows; "" where several stand side by side.
func (cp *Comparison) shownOf(of func(*Playhead) string) string {
	if cp.Head() == nil || cp.Names() != nil {
		return ""
	}
	return of(cp.Head())
}

// sides are a button for each of several that the page turns to, and one for all side by side.
func (cp *Comparison) sides(of, label string, names, turns []string, shown string, says func(string) screen.Msg) *dom.Node {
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
		body = append(body, button(name, label, name == shown))
	}
	if cp.Has().Comparison && cp.Loop.Panel() == nil {
		body = append(body, button("compare", cp.T("page.compare"), cp.Names() != nil && cp.TwoQueues() == (of == "queue")))
	}
	return dom.Div().Class("engines").Role("group").Aria("label", label).Title(label).Body(body...)
}

// EngineNote says what the engine is, and the queue where there are two.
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

// ComparedTable says in the notation of states what the picture of several shows.
func (cp *Comparison) ComparedTable() *dom.Node {
	if cp.Names() == nil {
		return dom.Div().Hidden(true)
	}
	of, heads, views := "engine", []string{"page.engine", "table.fifo", "table.store", "page.compare.calls"}, []string{"F", "S", "calls"}
	if cp.TwoQueues() {
		of, views = "queue", []string{"q", "d", "p", "heap", "rq"}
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
	return dom.Div().Class("sr").Body(dom.Table().Class("compared").Body(append([]*dom.Node{dom.Caption().Text(cp.T("page.compare.table"))}, rows...)...))
}

// CompareClass tells the style sheet how many columns there are, and of what.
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

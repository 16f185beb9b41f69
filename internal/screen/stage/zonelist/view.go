package zonelist

import (
	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/internal/ui/dom"
)

// Zone is a zone of the diagram at the step that is shown.
type Zone struct {
	Name      string
	Index     string // the only index to list, or ""
	State     *state.State
	Now       int64 // ns
	IsCounted bool  // the diagram does not name all of its items
	Say       func(key string, args ...string) string
}

// Pager remembers the page that the reader has turned to. The zero value is ready to use.
type Pager struct {
	zone  string
	first int
}

// View lists the items of a zone. It is hidden if they are few and the diagram draws them all.
func (p *Pager) View(z Zone) *dom.Node {
	const few, titleID = 8, "zone-list-title"
	if p.zone != z.Name+z.Index {
		*p = Pager{zone: z.Name + z.Index}
	}
	page := List(z, p.first)
	if page.Total == 0 || page.Total <= few && !z.IsCounted {
		return dom.Div().Hidden(true)
	}
	var rows []*dom.Node
	group := ""
	for _, row := range page.Rows {
		if row.Group != group {
			group = row.Group
			rows = append(rows, dom.Li().Class("group").Text(text.Visible(group)))
		}
		rows = append(rows, dom.Li().Body(dom.B().Text(text.Visible(row.Name)), dom.Span().Text(text.Visible(row.Note))))
	}
	title := z.Say("diagram.list.all", "n", draw.Number(page.Total))
	var previous, next *dom.Node
	if end := page.First + len(page.Rows); page.Total > PageSize {
		title = z.Say("diagram.list.range", "from", draw.Number(page.First+1), "to", draw.Number(end), "n", draw.Number(page.Total))
		previous = p.turn(page.First-PageSize, page.First > 0).DataSet("act", "list-previous").Aria("label", z.Say("diagram.list.previous")).Text("‹")
		next = p.turn(end, end < page.Total).DataSet("act", "list-next").Aria("label", z.Say("diagram.list.next")).Text("›")
	}
	return dom.Div().Class("zone-list").Body(
		dom.Div().Class("tools").Body(dom.B().ID(titleID).Text(title), previous, next),
		dom.Ul().TabIndex(0).Aria("labelledby", titleID).Body(rows...))
}

// turn is a button that shows the page that starts at a row. It keeps the focus while it is disabled.
func (p *Pager) turn(first int, enabled bool) *dom.Node {
	return dom.Button().Type("button").Aria("disabled", !enabled).OnClick(func(e dom.Event) dom.Msg {
		if enabled {
			p.first = first
			e.Source.Call("closest", ".zone-list").Call("querySelector", "ul").Set("scrollTop", 0)
		}
		return dom.When(enabled, dom.Redraw{})
	})
}

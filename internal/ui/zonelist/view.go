package zonelist

import (
	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/internal/ui/app"
	"github.com/informerscope/informerscope/wasm/draw"
	"github.com/informerscope/informerscope/wasm/text"
)

// Zone is a zone of the diagram at the step that is shown.
type Zone struct {
	Name      string
	State     *state.State
	Now       int64 // ns
	IsCounted bool  // the diagram counts some of its items
	Say       func(key string, args ...string) string
}

// Pager remembers the page that the reader has turned to. The zero value is ready to use.
type Pager struct {
	zone  string
	first int
}

// View lists the items of a zone. It is hidden if they are few and the diagram draws them all.
func (p *Pager) View(z Zone) app.UI {
	const few, titleID = 8, "zone-list-title"
	if p.zone != z.Name {
		*p = Pager{zone: z.Name}
	}
	page := List(z, p.first)
	if page.Total == 0 || page.Total <= few && !z.IsCounted {
		return app.Div().Hidden(true)
	}
	var rows []app.UI
	group := ""
	for _, row := range page.Rows {
		if row.Group != group {
			group = row.Group
			rows = append(rows, app.Li().Class("group").Text(text.Visible(group)))
		}
		rows = append(rows, app.Li().Body(app.B().Text(text.Visible(row.Name)), app.Span().Text(text.Visible(row.Note))))
	}
	title := z.Say("diagram.list.all", "n", draw.Number(page.Total))
	var previous, next app.UI
	if end := page.First + len(page.Rows); page.Total > PageSize {
		title = z.Say("diagram.list.range", "from", draw.Number(page.First+1), "to", draw.Number(end), "n", draw.Number(page.Total))
		previous = p.turn(page.First-PageSize, page.First > 0).DataSet("act", "list-previous").Aria("label", z.Say("diagram.list.previous")).Text("‹")
		next = p.turn(end, end < page.Total).DataSet("act", "list-next").Aria("label", z.Say("diagram.list.next")).Text("›")
	}
	return app.Div().Class("zone-list").Body(
		app.Div().Class("tools").Body(app.B().ID(titleID).Text(title), previous, next),
		app.Ul().TabIndex(0).Aria("labelledby", titleID).Body(rows...))
}

// turn is a button that shows the page that starts at a row. It keeps the focus while it is disabled.
func (p *Pager) turn(first int, enabled bool) *app.Element {
	return app.Button().Type("button").Aria("disabled", !enabled).OnClick(func(e app.Event) bool {
		if enabled {
			p.first = first
			e.Source.Call("closest", ".zone-list").Call("querySelector", "ul").Set("scrollTop", 0)
		}
		return enabled
	})
}

package sourcepanel

import (
	"math"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/core"
	"github.com/informerscope/informerscope/internal/listing"
	"github.com/informerscope/informerscope/internal/listing/upstream"
	"github.com/informerscope/informerscope/internal/story/timeline"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/internal/ui/dom"
)

// LinesID is the id of the element that scrolls.
const LinesID = "source-lines"

func button(act, label string, msg dom.Msg) *dom.Node {
	return dom.Button().Type("button").DataSet("act", act).Text(label).OnClick(dom.Send(msg))
}

func link(url, label string) *dom.Node {
	return dom.A().Href(url).Target("_blank").Rel("noopener").Text(label)
}

// ToggleButton returns the button that opens the panel on a page that has no tab for it.
func ToggleButton(lang string, isOpen bool) *dom.Node {
	return button("source", text.In(lang, "listing.toggle"), Toggle{}).Aria("pressed", isOpen)
}

// View returns the panel. Its buttons come first, so that they stay in place when the function changes.
func (m *Model) View(lang string) *dom.Node {
	panel := dom.Div().Class("source")
	if m.Step == nil {
		return panel.Body(dom.P().Role("status").Text(text.In(lang, "listing.loading")))
	}
	l := m.Step.At(m.Position, listing.Options{Lang: lang, Unfolded: m.Unfolded})
	panel.Body(m.buttons(lang, l))
	if l.Func != nil {
		panel.Append(m.title(lang, l))
	}
	if l.Rows != nil {
		rows := dom.Each(l.Rows, func(i int) *dom.Node { return row(lang, l.Rows[i]) })
		panel.Append(dom.Div().ID(LinesID).Class("source-lines").TabIndex(0).Role("group").Aria("label", l.Func.Name).Body(rows...))
	}
	panel.Append(m.remark(lang, l))
	if l.Func != nil {
		panel.Append(dom.P().Class("credit").Body(link(l.URL, l.Credit).Title(upstream.Notice)))
	}
	return panel
}

func (m *Model) buttons(lang string, l listing.Listing) *dom.Node {
	position, heard := "", ""
	if m.Position > 0 {
		position = text.In(lang, "listing.position", "at", strconv.Itoa(m.Position), "of", strconv.Itoa(m.Step.Len()))
		for _, r := range l.Rows {
			if r.State == listing.Current {
				heard += " " + r.Text + " " + r.Note + " " + r.Author
			}
		}
	}
	previous := text.In(lang, "keys.time.unline")
	return dom.Div().Class("source-buttons").Body(
		button("previous-line", "↑", Move{-1}).Aria("label", previous).Title(previous+" (Shift N)"),
		button("next-line", text.In(lang, "listing.next")+" ↓", Move{1}).Title("N"),
		dom.Span().Aria("live", "polite").Body(dom.Text(position), dom.Span().Class("sr").Text(heard)),
		button("unfold-source", text.In(lang, "listing.unfold"), Unfold{}).Aria("pressed", m.Unfolded).Hidden(l.Rows == nil),
	)
}

// title returns the function's name, which offers the step's other functions, with its caller and older names.
func (m *Model) title(lang string, l listing.Listing) *dom.Node {
	name := dom.B().Text(l.Func.Name)
	if funcs := m.Step.Funcs(); len(funcs) > 1 {
		options := dom.Each(funcs, func(i int) *dom.Node {
			return dom.Option().Value(funcs[i].Name).Selected(funcs[i] == l.Func).Text(funcs[i].Name)
		})
		name = dom.Select().DataSet("act", "source-func").Aria("label", text.In(lang, "listing.functions")).Body(options...).
			OnChange(dom.Typed(func(name string) dom.Msg { return Choose{name} }))
	}
	var facts []string
	if n := len(l.Callers); n > 0 {
		facts = append(facts, text.In(lang, "listing.caller", "name", upstream.Short(l.Callers[n-1])))
	}
	if l.Older != "" {
		facts = append(facts, l.Older)
	}
	stack := strings.Join(append(l.Callers, l.Func.Name), " → ")
	return dom.Div().Class("source-title").Body(name, dom.Span().Title(stack).Text(strings.Join(facts, " · ")))
}

func (m *Model) remark(lang string, l listing.Listing) *dom.Node {
	remark := dom.P().Class("remark")
	switch {
	case m.Failed:
		return remark.Body(dom.Text(text.In(lang, "listing.failed")+" "), button("retry-source", text.In(lang, "listing.retry"), Retry{}))
	case l.RemarkURL != "":
		return remark.Body(dom.Text(l.Remark+" "), link(l.RemarkURL, text.In(lang, "listing.older.link")))
	}
	return remark.Hidden(l.Remark == "").Text(l.Remark)
}

var rowClasses = [...]string{
	listing.Context: "context", listing.Ran: "ran", listing.Current: "current",
	listing.Ahead: "ahead", listing.Skipped: "skipped", listing.Fold: "folded",
}

// row returns a line with its notes. A click on a line that runs goes to it, and a click on a fold unfolds.
func row(lang string, r listing.Row) *dom.Node {
	line := dom.Div().Class(rowClasses[r.State]).Style("--indent", strconv.Itoa(r.Indent))
	number := dom.Small().Text(strconv.Itoa(r.Number))
	if r.Position > 0 {
		number.Class("runs").OnClick(dom.Send(Jump{r.Position}))
	}
	if r.State == listing.Fold {
		line.Body(dom.Small(), dom.Code().Text("…")).Title(text.In(lang, "listing.unfold")).OnClick(dom.Send(Unfold{}))
	} else {
		line.Body(number, code(r.Text))
	}
	if r.Note != "" {
		line.Append(dom.Span().Text(r.Note))
	}
	if r.Author != "" {
		line.Append(dom.P().Text(r.Author))
	}
	return line
}

// code returns a line with its keywords and comments marked. The browser wraps it.
func code(line string) *dom.Node {
	node := dom.Code().Attr("translate", "no")
	for _, span := range timeline.Rows(&core.Func{Lines: []string{line}}, math.MaxInt16)[0].Spans {
		switch span.Style {
		case timeline.Word:
			node.Append(dom.B().Text(span.Text))
		case timeline.Note:
			node.Append(dom.Span().Text(span.Text))
		default:
			for _, piece := range strings.SplitAfter(span.Text, ".") { // a better place to wrap than inside a name
				node.Append(dom.Text(piece), dom.New("wbr"))
			}
		}
	}
	return node
}

package page

import (
	"cmp"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/internal/ui/search"
	"github.com/informerscope/informerscope/scenarios"
	"github.com/informerscope/informerscope/wasm/player"
	"github.com/maxence-charriere/go-app/v10/pkg/app"
)

// maxResults limits the steps that a search lists.
const maxResults = 12

// lookupButton opens a panel of the lookup dialog.
func (p *Page) lookupButton(panel string) app.UI {
	return plain("button", "type=button|aria-haspopup=dialog|data-act="+panel, p.T("lookup."+panel)).OnClick(p.on(player.ShowLookup{Panel: panel}))
}

// lookupDialog shows the search or the glossary without leaving the current page.
func (p *Page) lookupDialog() app.UI {
	dialog := plain("dialog", "class=lookup|aria-labelledby=lookup-title|id="+player.LookupID, "").
		On("close", p.saying(lookupClosed)).On("click", p.lookupClicked)
	var body []app.UI
	switch p.Lookup.Panel {
	case "":
		return dialog
	case player.GlossaryPanel:
		body = []app.UI{p.entries(scenarios.Glossary())}
	default:
		body = []app.UI{
			p.searchForm(player.SearchPanel, p.Lookup.Initial, func(v string) player.Msg { return player.SetQuery{Text: v} }),
			p.searchResults(p.Lookup.Query),
		}
		if strings.TrimSpace(p.Lookup.Query) == "" {
			body = append(body, plain("h3", "", p.T("front.symptoms")), p.symptoms())
		}
	}
	title := plain("div", "class=titlebar", "", plain("h2", "id=lookup-title", p.T("lookup."+p.Lookup.Panel)), p.press("lookup-close", p.T("page.close"), player.ShowLookup{}))
	return dialog.Body(title, plain("div", "class=inner", "", body...))
}

// lookupClosed handles the dialog's close event, which can arrive after the dialog has been reopened.
func lookupClosed() player.Msg {
	if el := element(player.LookupID); el.Truthy() && el.Get("open").Bool() {
		return nil
	}
	return player.ShowLookup{}
}

// lookupClicked closes the dialog after a click on its backdrop or on a link, which may lead to
// the page that is already open.
func (p *Page) lookupClicked(ctx app.Context, e app.Event) {
	if target := e.Get("target"); target.Equal(ctx.JSSrc()) || target.Call("closest", "a").Truthy() {
		p.take(player.ShowLookup{})
		return
	}
	ctx.PreventUpdate()
}

func (p *Page) searchForm(id, initial string, changed func(string) player.Msg) app.UI {
	field := app.Input().Type("search").ID(id).Value(initial).Attr("autocomplete", "off").
		Aria("label", p.T("lookup.search")).Placeholder(p.T("search.hint")).OnInput(p.typed(id, changed))
	return plain("form", "class=search", "", field).On("submit", func(ctx app.Context, e app.Event) {
		e.PreventDefault()
		p.saying(func() player.Msg { return player.FindOpen{} })(ctx, e)
	})
}

// searchResults lists what is not covered, then the matching steps, exercises and glossary entries.
func (p *Page) searchResults(query string) app.UI {
	r := search.Find(query)
	marked := highlighted(query)
	var status, steps, exercises []app.UI
	for _, n := range r.Start {
		steps = append(steps, plain("li", "", "", p.startLink(n,
			plain("b", "", p.T("start.title")), plain("span", "class=quote", "", marked(p.T("start.lesson."+strconv.Itoa(n)))...))))
	}
	if r.Topic != nil {
		topic := p.T("search.topic", "topic", r.Topic.Title(p.Lang()))
		if r.Matched != r.Topic.Title(p.Lang()) {
			topic = p.T("search.topic.as", "topic", r.Topic.Title(p.Lang()), "as", r.Matched)
		}
		status = append(status, plain("p", "class=topic", "", marked(topic)...))
	}
	for _, gap := range r.Gaps {
		status = append(status, plain("p", "class=gap|data-topic="+gap.ID, "",
			plain("b", "", p.T("search."+string(gap.Coverage), "topic", gap.Title(p.Lang()))), app.Text(gap.Note(p.Lang()))))
	}
	for _, s := range r.Steps[:min(len(r.Steps), maxResults)] {
		steps = append(steps, plain("li", "", "", p.stepLink(s,
			plain("b", "", "", marked(p.lessonTitle(s.Lesson))...), plain("small", "", " "+p.n("search.step", s.N)),
			plain("span", "class=quote", "", marked(cmp.Or(s.Caption(p.Lang()), s.Lesson.Text(p.Lang(), "question")))...))))
	}
	for _, x := range r.Exercises {
		exercises = append(exercises, plain("li", "", "", plain("a", "data-exercise="+x.ID, "",
			plain("b", "", "", marked(x.Text(p.Lang(), "title"))...), plain("span", "class=quote", "", marked(x.Text(p.Lang(), "goal"))...)).
			Attr("href", p.Link(player.Hash{Page: "play", Exercise: x.ID}))))
	}
	heading := p.T("search.related")
	switch {
	case r.Covered():
		heading = p.T("page.lessons")
		status = append(status, plain("p", "class=sr", p.n("search.count", len(steps)+len(exercises))))
	case len(r.Gaps) == 0 && strings.TrimSpace(query) != "":
		status = append(status, plain("p", "class=gap", "", plain("b", "", p.T("search.nothing", "q", middle(visible(query), maxAsked))), app.Text(p.T("search.advice"))))
	}
	body := []app.UI{plain("div", "role=status", "", status...)}
	body = append(body, list("h2", heading, "hits", steps)...)
	body = append(body, list("h2", p.T("ex.list"), "hits", exercises)...)
	if len(r.Terms) > 0 {
		body = append(body, plain("h2", "", p.T("lookup.glossary")), p.entries(r.Terms))
	}
	return plain("div", "class=results", "", body...)
}

// highlighted returns a function that renders markup and marks the words that match query.
func highlighted(query string) func(string) []app.UI {
	split := search.Highlighter(query)
	words := func(s string) (out []app.UI) {
		for _, span := range split(s) {
			if span.Match {
				out = append(out, plain("mark", "", span.Text))
			} else {
				out = append(out, app.Text(span.Text))
			}
		}
		return out
	}
	return func(s string) []app.UI { return rich(s, words) }
}

// symptoms links each common problem to the step that explains it.
func (p *Page) symptoms() app.UI {
	var rows []app.UI
	for _, t := range search.Symptoms() {
		rows = append(rows, plain("li", "", "", p.stepLink(t.Steps[0], app.Text(t.Title(p.Lang())))))
	}
	return plain("ul", "class=hits symptoms", "", rows...)
}

func (p *Page) stepLink(s search.Step, body ...app.UI) app.UI {
	link := p.Link(player.Hash{Page: "lesson", Lesson: s.Lesson.ID, Step: s.N, Queue: s.Queue, Engine: s.Engine})
	return app.A().Href(link).DataSet("lesson", s.Lesson.ID).Body(body...)
}

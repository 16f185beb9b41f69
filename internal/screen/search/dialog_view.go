package search

import (
	"cmp"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/route"
	"github.com/informerscope/informerscope/internal/screen/search/funcsearch"
	"github.com/informerscope/informerscope/internal/story/tell"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/internal/text/ondemand"
	"github.com/informerscope/informerscope/internal/ui/browser"
	"github.com/informerscope/informerscope/internal/ui/dom"
	viewerlink "github.com/informerscope/informerscope/internal/ui/link"
	"github.com/informerscope/informerscope/scenarios"
)

// maxResults limits the steps that a search lists.
const maxResults = 8

const findingsURL = "https://github.com/informerscope/informerscope/blob/main/docs/LANG/reference/findings.md"

// LookupButton opens a panel of the lookup dialog.
func (d *Dialog) LookupButton(panel string) *dom.Node {
	return dom.Button().Type("button").Aria("haspopup", "dialog").DataSet("act", panel).Text(d.T("lookup." + panel)).OnClick(dom.Send(ShowLookup{Panel: panel}))
}

// LookupDialog shows the search or the glossary without leaving the current page.
func (d *Dialog) LookupDialog() *dom.Node {
	dialog := dom.Dialog().Class("lookup").Aria("labelledby", "lookup-title").ID(LookupID).
		On("close", d.lookupClosed).On("click", d.lookupClicked)
	var body []*dom.Node
	switch d.Lookup.Panel {
	case "":
		return dialog
	case GlossaryPanel:
		body = []*dom.Node{d.Inspector.Entries(scenarios.Glossary())}
	default:
		body = []*dom.Node{
			d.SearchForm(SearchPanel, d.Lookup.Initial, func(v string) screen.Msg { return SetQuery{Text: v} }),
			d.SearchResults(d.Lookup.Query),
		}
		if strings.TrimSpace(d.Lookup.Query) == "" {
			body = append(body, dom.H3().Text(d.T("front.symptoms")), d.Symptoms())
		}
	}
	title := dom.Div().Class("titlebar").Body(dom.H2().ID("lookup-title").Text(d.T("lookup."+d.Lookup.Panel)), screen.Press("lookup-close", d.T("page.close"), ShowLookup{}))
	return dialog.Body(title, dom.Div().Class("inner").Body(body...))
}

// lookupClosed handles the dialog's close event, which can arrive after the dialog has been reopened.
func (d *Dialog) lookupClosed(dom.Event) dom.Msg {
	el := browser.Element(LookupID)
	reopened := el.Truthy() && el.Get("open").Bool()
	return dom.When(!reopened, ShowLookup{})
}

// lookupClicked closes the dialog after a click on its backdrop or on a link, which may lead to
// the page that is already open.
func (d *Dialog) lookupClicked(e dom.Event) dom.Msg {
	if target := e.Get("target"); target.Equal(e.Source) || target.Call("closest", "a").Truthy() {
		return ShowLookup{}
	}
	return nil
}

func (d *Dialog) SearchForm(id, initial string, changed func(string) screen.Msg) *dom.Node {
	field := dom.Input().Type("search").ID(id).Value(initial).Attr("autocomplete", "off").
		Aria("label", d.T("lookup.search")).Placeholder(d.T("search.hint")).OnInput(screen.Typed(changed))
	field.On("keydown", func(e dom.Event) dom.Msg {
		if !e.IsEnter() {
			return nil
		}
		e.PreventDefault() // the key would otherwise press the control that gets the focus
		return FindOpen{}
	})
	return dom.Div().Class("search").Body(field)
}

// SearchResults lists the topics, steps, functions, exercises and glossary entries that match a query. It
// presents none of them as the answer, because a query can have all the words of its opposite.
func (d *Dialog) SearchResults(query string) *dom.Node {
	if wait := d.AfterVote(); wait != nil {
		return dom.Div().Class("results").Body(wait)
	}
	if !ondemand.Search.Available() {
		return dom.Div().Class("results").Body(d.downloadStatus(query))
	}
	r := Find(query)
	named := funcsearch.Find(query)
	marked := highlighted(query)
	var topics, steps, exercises, functions []*dom.Node
	for _, hit := range named.Hits {
		functions = append(functions, d.funcResult(hit))
	}
	for _, t := range r.AllTopics() {
		topics = append(topics, d.topicResult(t, marked))
	}
	for _, s := range r.Steps[:min(len(r.Steps), maxResults)] {
		steps = append(steps, d.stepResult(s, marked))
	}
	for _, x := range r.Exercises {
		exercises = append(exercises, dom.Li().Body(dom.A().DataSet("exercise", x.ID).Body(
			dom.B().Body(marked(x.Text(d.Lang(), "title"))...), dom.Span().Class("quote").Body(marked(x.Text(d.Lang(), "goal"))...)).
			Attr("href", d.Href(route.Hash{Page: "play", Exercise: x.ID}))))
	}
	body := []*dom.Node{d.resultCount(query, len(topics)+len(steps)+len(exercises)+len(functions)+len(r.Terms))}
	terms := r.Terms
	sources := screen.List("h2", d.T("search.functions"), "hits", functions)
	if named.Leads {
		body = append(body, sources...)
		sources = nil
	}
	if r.Defines {
		body = append(body, d.Inspector.Entries(terms[:1]))
		terms = terms[1:]
	}
	first := screen.List("h2", d.T("search.topics"), "hits", topics)
	second := screen.List("h2", d.T("page.lessons"), "hits", steps)
	if r.LessonsLead && len(r.Topics) == 0 {
		first, second = second, first
	}
	body = slices.Concat(body, first, second, sources, screen.List("h2", d.T("ex.list"), "hits", exercises))
	if len(terms) > 0 {
		body = append(body, dom.H2().Text(d.T("lookup.glossary")), d.Inspector.Entries(terms))
	}
	return dom.Div().Class("results").Body(body...)
}

// resultCount tells a screen reader how many results there are. It is visible only if there are none.
func (d *Dialog) resultCount(query string, count int) *dom.Node {
	status := dom.Div().Role("status")
	switch {
	case count > 0:
		return status.Body(dom.P().Class("sr").Text(d.Count("search.count", count)))
	case strings.TrimSpace(query) == "":
		return status
	}
	asked := tell.Middle(text.Visible(query), screen.MaxAsked)
	return status.Body(dom.P().Class("gap").Body(dom.B().Text(d.T("search.nothing", "q", asked)), dom.Text(d.T("search.advice"))))
}

func (d *Dialog) stepResult(s Step, marked func(string) []*dom.Node) *dom.Node {
	place := d.T("start.title")
	quote := s.Caption(d.Lang())
	if s.Lesson != nil {
		place = d.Count("search.step", s.N)
		quote = cmp.Or(quote, s.Lesson.Text(d.Lang(), "question"))
	}
	return dom.Li().Body(d.stepLink(s, dom.B().Body(marked(d.stepTitle(s))...), dom.Small().Text(" "+place), dom.Span().Class("quote").Body(marked(quote)...)))
}

// stepTitle returns the title of a step's lesson.
func (d *Dialog) stepTitle(s Step) string {
	if s.Lesson == nil {
		return s.StartTitle(d.Lang())
	}
	return d.LessonTitle(s.Lesson)
}

// funcResult links to the step in which a function runs.
func (d *Dialog) funcResult(hit funcsearch.Hit) *dom.Node {
	about := hit.Func.File
	if hit.Older != "" {
		about = d.T("listing.older", "names", hit.Older)
	}
	title := hit.Figure.Title(d.Lang())
	if hit.Lesson != nil {
		title = d.LessonTitle(hit.Lesson)
	}
	place := dom.Span().Class("quote").Text(title + " · " + d.Count("search.step", hit.Step))
	link := dom.A().Href(d.Href(funcHash(hit.Place))).DataSet("func", hit.Func.Name)
	return dom.Li().Body(link.Body(dom.B().Text(cmp.Or(hit.Mechanism, hit.Func.Name)), dom.Small().Text(" "+about), place))
}

// topicResult shows a topic's own question with its stored answer, and the links that go with it. This is the
// only place in the app that shows a stored answer.
func (d *Dialog) topicResult(t TopicMatch, marked func(string) []*dom.Node) *dom.Node {
	title := t.Title(d.Lang())
	note := t.Note(d.Lang())
	// Without an answer, only the name that matched says why the topic is listed.
	if note == "" && !strings.Contains(title, t.As) {
		title = d.T("search.topic.as", "topic", title, "as", t.As)
	}
	body := []*dom.Node{dom.B().Body(marked(title)...)}
	if t.Coverage != Covered {
		body = append(body, dom.Small().Text(" "+d.T("search."+string(t.Coverage))))
	}
	if note != "" {
		body = append(body, dom.Span().Class("quote").Text(note))
	}
	return dom.Li().DataSet("topic", t.ID).Body(append(body, d.topicLinks(t.Topic)...)...)
}

// topicLinks returns the links to a topic's step, screen, load and finding.
func (d *Dialog) topicLinks(t *Topic) (links []*dom.Node) {
	if t.shown() {
		step := t.Steps[0]
		links = append(links, d.stepLink(step, dom.Markup(d.T("search.watch", "title", d.stepTitle(step)))...))
	}
	if t.Screen != "" {
		link := d.PageLink(t.Screen)
		if t.Screen == viewerlink.ChangesPage {
			link = d.ChangesLink(viewerlink.Sample)
		}
		links = append(links, dom.A().DataSet("to", t.Screen).Text(d.T("search.open")).Attr("href", link))
	}
	if t.Load != nil {
		links = append(links, t.Load.Anchor(&d.Context))
	}
	if t.Finding != "" {
		manual := strings.Replace(findingsURL, "LANG/", strings.TrimPrefix(d.Lang()+"/", "en/"), 1)
		links = append(links, dom.A().Target("_blank").Rel("noopener").Text(d.T("search.finding", "kind", t.Finding)).Attr("href", manual+"#"+t.Finding))
	}
	return links
}

// highlighted returns a function that renders markup and marks the words that match query.
func highlighted(query string) func(string) []*dom.Node {
	split := Highlighter(query)
	words := func(s string) (out []*dom.Node) {
		for _, span := range split(s) {
			if span.Match {
				out = append(out, dom.Elem("mark").Text(span.Text))
			} else {
				out = append(out, dom.Text(span.Text))
			}
		}
		return out
	}
	return func(s string) []*dom.Node { return dom.Rich(s, words) }
}

// Symptoms links each common problem to the load or the step that explains it.
func (d *Dialog) Symptoms() *dom.Node {
	var rows []*dom.Node
	for _, t := range Symptoms() {
		title := dom.Text(t.Title(d.Lang()))
		link := d.stepLink(t.Steps[0], title)
		if t.Load != nil {
			link = dom.A().Href(d.Href(t.Load.Hash())).DataSet("to", route.LoadPage).Body(title)
		}
		rows = append(rows, dom.Li().Body(link))
	}
	return dom.Ul().Class("hits symptoms").Body(rows...)
}

func (d *Dialog) stepLink(s Step, body ...*dom.Node) *dom.Node {
	to := StepHash(s)
	return dom.A().Href(d.Href(to)).DataSet("lesson", cmp.Or(to.Lesson, to.Page)).Body(body...)
}

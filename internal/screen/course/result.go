package course

import (
	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/progress"
	"github.com/informerscope/informerscope/internal/screen/quiz"
	"github.com/informerscope/informerscope/internal/screen/route"
	"github.com/informerscope/informerscope/internal/ui/dom"
)

// SaveResult takes the result along as a text.
type SaveResult struct{}

// result is what the reader has done, to be printed or saved.
func (p *Pages) result() []*dom.Node {
	all := p.Progress().Rows()
	row := func(name string, r progress.Row) *dom.Node {
		cells := []*dom.Node{dom.Th().Scope("row").Text(name)}
		for i, c := range r.Cells(p.T) {
			if i == 2 && r.Part.ID == "" { // all together have no quiz
				cells = append(cells, dom.Td())
			}
			cells = append(cells, dom.Td().Text(c[1]))
		}
		return dom.Tr().Body(cells...)
	}
	head := []*dom.Node{dom.Th().Scope("col").Text(p.T("result.part"))}
	for _, c := range all[0].Cells(p.T) {
		head = append(head, dom.Th().Scope("col").Text(c[0]))
	}
	var rows []*dom.Node
	for _, r := range all {
		rows = append(rows, row(p.T("course."+r.Part.ID), r))
	}
	out := []*dom.Node{
		dom.H1().Text(p.T("result.title")),
		dom.P().Class("lead").Body(dom.Text(p.Today()+" "), dom.Span().Class("name").Text(p.T("result.name"))),
		dom.Table().Class("result").Body(dom.THead().Body(dom.Tr().Body(head...)), dom.TBody().Body(rows...),
			dom.Elem("tfoot").Body(row(p.T("result.all"), progress.Sum(all)))),
		dom.P().Class("quiet").Text(p.T("result.note")),
	}
	missing := p.Progress().Marks.AllMissed()
	out = append(out, p.Quiz.QuizScreen().Review(p.T("result.missing"), missing)...)
	status, refused := p.Saved()
	var bar []*dom.Node
	if len(missing) > 0 {
		bar = append(bar, p.ButtonLink("ask-missed", p.T("result.again"), route.Hash{Page: "quiz", Of: route.MissedQuiz}))
	}
	out = append(out, dom.Div().Class("bar").Body(append(bar, screen.Press("print", p.T("page.print"), quiz.Print{}), screen.Press("save-result", p.T("result.save"), SaveResult{}),
		p.ButtonLink("course", p.T("ex.course"), route.Hash{Page: "course"}), dom.Span().Role("status").Text(p.Tell(status)))...))
	if refused != nil {
		out = append(out, dom.Textarea().ID("share-file").Attr("readonly", "true").Rows(12).Aria("label", p.T("share.text")).Text(p.Tell(refused)))
	}
	return append(out, dom.H2().Text(p.T("ex.list")), p.outcomes(all))
}

// outcomes names each exercise and its outcome, in the order of the course.
func (p *Pages) outcomes(parts []progress.Row) *dom.Node {
	rows := dom.TBody()
	for _, part := range parts {
		for _, x := range part.Part.Exercises() {
			work := p.Progress().Exercises[x.ID]
			link := dom.A().Href(p.Href(route.Hash{Page: "play", Exercise: x.ID})).Body(dom.Markup(x.Text(p.Lang(), "title"))...)
			row := dom.Tr().DataSet("exercise", x.ID).DataSet("tried", work != progress.Work{})
			rows.Append(row.Body(dom.Th().Scope("row").Body(link), dom.Td().Text(p.T(work.Outcome()))))
		}
	}
	return dom.Table().Class("result outcomes").Body(rows)
}

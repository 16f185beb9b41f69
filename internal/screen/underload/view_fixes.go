package underload

import (
	"strings"

	"github.com/informerscope/informerscope/core/load"
	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/story/loadsummary"
	"github.com/informerscope/informerscope/internal/ui/dom"
)

const codeID = "load-code"

// fixes returns the table of trials, under a heading for each effect, and the details of the chosen one.
func (p *Page) fixes() *dom.Node {
	section := dom.Section().Class("load-fixes").Aria("label", p.t("load.fixes"))
	if p.study == nil || p.study.Base == nil {
		return section
	}
	header := loadsummary.Header(p.t)
	column := func(name string) *dom.Node { return dom.Th().Scope("col").Text(name) }
	group := dom.TBody().Body(p.row("", p.baseRow()))
	columns := dom.Tr().Body(
		column(p.t("load.fixes")),
		column(header.Wait).Title(p.t("load.column.wait.about")),
		column(header.Finish).Title(p.t("load.column.finish.about")),
		column(header.Backlog),
	)
	table := dom.Table().Body(dom.THead().Body(columns), group)
	var effect load.Effect
	for _, trial := range p.study.Trials {
		row := loadsummary.TrialRow(p.t, trial)
		if trial.Effect != effect {
			effect = trial.Effect
			heading := dom.Th().Scope("rowgroup").ColSpan(4).Text(row.Effect)
			group = dom.TBody().DataSet("effect", string(effect)).Body(dom.Tr().Body(heading))
			table.Append(group)
		}
		group.Append(p.row(trial.Name, row))
	}
	return section.Body(table, p.details())
}

// baseRow calls the settings the user's only if they differ from the question's example.
func (p *Page) baseRow() loadsummary.Row {
	row := loadsummary.BaseRow(p.t, p.study.Base)
	if !p.form.isEdited() {
		row.Label = p.t("load.row.example")
	}
	return row
}

func (p *Page) row(name string, row loadsummary.Row) *dom.Node {
	choice := dom.Input().Type("radio").Name("load-fix").DataSet("fix", name).Attr("checked", name == p.fix)
	label := dom.Label().Body(choice.OnChange(dom.Send(chooseFix{name})), dom.Span().Text(row.Label))
	return dom.Tr().Body(dom.Th().Scope("row").Body(label), dom.Td().Text(row.Wait), dom.Td().Text(row.Finish), dom.Td().Text(row.Backlog))
}

func (p *Page) details() *dom.Node {
	trial := p.chosen()
	switch {
	case !p.study.IsDone():
		return dom.P().Text(p.t("load.fixes.computing"))
	case trial == nil:
		return dom.P().Text(p.t("load.fixes.choose"))
	}
	code := loadsummary.Code(&p.study.Settings, trial)
	lines := dom.Textarea().ID(codeID).ReadOnly(true).Rows(strings.Count(code, "\n")+1).Attr("wrap", "off").Spellcheck(false)
	return dom.Div().Body(
		dom.P().Text(loadsummary.Join(p.t, loadsummary.About(p.t, trial), loadsummary.Caveat(p.t, p.study, trial))),
		lines.Aria("label", p.t("load.code")).Text(code),
		dom.Div().Class("load-actions").Body(
			screen.Press("copy-go", p.t("load.code.copy"), screen.CopyField{ID: codeID}),
			dom.A().DataSet("act", "apply").Href(p.href(&form{settings: trial.Settings})).Text(p.t("load.apply")),
			dom.Span().Role("status").Text(p.app.Tell(p.Copied)),
		),
	)
}

// fixMenu takes the place of the table in an embed and on a slide.
func (p *Page) fixMenu() *dom.Node {
	menu := dom.Select().DataSet("act", "fix").Aria("label", p.t("load.fixes")).Value(p.fix)
	menu.Append(dom.Option().Value("").Text(p.t("load.fixes")))
	if p.study != nil {
		for _, trial := range p.study.Trials {
			row := loadsummary.TrialRow(p.t, trial)
			menu.Append(dom.Option().Value(trial.Name).Text(row.Label + p.t("join.colon") + row.Effect))
		}
	}
	return menu.OnChange(screen.Typed(func(name string) screen.Msg { return chooseFix{name} }))
}

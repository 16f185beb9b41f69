package course

import (
	"github.com/informerscope/informerscope/internal/ui/dom"
	"github.com/informerscope/informerscope/internal/ui/link"
)

// The timetable of the class on diagnosis, in minutes.
const (
	diagnosisLength = 45
	sampleLength    = 6
	caseLength      = 12
)

// diagnosisPlan is the class in which students diagnose the recordings of link.Cases.
func (p *Pages) diagnosisPlan() *dom.Node {
	var rows []*dom.Node
	row := func(minute int, what *dom.Node) {
		rows = append(rows, dom.Li().Body(dom.Span().Class("when").Text(p.Count("teach.minute", minute)), what))
	}
	open := func(source, title string) *dom.Node {
		return dom.A().DataSet("case", source).Href(p.ViewerLink(link.Link{Source: source})).Text(title)
	}
	row(0, open(link.Sample, p.T("viewer.plan.sample")))
	for i, source := range link.Cases {
		row(sampleLength+i*caseLength, open(source, p.T("viewer."+source)))
	}
	row(sampleLength+len(link.Cases)*caseLength, dom.Span().Text(p.T("teach.end")))
	return dom.Section().Body(dom.H2().Text(p.T("viewer.cases")+" ·\u00a0"+p.Count("teach.minutes", diagnosisLength)),
		dom.P().Class("quiet").Text(p.T("viewer.plan.about")), dom.Ol().Class("stops").Body(rows...))
}

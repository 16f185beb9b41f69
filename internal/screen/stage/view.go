package stage

import (
	"cmp"

	"github.com/informerscope/informerscope/internal/screen/route"
	"github.com/informerscope/informerscope/internal/ui/dom"
	"github.com/informerscope/informerscope/internal/ui/link"
)

// Titled returns the screen's name and subject, for the row above the caption.
func (st *Stage) Titled() *dom.Node {
	kick, rest, _ := st.Mode().Headline()
	rest = cmp.Or(st.Transport.PartOf(), rest)
	return dom.Div().Class("titled").Body(dom.B().Body(dom.Markup(kick)...), dom.Text(" "), dom.Span().Body(dom.Markup(rest)...))
}

// Heading returns the caption, with some rows above it.
func (st *Stage) Heading(above ...*dom.Node) *dom.Node {
	_, _, line := st.Mode().Headline()
	return dom.Div().Class("head").Body(above...).Append(st.Inspector.Headline(line), st.Comparison.ComparedTable(), st.Loop.navigation(false))
}

// ChangesTab links to "Who changes what", and says how many warnings that page has.
func (st *Stage) ChangesTab(to route.Hash, warnings int) *dom.Node {
	to.Page = link.ChangesPage
	tab := dom.A().Class("changes-tab").DataSet("act", "changes").Href(st.Href(to))
	if warnings > 0 {
		return tab.Class("warned").Text(st.Count("changes.view.warnings", warnings))
	}
	return tab.Text(st.T("changes.view.title"))
}

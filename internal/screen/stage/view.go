package stage

import (
	"cmp"

	"github.com/informerscope/informerscope/internal/screen"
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
	return dom.Div().Class("head").Body(above...).Append(st.Inspector.Headline(line), st.Comparison.comparedTable(), st.Loop.navigation(false))
}

// foldButton returns the button in a panel's heading that expands or collapses the panel.
func foldButton(what, title string, open bool) *dom.Node {
	class := "fold"
	if open {
		class += " open"
	}
	return dom.Button().Type("button").Class(class).DataSet("act", what).Aria("expanded", open).
		Body(screen.Icon("step"), dom.Text(title)).OnClick(dom.Send(screen.Fold{What: what}))
}

// titleBar returns the title and the close button of the panel with an id.
func (in *Inspector) titleBar(id, title string, onClose screen.Msg) *dom.Node {
	button := screen.Press(id+"-close", "×", onClose).Class("close").Aria("label", in.T("page.close"))
	return dom.Div().Class("titlebar").Body(dom.H2().ID(id+"-title").TabIndex(-1).Text(title), button)
}

func sourceLink(url string) *dom.Node { return dom.A().Href(url).Target("_blank").Rel("noopener") }

// ChangesTab links to "Who changes what", and says how many warnings that page has.
func (st *Stage) ChangesTab(to route.Hash, warnings int) *dom.Node {
	to.Page = link.ChangesPage
	tab := dom.A().Class("changes-tab").DataSet("act", "changes").Href(st.Href(to))
	if warnings > 0 {
		return tab.Class("warned").Text(st.Count("changes.view.warnings", warnings))
	}
	return tab.Text(st.T("changes.view.title"))
}

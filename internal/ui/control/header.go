package control

import "github.com/informerscope/informerscope/internal/ui/dom"

// pages lists the header's links. web/app/access.css shows a link in the row if the window is as wide as its class asks.
var pages = []struct{ name, label, class string }{
	{"course", "page.lessons", "far"},
	{"gallery", "gallery.title", "far widest"},
	{"play", "page.playground", "far"},
	{"edit", "page.edit", "far wider"},
	{"live", "page.live", "far"},
	{"controller", "viewer.title", "far widest"},
}

// PageLinks returns the header's links to the pages, once for its row and once for its menu. A narrow window shows
// those of the menu, so that every screen has the same header. current is the name of the open page.
func PageLinks(t Text, current string, href func(page string) string) (row []*dom.Node, menu *dom.Node) {
	menu = dom.Div().Class("pages")
	for _, page := range pages {
		link := func() *dom.Node {
			a := dom.A().Href(href(page.name)).Text(t(page.label))
			if page.name == current {
				a.Aria("current", "page")
			}
			return a
		}
		row = append(row, dom.Span().Class(page.class).Body(link()))
		menu.Append(link())
	}
	return row, menu
}

package page

import (
	"github.com/informerscope/informerscope/internal/ui/dom"
	"github.com/informerscope/informerscope/wasm/player"
)

// press is a button that says m.
func (p *Page) press(act, label string, m player.Msg) *dom.Node {
	return dom.Button().Type("button").DataSet("act", act).Text(label).OnClick(dom.Send(m))
}

// leads is a link in the looks of a button.
func (p *Page) leads(act, label string, h player.Hash) *dom.Node {
	return dom.A().Class("plain").DataSet("act", act).Href(p.Link(h)).Text(label)
}

// list is a list of rows below a title; nothing where there are none.
func list(level, title, class string, rows []*dom.Node) []*dom.Node {
	if len(rows) == 0 {
		return nil
	}
	return []*dom.Node{dom.Elem(level).Text(title), dom.Ul().Class(class).Body(rows...)}
}

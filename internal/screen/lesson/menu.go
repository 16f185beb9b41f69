package lesson

import (
	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/stage"
	"github.com/informerscope/informerscope/internal/screen/stage/interleavings"
	"github.com/informerscope/informerscope/internal/ui/browser"
	"github.com/informerscope/informerscope/internal/ui/dom"
)

// menu returns the tools that a reader needs only after the lesson, with the button that shows them.
func (p *Page) menu() *dom.Node {
	hint := p.Explorer.OrdersHint()
	orders := dom.Button().Type("button").DataSet("act", "menu-orders").Hidden(!p.Explorer.HasOrders()).
		Title(p.T("orders.open.title")).Aria("haspopup", "dialog").
		Body(dom.Text(p.T("orders.open")), dom.Small().Hidden(hint == "").Text(hint)).OnClick(openOrders)
	simulator := screen.Press("menu-simulator", p.T("code.tab.1"), stage.Machine{}).Hidden(p.HasLoop())
	label := p.T("lesson.menu")
	return dom.Div().Class("lesson-menu").Body(
		p.Figure.MenuButton("lesson-menu", label).Title(label),
		dom.Div().ID(stage.MenuID).Hidden(!p.Figure.MenuOpen).Body(simulator, orders),
	)
}

// openOrders first focuses the menu's button, to which the dialog then returns the focus when it closes.
func openOrders(dom.Event) dom.Msg {
	browser.FocusOn(browser.Element(stage.MoreID))
	return interleavings.Open{}
}

package page

import (
	"github.com/informerscope/informerscope/internal/screen/stage"
	"github.com/informerscope/informerscope/internal/ui/dom"
)

// closeMenuOnClick closes the menu of a figure or a lesson after a click, also in a host page. The buttons that step
// through details keep it open, because readers press them repeatedly.
func (p *Page) closeMenuOnClick() {
	p.listen("click", func(e dom.Event) {
		isIn := func(selector string) bool { return e.Get("target").Call("closest", selector).Truthy() }
		if p.mounted && p.Figure.MenuOpen && !isIn("#"+stage.MoreID+", .detail") {
			p.say(stage.ShowMenu{Refocus: isIn("#" + stage.MenuID)})
		}
	})
	p.listen("blur", func(dom.Event) {
		if p.mounted && p.Figure.MenuOpen {
			p.say(stage.ShowMenu{})
		}
	})
}

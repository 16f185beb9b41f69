package page

import (
	"slices"

	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/ui/dom"
	"github.com/informerscope/informerscope/wasm/player"
)

// swapButton steps through the comparisons of the delay heap, in the place of partButton. A screen reader hears
// each comparison.
func swapButton(p *Page, layouts []string) *dom.Node {
	if !slices.Contains(layouts, p.Layout()) {
		return p.partButton()
	}
	pic, _ := p.Picture()
	return dom.Button().Type("button").Class("detail swap").DataSet("act", "swap").Title(p.T("keys.time.swap")+" (w)").Body(
		dom.Text(p.T("closeup.heap.next")),
		dom.Span().Class("sr").Aria("live", "polite").Text(diagram.StopText(pic.Shapes)),
	).OnClick(dom.Send(player.NextSwap{}))
}

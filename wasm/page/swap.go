package page

import (
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/ui/dom"
	"github.com/informerscope/informerscope/wasm/player"
)

// swapButton steps through the comparisons of the delay heap. A screen reader hears each of them.
func swapButton(p *Page) *dom.Node {
	pic, _ := p.Picture()
	return dom.Button().Type("button").Class("detail swap").DataSet("act", "swap").Title(p.T("keys.time.swap")+" (s)").Body(
		dom.Text(p.T("closeup.heap.next")),
		dom.Span().Class("sr").Aria("live", "polite").Text(diagram.StopText(pic.Shapes)),
	).OnClick(dom.Send(player.NextSwap{}))
}

package page

import (
	"github.com/informerscope/informerscope/internal/screen/lesson/calls"
	"github.com/informerscope/informerscope/internal/ui/dom"
	"github.com/informerscope/informerscope/wasm/player"
)

// valuesID is the id of the group of buttons that lie over the values of an index.
const valuesID = "values"

// callRow returns the buttons of a figure. If the render removes the one with the focus, Step gets the focus.
func callRow(p *Page) *dom.Node {
	row := player.CallRow(p.Player)
	if p.Mounted() {
		focused := window().Get("document").Call("querySelector", "#"+calls.RowID+" :focus")
		p.later(func() {
			if focused.Truthy() && !focused.Get("offsetParent").Truthy() {
				focusOn(element(stepID))
			}
		})
	}
	return row.View(p.T)
}

func valueButtons() *dom.Node {
	return dom.Div().ID(valuesID).Class("values").OnClick(func(e dom.Event) dom.Msg { return calls.Lookup(tokenOf(e)) })
}

// layValues lays a button of at least a size over each value that the reader can look up.
func layValues(p *Page, size float64) {
	var spots []player.Spot
	var labels []string
	if player.TakesLookups(p.Player) {
		for _, v := range calls.Values(p.stage.shapes) {
			spots = append(spots, grown(player.Spot{ID: v.ID, X0: v.X0, Y0: v.Y0, X1: v.X1, Y1: v.Y1}, size))
			labels = append(labels, visible(calls.Lookup(v.ID).Commands))
		}
	}
	p.lay(&p.laidValues, valuesID, spots, labels)
}

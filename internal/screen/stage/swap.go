package stage

import (
	"slices"

	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/closeup"
	"github.com/informerscope/informerscope/internal/ui/dom"
	"github.com/informerscope/informerscope/wasm/scene"
)

// NextSwap plays the delay heap up to its next comparison, and pauses there. It first replays the step that is
// shown, and then goes on to the next step.
type NextSwap struct{}

// swapWalk is the way from one comparison to the next.
const swapWalk = "swap"

// swapState is a position among the comparisons of a step.
type swapState struct {
	place    sourcePlace
	from, to int // stops of the step's motion, from 1; 0 is its start in from, and its end in to
}

// OffersSwaps reports whether the stage shows the delay heap's close-up, in which NextSwap works.
func (tr *Transport) OffersSwaps() bool {
	if !tr.Detailed() || tr.isCompared() || tr.Head().Part > 0 {
		return false
	}
	plan := tr.Canvas.DrawnPlan()
	return plan == scene.Tree && closeup.Draws(plan, tr.Shown())
}

// swapOf returns the stop at which the stage pauses, or 0.
func (tr *Transport) swapOf() int {
	isPaused := tr.swap.to > 0 && tr.swap.place == tr.Source.SourcePlaceOf()
	if !isPaused || !tr.OffersSwaps() || tr.Source.momentOf().isInside {
		return 0
	}
	return tr.swap.to
}

func (NextSwap) do(tr *Transport) {
	if !tr.OffersSwaps() {
		return
	}
	tr.Head().Playing, tr.Hash.Line = false, ""
	count := func() int { return len(diagram.Stops(tr.Canvas.ShownStep().Draw().Trips())) }
	from := tr.swapOf()
	place := tr.Source.SourcePlaceOf()
	wasPlayed := tr.swap.place == place && !tr.Head().Last()
	if from == 0 && (wasPlayed || count() == 0) {
		tr.Mode().Next()
		if tr.Source.SourcePlaceOf() == place || count() == 0 {
			return
		}
	}
	tr.goSwap(from, (from+1)%(count()+1))
}

func (tr *Transport) goSwap(from, to int) {
	tr.Stop()
	tr.Ask.Open = false
	tr.swap = swapState{tr.Source.SourcePlaceOf(), from, to}
	tr.Walked = Walk{What: swapWalk}
}

// finishSwaps plays the rest of a step that pauses at a comparison, and reports whether there was a rest.
func (tr *Transport) finishSwaps() bool {
	from := tr.swapOf()
	if from > 0 {
		tr.goSwap(from, 0)
	}
	return from > 0
}

// undoSwap goes back to the step's previous comparison, and reports whether there is one.
func (tr *Transport) undoSwap() bool {
	if tr.swapOf() < 2 {
		return false
	}
	tr.Stop()
	tr.swap.to--
	tr.Canvas.painted = pictureKey{}
	return true
}

// swapButton steps through the comparisons of the delay heap, in the place of PartButton. A screen reader hears
// each comparison.
func (tr *Transport) swapButton(layouts ...string) *dom.Node {
	if !slices.Contains(layouts, tr.Layout()) {
		return tr.PartButton()
	}
	pic, _ := tr.Canvas.Picture()
	return dom.Button().Type("button").Class("detail swap").DataSet("act", "swap").Title(tr.T("keys.time.swap")+" (w)").Body(
		dom.Text(tr.T("closeup.heap.next")),
		dom.Span().Class("sr").Aria("live", "polite").Text(diagram.StopText(pic.Shapes)),
	).OnClick(dom.Send(NextSwap{}))
}

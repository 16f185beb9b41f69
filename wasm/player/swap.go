package player

import (
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/closeup"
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
func OffersSwaps(p *Player) bool {
	if !p.Detailed() || p.Compared() != nil || p.Head.Part > 0 {
		return false
	}
	plan := p.Head.Line.Sizer(p.Head.Step).Drawn(p.Plan())
	return plan == scene.Tree && closeup.Draws(plan, p.Shown())
}

// swapOf returns the stop at which the stage pauses, or 0.
func swapOf(p *Player) int {
	isPaused := p.swap.to > 0 && p.swap.place == sourcePlaceOf(p)
	if !isPaused || !OffersSwaps(p) || momentOf(p).isInside {
		return 0
	}
	return p.swap.to
}

func (NextSwap) do(p *Player) {
	if !OffersSwaps(p) {
		return
	}
	p.Head.Playing, p.Hash.Line = false, ""
	count := func() int { return len(diagram.Stops(shownStep(p).Draw().Trips())) }
	from, place := swapOf(p), sourcePlaceOf(p)
	wasPlayed := p.swap.place == place && !p.Head.Last()
	if from == 0 && (wasPlayed || count() == 0) {
		p.mode().next()
		if sourcePlaceOf(p) == place || count() == 0 {
			return
		}
	}
	goSwap(p, from, (from+1)%(count()+1))
}

func goSwap(p *Player, from, to int) {
	p.stop()
	p.Ask.Open = false
	p.swap = swapState{sourcePlaceOf(p), from, to}
	p.walked = walk{what: swapWalk}
}

// finishSwaps plays the rest of a step that pauses at a comparison, and reports whether there was a rest.
func finishSwaps(p *Player) bool {
	from := swapOf(p)
	if from > 0 {
		goSwap(p, from, 0)
	}
	return from > 0
}

// undoSwap goes back to the step's previous comparison, and reports whether there is one.
func undoSwap(p *Player) bool {
	if swapOf(p) < 2 {
		return false
	}
	p.stop()
	p.swap.to--
	p.painted = pictureKey{}
	return true
}

// swapMove returns the motion to the current comparison.
func swapMove(p *Player) Move {
	end := shownStep(p).Draw().Between(p.swap.from, p.swap.to)
	return playback(swapWalk, Picture{end.Shapes, end.W, end.H, p.Spoken()}, end.Acts(), p.Head.Speed)
}

package player

import (
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/loop"
	"github.com/informerscope/informerscope/wasm/draw"
)

// Durations of the opening of a box, in ms. At the start of a lesson, the four boxes stand still first.
const (
	openingMs  = 900.0
	overviewMs = 900.0
)

// opens reports whether the stage has just gone inside a box of the control loop: the user opened one, or
// went from one lesson to the start of a lesson about another box.
func (p *Player) opens(was, is pictureKey) bool {
	if is.page == "" || is.engines != "" || is.page == "live" {
		return false
	}
	var boxes [2]bool
	if is.loop == nil {
		boxes[0], boxes[1] = loop.Inside(is.plan)
	}
	changed := boxes != p.openBoxes && is.loop == nil
	p.openBoxes = boxes
	starts := was.page == "lesson" && is.page == "lesson" && p.opening && p.Head.First() && p.Layout() != "embed"
	return changed && !p.calm() && (starts || was.loop != nil && p.hasLoop())
}

// openingMove grows the box whose inside the picture shows. It starts from the loop that was on the stage, or
// from an empty one at the start of a lesson.
func (p *Player) openingMove(outside *loop.Diagram, k pictureKey) Move {
	p.motion = motion{what: "open", outside: outside}
	pic, wait := p.draw(k), 0.0
	var from diagram.Picture
	if outside != nil && p.hasLoop() {
		from = outside.Around(p.Hash.selection())
	} else {
		from = loop.Overview(loop.View{Layout: k.layout, Lang: p.Lang(), W: pic.W, H: pic.H}).Picture()
		wait = overviewMs
	}
	informer, queue := loop.Inside(k.plan)
	opening := diagram.NewOpening(from, pic.step, [4]bool{diagram.Informer: informer, diagram.Queue: queue})
	return Move{What: "open", Ms: wait + openingMs, W: pic.W, H: pic.H, Title: pic.Title,
		Frame: func(ms float64) []draw.Shape { return opening.At((ms - wait) / openingMs) }}
}

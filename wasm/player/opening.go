package player

import (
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

// openingMove grows the box whose inside the picture shows.
func (p *Player) openingMove(k pictureKey) Move {
	pic, wait := p.draw(k), overviewMs
	if p.hasLoop() {
		wait = 0
	}
	frame := loop.Opening(k.plan, loop.View{Layout: k.layout, Lang: p.Lang(), W: pic.W, H: pic.H}, pic.Shapes)
	p.motion = motion{what: "open"}
	return Move{What: "open", Ms: wait + openingMs, W: pic.W, H: pic.H, Title: pic.Title,
		Frame: func(ms float64) []draw.Shape { return frame((ms - wait) / openingMs) }}
}

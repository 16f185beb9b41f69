package film

import (
	"github.com/informerscope/informerscope/internal/diagram/loop"
	"github.com/informerscope/informerscope/wasm/draw"
	"github.com/informerscope/informerscope/wasm/model"
	"github.com/informerscope/informerscope/wasm/scene"
)

func (k Look) selection() loop.Selection {
	return loop.Selection{Informer: k.Informer, Controller: k.Controller, Key: k.Key, Plan: k.View}
}

func (k Look) diagram(line *model.Timeline, n int, layout scene.Layout) *loop.Diagram {
	m := line.Loop(n, 0)
	return loop.Build(m, k.selection().Apply(m, loop.View{Layout: layout, Lang: k.Lang}))
}

// stage returns the shapes of step n, the moves that lead to them, and the shapes for a still image.
func (k Look) stage(line *model.Timeline, n int, v scene.View) (shapes []draw.Shape, leading []scene.Move, still []draw.Shape) {
	if line = line.Open(n, k.selection()); !line.IsLoop() {
		shapes, leading = moves(line, n, v)
		return shapes, leading, scene.Trail(shapes, leading)
	}
	before, after := k.diagram(line, n-1, v.Layout), k.diagram(line, n, v.Layout)
	return after.Shapes, loop.Moves(before, after), after.Shapes
}

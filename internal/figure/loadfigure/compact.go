package loadfigure

import (
	"github.com/informerscope/informerscope/core/load"
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram/layout"
	"github.com/informerscope/informerscope/internal/diagram/loadgraph"
)

// Compact returns only the graphs of a playback at its target, with their titles, and their height at a width.
func Compact(t load.Text, lang string, trial *load.Trial, p *Playback, w float64) (shapes []draw.Shape, h float64) {
	for p.IsBehind() {
		p.Advance(0, 0, load.MaxSteps)
	}
	area := layout.Rect{W: w, H: Height(len(p.Runs), w)}
	c := &draw.Canvas{}
	p.paintTitles(c, t, trial, area)
	view := loadgraph.View{W: area.W, H: area.H, Lang: lang, Text: t, Sparse: true}
	return append(c.Out, p.Frame(view).Shapes...), area.H
}

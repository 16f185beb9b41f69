package player

import (
	"math"
	"strings"

	"github.com/informerscope/informerscope/internal/diagram/flow"
	"github.com/informerscope/informerscope/internal/diagram/pipeline"
	"github.com/informerscope/informerscope/internal/viewname"
	"github.com/informerscope/informerscope/wasm/scene"
)

// The smallest room of a diagram, px. On a smaller stage, its text shrinks.
const minRoomW, minRoomH = 340, 230

// diagramOptions fits the pipeline diagram to the stage. Without a stage, as in an exported file, the diagram
// has its natural width and the height of its contents.
func (p *Player) diagramOptions(v scene.View) (o pipeline.Options) {
	o.W, o.H = v.Size()
	if p.Hash.Page == "live" && p.Live != nil {
		o.Sizer, o.Live = p.LiveScreen().Sizer(), v.Options.Live
	} else if p.Head != nil {
		o.Sizer = p.Head.Line.Sizer(p.Head.Step)
	}
	if other, at, ok := p.other(); ok { // both branches need one layout, or every key would seem to have moved
		o.Sizer = o.Sizer.With(pipeline.Step{State: other.Line.At(at), Prev: other.Line.At(at - 1), Now: other.Line.Step(at).At})
	}
	o.Controls = p.pipelineControls()
	o.Lookups = TakesLookups(p) && drawnPlan(p) == viewname.Index
	boxW, boxH := p.Window.BoxW, p.Window.BoxH
	if boxW <= 0 || boxH <= 0 {
		if p.Head != nil {
			o.H = p.Head.Line.FullHeight(v)
		}
		return o
	}
	zoom := 1.0
	if v.Detail.Recent && p.Layout() == "wide" { // a real cluster needs room more than large text
		zoom = 0.8
	}
	o.W, o.H = roomOnStage(v, boxW, boxH, zoom)
	o.Links = p.Layout() != "embed"
	return o
}

// roomOnStage returns the size at which a view fills a stage. A zoom below 1 gives more room and smaller text.
func roomOnStage(v scene.View, stageW, stageH, zoom float64) (w, h float64) {
	w, h = v.Size()
	scale := zoom * min(stageW/(w+2*scene.Margin), stageH/(h+2*scene.Margin))
	scale = max(scale, (v.MinText()-1)/v.MinText())
	w = max(math.Floor(stageW/scale-2*scene.Margin), minRoomW)
	h = max(math.Floor(stageH/scale-2*scene.Margin), minRoomH)
	return w, h
}

// followLink handles a click on a link in the pipeline diagram. It returns false if the ID is not a link.
func (p *Player) followLink(id string) bool {
	if plan, ok := strings.CutPrefix(id, pipeline.PlanPrefix); ok {
		Plan{Of: plan}.do(p)
		return true
	}
	zone, ok := strings.CutPrefix(id, flow.MorePrefix)
	if ok {
		p.explain(zone)
	}
	return ok
}

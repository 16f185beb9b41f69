// Package stages lists the windows in which every lesson must be legible. A test in internal/screen/router checks
// each step on a stage of the size given here, and a browser test checks that the page provides that size.
package stages

// Window is a browser window, and the smallest stage that a lesson gets in it. All sizes are in CSS px.
type Window struct {
	W, H           float64
	Link           string // parameters for the lesson's link
	StageW, StageH float64
	PipelineW      float64 // replaces StageW for the whole pipeline, which is the widest diagram
	MinLabel       float64
}

// Windows are a laptop with and without the browser's toolbars, an embed, two phones, and a phone on its side.
var Windows = []Window{
	{1366, 768, "", 826, 476, 840, 13},
	{1366, 650, "", 826, 358, 840, 13},
	{640, 360, "&embed", 632, 240, 632, 12},
	{390, 844, "", 382, 422, 382, 12},
	{360, 740, "", 360, 422, 360, 12},
	{640, 360, "", 632, 240, 632, 12},
}

// Width returns the width of the stage, for the whole pipeline or for any other diagram.
func (w Window) Width(wholePipeline bool) float64 {
	if wholePipeline {
		return w.PipelineW
	}
	return w.StageW
}

package timeline

import (
	"slices"

	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/fieldnotes"
	"github.com/informerscope/informerscope/internal/diagram/pipeline"
	"github.com/informerscope/informerscope/internal/diagram/scene"
	"github.com/informerscope/informerscope/scenarios"
	"github.com/informerscope/informerscope/scenarios/viewname"
)

// Limits on the steps that share a layout. Each of them costs a copy of the state.
const (
	maxSharedSteps   = 32
	maxSizedSteps    = 200    // in a whole run
	maxSharedEvents  = 50_000 // in a whole run
	maxSessionEvents = 5_000  // in a whole session, whose layout is made again at each step
	quietSteps       = 8
)

// Sizer returns what keeps the diagram's layout around step n. The steps of a lesson share one. The
// type is internal to this module, and its API can change.
func (t *Timeline) Sizer(n int) *pipeline.Sizer {
	if n >= 0 && n < len(t.chapters) {
		return t.chapters[n]
	}
	if t.IsLoop() || t.rec.Len() > maxSessionEvents {
		t.sizer.Script = t.script(n)
		return &t.sizer
	}
	n = max(t.First(), min(n, t.Last()))
	if t.recent.sizer == nil || t.recent.n != n || t.recent.step != t.Step(n) {
		first := max(t.First(), (n/quietSteps-1)*quietSteps)
		steps := t.diagramSteps(first, n+1)
		t.recent = recentSizer{n, t.Step(n), &pipeline.Sizer{Outer: t.sizer.Outer, Steps: func() []pipeline.Step { return steps }}}
		t.recent.sizer.Script = t.script(n)
	}
	return t.recent.sizer
}

// Legend returns the labels that the diagram gives to the keys.
func (t *Timeline) Legend() *diagram.Legend {
	if t.trunk != nil { // a key that the reader adds does not rename the lesson's keys
		return t.Sizer(t.Last()).Legend(t.rec)
	}
	return t.sizer.Legend(t.rec)
}

// recentSizer sizes a step without a chapter for the steps just before it. A part grows at once, shrinks after
// quietSteps, and has the same size when a link replays the session.
type recentSizer struct {
	n     int
	step  Step
	sizer *pipeline.Sizer
}

// diagramSteps returns the steps from first up to, but not including, end.
func (t *Timeline) diagramSteps(first, end int) (steps []pipeline.Step) {
	for n := first; n < end; n++ {
		step := pipeline.Step{Now: t.Step(n).At, Subject: t.Step(n).Subject}
		if n > t.First() {
			step.Prev = t.At(n - 1)
			step.Began = t.Step(n - 1).At
		}
		step.State = t.At(n)
		steps = append(steps, step)
	}
	return steps
}

// findChapters makes the steps of a run share their layout, unless the run is too long.
func (t *Timeline) findChapters(run *scenarios.Run) {
	switch {
	case t.rec.Len() > maxSharedEvents:
	case !t.IsLoop():
		t.cutChapters(run.Asks)
	case len(run.Steps) <= maxSizedSteps:
		t.loop.run.Steps = t.moments
	}
}

// cutChapters divides the steps into stretches that share a Sizer. A lesson's own chapters often have only three
// steps, and the boxes would move too often.
func (t *Timeline) cutChapters(asks func(step int) bool) {
	pool := &pipeline.Pool{}
	for len(t.chapters) <= t.Last() {
		first := len(t.chapters)
		end := min(t.Last()+1, first+maxSharedSteps)
		byPlan := map[string]*pipeline.Sizer{}
		for n := first; n < end; n++ {
			script := t.script(n)
			if byPlan[script.Plan] == nil {
				steps := func() []pipeline.Step { return t.chapterSteps(first, end, script.Plan, asks) }
				byPlan[script.Plan] = &pipeline.Sizer{Enlarge: true, Outer: t.sizer.Outer, Script: script, Steps: steps, Pool: pool}
			}
			t.chapters = append(t.chapters, byPlan[script.Plan])
		}
	}
}

// chapterSteps returns the steps from first up to end that have a plan of their own, and those at which their motion
// starts. For the plan "", it returns them all.
func (t *Timeline) chapterSteps(first, end int, plan string, asks func(step int) bool) (steps []pipeline.Step) {
	start := max(0, first-1)
	for i, step := range t.diagramSteps(start, end) {
		n := start + i
		step.Asked = asks(n)
		if plan == "" || t.script(n).Plan == plan {
			steps = append(steps, step)
		} else if t.script(n+1).Plan == plan {
			steps = append(steps, pipeline.Step{State: step.State, Now: step.Now})
		}
	}
	return steps
}

func scriptsOf(run *scenarios.Run) (scripts []pipeline.Script) {
	l := run.Lesson
	script := pipeline.Script{Usual: l.GraphView(), Show: l.Show, Detailed: scenarios.Find(l.ID) == nil}
	// The course's lessons and exercises were written for the whole diagram, and a control loop has its own details.
	isFigure := script.Detailed && l.Exercise() == nil && l.Program() == nil
	if isFigure {
		script.Omitted = omittedTopics(l)
	}
	if isFigure && run.Recorder.Len() <= maxSharedEvents {
		script.Fields = fieldnotes.Of(run.Recorder)
	}
	for _, item := range l.Items {
		script.Plan = item.View
		if item.View == viewname.Sequence { // a reader who chooses the graph gets the usual one
			script.Plan = ""
		}
		scripts = append(scripts, script)
	}
	return scripts
}

func (t *Timeline) script(n int) pipeline.Script {
	if len(t.scripts) == 0 {
		return pipeline.Script{}
	}
	return t.scripts[max(0, min(n, len(t.scripts)-1))]
}

// FullHeight returns the height at which a view shows all items at every step. A long timeline keeps the
// natural height.
func (t *Timeline) FullHeight(v scene.View) float64 {
	if t.trunk != nil && !t.IsLoop() {
		return t.trunk.FullHeight(v)
	}
	_, h := v.Size()
	if len(t.chapters) > maxSizedSteps {
		return h
	}
	for _, v.Options.Sizer = range slices.Compact(slices.Clone(t.chapters)) {
		h = max(h, v.FullHeight())
	}
	return h
}

// ContentHeight returns how much of a view's height the fullest step needs. It returns 0 for a long timeline, a
// branch and a control loop, which use the whole height.
func (t *Timeline) ContentHeight(v scene.View) (h float64) {
	if t.trunk != nil || len(t.chapters) > maxSizedSteps {
		return 0
	}
	for _, v.Options.Sizer = range slices.Compact(slices.Clone(t.chapters)) {
		h = max(h, v.ContentHeight())
	}
	return h
}

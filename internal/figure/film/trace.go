package film

import (
	"cmp"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/story/timeline"
	"github.com/informerscope/informerscope/scenarios"
	"github.com/informerscope/informerscope/scenarios/viewname"
)

// FromTrace returns a recorded trace as a Film, with the same step numbers as the web app. Its Lesson
// has no captions and its Run has no World.
func FromTrace(name string, rec *trace.Recorder) *Film {
	line := timeline.New(rec, 0, nil)
	line.CutSteps()
	engine := cmp.Or(line.Head().Engine().Name, "workqueue")
	lesson := &scenarios.Lesson{ID: name, Engines: []string{engine}, View: "all"}
	if engine == "workqueue" {
		lesson.View = "workqueue"
	}
	lesson.View = cmp.Or(viewname.OfStructure(line.Head().Structure.Name), lesson.View)
	for _, w := range line.Head().Workers {
		lesson.Workers = append(lesson.Workers, w.Name)
	}
	f := &Film{Lesson: lesson, Line: line, Run: &scenarios.Run{Lesson: lesson, Engine: engine, Recorder: rec}}
	var before mark
	from := uint64(1)
	for n := range line.Last() + 1 {
		step := line.Step(n)
		f.Run.Steps = append(f.Run.Steps, scenarios.Step{Label: step.Label, From: from, To: step.End, At: step.At})
		f.marks = append(f.marks, before)
		s := f.At(n)
		before, from = mark{s.CallCount, s.APICount}, step.End+1
	}
	return f
}

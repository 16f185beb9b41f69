package quiz

import (
	"slices"

	"github.com/informerscope/informerscope/internal/diagram/loop"
	"github.com/informerscope/informerscope/internal/story/tell"
	"github.com/informerscope/informerscope/internal/story/timeline"
	"github.com/informerscope/informerscope/scenarios"
)

// describedViews are the parts of a pipeline's state that State lists.
var describedViews = []string{"q", "d", "p", "heap", "rq", "F", "S", "I", "pend"}

// MaxViewLength limits the content of one part, in characters.
const MaxViewLength = 200

// State describes the diagram of a question for a screen reader, in the notation of scenarios. It leaves
// out empty parts, and returns nil if the lesson cannot run.
func (q Question) State(lang string) (views []scenarios.View) {
	run, err := q.Lesson.Open("")
	if err != nil {
		return nil
	}
	line := timeline.Played(run)
	step := max(q.Step-1, 0)
	if line.IsLoop() {
		for _, table := range loop.Build(line.Loop(step, 0), loop.View{Lang: lang}).Tables() {
			views = append(views, scenarios.View{Name: table.Title, Help: table.Brief()})
		}
		return views
	}
	state := line.At(step)
	for _, view := range scenarios.HeldBy(run.World.Config().Queue, lang) {
		content := state.View(view.Name, 0, 0)
		isEmpty := content == "" || content == "[]" || content == "{}"
		if slices.Contains(describedViews, view.Name) && !isEmpty {
			view.Example = tell.Middle(content, MaxViewLength)
			views = append(views, view)
		}
	}
	return views
}

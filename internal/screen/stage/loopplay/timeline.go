package loopplay

import (
	"github.com/informerscope/informerscope/internal/diagram/loop"
	"github.com/informerscope/informerscope/internal/story/timeline"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/scenarios"
)

// TimelineSteps describes the steps for the timeline below the diagram. Outside a lesson, lesson and run are nil.
func TimelineSteps(line *timeline.Timeline, lesson *scenarios.Lesson, run *scenarios.Run, current int, lang string) loop.Steps {
	steps := loop.Steps{Current: current - line.First()}
	for n := line.First(); n <= line.Last(); n++ {
		steps.Ends = append(steps.Ends, line.Source().Step(n).End)
		steps.Times = append(steps.Times, line.Source().Step(n).At)
		chapter := ""
		reached := n <= current // the title of a later chapter can name the fix
		if run != nil && n > 0 && reached && run.Steps[n].Chapter != run.Steps[n-1].Chapter {
			chapter = text.Plain(lesson.Text(lang, run.Steps[n].Chapter))
		}
		steps.Chapters = append(steps.Chapters, chapter)
		steps.Questions = append(steps.Questions, run != nil && run.Steps[n].Gate != nil)
	}
	return steps
}

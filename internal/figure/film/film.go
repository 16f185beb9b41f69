package film

import (
	"strings"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/internal/diagram/loop"
	"github.com/informerscope/informerscope/internal/diagram/pipeline"
	"github.com/informerscope/informerscope/internal/story/tell"
	"github.com/informerscope/informerscope/internal/story/timeline"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/scenarios"
)

// Film is a lesson played to its end on one engine, to be looked at step by step. Use Record.
type Film struct {
	Lesson *scenarios.Lesson
	Run    *scenarios.Run
	Line   *timeline.Timeline
	marks  []mark // of each step
	cursor *state.State
	sides  []*Film // of a comparison, or nil

	director Director // nil unless the film has several scenes
}

// mark is how many calls there were before a step.
type mark struct{ calls, api int }

// Open is Record on the lesson's default engine, or on its fallback.
func Open(l *scenarios.Lesson) (*Film, error) {
	return scenarios.WithFallback(l, func(l *scenarios.Lesson) (*Film, bool, error) {
		f, err := Record(l.OnEngine(""))
		return f, err == nil && len(f.Run.Failures) == 0, err
	})
}

// Record plays the lesson on an engine. What was refused on the way comes as an error, with
// the film up to there; the film is nil only when there is nothing to see at all.
func Record(l *scenarios.Lesson, engine string) (*Film, error) {
	f := &Film{Lesson: l}
	var err error
	f.Run, err = l.Play(engine, func(_ int, _ *state.State, calls, api int, _ *scenarios.Run) {
		f.marks = append(f.marks, mark{calls, api})
	})
	if f.Run == nil || len(f.Run.Steps) == 0 {
		return nil, err
	}
	f.Line = timeline.Played(f.Run)
	return f, err
}

// Last is the number of the last step.
func (f *Film) Last() int { return len(f.Run.Steps) - 1 }

// Name is what step n is called.
func (f *Film) Name(n int, lang string) string { return f.Lesson.Label(lang, f.Run.Steps[n].Label) }

// Beat is the caption of step n, with its marks. A step without a caption gets a generated one, as in
// the web app.
func (f *Film) Beat(n int, lang string) string {
	return tell.WithVersion(f.caption(n, lang), f.Lesson, lang)
}

func (f *Film) caption(n int, lang string) string {
	switch {
	case f.director != nil:
		return f.director.Caption(n, lang)
	case f.sides != nil:
		return strings.Join(f.comparedCaptions(n, lang), " ")
	case n <= 0 || n > f.Last() || f.Run.Steps[n].Beat != "":
		return f.Run.Beat(n, lang)
	case f.Line.IsLoop() && !f.Lesson.IsShort():
		return loop.Caption(f.Line.Loop(n, 0), lang)
	}
	s := f.Line.At(n)
	teller := tell.Teller{Say: pipeline.Wording(s, text.For(lang).Text), Lang: lang}
	return teller.Caption(tell.Moment{Line: f.Line, Step: n, State: s, Run: f.Run})
}

// Since is how many handler calls and API calls there were before step n: what View wants.
func (f *Film) Since(n int) (calls, api int) { return f.marks[n].calls, f.marks[n].api }

// At is the state after step n. It is the film's own and good until the next call: going
// forward applies what happened, going back seeks.
func (f *Film) At(n int) *state.State {
	if f.Line.IsLoop() {
		return f.Line.At(n)
	}
	to := f.Run.Steps[n].To
	if f.cursor == nil || f.cursor.Seq > to {
		f.cursor = f.Line.At(n).Clone()
	}
	for f.cursor.Seq < to {
		f.cursor.Apply(f.Run.Recorder.Event(f.cursor.Seq + 1))
	}
	return f.cursor
}

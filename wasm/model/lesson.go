package model

import (
	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/internal/diagram/loop"
	"github.com/informerscope/informerscope/scenarios"
)

// Played is the timeline of a lesson that has run: its steps, with the workers of the lesson
// there from the start.
func Played(run *scenarios.Run) *Timeline {
	t := New(run.Recorder, run.Steps[0].To, func(s *state.State) {
		for _, w := range run.Lesson.Workers {
			s.AddWorker(w)
		}
	})
	for n, st := range run.Steps[1:] {
		t.CutAt(st.Label, st.To, st.At)
		if items := run.Lesson.Items; n+1 < len(items) {
			t.steps[n+1].Subject = items[n+1].Subject
		}
	}
	t.findChapters(run)
	if t.IsLoop() {
		var subjects, captions string
		for _, item := range run.Lesson.Items {
			subjects, captions = subjects+item.Subject, captions+run.Lesson.Text("en", item.Beat)
		}
		t.loop.detail = loop.DetailFor(subjects, captions)
	}
	return t
}

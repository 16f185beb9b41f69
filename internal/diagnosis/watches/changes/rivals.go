package changes

import (
	"slices"

	"github.com/informerscope/informerscope/internal/diagnosis/analysis/evidence"
	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes/history"
)

// findRivals notes the owners that take a finding's object from each other.
func (t *Tracker) findRivals(f *Finding) {
	isRewritten := f.Kind == KindLoop || f.Kind == KindFight
	canBeClaimed := f.Kind == KindRollout || isRewritten && slices.ContainsFunc(f.Paths, history.IsOwnership)
	if o := t.Find(f.Object); o != nil && canBeClaimed {
		f.Rivals = o.Rivals(f.First)
	}
}

// addRivals words a finding as a conflict between owners. One controller often writes for all of them.
func (w Words) addRivals(out *evidence.Finding, f Finding) {
	if len(f.Rivals) == 0 {
		return
	}
	args := []string{"list", w.list(f.Rivals, w.Path, "and"), "object", f.Object.String(), "kind", f.Object.Kind}
	out.Headline = w.sentences(w.Say("rivals.headline", args...), out.Headline)
	out.Advice = w.Say("rivals.advice", args...)
	out.Lesson, out.LessonStep = evidence.SplitLesson(fightLesson)
	if f.Kind != KindRollout { // its title names the harm
		out.Title = w.Say("rivals.title", args...)
	}
}

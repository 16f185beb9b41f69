package page

import (
	"slices"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/internal/screen/course/corepath"
	"github.com/informerscope/informerscope/internal/screen/playground"
	"github.com/informerscope/informerscope/internal/screen/stage"
	"github.com/informerscope/informerscope/internal/screen/stage/loopplay"
	"github.com/informerscope/informerscope/internal/ui/dom"
	"github.com/informerscope/informerscope/scenarios"
)

// taughtBy reports whether a reader who has reached a lesson has also taken the needed one.
func taughtBy(l, needed *scenarios.Lesson) bool {
	if at := corepath.Position(l); at > 0 {
		return corepath.Position(needed) > 0 && corepath.Position(needed) <= at
	}
	return l == needed || slices.ContainsFunc(l.Before(), func(before *scenarios.Lesson) bool { return taughtBy(before, needed) })
}

func TestALessonOffersOnlyExercisesThatItHasPrepared(t *testing.T) {
	p, offers := shownAt(1400, "#p=course"), 0
	for _, l := range scenarios.List() {
		links := htmlOf(dom.Div().Body(p.Course.ExercisesAfter(l)...))
		for _, x := range scenarios.Exercises() {
			if !strings.Contains(links, "ex="+x.ID) {
				continue
			}
			offers++
			for _, number := range x.After {
				if !taughtBy(l, scenarios.Find(number)) {
					t.Errorf("%s offers %s before %s is taught", l.ID, x.ID, number)
				}
			}
		}
	}
	if offers != len(scenarios.Exercises()) {
		t.Errorf("the lessons make %d offers, want one for each of %d exercises", offers, len(scenarios.Exercises()))
	}
}

func TestAnExerciseStatesItsGoalExplainsItsSolutionAndLeadsOn(t *testing.T) {
	for _, x := range scenarios.Exercises() {
		p := shownAt(1400, "#ex="+x.ID)
		if aboveCaption, _, _ := strings.Cut(htmlOf(viewOf(p).Head), "<h1"); !strings.Contains(aboveCaption, `data-role="goal"`) {
			t.Errorf("%s: the goal is not above the caption", x.ID)
		}
		why := p.T("lesson.exercise.why")
		if strings.Contains(htmlOf(withClass(t, "exercise", viewOf(p).Side)), why) || !strings.Contains(htmlOf(withClass(t, "exercise", viewOf(shownAt(1400, "#ex="+x.ID, playground.Solve{})).Side)), why) {
			t.Errorf("%s: the explanation must appear with the solution, and not before", x.ID)
		}
		want, _ := shownAt(1400, "#s="+corepath.LessonOf(x).ID).Course.Onward()
		if got, _ := p.Course.Onward(); got != want || got == "" {
			t.Errorf("%s leads to %q, but its lesson leads to %q", x.ID, got, want)
		}
	}
	for _, plan := range scenarios.Paths() {
		for _, stop := range plan.Stops {
			if stop.Exercise == nil {
				continue
			}
			if link, _ := shownAt(1400, "#p=play&ex="+stop.Exercise.ID+"&of="+plan.ID).Course.Onward(); !strings.Contains(link, "of=") {
				t.Errorf("%s leaves the plan %s for %q", stop.Exercise.ID, plan.ID, link)
			}
		}
	}
}

func TestTheEditorOfAnExerciseWarnsOfAnErrorThatGoWouldDiscard(t *testing.T) {
	x := shownAt(1400, "#ex=follow-the-child").Head().Exercise
	for code, want := range map[string]bool{"r.Status().Update(ctx, w)": true, "_ = r.Status().Update(ctx, w)": false} {
		typed := stage.LoopAction{Action: loopplay.Type, Value: strings.Replace(x.Fixed(), "Status.Patch w", code, 1)}
		p := shownAt(1400, "#ex="+x.ID, typed, stage.LoopAction{Action: loopplay.Apply})
		if got := strings.Contains(htmlOf(withClass(t, "exercise", viewOf(p).Side)), "Go would discard"); got != want {
			t.Errorf("%s: got a warning: %v, want %v", code, got, want)
		}
	}
}

func TestAnExerciseShowsItsGoalOnce(t *testing.T) {
	for _, x := range scenarios.Exercises() {
		for _, width := range widths {
			p := shownAt(width, "#ex="+x.ID)
			if n := len(shownWith(p, "data-role", "goal")) + len(shownWith(p, "data-act", "goal")); n != 1 {
				t.Errorf("%s at %v px shows its goal %d times", x.ID, width, n)
			}
		}
	}
}

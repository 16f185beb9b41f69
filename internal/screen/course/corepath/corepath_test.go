package corepath

import (
	"slices"
	"strings"
	"testing"
	"unicode/utf8"

	"github.com/informerscope/informerscope/internal/screen/start"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/scenarios"
)

func TestThePathNeedsNoBranchAndEveryBranchLeavesThePath(t *testing.T) {
	if first := Lessons()[0]; first.ID != start.Onward {
		t.Errorf(`in a class, "Start here" leads to %s, but the path begins with %s`, start.Onward, first.ID)
	}
	var leavesPath func(l *scenarios.Lesson) bool
	leavesPath = func(l *scenarios.Lesson) bool { return Position(l) > 0 || slices.ContainsFunc(l.Before(), leavesPath) }
	for _, l := range scenarios.InOrder() {
		n := Position(l)
		if (n > 0) != (l.Level == 1) {
			t.Errorf("%s has level %d and position %d; level 1 means that a lesson is on the path", l.ID, l.Level, n)
		}
		if !leavesPath(l) {
			t.Errorf("%s does not branch from the path: give it an after: header", l.ID)
		}
		for _, before := range l.Before() {
			if n > 0 && (Position(before) == 0 || Position(before) > n) {
				t.Errorf("%s needs %s, which is not earlier on the path", l.ID, before.ID)
			}
		}
	}
}

func TestThePathTakesAtMost16StopsAnd83Minutes(t *testing.T) {
	if got := Estimate([]string{strings.Repeat("word ", 300)}, 12, 3); got != 4 {
		t.Errorf("300 words, 12 steps and 3 decisions take %d minutes, want 2 + 1 + 1", got)
	}
	var texts []string
	decisions := 0
	for n := range start.Steps() {
		captions, acts := StartScreen(n, "en")
		if texts = append(texts, captions...); acts {
			decisions++
		}
	}
	if got := Estimate(texts, start.Steps(), decisions); got != StartMinutes {
		t.Errorf(`"Start here" takes %d minutes, but StartMinutes is %d`, got, StartMinutes)
	}
	total := TotalMinutes()
	if Length() > 16 || total > 83 {
		t.Errorf("the path has %d stops and takes %d minutes, want at most 16 and 83", Length(), total)
	}
	for _, l := range Lessons() {
		total -= Minutes(l)
	}
	if want := StartMinutes + TourMinutes + RecapMinutes; total != want {
		t.Errorf("the stops that are not lessons count for %d minutes, want %d", total, want)
	}
}

// Without a caption, step 0 would show only the question of its lesson.
func TestEveryStepOfThePathHasAWrittenCaption(t *testing.T) {
	for _, l := range Lessons() {
		for n := range l.Items {
			for _, lang := range scenarios.Languages {
				for _, engine := range l.Engines {
					if l.Said(lang, l.Items[n].Beat, engine) == "" {
						t.Errorf("%s@%d (%s, %s) has no caption", l.ID, n, lang, engine)
					}
				}
			}
		}
	}
}

func TestEveryLessonOffersActionsWhoseCaptionsHold(t *testing.T) {
	for _, l := range scenarios.List() {
		perStep, ids := map[int]int{}, map[string]bool{}
		for _, a := range Actions(l) {
			if a.Step() < 0 {
				t.Fatalf("%s: action %s: at: must be the id of a caption", l.File, a.ID)
			}
			perStep[a.Step()]++
			if ids[a.ID] || a.field("en", "assert") == "" {
				t.Errorf("%s needs an id of its own and assertions", a.Label())
			}
			ids[a.ID] = true
			for _, lang := range scenarios.Languages {
				label, caption := a.field(lang, "label"), a.field(lang, "caption")
				for _, fault := range slices.Concat(scenarios.Faults(lang, label), scenarios.Faults(lang, caption), scenarios.Dangling(caption)) {
					t.Errorf("%s (%s): %s", a.Label(), lang, fault)
				}
				if n := utf8.RuneCountInString(text.Plain(caption)); label == "" || caption == "" || n > scenarios.MaxCaption {
					t.Errorf("%s (%s) needs a label, and a caption that fits", a.Label(), lang)
				}
			}
			branch, err := a.Branch(text.For("zh").Text("turn.title"))
			if err != nil {
				t.Errorf("%s: %v", a.Label(), err)
				continue
			}
			if len(branch.Items) != a.Step()+2 {
				t.Errorf("%s has %d steps, want one after step %d", a.Label(), len(branch.Items)-1, a.Step())
			}
			for _, failure := range branch.Check() {
				t.Errorf("%s: %v", a.Label(), failure)
			}
		}
		if !slices.IsSortedFunc(Actions(l), func(a, b Action) int { return a.Step() - b.Step() }) {
			t.Errorf("%s: list the actions in the order of their steps", l.File)
		}
		if len(perStep) == 0 && Position(l) > 0 {
			t.Errorf("the reader cannot act in %s", l.ID)
		}
		for step, n := range perStep {
			if n < 2 || n > 3 || step < 1 || step == len(l.Items)-1 {
				t.Errorf("%s offers %d actions at step %d, want 2 or 3 before its last step", l.ID, n, step)
			}
		}
	}
}

func TestClassPlansFollowThePath(t *testing.T) {
	for _, plan := range scenarios.Paths() {
		previous := 1
		for i, l := range plan.Lessons() {
			if Position(l) == 0 {
				for _, before := range l.Before() {
					if !slices.Contains(plan.Lessons()[:i], before) {
						t.Errorf("plan %s: the branch %s needs %s first", plan.ID, l.ID, before.ID)
					}
				}
				continue
			}
			if Position(l) <= previous {
				t.Errorf("plan %s: %s is out of order", plan.ID, l.ID)
			}
			previous = Position(l)
		}
	}
	if plan := scenarios.PathNamed("loop"); plan == nil || plan.Minutes != 45 || plan.Opening.Minutes < StartMinutes {
		t.Errorf(`want a 45-minute plan for the control loop, with time for all of "Start here"; got %+v`, plan)
	}
}

// StartScreen returns the title and the two parts of a caption in "Start here", and whether the step has an action.
func StartScreen(n int, lang string) (texts []string, acts bool) {
	card := start.Open(n).View(start.Env{Text: text.For(lang).Text})
	for _, line := range card.Children()[0].Children() {
		texts = append(texts, line.TextContent())
	}
	return texts, strings.Contains(string(card.Children()[1].AppendJSON(nil)), start.ActionAttr)
}

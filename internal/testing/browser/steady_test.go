//go:build browser

package browser

import (
	_ "embed"
	"fmt"
	"maps"
	"slices"
	"testing"

	"github.com/chromedp/chromedp/kb"

	"github.com/informerscope/informerscope/internal/screen/course/corepath"
	"github.com/informerscope/informerscope/scenarios"
)

//go:embed steady.js
var steadyScript string

// steadyLessons returns the lessons of the core path, and the branches that most readers take.
func steadyLessons() (lessons []*scenarios.Lesson) {
	for _, stage := range scenarios.CorePath() {
		lessons = append(lessons, stage.Lessons...)
	}
	for _, id := range []string{"backoff-ladder", "gone-relist", "resync-is-not-relist"} {
		if l := scenarios.Find(id); !slices.Contains(lessons, l) {
			lessons = append(lessons, l)
		}
	}
	return lessons
}

// steadyLesson is a lesson in a page that has steady.js.
type steadyLesson struct {
	*Page
	*scenarios.Lesson
	lang string
}

// open goes to a step, and returns where the diagram and the controls are.
func (s steadyLesson) open(step int) map[string]string {
	s.Follow(fmt.Sprintf("s=%s&step=%d&lang=%s", s.ID, step, s.lang))
	return Eval[map[string]string](s.Page, "places()")
}

// press clicks an element without scrolling to it, and checks that the diagram and the controls keep their places.
func (s steadyLesson) press(step int, selector string, want map[string]string) {
	Eval[bool](s.Page, fmt.Sprintf("(document.querySelector(%q).click(), true)", selector))
	s.Settle()
	if got := Eval[map[string]string](s.Page, "places()"); !maps.Equal(got, want) {
		s.T.Errorf("%s@%d: %s moves the page\nfrom %v\n  to %v", s.ID, step, selector, want, got)
	}
}

// checkCard checks that a question or its feedback is in view and leaves the diagram uncovered.
func (s steadyLesson) checkCard(step int) {
	const margin = 4 // of the diagram, px
	inView := Eval[int](s.Page, "countInView('.ask')") == 1
	if gap := Eval[float64](s.Page, "gap('.ask', '#stage')"); !inView || gap < -margin-1 {
		s.T.Errorf("%s@%d: the card is in view: %v, and %.0f px from the diagram", s.ID, step, inView, gap)
	}
}

// checkQuestion asks the question before a step, and gives a wrong answer, which has the longest feedback.
func (s steadyLesson) checkQuestion(step int) {
	order := s.Items[step].Gate.Order()
	before := s.open(step - 1)
	s.press(step-1, "[data-act=step]", before)
	if n := Eval[int](s.Page, "countInView('[data-answer]')"); n != len(order) {
		s.T.Errorf("%s@%d: %d of %d answers are in view", s.ID, step-1, n, len(order))
	}
	s.checkCard(step - 1)
	s.press(step-1, fmt.Sprintf("[data-answer='%d']", slices.Index(order, 1)+1), before)
	s.checkCard(step)
	s.checkTurn(step)
}

// checkTurn checks that the step's actions, and no others, are in view beside the buttons.
func (s steadyLesson) checkTurn(step int) {
	const beside = 16 // px
	actions := slices.DeleteFunc(corepath.Actions(s.Lesson), func(a corepath.Action) bool { return a.Step() != step })
	if n := Eval[int](s.Page, "countInView('.turn button')"); n != len(actions) {
		s.T.Errorf("%s@%d: %d of %d actions are in view", s.ID, step, n, len(actions))
	} else if n > 0 && Eval[float64](s.Page, "gap('.turn', '.buttons')") > beside {
		s.T.Errorf("%s@%d: the actions are not beside Step", s.ID, step)
	}
}

func (s steadyLesson) check() {
	for step, item := range s.Items {
		if item.Gate != nil {
			s.checkQuestion(step)
		}
	}
	checked := -1
	for _, action := range corepath.Actions(s.Lesson) {
		if step := action.Step(); step != checked {
			checked = step
			before := s.open(step)
			s.checkTurn(step)
			s.press(step, "[data-act=turn-"+action.ID+"]", before)
			s.checkTurn(step)
		}
	}
}

func TestQuestionsAndTurnsMoveNothing(t *testing.T) {
	t.Parallel()
	site := Serve(t)
	for _, c := range []struct {
		width, height int64
		lang          string
	}{{1366, 768, "en"}, {640, 360, "en"}, {390, 844, "en"}, {390, 844, "zh"}} {
		t.Run(fmt.Sprintf("%dx%d-%s", c.width, c.height, c.lang), func(t *testing.T) {
			t.Parallel()
			p := Open(t, site.URL+"/#s=bookmark", Options{Width: c.width, Height: c.height, ReducedMotion: true, Before: steadyScript}).Ready()
			for _, l := range steadyLessons() {
				steadyLesson{p, l, c.lang}.check()
			}
		})
	}
}

func TestTheLessonMenuAndAnswersWorkByKeyboard(t *testing.T) {
	t.Parallel()
	p := Open(t, Serve(t).URL+"/#s=dirty-and-processing&step=2&lang=en", Options{Width: 1366, Height: 768, ReducedMotion: true}).Ready()
	focused := func(act string) string { return `document.activeElement.dataset.act === '` + act + `'` }
	const isClosed = `!document.querySelector('[data-act=menu-orders]').checkVisibility()`
	choose := func(tabs int) {
		p.Wait(isClosed + " && " + focused("lesson-menu"))
		p.Key(kb.Enter)
		p.Wait("!(" + isClosed + ")")
		for range tabs {
			p.Key(kb.Tab)
		}
	}
	p.Wait(`document.querySelector('#code-tab-own') && !document.querySelector('#code-tab-1')`)
	Eval[bool](p, `(document.querySelector('[data-act=lesson-menu]').focus(), true)`)

	choose(1)
	p.Key(kb.Escape)
	choose(1)
	p.Key(kb.Enter)
	p.Wait(`location.hash.includes('code=1') && document.querySelector('#code-tab-1[aria-selected=true]') && document.querySelector('.lines .lit')`)
	choose(2)
	p.Key(kb.Enter)
	p.Wait(`document.querySelector('#orders[open]')`)
	p.Key(kb.Escape)
	p.Wait(`!document.querySelector('#orders[open]') && ` + focused("lesson-menu"))

	p.Key(kb.ArrowRight)
	p.Wait(`document.querySelector('[data-answer]')`)
	Eval[bool](p, `(document.querySelector('[data-answer]').focus(), true)`)
	p.Key(kb.Enter)
	p.Wait(`document.querySelector('.ask.done') && ` + focused("step"))
}

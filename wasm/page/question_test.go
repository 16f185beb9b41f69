package page

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/quiz"
	"github.com/informerscope/informerscope/internal/screen/router"
	"github.com/informerscope/informerscope/internal/screen/stage"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/scenarios"
)

const beforeQuestion = "#s=three-adds-one-job&step=2"

// asking returns a page whose question was opened by the right arrow key.
func asking(t *testing.T, link string, size router.Resized) *Page {
	t.Helper()
	p := shownAt(size.W, link, size)
	if p.Update(time.Time{}, screen.Key{Name: "ArrowRight"}); !p.QuestionOpen() {
		t.Fatalf("%s asks nothing", link)
	}
	return p
}

func TestOnlySkipPassesAQuestion(t *testing.T) {
	accidents := []screen.Msg{
		screen.Key{Name: "ArrowRight"}, screen.Key{Name: "PageDown"}, screen.Key{Name: " "},
		stage.Next{}, stage.Swiped(-200, 0, time.Millisecond), stage.Toggle{},
	}
	for _, link := range []string{beforeQuestion, beforeQuestion + "&embed=1&predict=1", "#s=control-loop&step=5"} {
		for _, size := range []router.Resized{laptop, {W: 390, H: 844}, {W: 640, H: 360}} {
			p := asking(t, link, size)
			step := p.Head().Step
			for _, m := range accidents {
				if p.Update(time.Time{}, m); !p.QuestionOpen() || p.Head().Step != step || p.Head().Playing {
					t.Fatalf("%s at %.0f px: %#v leaves the question", link, size.W, m)
				}
			}
			if !slices.Contains(visibleControls(p), "button:skip-question") {
				t.Errorf("%s at %.0f px has no button that skips", link, size.W)
			}
			if p.Update(time.Time{}, screen.Key{Name: "0"}); p.Head().Step != step+1 || !strings.HasPrefix(p.Mode().Heard(), "Answer: ") {
				t.Errorf("%s at %.0f px: 0 leads to step %d and announces %q", link, size.W, p.Head().Step, p.Mode().Heard())
			}
		}
	}
}

func TestAPresenterSkipsWithAPressButNotWithAHeldKeyOrPlay(t *testing.T) {
	for _, key := range []string{"ArrowRight", "PageDown"} {
		p := asking(t, beforeQuestion+"&present=1", laptop)
		for _, m := range []screen.Msg{screen.Key{Name: key, Repeat: true}, stage.Toggle{}} {
			if p.Update(time.Time{}, m); !p.QuestionOpen() {
				t.Errorf("%#v skips the question", m)
			}
		}
		if p.Update(time.Time{}, screen.Key{Name: key}); p.Head().Step != 3 {
			t.Errorf("%s leads to step %d, want 3", key, p.Head().Step)
		}
	}
}

func TestEveryQuestionAndItsResultAreAnnounced(t *testing.T) {
	for _, lang := range scenarios.Languages {
		for _, q := range quiz.Questions(scenarios.InOrder()...) {
			link := fmt.Sprintf("#s=%s&step=%d&lang=%s", q.Lesson.ID, q.Step-1, lang)
			p := asking(t, link, laptop)
			options := q.Lesson.Options(lang, q.Gate.ID)
			wantHeard := func(parts ...string) {
				for _, part := range parts {
					if !strings.Contains(p.Mode().Heard(), text.Plain(part)) {
						t.Errorf("%s announces %q, want %q in it", link, p.Mode().Heard(), part)
					}
				}
			}
			wantHeard(q.Text(lang))
			for position, option := range q.Gate.Order() {
				wantHeard(fmt.Sprint(position+1) + p.T("join.colon") + options[option])
			}
			p.Update(time.Time{}, quiz.Answer{Option: 1})
			wantHeard(p.T("lesson.wrong"), options[0], q.Lesson.Why(lang, q.Gate.ID, 1), p.Lesson.Tale())
		}
	}
}

// contentsOf returns the lines of the diagram's text alternative.
func contentsOf(p *Page) (lines []string) {
	visit(p.Canvas.TextAlternative(), func(tag string, _ map[string]string, line string) bool {
		if tag == "" {
			lines = append(lines, line)
		}
		return true
	})
	return lines
}

// A lesson's assertions are checked against client-go, so they are an independent account of each step.
func TestTheTextAlternativeHasWhatALessonAsserts(t *testing.T) {
	zones := map[string]string{"S": "store", "F": "fifo", "d": "dirty", "p": "processing"}
	checked := map[string]int{}
	for _, l := range scenarios.InOrder() {
		if l.Program() != nil {
			continue
		}
		p := shownAt(laptop.W, "#view=all&s="+l.ID, laptop)
		for step, item := range l.Items {
			p.Update(time.Time{}, stage.Seek{N: step})
			lines := contentsOf(p)
			for _, expect := range item.Expect {
				for _, want := range expect.Wants {
					view, value, _ := strings.Cut(want.String(), "=")
					if zones[view] == "" || value != p.Shown().View(view, 0, 0) { // it has a wildcard, or is for another engine
						continue
					}
					checked[view]++
					items := strings.Fields(value[1 : len(value)-1])
					part := p.Teller().ZoneName(zones[view]) + ": "
					i := slices.IndexFunc(lines, func(line string) bool { return strings.HasPrefix(line, part) })
					if i < 0 {
						t.Errorf("%s@%d asserts %s, but %q lacks that part", l.ID, step, want, lines)
						continue
					}
					got := strings.Fields(strings.ReplaceAll(strings.TrimPrefix(lines[i], part), ",", ""))
					if len(items) == 0 {
						items = []string{"empty"}
					}
					if view != "F" { // a set has no order
						slices.Sort(got)
						slices.Sort(items)
					}
					if isShort := len(items) <= 12; isShort && !slices.Equal(got, items) {
						t.Errorf("%s@%d asserts %s, but the text is %q", l.ID, step, want, lines[i])
					}
				}
			}
		}
	}
	for view := range zones {
		if checked[view] < 10 {
			t.Errorf("only %d assertions of %s were compared", checked[view], view)
		}
	}
}

func TestEveryDiagramHasATextAlternative(t *testing.T) {
	for _, l := range scenarios.InOrder() {
		p := shownAt(laptop.W, "#step=3&s="+l.ID, laptop)
		if len(contentsOf(p)) == 0 {
			t.Errorf("%s has none", l.ID)
		}
	}
}

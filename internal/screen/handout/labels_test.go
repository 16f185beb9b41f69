package handout

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/internal/screen/plan"
	"github.com/informerscope/informerscope/internal/ui/dom"
	"github.com/informerscope/informerscope/scenarios"
)

const threeWorkers = `workers: W1 W2 W3

Add shop/invoice-2041
Add shop/invoice-2042
W1 Get
W2 Get

? third What does W3 do when it calls Get? => it waits | it takes a key

W3 Get

Add shop/invoice-2041

? done What follows Done? => W3 takes the key | nothing

W1 Done shop/invoice-2041`

func TestALaterFigureHasNamesButNoNewWords(t *testing.T) {
	for lang, blocked := range map[string]string{"en": "blocked", "zh": "阻塞"} {
		alone := drawn(t, read(t, block("A", strings.Replace(threeWorkers, "? third", "# third", 1))), lang)
		if !strings.Contains(alone.pictures()[0].labels(), blocked) {
			t.Fatalf("without the first question, the figure lacks %q: %s", blocked, alone.pictures()[0].labels())
		}
		s := drawn(t, read(t, block("A", threeWorkers)), lang)
		html := dom.Div().Body(s.front()...).HTML()
		if strings.Contains(html, blocked) {
			t.Errorf("the sheet says %q", blocked)
		}
		if strings.Count(html, s.say("handout.partial")) != 1 {
			t.Error("only the second figure must say that it lacks labels")
		}
		for _, name := range []string{"invoice-2041", "invoice-2042", "W1", "W3", "processing"} {
			if later := s.pictures()[1].labels(); !strings.Contains(later, name) {
				t.Errorf("the second figure lacks %s: %s", name, later)
			}
		}
	}
}

// Each text states the answer to an earlier question of its lesson, and is in the later step's graph on the screen.
func TestBuiltInFiguresStateNoEarlierAnswer(t *testing.T) {
	for lesson, answer := range map[string]string{
		"backoff-ladder":     "1000 s",
		"touching-the-cache": "n9",
		"drain-leaves-work":  "waits in",
		"pointer-keys":       "&a2 (1)",
		"two-indexes":        "no match",
		"list-or-stream":     "requests: 4",
		"left-behind":        "Get: shutdown",
		"inside-the-heap":    "swap",
	} {
		s := drawn(t, plan.BuiltIn{ID: lesson, Lang: "en"}.Read(), "en")
		var printed, onScreen string
		for _, q := range s.parts[0].questions[1:] {
			printed += q.figures[0].labels()
			onScreen += drawCropped(s.graphAt(runsOf(q.Lesson, s.parts[0].Hash())[0], q.Step-1)).labels()
		}
		if has(printed, answer) || !has(onScreen, answer) {
			t.Errorf("%s: want %q only on the screen, which has %q; the paper has %q", lesson, answer, onScreen, printed)
		}
	}
}

func TestNoStopPrintsTheAnswerOfAnother(t *testing.T) {
	asks := "workers: W1 W2\n\nAdd a\nW1 Get\n\n? next What happens to W2? => blocked in Get | it takes a\n\nW2 Get"
	shows := "workers: W1 W2\n\nW2 Get\n@waits W2 is blocked in Get.\n\n? then What follows Add? => a reconcile | nothing\n\nAdd b"
	s := drawn(t, read(t, block("One", asks)+block("Two", shows)), "en")
	if html := s.partView(s.parts[1]).HTML(); strings.Contains(html, "blocked") {
		t.Errorf("the second stop answers the first: %s", html)
	}
}

func TestAQuestionThatQuotesAnAnswerStartsAPage(t *testing.T) {
	const scenario = "workers: W1 W2\n\nAdd a\n\n? who Who takes the key? => W2 | W1\n\nW2 Get\n\n? then %s => empty | full\n\nW2 Done a"
	for question, want := range map[string]bool{"W2 calls Done. How is the queue?": true, "How is the queue after Done?": false} {
		s := drawn(t, read(t, block("A", fmt.Sprintf(scenario, question))), "en")
		if got := strings.Contains(s.partView(s.parts[0]).HTML(), "new-page"); got != want {
			t.Errorf("%q starts a page: %t, want %t", question, got, want)
		}
	}
}

func TestBuiltInPlansHaveDistinctHeadings(t *testing.T) {
	for _, lang := range scenarios.Languages {
		for _, path := range scenarios.Paths() {
			var headings []string
			for _, pt := range drawn(t, plan.BuiltIn{ID: path.ID, Lang: lang}.Read(), lang).parts {
				if slices.Contains(headings, pt.heading) {
					t.Errorf("%s has the heading %q twice", path.ID, pt.heading)
				}
				headings = append(headings, pt.heading)
			}
		}
	}
}

func TestAHeadingIsReplacedHoweverItSpellsAnAnswer(t *testing.T) {
	for _, heading := range []string{"Backoff: 10, 20, 40ms", "40 MS next", "退避：40ms"} {
		if got := drawn(t, read(t, block(heading, "lesson: backoff-ladder")), "en").parts[0].heading; got == heading {
			t.Errorf("%q stands above the question whose answer is 40 ms", got)
		}
	}
}

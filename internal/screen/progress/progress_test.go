package progress

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/internal/screen/quiz"
	"github.com/informerscope/informerscope/internal/story/tell"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/scenarios"
)

func TestProgressIsKeptAsText(t *testing.T) {
	for text, want := range map[string]string{
		"":                       "",
		"bookmark:1/2":           "bookmark:1/2",
		"s.tour s.start":         "s.start s.tour",
		"bookmark:9/2":           "bookmark:0/0",
		"bookmark:-1/2":          "bookmark:0/0",
		"bookmark":               "bookmark:0/0",
		"S15:1/1 nothing:1/1":    "",
		"<b>:1/1 :/ ::: //":      "",
		"same-name:0/1 bookmark": "bookmark:0/0 same-name:0/1",
		"q.bookmark:+news,-ends": "q.bookmark:+news,-ends",
		"q.bookmark:~ends,!news,-gone,+,?news q.none:+news q.S15:+news q.":                                         "q.bookmark:!news,~ends",
		"t.class-queue:6/8/3 t.class-none:6/8/3":                                                                   "t.class-queue:6/8/3",
		"t.queue:6/8/3 t.informer:1/2/1":                                                                           "t.informer:1/2/1 t.queue:6/8/3",
		"t.queue:9/8/3 t.informer:6/8 t.none:1/1/1 t.missed:1/1/1 t.:1/1/1 t.controller:1/1/0 t.queue-more:1/99/1": "",
		"w.bookmark:6 w.bookmark:10 w.s.tour:2 w.none:2 w.pages:xyz w.pages:fffffffffffffffff":                     "w.bookmark:16 w.s.tour:2",
		"x.two-hold-a:1/s x.none:1/s x.nothing-new:-1/ x.lost-for-good:0/vs":                                       "ex.two-hold-a x.lost-for-good:0/vs x.two-hold-a:1/s",
		"bookmark:1/2 q.\x00 t.queue:x/y/z ex.nothing ex.two-hold-a":                                               "bookmark:1/2 ex.two-hold-a",
	} {
		if got := Parse(text).String(); got != want {
			t.Errorf("Parse(%q) = %q, want %q", text, got, want)
		}
	}
}

// Of each question it stays known whether the first answer was right, and whether the last one was.
func TestTheFirstAnswerStaysKnownAndTheLastOneCountsForARepeat(t *testing.T) {
	l := scenarios.Find("bookmark")
	q := quiz.Questions(l)[0]
	for _, c := range []struct {
		answers string // g is a good one, b is not, and s shows the answer
		mark    Mark
		first   int
		missed  bool
	}{{"g", Right, 1, false}, {"b", Wrong, 0, true}, {"bg", Corrected, 0, false}, {"gb", Forgotten, 1, true}, {"gbg", Right, 1, false}, {"bgb", Wrong, 0, true}, {"bb", Wrong, 0, true},
		{"sg", Corrected, 0, false}, {"gs", Right, 1, false}, {"sb", Wrong, 0, true}} {
		p := Parse("")
		for _, a := range c.answers {
			p = Parse(p.String()) // as after a reload
			p.Answer(q, map[rune]int{'b': 1, 's': quiz.Skipped}[a])
		}
		score := p.First(l)
		first, asked := score.Right, score.Asked
		if p.Marks.Of(q) != c.mark || first != c.first || asked != 1 || p.Marks.Missed(q) != c.missed {
			t.Errorf("%s: mark %c, right at first %d of %d, missed %v; want %c, %d of 1, %v", c.answers, p.Marks.Of(q), first, asked, p.Marks.Missed(q), c.mark, c.first, c.missed)
		}
	}
}

// What a browser keeps is bounded by what the course has: the longest store fits many times.
func TestAllThatCanBeKeptIsSmall(t *testing.T) {
	p := Parse("")
	for _, part := range scenarios.Course() {
		for range maxTimes + 1 {
			p.Quizzes[part.ID] = p.Quizzes[part.ID].With(Score{1, quiz.MaxQuestions})
		}
		for _, l := range part.Lessons {
			p.Lessons[l.ID] = Score{9, 9}
			for _, q := range quiz.Questions(l) {
				p.Answer(q, 1)
			}
		}
		for _, x := range part.Exercises() {
			p.Exercises[x.ID] = Work{Solved: true, Hints: x.Hints}
		}
	}
	text := p.String()
	if again := Parse(text).String(); again != text || len(text) > 16<<10 {
		t.Errorf("%d bytes, read again it is\n%s\nwant\n%s", len(text), again, text)
	}
}

func TestAQuizKeepsTheLargestShareOfRightAnswers(t *testing.T) {
	var got Attempts
	for _, c := range []struct {
		score Score
		want  Attempts
	}{
		{Score{0, 8}, Attempts{0, 8, 1}},
		{Score{6, 8}, Attempts{6, 8, 2}},
		{Score{3, 4}, Attempts{6, 8, 3}},
		{Score{4, 5}, Attempts{4, 5, 4}},
	} {
		if got = got.With(c.score); got != c.want {
			t.Errorf("after %v the attempts are %v, want %v", c.score, got, c.want)
		}
	}
}

func TestTheReportTotalsThePartsAndListsMissedQuestions(t *testing.T) {
	r := Parse("dirty-and-processing:1/2 bookmark:0/0 q.bookmark:+news,~ends t.queue:6/8/1")
	r.Answer(quiz.Questions(scenarios.Find("dirty-and-processing"))[1], 1)
	teller := tell.Teller{Say: text.For("en").Text, Lang: "en"}
	report := r.Report(teller, "2026-01-02", "https://example.org/", func(l *scenarios.Lesson) string { return l.ID })
	parts, total, _ := strings.Cut(report, "\nTotal\n")
	if !strings.Contains(parts, "best quiz score: 6 / 8\n") || strings.Contains(total, "best quiz score") {
		t.Errorf("want the quiz's score in its part, and none in the total:\n%s", report)
	}
	for _, want := range []string{"lessons completed: 2 / ", "correct on first try: 2 / 4\n", "  dirty-and-processing: W1 calls Done(a)"} {
		if !strings.Contains(total, want) {
			t.Errorf("the total lacks %q:\n%s", want, total)
		}
	}
	if strings.Contains(total, "bookmark") {
		t.Errorf("a corrected question is listed as missed:\n%s", total)
	}
}

func TestTheFirstSolutionFixesTheOutcome(t *testing.T) {
	steps := map[rune]Work{'t': {Tried: true}, 'h': {Hints: 1}, 'v': {Shown: true}, 's': {Solved: true}}
	for work, want := range map[string]string{
		"": "untried", "t": "tried", "h": "tried", "tv": "shown", "vt": "shown",
		"ts": "solved", "shv": "solved", "hs": "hinted", "hsv": "hinted", "vs": "repeated",
	} {
		r := Parse("")
		for _, step := range work {
			r.Practise("two-hold-a", steps[step])
			r = Parse(r.String())
		}
		got := r.Exercises["two-hold-a"]
		if got.Outcome() != "result."+want || got.Counts() != (want == "solved" || want == "hinted") {
			t.Errorf("%q is %s and counts: %v, want %s", work, got.Outcome(), got.Counts(), want)
		}
	}
}

func TestAScoreWithoutMarksIsNotImprovedByASecondAttempt(t *testing.T) {
	l := scenarios.Find("dirty-and-processing")
	r := Parse(l.ID + ":1/2") // as release 77551e4 stored it
	for _, q := range quiz.Questions(l) {
		r.Answer(q, 0)
		if r = Parse(r.String()); r.First(l) != (Score{1, 2}) || r.Marks.AllMissed() != nil {
			t.Errorf("after a right answer, the score is %v in %q", r.First(l), r)
		}
	}
}

func TestEveryReleasesProgressOpensWhole(t *testing.T) {
	files, _ := filepath.Glob("../../../tools/compat/testdata/stored/*/progress.txt")
	if len(files) < 2 {
		t.Fatalf("the fixtures are %q", files)
	}
	for _, file := range append(files, "testdata/with-outcomes.txt") {
		data, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		r := Parse(string(data))
		kept, want := " "+r.String()+" ", Row{}
		for word := range strings.FieldsSeq(string(data)) {
			if !strings.Contains(kept, " "+word+" ") {
				t.Errorf("%s: %s is lost", file, word)
			}
			if strings.HasPrefix(word, exercisePrefix) {
				want.Practised++
			} else if !strings.Contains(word, ".") {
				want.Done++
				want.Asked += numberOrZero(word[len(word)-1:])
			}
		}
		if got := Sum(r.Rows()); got.Done != want.Done || got.Practised != want.Practised || got.Asked < want.Asked {
			t.Errorf("%s has %d lessons, %d exercises and %d answers, want %+v", file, got.Done, got.Practised, got.Asked, want)
		}
	}
}

func TestTheStepsOfEveryLessonFitTheRecord(t *testing.T) {
	for _, l := range scenarios.List() {
		for _, queue := range l.Queues {
			if steps := len(l.On(queue).Items) - 1; steps > MaxSteps || steps != len(l.Items)-1 {
				t.Errorf("%s has %d steps on %s", l.ID, steps, queue)
			}
		}
	}
}

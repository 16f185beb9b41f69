package progress

import (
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
		answers string // g is a good one, b is not
		mark    Mark
		first   int
		missed  bool
	}{{"g", Right, 1, false}, {"b", Wrong, 0, true}, {"bg", Corrected, 0, false}, {"gb", Forgotten, 1, true}, {"gbg", Right, 1, false}, {"bgb", Wrong, 0, true}, {"bb", Wrong, 0, true}} {
		p := Parse("")
		for i, a := range c.answers {
			p = Parse(p.String()) // as after a reload
			was := p.Marks.Of(q)
			if news := p.Marks.Answer(q, a == 'g'); news != (p.Marks.Of(q) != was) {
				t.Errorf("%s: answer %d is news: %v", c.answers, i, news)
			}
		}
		score := p.Marks.FirstTry(l)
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
				p.Marks.Answer(q, false)
			}
		}
		for _, x := range part.Exercises() {
			p.Exercises[x.ID] = true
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
	r.Marks.Answer(quiz.Questions(scenarios.Find("dirty-and-processing"))[1], false)
	teller := tell.Teller{Say: text.For("en").Text, Lang: "en"}
	report := r.Report(teller, "2026-01-02", "https://example.org/", func(l *scenarios.Lesson) string { return l.ID })
	parts, total, _ := strings.Cut(report, "\nTotal\n")
	if !strings.Contains(parts, "best quiz score: 6 / 8\n") || strings.Contains(total, "best quiz score") {
		t.Errorf("want the quiz's score in its part, and none in the total:\n%s", report)
	}
	for _, want := range []string{"lessons completed: 2 / ", "correct on first try: 1 / 3\n", "  dirty-and-processing: W1 calls Done(a)"} {
		if !strings.Contains(total, want) {
			t.Errorf("the total lacks %q:\n%s", want, total)
		}
	}
	if strings.Contains(total, "bookmark") {
		t.Errorf("a corrected question is listed as missed:\n%s", total)
	}
}

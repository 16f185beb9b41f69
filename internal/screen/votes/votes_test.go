package votes

import (
	"encoding/csv"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/ui/effect"
)

// browser is the storage that all tabs share.
type browser struct {
	stored string
	now    time.Time
}

// newTab calls f with the log of a tab that has just opened.
func (b *browser) newTab(f func(*Log)) {
	l := &Log{Context: &screen.Context{Now: b.now, Env: screen.Env{Kept: func(string) string { return b.stored }}}}
	f(l)
	for _, e := range l.Effects {
		b.stored = e.(effect.Keep).Text
	}
}

func (b *browser) summary() (classes []string) {
	b.newTab(func(l *Log) {
		for _, c := range l.Classes() {
			line := c.File
			for _, t := range c.Tallies {
				right, all := t.Count()
				line += fmt.Sprintf(" %s#%d=%d/%d", t.Question, t.Round, right, all)
			}
			classes = append(classes, line)
		}
	})
	return classes
}

func tally(question, vote string, right, wrong int, isFinal bool) Tally {
	return Tally{Question: question, Text: question, Vote: vote, IsFinal: isFinal, Options: []Option{{Text: "no", Votes: wrong}, {Text: "yes", Votes: right, IsRight: true}}}
}

// record stores a tally in the class that is going on.
func record(l *Log, file string, t Tally) {
	l.Record(Result{Tally: t, Class: l.Number(file), File: file})
}

func TestVotesAreKeptByClassAndRound(t *testing.T) {
	b := &browser{now: time.Date(2027, 1, 5, 9, 0, 0, 0, time.UTC)}
	for _, step := range []struct {
		what  string
		after time.Duration
		file  string
		tally Tally
		want  []string
	}{
		{"nobody has voted", 0, "a.md", tally("q", "1", 0, 0, false), nil},
		{"the first vote", 0, "a.md", tally("q", "1", 1, 0, false), []string{"a.md q#1=1/1"}},
		{"a changed vote", 0, "a.md", tally("q", "1", 0, 1, false), []string{"a.md q#1=0/1"}},
		{"more votes", 0, "a.md", tally("q", "1", 1, 2, true), []string{"a.md q#1=1/3"}},
		{"the question is reopened", 50 * time.Minute, "a.md", tally("q", "2", 3, 0, true), []string{"a.md q#1=1/3 q#2=3/3"}},
		{"a detour", 50 * time.Minute, "", tally("r", "3", 1, 0, true), []string{"a.md q#1=1/3 q#2=3/3 r#1=1/1"}},
		{"another plan", 0, "b.md", tally("q", "4", 2, 0, true), []string{"a.md q#1=1/3 q#2=3/3 r#1=1/1", "b.md q#1=2/2"}},
		{"a late ballot", 0, "b.md", tally("r", "3", 1, 1, true), []string{"a.md q#1=1/3 q#2=3/3 r#1=1/2", "b.md q#1=2/2"}},
		{"the next week", 168 * time.Hour, "b.md", tally("q", "5", 0, 4, true), []string{"a.md q#1=1/3 q#2=3/3 r#1=1/2", "b.md q#1=2/2", "b.md q#1=0/4"}},
	} {
		b.now = b.now.Add(step.after)
		b.newTab(func(l *Log) { record(l, step.file, step.tally) })
		if got := b.summary(); !slices.Equal(got, step.want) {
			t.Fatalf("%s: got %q, want %q", step.what, got, step.want)
		}
	}
	for i := range MaxClasses {
		b.newTab(func(l *Log) { l.End() })
		b.newTab(func(l *Log) { record(l, "c.md", tally("q", fmt.Sprint("6/", i), 1, 0, true)) })
	}
	if got := b.summary(); len(got) != MaxClasses || got[0] != "c.md q#1=1/1" {
		t.Errorf("%d classes are kept, from %q", len(got), got[0])
	}
}

func TestAVoteGoesOnUntilItIsFinalOrItsClassEnds(t *testing.T) {
	b := &browser{now: time.Date(2027, 1, 5, 9, 0, 0, 0, time.UTC)}
	for what, end := range map[string]func(*Log){"the answer": func(l *Log) { l.Close("the answer/1") }, "a new class": (*Log).End} {
		subject, vote := what+"/", what+"/1"
		b.newTab(func(l *Log) { record(l, "a.md", tally("q", vote, 1, 0, false)) })
		b.newTab(func(l *Log) {
			if got := l.Begin("a.md", subject); got != vote {
				t.Errorf("before %s, the vote is %q", what, got)
			}
			if end(l); l.Begin("a.md", subject) == vote {
				t.Errorf("after %s, the vote goes on", what)
			}
		})
	}
}

func TestAnOpenTabDoesNotHideTheResultsOfAnother(t *testing.T) {
	b := &browser{now: time.Date(2027, 1, 5, 9, 0, 0, 0, time.UTC)}
	open := &Log{Context: &screen.Context{Now: b.now, Env: screen.Env{Kept: func(string) string { return b.stored }}}}
	inOpenTab := func(t Tally) {
		open.Messages++
		open.Effects = nil
		record(open, "a.md", t)
		for _, e := range open.Effects {
			b.stored = e.(effect.Keep).Text
		}
	}
	want := func(want string) {
		t.Helper()
		if got := b.summary(); !slices.Equal(got, []string{want}) {
			t.Errorf("got %q, want %q", got, want)
		}
	}
	inOpenTab(tally("q", "1", 1, 0, false))
	b.newTab(func(l *Log) { record(l, "a.md", tally("q", "1", 5, 2, true)) })
	inOpenTab(tally("r", "2", 1, 0, true))
	want("a.md q#1=5/7 r#1=1/1")
	b.stored = "" // the user clears the site's data
	inOpenTab(tally("s", "3", 1, 0, true))
	want("a.md s#1=1/1")
}

func TestTheCSVHasTheHardestQuestionFirstAndNoFormula(t *testing.T) {
	hard := tally(`=HYPERLINK("x"), 为什么?`, "", 1, 2, true)
	hard.Stop, hard.Round = " @SUM(1)", 1
	hard.Options = append(hard.Options, Option{Text: "-1"})
	text, hasMark := strings.CutPrefix(Class{Tallies: []Tally{tally("easy", "", 9, 1, true), hard}}.CSV(), "\ufeff")
	rows, err := csv.NewReader(strings.NewReader(text)).ReadAll()
	want := [][]string{
		{"stop", "question", "round", "votes", "right", "percent_right", "right_answer", "answer_1", "votes_1", "answer_2", "votes_2", "answer_3", "votes_3"},
		{"' @SUM(1)", `'=HYPERLINK("x"), 为什么?`, "1", "3", "1", "33", "yes", "no", "2", "yes", "1", "'-1", "0"},
		{"", "easy", "0", "10", "9", "90", "yes", "no", "1", "yes", "9", "", ""},
	}
	if err != nil || !hasMark || !slices.EqualFunc(rows, want, slices.Equal) {
		t.Errorf("got %q (%v), want %q", rows, err, want)
	}
}

// Teachers' browsers hold this. Never change it.
func TestFormat1StaysReadable(t *testing.T) {
	b := &browser{stored: `{"format":1,"classes":[{"file":"week3.md","title":"Week 3","started":1799139600,"active":1799142300,"tallies":[
		{"question":"backoff-ladder/fourth","text":"What is the fourth delay?","stop":"Quiz","inQuiz":true,"round":2,"vote":"0a1b2c3d/7","isFinal":true,
		"options":[{"text":"25 ms","votes":14},{"text":"40 ms","votes":9,"isRight":true}]}]}]}`}
	b.newTab(func(l *Log) {
		c := l.Classes()[0]
		file := c.Download(time.UTC)
		if want := "Quiz,What is the fourth delay?,2,23,9,39,40 ms,25 ms,14,40 ms,9\r\n"; !strings.HasSuffix(file.Text, want) || file.File != "results-2027-01-05-0900.csv" {
			t.Errorf("%s has %q, want %q", file.File, file.Text, want)
		}
		if first := c.Tallies[0]; c.Title != "Week 3" || !first.InQuiz || !first.IsFinal || first.Question != "backoff-ladder/fourth" {
			t.Errorf("got %+v", c)
		}
	})
	b.now = time.Unix(1799142400, 0) // the teacher has upgraded during that class
	b.newTab(func(l *Log) { record(l, "week3.md", tally("q", "1", 1, 0, true)) })
	if got, want := b.summary(), []string{"week3.md backoff-ladder/fourth#2=9/23 q#1=1/1"}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

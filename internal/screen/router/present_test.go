package router_test

import (
	"slices"
	"testing"

	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/playground"
	"github.com/informerscope/informerscope/internal/screen/quiz"
	"github.com/informerscope/informerscope/internal/screen/router"
	"github.com/informerscope/informerscope/internal/screen/stage"
	"github.com/informerscope/informerscope/internal/ui/effect"
	"github.com/informerscope/informerscope/scenarios"
)

// A class that is presented goes on to an exercise with its buttons, from there to the next lesson as it is
// presented, and at its end shows the room no notes.
func TestAClassStaysOnTheProjector(t *testing.T) {
	p := opened("#s=dirty-and-processing&of=queue&step=99&predict=0&present=1")
	next, _ := p.Course.Onward()
	p.Update(start, screen.Opened{Hash: next})
	if p.Head().Exercise == nil || p.Hash.Present || !p.Present.Room {
		t.Fatalf("%s: exercise %v, presented %v, for a room %v", next, p.Head().Exercise, p.Hash.Present, p.Present.Room)
	}
	if p.Took(screen.Key{Name: "p"}) {
		t.Error("an exercise cannot be presented: it would lose its buttons")
	}
	p.Update(start, playground.Solve{})
	for n := 0; n < 50 && p.Head().Playing; n++ {
		p.Update(start, stage.Arrived{})
		p.Update(start, effect.Rang{Name: "play"})
	}
	want, _ := p.Course.Onward()
	effects := p.Update(start, screen.Key{Name: "PageDown"})
	if !slices.Contains(effects, effect.Shell(effect.Visit{Hash: want})) {
		t.Errorf("the remote leads to %v, want %s", effects, want)
	}
	if p.Update(start, screen.Opened{Hash: want}); !p.Hash.Present || p.Present.Room {
		t.Errorf("%s is presented: %v", want, p.Hash.Present)
	}
	path := scenarios.PathNamed("queue")
	last := path.Stops[len(path.Stops)-1]
	p.Update(start, screen.Opened{Hash: "#s=" + last.Lesson.ID + "&of=queue&step=99&predict=0&present=1"})
	quiz, _ := p.Course.Onward()
	if effects = p.Update(start, screen.Key{Name: "PageDown"}); quiz != "#p=quiz&of=class-queue&present=1" || !slices.Contains(effects, effect.Shell(effect.Visit{Hash: quiz})) {
		t.Errorf("the class ends in %s, and the remote leads to %v", quiz, effects)
	}
}

// What a room answers is the room's: nothing of it is kept as the teacher's own, nothing is asked again, and
// the remote tells an answer before it goes on.
func TestARoomsAnswersAreNotTheTeachers(t *testing.T) {
	p := opened("#p=quiz&of=class-queue&present=1")
	own := func() string { return p.Course.Progress().String() }
	for n := range p.Quiz.Model.Questions {
		if q, _ := p.Quiz.Model.Current(); n%2 == 0 {
			p.Update(start, quiz.Answer{Option: len(q.Gate.Options) - 1})
		} else if p.Update(start, screen.Key{Name: "PageDown"}); p.Quiz.Model.At != n || p.Quiz.Model.Picked[n] != quiz.Skipped {
			t.Errorf("question %d, left open: the remote goes on to %d, picked %v; want its answer told first", n+1, p.Quiz.Model.At+1, p.Quiz.Model.Picked)
		}
		p.Update(start, screen.Key{Name: "PageDown"})
	}
	if _, asks := p.Quiz.Model.Current(); asks || len(p.Quiz.Model.Wrong()) != len(p.Quiz.Model.Questions) || own() != "" {
		t.Errorf("at the end it still asks: %v, wrong are %d of %d, and kept is %q", asks, len(p.Quiz.Model.Wrong()), len(p.Quiz.Model.Questions), own())
	}
	p = opened("#s=dirty-and-processing&step=2&present=1")
	p.Update(start, screen.Key{Name: "PageDown"})
	if p.Update(start, quiz.Answer{Option: 1}); own() != "" || len(p.Lesson.Wrong()) > 0 {
		t.Errorf("of a room's wrong answer %q is kept, and %v is to be asked again", own(), p.Lesson.Wrong())
	}
	p.Update(start, screen.Key{Name: "PageUp"})
	for p.Update(start, screen.Opened{Hash: "#s=dirty-and-processing&step=5&present=1"}); p.Head().Step < 6; {
		p.Update(start, screen.Key{Name: "PageDown"})
	}
	if g, picked := p.Lesson.Verdict(); g == nil || picked != quiz.Skipped {
		t.Errorf("a question that nobody answered: %v, picked %d; want its answer told", g, picked)
	}
	if p.Update(start, screen.Key{Name: "PageDown"}); p.Head().Step != 7 {
		t.Errorf("the next press of the remote leads to step %d, want 7", p.Head().Step)
	}
	if p.Update(start, stage.Seek{N: 99}); own() != "" {
		t.Errorf("a lesson that a room saw is kept: %q", own())
	}
	p.Update(start, router.TogglePresent{})
	if p.Update(start, stage.Seek{N: 3}); p.InRoom() || own() != "" {
		t.Errorf("in a room: %v, kept %q", p.InRoom(), own())
	}
	if p.Update(start, stage.Next{}); own() == "" {
		t.Error("what the reader does alone is not kept")
	}
}

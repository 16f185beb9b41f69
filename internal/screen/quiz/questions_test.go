package quiz

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/core/sim"
	"github.com/informerscope/informerscope/internal/screen/route"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/scenarios"
)

func userWhoMissed(missed ...Question) Env {
	return Env{Missed: func(q Question) bool { return slices.Contains(missed, q) }}
}

// A quiz has the questions that were answered wrong first, each once, and another order with another
// seed; the same seed is the same quiz, whoever takes it.
func TestAQuizAsksWhatWasWrongFirst(t *testing.T) {
	for _, part := range scenarios.Course() {
		all := Questions(part.Lessons...)
		missed := all[len(all)-2:]
		env := userWhoMissed(missed...)
		orders := map[string]bool{}
		for seed := 1; seed <= 5; seed++ {
			chosen := choose(env, part.ID, seed)
			if n := min(MaxQuestions, len(all)); len(chosen) != n || chosen[0] != missed[0] || chosen[1] != missed[1] {
				t.Errorf("%s: %d questions, %v first; want %d, and %v", part.ID, len(chosen), chosen[:2], n, missed)
			}
			seen, order := map[Question]bool{}, ""
			for _, q := range chosen {
				if seen[q] {
					t.Errorf("%s asks %s twice", part.ID, q.Gate.ID)
				}
				seen[q] = true
				order += q.Gate.ID + fmt.Sprint(q.Gate.OrderOf(seed))
				if sorted := slices.Sorted(slices.Values(q.Gate.OrderOf(seed))); !slices.Equal(sorted, []int{0, 1, 2, 3}[:len(q.Gate.Options)]) {
					t.Errorf("the order %v is none", q.Gate.OrderOf(seed))
				}
			}
			if again := choose(env, part.ID, seed); !slices.Equal(again, chosen) {
				t.Errorf("%s: seed %d is another quiz the second time", part.ID, seed)
			}
			orders[order] = true
		}
		if len(orders) < 4 {
			t.Errorf("%s: five seeds make %d quizzes", part.ID, len(orders))
		}
	}
}

// Where the right answer stands says nothing: over seeds it stands everywhere.
func TestTheRightAnswerStandsEverywhere(t *testing.T) {
	for _, l := range scenarios.List() {
		for _, q := range Questions(l) {
			at := map[int]bool{}
			for seed := range 40 {
				at[slices.Index(q.Gate.OrderOf(seed), 0)] = true
			}
			if len(at) != len(q.Gate.Options) {
				t.Errorf("%s/%s: the right one of %d stands only at %v", l.ID, q.Gate.ID, len(q.Gate.Options), at)
			}
		}
	}
}

// The quiz of a class asks what its own lessons ask, which a part's quiz goes beyond; what was wrong comes first.
func TestTheQuizOfAClassAsksOfItsLessonsOnly(t *testing.T) {
	for _, path := range scenarios.Paths() {
		own := path.Lessons()
		all := Questions(own...)
		missed := all[len(all)-1]
		env := userWhoMissed(missed)
		for seed := 1; seed <= 20; seed++ {
			chosen := choose(env, route.ClassQuiz+path.ID, seed)
			if len(chosen) != min(len(all), MaxQuestions) || chosen[0] != missed {
				t.Fatalf("class %s, seed %d: %d questions, want %d, and first the one that was wrong", path.ID, seed, len(chosen), min(len(all), MaxQuestions))
			}
			for _, q := range chosen {
				if !slices.Contains(own, q.Lesson) {
					t.Errorf("class %s, seed %d asks of %s, which is not in it", path.ID, seed, q.Lesson.ID)
				}
			}
		}
	}
}

// A quiz tells how things stand in the words of the queue that it asks of: the one with priorities has neither a dirty set
// nor one called processing.
func TestAQuizTellsOfAQueueInItsOwnWords(t *testing.T) {
	words := map[bool]map[string]string{
		false: {"d": "dirty", "p": "processing"},
		true:  {"q": "locked", "d": "ready", "p": "locked", "heap": "waiting"},
	}
	for _, lang := range text.Langs() {
		told := map[string]bool{}
		for _, l := range scenarios.InOrder() {
			own := l.Queue() == sim.PriorityQueue && l.Program() == nil // the control loop has one vocabulary for both queues
			for _, q := range Questions(l) {
				for _, v := range q.State(lang) {
					if own {
						told[v.Name] = true
					}
					if want := words[own][v.Name]; lang == "en" && !strings.Contains(v.Help, want) {
						t.Errorf("%s: %s=%s is %q, want %q in it", q.Lesson.ID, v.Name, v.Example, v.Help, want)
					}
					if own && (strings.Contains(v.Help, "dirty") || strings.Contains(v.Help, "processing")) {
						t.Errorf("%s, %s: %s=%s is %q, in the words of client-go's queue", lang, q.Lesson.ID, v.Name, v.Example, v.Help)
					}
				}
			}
		}
		for _, name := range []string{"q", "d", "p", "heap"} {
			if !told[name] {
				t.Errorf("%s: no question of the queue with priorities tells %s", lang, name)
			}
		}
	}
}

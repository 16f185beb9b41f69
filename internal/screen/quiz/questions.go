package quiz

import (
	"slices"
	"sort"
	"strings"

	"github.com/informerscope/informerscope/internal/screen/route"
	"github.com/informerscope/informerscope/internal/story/tell"
	"github.com/informerscope/informerscope/scenarios"
)

// MaxQuestions limits the questions of one quiz.
const MaxQuestions = 8

// The id of a quiz is the id of a part of the course, [route.MissedQuiz], or [route.ClassQuiz] and the id of a class
// plan. The prefix is needed because parts and class plans share ids.

// ownQuiz is a quiz of the teacher's own plan.
const ownQuiz = route.ClassQuiz + route.OwnPlan

// Question is the question that a lesson asks before a step. Option 0 is the right answer.
type Question struct {
	Lesson *scenarios.Lesson
	Step   int
	Gate   *scenarios.Gate
}

// Text returns the question as markup.
func (q Question) Text(lang string) string { return q.Lesson.Text(lang, q.Gate.ID) }

// Questions returns the questions of the lessons, in order.
func Questions(lessons ...*scenarios.Lesson) (all []Question) {
	for _, l := range lessons {
		for step, item := range l.Items {
			if item.Gate != nil {
				all = append(all, Question{l, step, item.Gate})
			}
		}
	}
	return all
}

// Plan returns the class plan that a quiz belongs to, or nil.
func Plan(id string) *scenarios.Path {
	if name, ok := strings.CutPrefix(id, route.ClassQuiz); ok {
		return scenarios.PathNamed(name)
	}
	return nil
}

// partIndex returns the position in the course of the part with that id, or -1.
func partIndex(id string) int { return scenarios.Index().PartIndex(id) }

// IsScored reports whether id names a quiz whose best score is stored.
func IsScored(id string) bool {
	if plan, ok := strings.CutPrefix(id, route.ClassQuiz); ok {
		return slices.Contains(scenarios.Index().Plans, plan)
	}
	return partIndex(id) >= 0
}

// Title returns the title of a quiz.
func Title(say tell.Say, id string) string {
	if plan := Plan(id); plan != nil {
		return say("quiz.class", "class", say("path."+plan.ID))
	}
	if id == ownQuiz {
		return say("plan.screen.quiz")
	}
	if partIndex(id) >= 0 {
		return say("quiz.title", "part", say("course."+id))
	}
	return say("quiz.missed")
}

// questionsOf returns the questions that a quiz chooses from.
func questionsOf(env Env, id string) (all []Question) {
	if id == ownQuiz && env.own != nil {
		for _, q := range env.own.QuizQuestions(min(env.ownStop, len(env.own.Stops))) {
			all = append(all, Question(q))
		}
		return all
	}
	return Questions(lessonsOf(id)...)
}

// knownQuestions returns the questions that an attempt can have. A teacher can move a stop below its quiz meanwhile.
func knownQuestions(env Env, id string) (all []Question) {
	if id != ownQuiz || env.own == nil {
		return questionsOf(env, id)
	}
	for _, s := range env.own.Stops {
		for _, q := range s.Questions() {
			all = append(all, Question(q))
		}
	}
	return all
}

// lessonsOf returns the lessons that a quiz takes its questions from.
func lessonsOf(id string) []*scenarios.Lesson {
	if plan := Plan(id); plan != nil {
		return plan.Lessons()
	}
	if i := partIndex(id); i >= 0 {
		return scenarios.Course()[i].Lessons
	}
	return scenarios.InOrder()
}

// choose returns the questions that the user missed, followed by others in the order of the seed.
func choose(env Env, id string, seed int) []Question {
	var missed, others []Question
	for _, q := range questionsOf(env, id) {
		if !env.InRoom && env.Missed(q) {
			missed = append(missed, q)
		} else if id != route.MissedQuiz {
			others = append(others, q)
		}
	}
	rank := func(q Question) uint32 { return scenarios.Lot(seed, q.id()) }
	sort.SliceStable(others, func(i, j int) bool { return rank(others[i]) < rank(others[j]) })
	chosen := append(missed, others...)
	return chosen[:min(len(chosen), MaxQuestions)]
}

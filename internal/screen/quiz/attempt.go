package quiz

import (
	"encoding/json"
	"slices"

	"github.com/informerscope/informerscope/internal/screen/plan"
	"github.com/informerscope/informerscope/internal/screen/route"
	"github.com/informerscope/informerscope/scenarios"
)

// attemptPrefix and the id of a quiz name its last attempt in the browser's storage.
const attemptPrefix = "informerscope.quiz."

// AttemptKeys returns the storage keys of the user's attempts at all quizzes.
func AttemptKeys() []string {
	keys := []string{attemptPrefix + route.MissedQuiz}
	for _, part := range scenarios.Course() {
		keys = append(keys, attemptPrefix+part.ID)
	}
	for _, id := range scenarios.Index().Plans {
		keys = append(keys, attemptPrefix+route.ClassQuiz+id)
	}
	return keys
}

// attempt is the stored form of a [Model]. It lists the questions, because each answer changes what a seed chooses.
type attempt struct {
	Seed      int      `json:"seed"`
	Questions []string `json:"questions"`
	Picked    []int    `json:"picked"`
	At        int      `json:"at"`
	Repeat    bool     `json:"repeat,omitempty"`
	Reorder   bool     `json:"reorder,omitempty"`
}

func (q Question) id() string { return plan.Question(q).Key() }

// stored returns the attempt for the browser's storage, or "" if the seed alone describes it.
func (m Model) stored() string {
	if len(m.Picked) == 0 && !m.Repeat {
		return ""
	}
	text, _ := json.Marshal(m.attempt()) // of numbers and strings
	return string(text)
}

func (m Model) attempt() attempt {
	a := attempt{Seed: m.Seed, Picked: m.Picked, At: m.At, Repeat: m.Repeat, Reorder: m.Reorder}
	for _, q := range m.Questions {
		a.Questions = append(a.Questions, q.id())
	}
	return a
}

// restore is the reverse of stored. ok is false if the text is damaged, or if the course no longer has its questions.
func restore(env Env, id, stored string) (m Model, ok bool) {
	var a attempt
	if json.Unmarshal([]byte(stored), &a) != nil {
		return Model{}, false
	}
	return a.model(id, knownQuestions(env, id))
}

// model returns the attempt at the quiz with an id, which has some known questions. ok is false if the attempt is not valid.
func (a attempt) model(id string, known []Question) (m Model, ok bool) {
	isAtLastAnswer := a.At >= 0 && (a.At == len(a.Picked) || a.At == len(a.Picked)-1)
	if !isAtLastAnswer || len(a.Picked) > len(a.Questions) {
		return Model{}, false
	}
	m = Model{Of: id, Seed: a.Seed, At: a.At, Repeat: a.Repeat, Reorder: a.Reorder}
	for n, name := range a.Questions {
		i := slices.IndexFunc(known, func(q Question) bool { return plan.Question(q).IsNamed(name) })
		isAnswered := n < len(a.Picked)
		fits := i >= 0 && (!isAnswered || Skipped <= a.Picked[n] && a.Picked[n] < len(known[i].Gate.Options))
		if !fits && id != ownQuiz {
			return Model{}, false
		}
		// A teacher can remove a question or its answers from the plan, and the class goes on with the others.
		if i < 0 {
			if n < a.At {
				m.At--
			}
			continue
		}
		m.Questions = append(m.Questions, known[i])
		if isAnswered && fits {
			m.Picked = append(m.Picked, a.Picked[n])
		} else if isAnswered {
			m.Picked = append(m.Picked, Skipped)
		}
	}
	return m, len(m.Questions) > 0
}

package progress

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/internal/screen/quiz"
	"github.com/informerscope/informerscope/scenarios"
	"github.com/informerscope/informerscope/scenarios/coursefile"
)

// The stored text is a list of words. A word without a prefix is a lesson, whose id never has a dot.
const (
	startWord      = "s.start"
	tourWord       = "s.tour"
	recapWord      = "s.recap"
	labWord        = "s.lab"
	exercisePrefix = "ex." // ex.ID, if it counts as solved
	workPrefix     = "x."  // x.ID:HINTS/FLAGS, if there is more to say
	stepsPrefix    = "w."  // w.ID:BITS in hexadecimal, where ID can be startWord or tourWord
	marksPrefix    = "q."  // q.LESSON:+QUESTION,-QUESTION
	quizPrefix     = "t."  // t.ID:RIGHT/ASKED/TIMES
)

// The flags of a [Work].
const (
	triedFlag  = "t"
	shownFlag  = "v"
	solvedFlag = "s"
)

// Parse reads the result of [Record.String]. It skips words that are malformed or name nothing in the course.
func Parse(text string) *Record {
	r := &Record{Lessons: map[string]Score{}, Exercises: map[string]Work{}, Quizzes: map[string]Attempts{}, Marks: Marks{}, steps: map[string]uint64{}}
	for word := range strings.FieldsSeq(text) {
		if word == startWord {
			r.Start = true
		} else if word == tourWord {
			r.Tour = true
		} else if word == recapWord {
			r.Recap = true
		} else if word == labWord {
			r.Lab = true
		} else if id, ok := strings.CutPrefix(word, exercisePrefix); ok {
			r.parseExercise(id)
		} else if rest, ok := strings.CutPrefix(word, workPrefix); ok {
			r.parseWork(rest)
		} else if rest, ok := strings.CutPrefix(word, stepsPrefix); ok {
			r.parseSteps(rest)
		} else if rest, ok := strings.CutPrefix(word, marksPrefix); ok {
			r.parseMarks(rest)
		} else if rest, ok := strings.CutPrefix(word, quizPrefix); ok {
			r.parseQuiz(rest)
		} else {
			r.parseLesson(word)
		}
	}
	return r
}

// lessonWithID returns a lesson's summary, or nil. It does not accept a lesson's number or place.
func lessonWithID(id string) *coursefile.Summary {
	if l := scenarios.Index().Find(id); l != nil && l.ID == id {
		return l
	}
	return nil
}

func (r *Record) parseExercise(id string) {
	if scenarios.ExerciseNamed(id) != nil {
		r.Exercises[id] = Work{Solved: true} // its other word follows
	}
}

func (r *Record) parseWork(text string) {
	id, rest, _ := strings.Cut(text, ":")
	hints, flags, _ := strings.Cut(rest, "/")
	if x := scenarios.ExerciseNamed(id); x != nil {
		has := func(flag string) bool { return strings.Contains(flags, flag) }
		r.addWork(id, Work{Hints: min(numberOrZero(hints), x.Hints), Tried: has(triedFlag), Shown: has(shownFlag), Solved: has(solvedFlag)})
	}
}

func (w Work) flags() (flags string) {
	if w.Tried {
		flags += triedFlag
	}
	if w.Shown {
		flags += shownFlag
	}
	if w.Solved {
		flags += solvedFlag
	}
	return flags
}

func (r *Record) parseSteps(text string) {
	id, digits, _ := strings.Cut(text, ":")
	bits, err := strconv.ParseUint(digits, 16, 64)
	isKnown := id == startWord || id == tourWord || lessonWithID(id) != nil
	if err == nil && isKnown {
		r.steps[id] |= bits
	}
}

// parseLesson reads ID:RIGHT/ASKED. A lesson with an invalid score is still completed.
func (r *Record) parseLesson(word string) {
	id, numbers, _ := strings.Cut(word, ":")
	if lessonWithID(id) == nil {
		return
	}
	right, asked, _ := strings.Cut(numbers, "/")
	score := Score{numberOrZero(right), numberOrZero(asked)}
	if score.Right < 0 || score.Right > score.Asked {
		score = Score{}
	}
	r.Lessons[id] = score
}

func (r *Record) parseMarks(text string) {
	id, list, _ := strings.Cut(text, ":")
	l := lessonWithID(id)
	if l == nil {
		return
	}
	for _, question := range l.Questions {
		for word := range strings.SplitSeq(list, ",") {
			if len(word) < 2 || word[1:] != question {
				continue
			}
			switch mark := Mark(word[0]); mark {
			case Right, Forgotten, Wrong, Corrected, Shown:
				r.Marks.set(l.ID, question, mark)
			}
		}
	}
}

func (r *Record) parseQuiz(text string) {
	id, list, _ := strings.Cut(text, ":")
	numbers := strings.Split(list, "/")
	if len(numbers) != 3 || !quiz.IsScored(id) {
		return
	}
	a := Attempts{numberOrZero(numbers[0]), numberOrZero(numbers[1]), numberOrZero(numbers[2])}
	validScore := a.Right >= 0 && a.Right <= a.Asked && a.Asked <= quiz.MaxQuestions
	if validScore && a.Times > 0 && a.Times <= maxTimes {
		r.Quizzes[id] = a
	}
}

func numberOrZero(text string) int {
	n, _ := strconv.Atoi(text)
	return n
}

// String returns the text to store. Its words are sorted.
func (r *Record) String() string {
	var words []string
	if r.Start {
		words = append(words, startWord)
	}
	if r.Tour {
		words = append(words, tourWord)
	}
	if r.Recap {
		words = append(words, recapWord)
	}
	if r.Lab {
		words = append(words, labWord)
	}
	for id, s := range r.Lessons {
		words = append(words, fmt.Sprintf("%s:%d/%d", id, s.Right, s.Asked))
	}
	for id, w := range r.Exercises {
		if w.Counts() {
			words = append(words, exercisePrefix+id)
		}
		if w != (Work{Solved: true}) {
			words = append(words, fmt.Sprintf("%s%s:%d/%s", workPrefix, id, w.Hints, w.flags()))
		}
	}
	for id, bits := range r.steps {
		words = append(words, stepsPrefix+id+":"+strconv.FormatUint(bits, 16))
	}
	for id, a := range r.Quizzes {
		words = append(words, fmt.Sprintf("%s%s:%d/%d/%d", quizPrefix, id, a.Right, a.Asked, a.Times))
	}
	for id, marks := range r.Marks {
		var list []string
		for question, mark := range marks {
			list = append(list, string(mark)+question)
		}
		slices.Sort(list)
		words = append(words, marksPrefix+id+":"+strings.Join(list, ","))
	}
	slices.Sort(words)
	return strings.Join(words, " ")
}

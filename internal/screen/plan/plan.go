// Package plan reads class plans. A plan is a Markdown post: each block is a stop, the heading above it names the stop,
// and the text below it is the teacher's notes. The built-in plans are such files too.
package plan

import (
	"cmp"
	"encoding/json"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/internal/figure"
	"github.com/informerscope/informerscope/internal/screen/course/corepath"
	"github.com/informerscope/informerscope/internal/screen/route"
	"github.com/informerscope/informerscope/scenarios"
)

// Format is the version of a plan's JSON, which the server sends and the presenter's browser stores.
const Format = 1

// Plan is a plan that has been read and checked. It needs no other file.
type Plan struct {
	Format  int     `json:"format"`
	File    string  `json:"file"` // without its folder
	Title   string  `json:"title"`
	Minutes int     `json:"minutes,omitempty"` // 0 if the file does not say
	About   string  `json:"about,omitempty"`   // the text above the first stop, as Markdown
	Stops   []*Stop `json:"stops"`
}

// Stop is one screen of a class.
type Stop struct {
	// ID identifies a stop of the teacher's own plan across its versions. See [Plan.Identify].
	ID    string `json:"id,omitempty"`
	Name  string `json:"name"`
	Notes string `json:"notes,omitempty"` // as Markdown
	// Link opens the stop at its first step.
	Link string `json:"link"`
	// Last is the step after which the plan goes on, or 0 for the screen's own end. See [screen.Pace].
	Last int `json:"last,omitempty"`
	// File is the teacher's own scenario, or nil.
	File *File `json:"file,omitempty"`

	own  *scenarios.Lesson // parsed from File
	hash route.Hash        // parsed from Link
}

// File is a scenario with its translation, which can be "".
type File struct {
	Name  string `json:"name"`
	Text  string `json:"text"`
	Prose string `json:"prose,omitempty"`
}

// Digest identifies the file's content.
func (f File) Digest() string { return scenarios.Digest(f.Name, f.Text, f.Prose) }

// WithoutComments returns the file as attendees get it.
func (f File) WithoutComments() File {
	f.Text, f.Prose = scenarios.WithoutComments(f.Text), scenarios.TranslationWithoutComments(f.Prose)
	return f
}

// Parse returns the scenario, in both languages if it has a translation.
func (f File) Parse() (*scenarios.Lesson, error) {
	l, err := figure.Parse(f.Name, f.Text)
	if err != nil || f.Prose == "" {
		return l, err
	}
	translation := scenarios.Languages[1]
	return l, l.Translate(strings.TrimSuffix(f.Name, ".iq")+"."+translation+".md", translation, f.Prose)
}

// JSON returns the plan for [Decode].
func (p *Plan) JSON() string {
	text, _ := json.Marshal(p) // of strings and numbers
	return string(text)
}

// Decode returns a plan from its JSON, or nil if that is damaged or has a later format.
func Decode(text string) *Plan {
	var p Plan
	if json.Unmarshal([]byte(text), &p) != nil || p.Format != Format {
		return nil
	}
	if len(p.Stops) == 0 || slices.Contains(p.Stops, nil) {
		return nil
	}
	for _, s := range p.Stops {
		if s.ID != "" {
			s.setID(s.ID)
		}
	}
	return &p
}

// Hash returns the stop's link.
func (s *Stop) Hash() route.Hash {
	if s.hash.Page == "" {
		s.hash, _ = route.Parse(s.Link) // Read has checked it
	}
	return s.hash
}

// ShowsSameAs reports whether two stops put the same on the projector.
func (s *Stop) ShowsSameAs(other *Stop) bool {
	if s.File == nil || other.File == nil {
		return s.Link == other.Link
	}
	return s.Link == other.Link && *s.File == *other.File
}

// Lesson returns the stop's scenario, which is built in or the teacher's own, or nil if the stop is another screen.
// That of an exercise has an Exercise.
func (s *Stop) Lesson() *scenarios.Lesson {
	if s.File != nil {
		if s.own == nil {
			s.own, _ = s.File.Parse() // Read has checked it
		}
		return s.own
	}
	switch h := s.Hash(); {
	case h.Lesson != "":
		return route.BuiltIn(h.Lesson)
	case h.Exercise != "" && scenarios.ExerciseNamed(h.Exercise) != nil:
		return scenarios.ExerciseNamed(h.Exercise).Lesson
	}
	return nil
}

// Question is what a stop's scenario asks before a step. Option 0 is the right answer.
type Question struct {
	Lesson *scenarios.Lesson
	Step   int
	Gate   *scenarios.Gate
}

// Questions returns the questions that the class is asked at the stop, in order.
func (s *Stop) Questions() (asked []Question) {
	l, first := s.Lesson(), s.Hash().Step
	if l == nil || l.Exercise() != nil {
		return nil
	}
	for step, item := range l.Items {
		isShown := step > first && (s.Last == 0 || step <= s.Last)
		if item.Gate != nil && isShown {
			asked = append(asked, Question{l, step, item.Gate})
		}
	}
	return asked
}

// IsQuiz reports whether the stop asks the questions of the stops above it again.
func (s *Stop) IsQuiz() bool { return s.Hash().Page == QuizPage }

// QuizPage is the page of a quiz.
const QuizPage = "quiz"

// The estimates for stops whose length cannot be counted, in minutes.
const (
	screenMinutes = 3
	quizMinutes   = 8
)

// Timetable returns the estimated time of each stop. A final quiz takes the minutes that the plan has left.
func (p *Plan) Timetable() (spans []scenarios.Span) {
	at := 0
	for i, s := range p.Stops {
		span := scenarios.Span{At: at, Minutes: s.minutes()}
		if isFinalQuiz := s.IsQuiz() && i == len(p.Stops)-1; isFinalQuiz && p.Minutes > at {
			span.Minutes = p.Minutes - at
		}
		spans, at = append(spans, span), span.Until()
	}
	return spans
}

func (s *Stop) minutes() int {
	l, h := s.Lesson(), s.Hash()
	isWhole := h.Step == 0 && s.Last == 0
	switch {
	case l != nil && l.Exercise() != nil:
		return l.Exercise().Minutes()
	case l != nil:
		steps := max(len(l.Items)-1, 1)
		shown := cmp.Or(s.Last, steps) - h.Step
		return max((l.Minutes()*shown+steps-1)/steps, 1)
	case s.IsQuiz():
		return quizMinutes
	case isWhole && h.Page == corepath.Start.Page:
		return corepath.StartMinutes
	case isWhole && h.Page == corepath.Tour.Page:
		return corepath.TourMinutes
	}
	return screenMinutes
}

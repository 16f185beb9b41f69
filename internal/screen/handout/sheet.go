package handout

import (
	"cmp"
	"strconv"

	"github.com/informerscope/informerscope/internal/screen/plan"
	"github.com/informerscope/informerscope/internal/story/tell"
	"github.com/informerscope/informerscope/scenarios"
)

// sheet is a handout in one language.
type sheet struct {
	lang  string
	say   tell.Say
	title string
	parts []*part
	drawn int // how many of the parts have their figures

	asked    map[string]bool // by plan.Question.ID
	spoilers []string        // texts that a heading must not contain
}

// part is a stop of the plan on paper.
type part struct {
	*plan.Stop
	number    int // from 1
	heading   string
	questions []*question
	// isRepeated is true if the sheet has all questions of the stop further up.
	isRepeated bool
	figures    []picture // of a part without questions
}

type question struct {
	plan.Question
	number  int    // on the sheet, from 1
	caption string // of the step before the question, as markup; "" if it could give an answer away
	figures []picture

	startsPage bool // on paper
}

// newSheet returns a sheet without figures. drawNext adds those.
func newSheet(p *plan.Plan, lang string, say tell.Say) *sheet {
	s := &sheet{lang: lang, say: say, asked: map[string]bool{}}
	printed := map[string]bool{}
	for i, stop := range p.Stops {
		pt := &part{Stop: stop, number: i + 1}
		for _, q := range stop.Questions() {
			key := q.ID() + " " + drawnFrom(stop)
			if printed[key] {
				continue
			}
			printed[key], s.asked[q.ID()] = true, true
			s.addSpoilers(q)
			pt.questions = append(pt.questions, &question{Question: q, number: len(printed)})
		}
		pt.isRepeated = len(pt.questions) == 0 && len(stop.Questions()) > 0
		s.parts = append(s.parts, pt)
	}

	// A heading can answer a question further down, so these need all questions.
	s.title = say("handout.title")
	if s.isPrintable(p.Title) && p.Title != say("plan.untitled") {
		s.title = p.Title
	}
	s.nameParts()
	s.breakPages()
	return s
}

// drawnFrom identifies what a stop's figures depend on. With another figure, the same words are another question.
func drawnFrom(stop *plan.Stop) string {
	link := stop.Hash()
	link.Step, link.StepID = 0, ""
	if stop.File == nil {
		return link.String()
	}
	return link.String() + stop.File.Digest()
}

func (s *sheet) isDrawn() bool { return s.drawn == len(s.parts) }

// drawNext runs the scenario of the next part, and adds the part's figures and captions.
func (s *sheet) drawNext() {
	pt := s.parts[s.drawn]
	s.drawn++
	switch l := pt.Lesson(); {
	case l == nil:
		pt.figures = s.drawScreen(pt.Stop)
	case l.Exercise() != nil:
		pt.figures = s.drawExercise(l.Exercise(), pt.Hash())
	case !pt.isRepeated:
		s.drawLesson(pt, l)
	}
}

func (s *sheet) drawLesson(pt *part, l *scenarios.Lesson) {
	runs := runsOf(l, pt.Hash())
	if len(pt.questions) == 0 {
		pt.figures = s.drawStep(runs, s.coverStep(pt, l), lastStep(pt, l))
	}
	for _, q := range pt.questions {
		q.figures = s.drawStep(runs, q.Step-1, q.Step-1)
		q.caption = s.captionOf(q.Question, runs)
	}
}

// coverStep returns the step that represents a stop without questions: its first marked step after the start, or else
// its last.
func (s *sheet) coverStep(pt *part, l *scenarios.Lesson) int {
	first, last := pt.Hash().Step, lastStep(pt, l)
	for step := first + 1; step < last; step++ {
		if l.Items[step].Marker {
			return step
		}
	}
	return last
}

func lastStep(pt *part, l *scenarios.Lesson) int {
	last := len(l.Items) - 1
	return min(last, cmp.Or(pt.Last, last))
}

func (s *sheet) numbered(key string, n int) string { return s.say(key, "n", strconv.Itoa(n)) }

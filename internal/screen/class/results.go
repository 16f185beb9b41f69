package class

import (
	"slices"

	"github.com/informerscope/informerscope/internal/screen/plan"
	"github.com/informerscope/informerscope/internal/screen/quiz"
	"github.com/informerscope/informerscope/internal/screen/votes"
	"github.com/informerscope/informerscope/internal/ui/dom"
)

// This file has the results that the presenter's screens show.

// LiveTally returns the open question with the votes so far, or nil. Outside a class it has no votes.
func (mb *Member) LiveTally() *votes.Tally {
	q, ok := mb.openQuestion()
	if !ok {
		return nil
	}
	p := mb.describe(q)
	if mb.IsPresenter() && mb.Model.hasCurrentPoll() {
		p.count(mb.Model.View.Votes)
	}
	return &p.Tally
}

// QuizResults implements [quiz.Class].
func (mb *Member) QuizResults(questions []quiz.Question) *dom.Node {
	class := mb.Results.Current("")
	if class == nil || !mb.IsPresenter() {
		return nil
	}
	var tallies []votes.Tally
	for _, q := range questions {
		for _, t := range slices.Backward(class.Tallies) {
			if t.InQuiz && plan.Question(q).IsNamed(t.Question) {
				tallies = append(tallies, t)
				break
			}
		}
	}
	return votes.List{Say: mb.T}.View(tallies)
}

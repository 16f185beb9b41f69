package player

import (
	"github.com/informerscope/informerscope/internal/screen/progress"
	"github.com/informerscope/informerscope/scenarios"
	"github.com/informerscope/informerscope/wasm/tell"
)

// PartResult is the progress in one part of the course.
type PartResult struct {
	Part          scenarios.Part
	Done          int // lessons
	Right, Asked  int // questions: rightly at the first try, and answered at all
	Quiz          Taken
	Practised, Of int // exercises
}

func releasedRow(r progress.Row) PartResult {
	return PartResult{r.Part, r.Completed, r.FirstTry.Right, r.FirstTry.Asked, Taken(r.Quiz), r.Solved, r.Exercises}
}

func (r PartResult) row() progress.Row {
	firstTry := progress.Score{Right: r.Right, Asked: r.Asked}
	return progress.Row{Part: r.Part, Completed: r.Done, FirstTry: firstTry, Quiz: progress.Attempts(r.Quiz), Solved: r.Practised, Exercises: r.Of}
}

// Result returns the progress in each part of the course.
func (p *Player) Result() (all []PartResult) {
	for _, row := range p.Progress().record().Rows() {
		all = append(all, releasedRow(row))
	}
	return all
}

// Sum returns the total of the parts. It has no quiz.
func Sum(all []PartResult) PartResult {
	var total progress.Row
	for _, r := range all {
		total.Add(r.row())
	}
	return releasedRow(total)
}

// Cells returns the name and the value of each number of a result.
func (p *Player) Cells(r PartResult) [][2]string { return r.row().Cells(p.T) }

// Missing returns the questions whose last answer was wrong.
func (p *Player) Missing() []Question { return releasedQuestions(p.Progress().marks.AllMissed()) }

// Today is the date of the last message, by the reader's clock.
func (p *Player) Today() string { return p.now.Format("2006-01-02") }

// ResultText is the result as a text.
func (p *Player) ResultText() string {
	return p.Progress().record().Report(p.Teller(), p.Today(), p.env.Base, p.lessonTitle)
}

// SaveResult takes the result along as a text.
type SaveResult struct{}

func (SaveResult) do(p *Player) {
	p.Share = Share{Size: p.Share.Size}
	p.take("informerscope-"+p.Today()+".txt", "text/plain", func(tell.Teller) string { return p.ResultText() }, nil)
}

package player

import (
	"github.com/informerscope/informerscope/internal/diagram/orders"
	"github.com/informerscope/informerscope/internal/screen/class"
	"github.com/informerscope/informerscope/internal/screen/editor"
	"github.com/informerscope/informerscope/internal/screen/quiz"
	"github.com/informerscope/informerscope/scenarios"
)

// These released methods read the models of the screens. The web app does not use them.

// Votes returns the votes for each option of the open question, and their sum, or nil if they are not shown.
func (p *Player) Votes() (votes []int, of int) {
	if p.Class == nil {
		return nil, 0
	}
	return p.Class.Votes(p.app().Class.ClassEnv())
}

// IsLost reports whether this attendee is lost at the step that is presented.
func (p *Player) IsLost() bool { return p.Class.IsLost() }

// ClassLink returns the link that attendees open.
func (p *Player) ClassLink() string { return p.ClassScreen().JoinLink() }

// ClassQR returns the URL of an image of that link, or "" if the link works only on this machine.
func (p *Player) ClassQR() string { return p.ClassScreen().QRCode() }

// ClassCounts says how many attendees follow, and how many are lost.
func (p *Player) ClassCounts() string { return p.Class.Counts(p.T) }

// ClassLine says what this page is doing in the class.
func (p *Player) ClassLine() string { return p.ClassScreen().Line() }

// ClassSays returns the counts for the presenter's screen reader. They change at most every ten seconds.
func (p *Player) ClassSays() string {
	if p.Class == nil {
		return ""
	}
	return p.Class.Announcement()
}

// QuizTitle returns the title of a quiz.
func (p *Player) QuizTitle(of string) string { return quiz.Title(p.T, of) }

// StateOf describes the diagram of a question for a screen reader.
func (p *Player) StateOf(q Question) []scenarios.View { return q.State(p.Lang()) }

// Asked returns the question that is shown. ok is false at the result.
func (p *Player) Asked() (q Question, ok bool) {
	if p.Hash.Page != "quiz" {
		return Question{}, false
	}
	return p.Quiz.Current()
}

// Answered returns the option that was picked for the question that is shown, if there is one.
func (p *Player) Answered() (picked int, ok bool) { return p.Quiz.Answered() }

// Presented reports whether the quiz is on a projector or had an answer revealed. It then has no score.
func (p *Player) Presented() bool { return p.Quiz.Presented(p.app().Quiz.QuizEnv()) }

// Result returns the progress in each part of the course.
func (p *Player) Result() []PartResult { return p.Progress().Rows() }

// Cells returns the name and the value of each number of a result.
func (p *Player) Cells(r PartResult) [][2]string { return r.Cells(p.T) }

// Missing returns the questions whose last answer was wrong.
func (p *Player) Missing() []Question { return p.Progress().Marks.AllMissed() }

// CanPlayWay reports whether the path can be opened in the playground.
func (p *Player) CanPlayWay() bool { return p.OrdersScreen().CanPlay() }

// OrdersKnown says how much has been explored, and what that proves.
func (p *Player) OrdersKnown() string { return p.OrdersScreen().Summary() }

// OrdersWay says which path is selected, and what is wrong at its end.
func (p *Player) OrdersWay() string { return p.OrdersScreen().DescribeWay() }

// OrdersGraph returns the graph of the states, or nil. The pointer changes only when the graph does.
func (p *Player) OrdersGraph() *orders.Picture { return p.OrdersScreen().Graph() }

// OrdersState returns the diagram of the selected state.
func (p *Player) OrdersState() Picture { return Picture(p.OrdersScreen().Diagram()) }

// QuizScreen returns the quiz for display.
func (p *Player) QuizScreen() quiz.Screen {
	p.Quiz.ID = p.Quiz.Of
	return p.app().Quiz.QuizScreen()
}

// ClassScreen returns the class for display. Its model is nil outside a class.
func (p *Player) ClassScreen() class.Screen {
	if p.Class != nil {
		class.SetOlderNames(p.Class)
	}
	return p.app().Class.ClassScreen()
}

// EditorScreen returns the editor for display.
func (p *Player) EditorScreen() editor.Screen {
	editor.SetOlderNames(p.app().Editor.Model)
	return p.app().Editor.EditorScreen()
}

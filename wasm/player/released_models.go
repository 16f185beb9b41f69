package player

import (
	"github.com/informerscope/informerscope/internal/screen/class"
	"github.com/informerscope/informerscope/internal/screen/editor"
	"github.com/informerscope/informerscope/internal/screen/progress"
	"github.com/informerscope/informerscope/internal/screen/quiz"
	"github.com/informerscope/informerscope/internal/screen/stage/interleavings"
	"github.com/informerscope/informerscope/scenarios"
	"github.com/informerscope/informerscope/wasm/orders"
)

// This file keeps the released names of the models in internal/screen. The web app does not use them.

// The types of a class.
type (
	Class       = class.Model
	ClassView   = class.Room
	Attend      = class.Connect
	Send        = class.Send
	ClassOpened = class.Connected
	ClassFrame  = class.Frame
	ClassClosed = class.Disconnected
	Around      = class.Around
	Return      = class.Return
	Lost        = class.Lost
	Reveal      = class.Reveal
	ClassCode   = class.ToggleCode
	CodeClosed  = class.CodeClosed
	Rejoin      = class.Rejoin
	LeaveClass  = class.Leave
)

// The constants of a class.
const (
	ClassJoining = class.Joining
	ClassHere    = class.Here
	ClassAway    = class.Away
	ClassOver    = class.Over
	CodeID       = class.CodeID
)

// The types of a quiz.
type (
	Quiz      = quiz.Model
	Question  = quiz.Question
	Answer    = quiz.Answer
	QuizNext  = quiz.Next
	QuizAgain = quiz.Retry
	QuizAnew  = quiz.Restart
	Print     = quiz.Print
)

// The constants of a quiz.
const (
	MaxQuiz    = quiz.MaxQuestions
	Missed     = quiz.Missed
	ClassQuiz  = quiz.ClassPrefix
	QuizID     = quiz.QuestionID
	QuizNextID = quiz.NextID
)

// The types of the editor.
type (
	Editor    = editor.Model
	Wrong     = editor.Problem
	Ran       = editor.Result
	Typed     = editor.Typed
	Cursor    = editor.Cursor
	StopEdit  = editor.Stop
	Fill      = editor.Fill
	RunAll    = editor.RunAll
	ToLine    = editor.ToLine
	Packed    = editor.Compressed
	Translate = editor.Translate
	Prosed    = editor.TypedTranslation
	Put       = editor.SetText
	PutProse  = editor.SetTranslation
	Caret     = editor.MoveCursor
	Pack      = editor.Compress
	Marked    = editor.Annotate
)

// The types of the user's progress.
type (
	Progress   = progress.Record
	Score      = progress.Score
	Taken      = progress.Attempts
	Mark       = progress.Mark
	PartResult = progress.Row
)

// The types of the dialog that explores interleavings.
type (
	Orders       = interleavings.Model
	OpenOrders   = interleavings.Open
	CloseOrders  = interleavings.Close
	OrdersClosed = interleavings.Closed
	PickState    = interleavings.PickState
	TakeStep     = interleavings.TakeStep
	UntakeStep   = interleavings.UntakeStep
	PickFault    = interleavings.PickFault
	OwnWay       = interleavings.PickOriginal
	PlayWay      = interleavings.Play
)

// OrdersID is the id of that dialog.
const OrdersID = interleavings.DialogID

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

// QuizClass returns the class plan that a quiz belongs to, or nil.
func QuizClass(of string) *scenarios.Path { return quiz.Plan(of) }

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

// ReadProgress reads the result of [Progress.String], and skips what it does not understand.
func ReadProgress(text string) *Progress { return progress.Parse(text) }

// Result returns the progress in each part of the course.
func (p *Player) Result() []PartResult { return p.Progress().Rows() }

// Sum returns the total of the parts. It has no quiz.
func Sum(all []PartResult) PartResult { return progress.Sum(all) }

// Cells returns the name and the value of each number of a result.
func (p *Player) Cells(r PartResult) [][2]string { return r.Cells(p.T) }

// Missing returns the questions whose last answer was wrong.
func (p *Player) Missing() []Question { return p.Progress().Marks.AllMissed() }

// Vocabulary returns the words that the editor highlights.
func Vocabulary() (verbs []string) { return editor.Verbs() }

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

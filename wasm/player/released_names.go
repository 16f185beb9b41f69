package player

import (
	"io"
	"time"

	"github.com/informerscope/informerscope/core/sim"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagnosis/input"
	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/class"
	"github.com/informerscope/informerscope/internal/screen/course"
	"github.com/informerscope/informerscope/internal/screen/editor"
	"github.com/informerscope/informerscope/internal/screen/files"
	"github.com/informerscope/informerscope/internal/screen/hostpage"
	"github.com/informerscope/informerscope/internal/screen/lesson"
	"github.com/informerscope/informerscope/internal/screen/live"
	"github.com/informerscope/informerscope/internal/screen/playground"
	"github.com/informerscope/informerscope/internal/screen/playground/settings"
	"github.com/informerscope/informerscope/internal/screen/progress"
	"github.com/informerscope/informerscope/internal/screen/quiz"
	"github.com/informerscope/informerscope/internal/screen/route"
	"github.com/informerscope/informerscope/internal/screen/router"
	"github.com/informerscope/informerscope/internal/screen/search"
	"github.com/informerscope/informerscope/internal/screen/share"
	"github.com/informerscope/informerscope/internal/screen/stage"
	"github.com/informerscope/informerscope/internal/screen/stage/interleavings"
	starthere "github.com/informerscope/informerscope/internal/screen/start"
	"github.com/informerscope/informerscope/internal/story/tell"
	"github.com/informerscope/informerscope/internal/ui/effect"
	"github.com/informerscope/informerscope/internal/ui/keymark"
	"github.com/informerscope/informerscope/scenarios"
)

// Each name is documented in the package that it comes from.

const (
	ClassAway    = class.Away
	ClassHere    = class.Here
	ClassJoining = class.Joining
	ClassOver    = class.Over
	CodeID       = class.CodeID

	MaxFile = files.MaxFile

	Protocol = hostpage.Protocol

	OrdersID = interleavings.DialogID

	LiveTick = live.TickTimer

	ClassQuiz  = quiz.ClassPrefix
	MaxQuiz    = quiz.MaxQuestions
	Missed     = quiz.Missed
	QuizID     = quiz.QuestionID
	QuizNextID = quiz.NextID

	Newest  = route.Newest
	OwnCode = route.OwnCode

	HelpID = router.HelpID

	Web = screen.Web

	GlossaryPanel = search.GlossaryPanel
	LookupID      = search.LookupID
	SearchPanel   = search.SearchPanel

	NoFilms = share.NoFilms
	NoWebM  = share.NoWebM
	ShareID = share.ShareID

	CodeTabID = stage.CodeTabID
	ExplainID = stage.ExplainID
	HoldFor   = stage.HoldFor
	HoldPx    = stage.HoldPx
	TermID    = stage.TermID
)

var (
	ErrConvert = files.ErrConvert

	Keyboard = router.Keyboard

	Frames = share.Frames
	Ways   = share.Ways

	CodeTabs = stage.CodeTabs
	Speeds   = stage.Speeds
)

type (
	Around      = class.Around
	Attend      = class.Connect
	Class       = class.Model
	ClassClosed = class.Disconnected
	ClassCode   = class.ToggleCode
	ClassFrame  = class.Frame
	ClassOpened = class.Connected
	ClassView   = class.Room
	CodeClosed  = class.CodeClosed
	LeaveClass  = class.Leave
	Lost        = class.Lost
	Rejoin      = class.Rejoin
	Return      = class.Return
	Reveal      = class.Reveal
	Send        = class.Send

	ForgetAll     = course.ForgetAll
	LoadNotes     = course.LoadNotes
	SaveResult    = course.SaveResult
	ToggleLabDone = course.ToggleLabDone
	UndoReset     = course.UndoReset

	Caret     = editor.MoveCursor
	Cursor    = editor.Cursor
	Editor    = editor.Released
	Fill      = editor.Fill
	Marked    = editor.Annotate
	Pack      = editor.Compress
	Packed    = editor.Compressed
	Prosed    = editor.TypedTranslation
	Put       = editor.SetText
	PutProse  = editor.SetTranslation
	Ran       = editor.Result
	RunAll    = editor.RunAll
	StopEdit  = editor.Stop
	ToLine    = editor.ToLine
	Translate = editor.Translate
	Typed     = editor.Typed
	Wrong     = editor.Problem

	Blur       = effect.Blur
	Cancel     = effect.Cancel
	Card       = effect.Card
	Clear      = effect.Clear
	Copy       = effect.Copy
	Dialog     = effect.Dialog
	Download   = effect.Download
	Dress      = effect.Dress
	Effect     = effect.Shell
	EndShoot   = effect.EndShoot
	Fit        = effect.Fit
	Focus      = effect.Focus
	Fullscreen = effect.Fullscreen
	Get        = effect.Get
	Got        = effect.Got
	Hidden     = effect.Hidden
	Keep       = effect.Keep
	Light      = effect.Light
	Move       = effect.Move
	Paper      = effect.Paper
	Rang       = effect.Rang
	Read       = effect.Read
	Render     = effect.Render
	Save       = effect.Save
	Scrub      = effect.Scrub
	Select     = effect.Select
	Shoot      = effect.Shoot
	Show       = effect.Show
	Still      = effect.Still
	Timer      = effect.Timer
	ToCode     = effect.ToCode
	Visit      = effect.Visit
	Watch      = effect.Watch

	Agree       = files.Agree
	Beside      = files.Beside
	Convert     = files.Convert
	Fetch       = files.Fetch
	File        = files.File
	FileChosen  = files.FileChosen
	FileLost    = files.FileLost
	FileRead    = files.FileRead
	FileReading = files.FileReading
	Translation = files.Translation
	Unpack      = files.Unpack

	HostSays = hostpage.HostSays
	Post     = hostpage.Post
	Size     = hostpage.Size

	CloseOrders  = interleavings.Close
	OpenOrders   = interleavings.Open
	Orders       = interleavings.Model
	OrdersClosed = interleavings.Closed
	OwnWay       = interleavings.PickOriginal
	PickFault    = interleavings.PickFault
	PickState    = interleavings.PickState
	PlayWay      = interleavings.Play
	TakeStep     = interleavings.TakeStep
	UntakeStep   = interleavings.UntakeStep

	Spot = keymark.Spot

	Retry    = lesson.Retry
	TakeTurn = lesson.TakeTurn

	Feed        = live.Feed
	Info        = live.Info
	Live        = live.Live
	LiveChoose  = live.Choose
	LiveFind    = live.Find
	LiveIndex   = live.SetIndexes
	LiveKnob    = live.Knob
	LiveSelect  = live.Select
	LiveSkip    = live.Skip
	Resource    = live.Resource
	WatchClosed = live.WatchClosed
	WatchFrame  = live.WatchFrame
	WatchOpened = live.WatchOpened

	Anew       = playground.Anew
	Branch     = playground.Branch
	Choose     = playground.Choose
	Do         = playground.RunCommand
	Drop       = playground.Drop
	FillIn     = playground.FillIn
	FindVerb   = playground.FindVerb
	Form       = playground.Form
	Give       = playground.Give
	Hint       = playground.Hint
	LeaveOut   = playground.LeaveOut
	OpenForm   = playground.OpenForm
	OpenHeader = playground.OpenHeader
	Practice   = playground.Practice
	Redo       = playground.Redo
	SetHeader  = playground.SetHeader
	Settle     = playground.Settle
	Solve      = playground.Solve
	Tools      = playground.Tools
	Undo       = playground.Undo
	Unsettle   = playground.Unsettle
	Write      = playground.Write

	Mark       = progress.Mark
	PartResult = progress.Row
	Progress   = progress.Record
	Score      = progress.Score
	Taken      = progress.Attempts

	Answer    = quiz.Answer
	Print     = quiz.Print
	Question  = quiz.Question
	Quiz      = quiz.Model
	QuizAgain = quiz.Retry
	QuizAnew  = quiz.Restart
	QuizNext  = quiz.Next

	Frame = route.Frame
	Hash  = route.Hash
	Param = route.Param

	Blank          = router.Blank
	CloseNotice    = router.CloseNotice
	Escape         = router.Escape
	Help           = router.Help
	Language       = router.Language
	LeftFullscreen = router.LeftFullscreen
	NextTheme      = router.NextTheme
	Preferred      = router.Preferred
	PrintIgnored   = router.PrintIgnored
	Resized        = router.Resized
	Shortcut       = router.Shortcut
	Spotlight      = router.Spotlight
	Started        = router.Started
	TogglePresent  = router.TogglePresent

	CopyField = screen.CopyField
	Env       = screen.Env
	Fold      = screen.Fold
	Forward   = screen.Forward
	Key       = screen.Key
	Msg       = screen.Msg
	OpenShare = screen.OpenShare
	Opened    = screen.Opened
	Prefs     = screen.Prefs
	Present   = screen.Present
	Take      = screen.Take
	Target    = screen.Target
	Window    = screen.Window

	FindOpen   = search.FindOpen
	Found      = search.Found
	Lookup     = search.Lookup
	Search     = search.Search
	SetQuery   = search.SetQuery
	ShowLookup = search.ShowLookup

	Knobs    = settings.Knobs
	Limiter  = settings.Limiter
	Settings = settings.Settings

	CloseShare  = share.CloseShare
	Copied      = share.Copied
	Excerpt     = share.Excerpt
	FilmAt      = share.FilmAt
	FilmFrom    = share.FilmFrom
	FilmMade    = share.FilmMade
	FilmTo      = share.FilmTo
	Filming     = share.Filming
	MakeFilm    = share.MakeFilm
	Painted     = share.Painted
	Share       = share.Share
	ShareClosed = share.ShareClosed
	ShareSize   = share.ShareSize
	ShareWay    = share.ShareWay
	StopFilm    = share.StopFilm
	Way         = share.Way

	Arrived     = stage.Arrived
	Ask         = stage.Ask
	Back        = stage.Back
	BackPart    = stage.BackPart
	ChooseCode  = stage.ChooseCode
	Click       = stage.Click
	Controls    = stage.Controls
	End         = stage.End
	Engine      = stage.Engine
	Explain     = stage.Explain
	Faster      = stage.Faster
	Held        = stage.Held
	Hover       = stage.Hover
	LoopAction  = stage.LoopAction
	Machine     = stage.Machine
	Marker      = stage.Marker
	Next        = stage.Proceed
	OnPart      = stage.OnPart
	Pick        = stage.Pick
	PickToken   = stage.PickToken
	Picture     = stage.Picture
	Plan        = stage.Plan
	Playhead    = stage.Playhead
	Queue       = stage.Queue
	Scrolled    = stage.Scrolled
	ScrubHit    = stage.ScrubHit
	Seek        = stage.Seek
	ShowSide    = stage.ShowSide
	Speed       = stage.Speed
	Term        = stage.Term
	Toggle      = stage.Toggle
	ToggleCheck = stage.ToggleCheck
	Tree        = stage.Tree
	Turn        = stage.Turn
	WhatIf      = stage.WhatIf

	StartAction = starthere.StartAction
)

func LimiterNames() []string                          { return settings.LimiterNames() }
func ParseSettings(text string) (s Settings, ok bool) { return settings.Parse(text) }
func QuizClass(of string) *scenarios.Path             { return quiz.Plan(of) }
func ReadProgress(text string) *Progress              { return progress.Parse(text) }
func Sum(all []PartResult) PartResult                 { return progress.Sum(all) }
func Vocabulary() (verbs []string)                    { return editor.Verbs() }
func ConvertedFile(name, text string, converted []byte, about *input.Conversion) (*File, error) {
	return files.ConvertedFile(name, text, converted, about)
}
func ReadFile(name, text string, slow func(text string) io.Reader) (*File, error) {
	return files.ReadFile(name, text, slow)
}
func Closed(f sim.Field) bool                             { return playground.Closed(f) }
func Parse(hash string) (h Hash, problems []tell.Problem) { return route.Parse(hash) }
func ZoneKey(i int) string                                { return stage.ZoneKey(i) }
func Params() []Param                                     { return route.Params() }
func NewLesson(l *scenarios.Lesson, engine string, step int) (*Playhead, error) {
	return stage.NewLesson(l, engine, step)
}
func NewTrace(rec *trace.Recorder) *Playhead { return stage.NewTrace(rec) }
func NewWhatIf(l *scenarios.Lesson, engine string, step int) (*Playhead, error) {
	return stage.NewWhatIf(l, engine, step)
}
func StepHash(s search.Step) Hash               { return search.StepHash(s) }
func PlaygroundHash() Hash                      { return route.PlaygroundHash() }
func Cover(l *scenarios.Lesson) int             { return course.Cover(l) }
func Asking(l *scenarios.Lesson) int            { return course.Asking(l) }
func StopHash(s scenarios.Stop, of string) Hash { return route.StopHash(s, of) }
func Spots(shapes []draw.Shape) []Spot          { return keymark.Spots(shapes) }

// Swiped returns Next or Back for a swipe of dx by dy CSS pixels, or nil for any other movement.
func Swiped(dx, dy float64, took time.Duration) Msg {
	m := stage.Swiped(dx, dy, took)
	if m == (stage.Next{}) {
		return Next{}
	}
	return m
}

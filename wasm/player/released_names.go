package player

import (
	"io"
	"time"

	"github.com/informerscope/informerscope/core/sim"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/input"
	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/course"
	"github.com/informerscope/informerscope/internal/screen/files"
	"github.com/informerscope/informerscope/internal/screen/hostpage"
	"github.com/informerscope/informerscope/internal/screen/lesson"
	"github.com/informerscope/informerscope/internal/screen/playground"
	"github.com/informerscope/informerscope/internal/screen/route"
	"github.com/informerscope/informerscope/internal/screen/router"
	"github.com/informerscope/informerscope/internal/screen/search"
	"github.com/informerscope/informerscope/internal/screen/share"
	"github.com/informerscope/informerscope/internal/screen/stage"
	starthere "github.com/informerscope/informerscope/internal/screen/start"
	"github.com/informerscope/informerscope/internal/ui/keymark"
	"github.com/informerscope/informerscope/scenarios"
	"github.com/informerscope/informerscope/wasm/draw"
	"github.com/informerscope/informerscope/wasm/tell"
)

const (
	MaxFile = files.MaxFile

	Protocol = hostpage.Protocol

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
	ForgetAll     = course.ForgetAll
	LoadNotes     = course.LoadNotes
	SaveResult    = course.SaveResult
	ToggleLabDone = course.ToggleLabDone
	UndoReset     = course.UndoReset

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

	Spot = keymark.Spot

	Retry    = lesson.Retry
	TakeTurn = lesson.TakeTurn

	Anew       = playground.Anew
	Branch     = playground.Branch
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
	Choose     = playground.Choose
	Undo       = playground.Undo
	Unsettle   = playground.Unsettle
	Write      = playground.Write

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
	Next        = stage.Next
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

func ConvertedFile(name, text string, converted []byte, about *input.Conversion) (*File, error) {
	return files.ConvertedFile(name, text, converted, about)
}
func ReadFile(name, text string, slow func(text string) io.Reader) (*File, error) {
	return files.ReadFile(name, text, slow)
}
func Closed(f sim.Field) bool                             { return playground.Closed(f) }
func Parse(hash string) (h Hash, problems []tell.Problem) { return route.Parse(hash) }
func Swiped(dx, dy float64, took time.Duration) Msg       { return stage.Swiped(dx, dy, took) }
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

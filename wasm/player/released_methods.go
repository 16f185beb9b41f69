package player

import (
	"time"

	"github.com/informerscope/informerscope/core/sim"
	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/figure/standalone"
	"github.com/informerscope/informerscope/internal/screen/course/corepath"
	"github.com/informerscope/informerscope/internal/screen/playground"
	"github.com/informerscope/informerscope/internal/screen/playground/settings"
	"github.com/informerscope/informerscope/internal/screen/progress"
	"github.com/informerscope/informerscope/internal/screen/stage/interleavings"
	"github.com/informerscope/informerscope/internal/screen/stage/loopplay"
	starthere "github.com/informerscope/informerscope/internal/screen/start"
	"github.com/informerscope/informerscope/internal/story/tell"
	"github.com/informerscope/informerscope/internal/story/timeline"
	"github.com/informerscope/informerscope/internal/ui/link"
	"github.com/informerscope/informerscope/scenarios"
)

// These methods forward to package class.

func (p *Player) Voting() bool     { return p.app().Class.Voting() }
func (p *Player) Unshared() bool   { return p.app().Class.Unshared() }
func (p *Player) Revealable() bool { return p.app().Class.Revealable() }

// These methods forward to package course.

func (p *Player) CoreScore() int                                     { return p.app().Course.CoreScore() }
func (p *Player) ResultText() string                                 { return p.app().Course.ResultText() }
func (p *Player) CanUndoReset() bool                                 { return p.app().Course.CanUndoReset() }
func (p *Player) Taught() []scenarios.Stop                           { return p.app().Course.Taught() }
func (p *Player) Progress() *progress.Record                         { return p.app().Course.Progress() }
func (p *Player) Onward() (link, title string)                       { return p.app().Course.Onward() }
func (p *Player) Continue() (link, title string)                     { return p.app().Course.Continue() }
func (p *Player) Completed(s corepath.Stop) bool                     { return p.app().Course.Completed(s) }
func (p *Player) PlanStop() (plan *scenarios.Path, n int)            { return p.app().Course.PlanStop() }
func (p *Player) Note(id string) (n scenarios.Note, here, lost bool) { return p.app().Course.Note(id) }
func (p *Player) Score() (done, right, asked int, next *scenarios.Lesson) {
	return p.app().Course.Score()
}

// These methods forward to package editor.

// These methods forward to package files.

func (p *Player) Awaits() bool    { return p.app().Files.Awaits() }
func (p *Player) Foreign() string { return p.app().Files.Foreign() }

// These methods forward to package home.

func (p *Player) Hero() Picture { return p.app().Home.Hero() }

// These methods forward to package lesson.

func (p *Player) Ended() bool                              { return p.app().Lesson.Ended() }
func (p *Player) AskPlace() string                         { return p.app().Lesson.AskPlace() }
func (p *Player) Wrong() (steps []int)                     { return p.app().Lesson.Wrong() }
func (p *Player) Verdict() (g *scenarios.Gate, picked int) { return p.app().Lesson.Verdict() }
func (p *Player) Turn() (now []corepath.Action, later int) { return p.app().Lesson.Turns.Turn() }

// These methods forward to package playground.

func (p *Player) Used() int                        { return p.app().Playground.Exercise.Used() }
func (p *Player) Ahead() time.Duration             { return p.app().Mode().Ahead() }
func (p *Player) Keys() []string                   { return p.app().Playground.Buttons.Keys() }
func (p *Player) Pods() []string                   { return p.app().Playground.Buttons.Pods() }
func (p *Player) Trouble() string                  { return p.app().Playground.Forms.Trouble() }
func (p *Player) Misread() string                  { return p.app().Playground.Forms.Misread() }
func (p *Player) Plans() []string                  { return p.app().Playground.Buttons.Plans() }
func (p *Player) Rewritten() int                   { return p.app().Playground.Forms.Rewritten() }
func (p *Player) FormLine() string                 { return p.app().Playground.Forms.FormLine() }
func (p *Player) Unsettles() bool                  { return p.app().Playground.Forms.Unsettles() }
func (p *Player) Knobs() settings.Knobs            { return p.app().Playground.Forms.Knobs() }
func (p *Player) Achieved() string                 { return p.app().Playground.Exercise.Achieved() }
func (p *Player) FieldsLine() string               { return p.app().Playground.Forms.FieldsLine() }
func (p *Player) First(f sim.Field) string         { return p.app().Playground.Forms.First(f) }
func (p *Player) Lines() ([]sim.Line, error)       { return p.app().Playground.Forms.Lines() }
func (p *Player) LessonLink() string               { return p.app().Playground.Branches.LessonLink() }
func (p *Player) Filled(f sim.Field) string        { return p.app().Playground.Forms.Filled(f) }
func (p *Player) OpenFields() []sim.Field          { return p.app().Playground.Forms.OpenFields() }
func (p *Player) Verbs(g sim.Group) []sim.Verb     { return p.app().Playground.Forms.Verbs(g) }
func (p *Player) Headers() []scenarios.Header      { return p.app().Playground.Forms.Headers() }
func (p *Player) Offers(c sim.Command) bool        { return p.app().Playground.Exercise.Offers(c) }
func (p *Player) Settings() settings.Settings      { return p.app().Playground.Forms.Settings() }
func (p *Player) Offered(f sim.Field) []string     { return p.app().Playground.Forms.Offered(f) }
func (p *Player) Playground() *playground.Controls { return p.app().Playground.Buttons.Controls() }
func (p *Player) PodCommand(verb string) (c sim.Command, exists bool) {
	return p.app().Playground.Buttons.PodCommand(verb)
}

// These methods forward to package quiz.

// These methods forward to package router.

func (p *Player) Took(k Key) bool          { return p.app().Took(k) }
func (p *Player) KeyLabel(k string) string { return p.app().KeyLabel(k) }
func (p *Player) Complete(line int, before string) (typed string, options []scenarios.Option) {
	return p.app().Complete(line, before)
}

// These methods forward to package screen.

func (p *Player) Web() string                               { return p.app().Web() }
func (p *Player) Lang() string                              { return p.app().Lang() }
func (p *Player) InRoom() bool                              { return p.app().InRoom() }
func (p *Player) Today() string                             { return p.app().Today() }
func (p *Player) Notice() string                            { return p.app().Notice() }
func (p *Player) OwnFile() bool                             { return p.app().OwnFile() }
func (p *Player) Layout() string                            { return p.app().Layout() }
func (p *Player) Sideways() bool                            { return p.app().Sideways() }
func (p *Player) Link(h Hash) string                        { return p.app().Href(h) }
func (p *Player) Teller() tell.Teller                       { return p.app().Teller() }
func (p *Player) Palette() draw.Palette                     { return p.app().Palette() }
func (p *Player) Tell(s tell.Saying) string                 { return p.app().Tell(s) }
func (p *Player) T(key string, args ...string) string       { return p.app().T(key, args...) }
func (p *Player) English(key string, args ...string) string { return p.app().English(key, args...) }

// These methods forward to package search.

func (p *Player) Found() Found  { return p.app().Search.Found() }
func (p *Player) Stood() string { return p.app().Search.Stood() }

// These methods forward to package share.

func (p *Player) Way() Way                                             { return p.app().Share.Way() }
func (p *Player) NoFilm() string                                       { return p.app().Share.NoFilm() }
func (p *Player) Leads(w Way) bool                                     { return p.app().Share.Leads(w) }
func (p *Player) Excerpt() Excerpt                                     { return p.app().Share.Excerpt() }
func (p *Player) Script() (string, error)                              { return p.app().Share.Script() }
func (p *Player) ShareWarnings() (warnings []string)                   { return p.app().Share.ShareWarnings() }
func (p *Player) PictureSVG() (svg string, w, h float64)               { return p.app().Share.PictureSVG() }
func (p *Player) Films() (first, last int, says string, fits, ok bool) { return p.app().Share.Films() }
func (p *Player) StandaloneOffer() (file, snippet, note string) {
	return p.app().Share.StandaloneOffer()
}
func (p *Player) Standalone(from, to int, app string) *standalone.Doc {
	return p.app().Share.Standalone(from, to, app)
}
func (p *Player) ViewerSnippets(to link.Link, title string) link.Snippets {
	return p.app().Share.ViewerSnippets(to, title)
}

// These methods forward to package stage.

func (p *Player) Tidy() bool                                    { return p.app().Tidy() }
func (p *Player) Plan() string                                  { return p.app().Plan() }
func (p *Player) Unit() float64                                 { return p.app().Unit() }
func (p *Player) InTurn() bool                                  { return p.app().InTurn() }
func (p *Player) Narrow() bool                                  { return p.app().Narrow() }
func (p *Player) Moment() int64                                 { return p.app().Moment() }
func (p *Player) Playing() bool                                 { return p.app().Playing() }
func (p *Player) Stacked() bool                                 { return p.app().Stacked() }
func (p *Player) Here() tell.Moment                             { return p.app().Here() }
func (p *Player) Detailed() bool                                { return p.app().Detailed() }
func (p *Player) Shown() *state.State                           { return p.app().Shown() }
func (p *Player) Gate() *scenarios.Gate                         { return p.app().Gate() }
func (p *Player) HasCode() bool                                 { return p.app().Code.HasCode() }
func (p *Player) OwnCode() bool                                 { return p.app().Code.OwnCode() }
func (p *Player) Parts() int                                    { return p.app().Transport.Parts() }
func (p *Player) Focus() string                                 { return p.app().Canvas.Focus() }
func (p *Player) Title() string                                 { return p.app().Share.Title() }
func (p *Player) About() string                                 { return p.app().Mode().About() }
func (p *Player) Heard() string                                 { return p.app().Mode().Heard() }
func (p *Player) Tone() draw.Ink                                { return p.app().Canvas.Tone() }
func (p *Player) CodeOpen() bool                                { return p.app().Code.CodeOpen() }
func (p *Player) WideCode() bool                                { return p.app().Code.WideCode() }
func (p *Player) AboutBug() bool                                { return p.app().Code.AboutBug() }
func (p *Player) CodeTab() string                               { return p.app().Code.CodeTab() }
func (p *Player) Spoken() string                                { return p.app().Canvas.Spoken() }
func (p *Player) SideTab() string                               { return p.app().Code.SideTab() }
func (p *Player) AsksInFrame() bool                             { return p.app().AsksInFrame() }
func (p *Player) HasHeap() bool                                 { return p.app().Inspector.HasHeap() }
func (p *Player) PartOf() string                                { return p.app().Transport.PartOf() }
func (p *Player) QuestionOpen() bool                            { return p.app().QuestionOpen() }
func (p *Player) Turns() []string                               { return p.app().Comparison.Turns() }
func (p *Player) Loop() *loopplay.Panel                         { return p.app().Loop.Panel() }
func (p *Player) Queues() []string                              { return p.app().Comparison.Queues() }
func (p *Player) HasMetrics() bool                              { return p.app().Panels.HasMetrics() }
func (p *Player) HasOrders() bool                               { return p.app().Explorer.HasOrders() }
func (p *Player) Zones() (all []string)                         { return p.app().Canvas.Zones() }
func (p *Player) Listing() loopplay.Code                        { return p.app().Code.Listing() }
func (p *Player) Compared() []string                            { return p.app().Comparison.Names() }
func (p *Player) Engines() []string                             { return p.app().Comparison.Engines() }
func (p *Player) TwoQueues() bool                               { return p.app().Comparison.TwoQueues() }
func (p *Player) MetricsOpen() bool                             { return p.app().Panels.MetricsOpen() }
func (p *Player) SortsWaits() bool                              { return p.app().Inspector.SortsWaits() }
func (p *Player) Followed() trace.ID                            { return p.app().Inspector.Followed() }
func (p *Player) OrdersHint() string                            { return p.app().Explorer.OrdersHint() }
func (p *Player) Own() (timeline.Own, []timeline.Row)           { return p.app().Code.Own() }
func (p *Player) Address(embed bool) string                     { return p.app().Share.Address(embed) }
func (p *Player) Span() (first, last, at int)                   { return p.app().Mode().Span() }
func (p *Player) ScrubHeight() float64                          { return p.app().Scrubber.ScrubHeight() }
func (p *Player) LessonShown() *scenarios.Lesson                { return p.app().LessonShown() }
func (p *Player) Rivals() (out []*Playhead)                     { return p.app().Comparison.Rivals() }
func (p *Player) Column(r *Playhead) string                     { return p.app().Comparison.Column(r) }
func (p *Player) StopTitle(s scenarios.Stop) string             { return p.app().StopTitle(s) }
func (p *Player) Code() (timeline.Code, []timeline.Row)         { return p.app().Code.Function() }
func (p *Player) BranchName(i int) string                       { return p.app().Comparison.BranchName(i) }
func (p *Player) Picture() (pic Picture, ok bool)               { return p.app().Canvas.Picture() }
func (p *Player) Cards(ids []string) []string                   { return p.app().Inspector.Cards(ids) }
func (p *Player) Called(token string) string                    { return p.app().Inspector.Called(token) }
func (p *Player) Controls() (c Controls, ok bool)               { return p.app().Transport.Controls() }
func (p *Player) Headline() (kick, rest, line string)           { return p.app().Mode().Headline() }
func (p *Player) AboutMetric(name string) bool                  { return p.app().Canvas.AboutMetric(name) }
func (p *Player) KeyCalled(name string) (trace.ID, bool)        { return p.app().KeyCalled(name) }
func (p *Player) OrdersScreen() interleavings.Screen            { return p.app().Explorer.OrdersScreen() }
func (p *Player) Readings() (all []state.Metrics, at, span int) { return p.app().Panels.Readings() }
func (p *Player) ZoneState(of string) (*state.State, *sim.World) {
	return p.app().Inspector.ZoneState(of)
}
func (p *Player) Still(l *scenarios.Lesson, step int) (pic Picture, ok bool) {
	return p.app().Canvas.Still(l, step)
}
func (p *Player) Scrubber(width float64) (shapes []draw.Shape, height float64) {
	return p.app().Scrubber.Draw(width)
}
func (p *Player) Other() (s *state.State, moment int64, name string, step int, ended, ok bool) {
	return p.app().Comparison.Other()
}

// These methods forward to package start.

func (p *Player) StartStep() *starthere.Model { return p.app().Start.StartStep() }

func (p *Player) LiveScreen() *Live { return p.app().Live.Model }

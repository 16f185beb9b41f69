// Package stage plays a run as a diagram, with its controls and side panels. The lesson, the playground, the editor,
// a trace and the Live view share one [Stage], and each adapts it by implementing [Mode].
//
// A message's method do stands beside its type, and takes the part of the stage that handles it.
package stage

import (
	"cmp"

	"github.com/informerscope/informerscope/core"
	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/course/corepath"
	"github.com/informerscope/informerscope/internal/screen/route"
	"github.com/informerscope/informerscope/internal/screen/stage/loopplay"
	"github.com/informerscope/informerscope/internal/story/stepview"
	"github.com/informerscope/informerscope/internal/story/tell"
	"github.com/informerscope/informerscope/internal/story/timeline"
	"github.com/informerscope/informerscope/scenarios"
)

// Stage is the playhead, and the parts that show it.
type Stage struct {
	screen.Context

	Canvas     *Canvas
	Transport  *Transport
	Scrubber   *Scrubber
	Comparison *Comparison
	Loop       *Loop
	Sequence   *Sequence
	Code       *Code
	Source     *Source
	Inspector  *Inspector
	Panels     *Panels
	Explorer   *Explorer
	Figure     *Figure

	Stream    Stream // nil unless the Live view is open
	Ask       Ask
	Listed    tell.Listing // the keys of the state table
	Detour    Detour
	Left      route.Hash // the lesson's link when a what-if left it
	Walked    Walk       // how the current message moved the playhead
	Motion    motion
	Exporting bool // the diagram is drawn for a file, which has no buttons
	InFigure  bool // the diagram is drawn for the column of a post

	head *Playhead
}

// New returns a stage on which nothing is loaded.
func New(c screen.Context) *Stage {
	st := &Stage{Context: c}
	st.OnStage = st.Shown
	st.Canvas = &Canvas{Stage: st}
	st.Transport = &Transport{Stage: st}
	st.Scrubber = &Scrubber{Stage: st}
	st.Comparison = &Comparison{Stage: st}
	st.Loop = &Loop{Stage: st}
	st.Sequence = &Sequence{Stage: st}
	st.Code = &Code{Stage: st, own: ownPanel{sources: map[string]*core.Source{}}}
	st.Source = &Source{Stage: st}
	st.Inspector = &Inspector{Stage: st}
	st.Panels = &Panels{Stage: st}
	st.Explorer = &Explorer{Stage: st}
	st.Figure = &Figure{Stage: st}
	return st
}

// Handle gives a message to the part that declares it, and reports whether there is one.
func (st *Stage) Handle(msg screen.Msg) bool {
	switch m := msg.(type) {
	case interface{ do(*Canvas) }:
		m.do(st.Canvas)
	case interface{ do(*Transport) }:
		m.do(st.Transport)
	case interface{ do(*Scrubber) }:
		m.do(st.Scrubber)
	case interface{ do(*Comparison) }:
		m.do(st.Comparison)
	case interface{ do(*Loop) }:
		m.do(st.Loop)
	case interface{ do(*Sequence) }:
		m.do(st.Sequence)
	case interface{ do(*Code) }:
		m.do(st.Code)
	case interface{ do(*Inspector) }:
		m.do(st.Inspector)
	case interface{ do(*Panels) }:
		m.do(st.Panels)
	case interface{ do(*Figure) }:
		m.do(st.Figure)
	case WhatIf:
		m.do(st)
	case screen.Fold:
		st.fold(m.What)
	default:
		return st.Source.update(msg) || st.Explorer.update(msg)
	}
	return true
}

func (st *Stage) fold(what string) {
	switch what {
	case "code":
		st.Code.foldCode()
	case string(loopplay.ToggleFold):
		st.Code.listing.unfolded = !st.Code.listing.unfolded
	case string(loopplay.ToggleDiff):
		st.Code.flipDiff()
	case "metrics":
		st.Panels.foldMetrics()
	}
}

// Head returns the playhead, or nil while nothing is loaded. A page without a stage keeps the previous one.
func (st *Stage) Head() *Playhead { return st.head }

// SetHead replaces the playhead.
func (st *Stage) SetHead(h *Playhead) { st.head = h }

// Shown returns the state at the playhead, or nil.
func (st *Stage) Shown() *state.State { return st.Mode().State() }

// Moment returns the diagram's time in ns.
func (st *Stage) Moment() int64 { return st.Mode().Time() }

// Playing reports whether there is a picture with a playhead.
func (st *Stage) Playing() bool { return st.Hash.Stage() && (st.Head() != nil || st.IsStreaming()) }

// Detailed reports whether there is a playhead that can go into a step.
func (st *Stage) Detailed() bool {
	return st.Head() != nil && st.Hash.Stage() && !st.IsStreaming()
}

// Plan returns the part of the graph that is shown, or that the sequence replaces.
func (st *Stage) Plan() string {
	var line *timeline.Timeline
	if st.Detailed() {
		line = st.Head().Line
	}
	return stepview.Plan(line, st.Shown(), st.Hash.GraphPlan(), st.Mode().DefaultPlan())
}

// LessonShown returns the open lesson, the lesson of a what-if, or nil.
func (st *Stage) LessonShown() *scenarios.Lesson {
	if !st.Detailed() {
		return nil
	}
	return cmp.Or(st.Head().Lesson, st.Head().Base)
}

// Recording returns the playhead that is reported to the host page. It is nil without a stage and in the Live view.
func (st *Stage) Recording() *Playhead {
	if !st.Detailed() {
		return nil
	}
	return st.Head()
}

// HasLoop reports whether the page plays a control loop, which is a trace with components.
func (st *Stage) HasLoop() bool { return st.Detailed() && st.Head().Line.Source().IsLoop() }

// ShowsLoop reports whether the stage shows a control loop with no pipeline open.
func (st *Stage) ShowsLoop() bool { return st.Detailed() && st.Head().Line.IsLoop() }

func (st *Stage) LessonTitle(l *scenarios.Lesson) string {
	return Numbered(corepath.OwnNumber(l), l.Text(st.Lang(), "title"))
}

func Numbered(place, title string) string {
	if place == "" || title == "" {
		return place + title
	}
	return place + " · " + title // a title may start with a number
}

// Here returns the playhead's position for package tell.
func (st *Stage) Here() tell.Moment {
	m := tell.Moment{State: st.Shown(), Live: st.IsStreaming()}
	if h := st.Head(); h != nil {
		m.Line, m.Step, m.Part = h.Line, h.Step, h.Part
		m.Run = h.Run
		m.Beside = st.isCompared()
		if m.Run == nil {
			m.Run = h.BaseRun
			m.Left = true
		}
	}
	return m
}

// MomentAt returns the position of step n. It includes the part only if the playhead is at that step.
func (st *Stage) MomentAt(n int) tell.Moment {
	m := st.Here()
	if m.Step != n {
		m.Step = n
		m.Part = 0
		m.State = m.Line.At(n)
	}
	return m
}

// Caption describes step n.
func (st *Stage) Caption(n int) string { return st.Teller().Caption(st.MomentAt(n)) }

// KeyCalled finds a key of the current state by its display name.
func (st *Stage) KeyCalled(name string) (trace.ID, bool) { return st.Listed.Find(st.Shown(), name) }

// Address returns the full URL of the current page and step.
func (st *Stage) Address(embed bool) string { return st.Env.Base + st.ShownHash(embed).String() }

func (st *Stage) ShownHash(embed bool) route.Hash {
	h := st.Hash
	h.Part = 0
	st.Current().Link(&h)
	h.Embed = embed
	if embed {
		h.Page = cmp.Or(route.PageOf(h.Page).PlayedAs, h.Page)
	}
	return h
}

// Structure returns the Config.Structure of the playground's World, if there is one.
func (st *Stage) Structure() string {
	if st.Head() == nil || st.Head().World == nil {
		return ""
	}
	return st.Head().World.Config().Structure
}

// ResolveStepIDs resolves the ids of a link to a scenario file, once that file has been read.
func (st *Stage) ResolveStepIDs(l *scenarios.Lesson) { st.ReportLink(st.Hash.ResolveStepIDs(l)) }

// ID is the id of the element that holds the picture.
const ID = "stage"

// StopTitle returns the title of a lesson or an exercise.
func (st *Stage) StopTitle(s scenarios.Stop) string {
	if s.Exercise != nil {
		return st.T("ex.named", "title", s.Exercise.Text(st.Lang(), "title"))
	}
	return st.LessonTitle(s.Lesson)
}

package stage

import (
	"slices"
	"strconv"
	"time"

	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/ui/effect"
)

// Transport steps and plays.
type Transport struct {
	*Stage
	playedFrom int // the step at which the user pressed Play
	swap       swapState
	maySkip    bool
}

type (
	// Next goes one step forward. At a playground's newest step, it runs the next actor. It waits at an open
	// question, except for a presenter.
	Next struct{}
	// Back goes one step back.
	Back struct{}
	// Toggle plays or pauses. The Live view freezes or follows instead.
	Toggle struct{}
	// Seek goes to a step.
	Seek struct{ N int }
	// Marker goes to the next or the previous step at which the lesson pauses.
	Marker struct{ Dir int }
	// End goes to the last step, or to the first.
	End struct{ Last bool }
	// Speed sets the playback speed, also in the link. Faster selects the next higher or lower speed.
	Speed  struct{ V float64 }
	Faster struct{ Up bool }
)

func (Next) do(tr *Transport) {
	if !tr.Source.finishLines() && !tr.finishSwaps() {
		tr.Mode().Next()
	}
}

func (Back) do(tr *Transport)   { tr.Mode().Back() }
func (Toggle) do(tr *Transport) { tr.Mode().Toggle() }
func (m Seek) do(tr *Transport) { tr.Mode().Seek(m.N) }

func (m Marker) do(tr *Transport) {
	h := tr.Head()
	if h == nil || h.Run == nil {
		return
	}
	n := h.Step + m.Dir
	for n > 0 && n < h.Line.Last() && !h.Run.Steps[n].Marker {
		n += m.Dir
	}
	tr.Mode().Seek(n)
}

func (m End) do(tr *Transport) {
	tr.LeaveCalls()
	first, last, _ := tr.Mode().Span()
	if m.Last {
		first = last
	}
	tr.Mode().Seek(first)
}

func (m Speed) do(tr *Transport) {
	if tr.Head() == nil {
		return
	}
	tr.Head().Speed = m.V
	tr.Hash.Speed = ""
	if m.V != 1 {
		tr.Hash.Speed = screen.Decimal(m.V)
	}
}

func (m Faster) do(tr *Transport) {
	if tr.Head() == nil {
		return
	}
	by := -1
	if m.Up {
		by = 1
	}
	if i := slices.Index(Speeds, tr.Head().Speed); i >= 0 {
		Speed{Speeds[min(max(i+by, 0), len(Speeds)-1)]}.do(tr)
	}
}

// dwell returns the reading time of the step, which is longer if its caption is new.
func (tr *Transport) dwell() time.Duration {
	h := tr.Head()
	return time.Duration(float64(h.Run.Dwell(h.Step, tr.Teller().Beat(tr.Here()))) / h.Speed)
}

// Sync starts the timer of the next step during playback, once the animation has ended.
func (tr *Transport) Sync() {
	h := tr.Head()
	switch {
	case h == nil || !h.Playing || tr.IsStreaming():
		tr.StopTimer("play")
	case tr.Motion.what != "" || tr.HasTimer("play") && !tr.Window.Hidden:
	case tr.Window.Hidden:
		tr.StopTimer("play") // playback resumes when the tab is visible
	case tr.ends():
		h.Playing = false
	default:
		tr.StartTimer("play", tr.dwell(), tr.goOn)
	}
}

// Autoplay starts playback if the link asks for it and animations can run.
func (tr *Transport) Autoplay() {
	if h := tr.Head(); tr.Hash.Frame.Autoplay && !tr.Canvas.calm() && !h.Last() {
		h.Playing = true
		tr.playedFrom = h.Step
	}
}

// StandAt goes to the last step that has ended by the link's time.
func (tr *Transport) StandAt() {
	at, err := time.ParseDuration(tr.Hash.Frame.At)
	if err != nil || tr.Head() == nil {
		return
	}
	n := tr.Head().Line.First()
	for n < tr.Head().Line.Last() && time.Duration(tr.Head().Line.Step(n+1).At) <= at {
		n++
	}
	tr.Head().Seek(n)
	tr.Hash.Frame.At = "" // the link names the step from now on
}

// ends reports whether playback stops at the current step.
func (tr *Transport) ends() bool {
	h := tr.Head()
	f := tr.Hash.Frame
	switch {
	case f.Loop:
		return f.From >= tr.lastPlayed()
	case h.Session == nil && h.Step >= tr.lastPlayed():
		return true
	}
	stopsAtMarker := f.Markers && h.Run != nil && h.Run.Steps[h.Step].Marker
	return stopsAtMarker && h.Step != tr.playedFrom
}

// lastPlayed returns the step at which playback ends.
func (tr *Transport) lastPlayed() int {
	last := tr.Head().Line.Last()
	if to := tr.Hash.Frame.To; to > 0 && (tr.Hash.Frame.Loop || tr.playedFrom <= to) {
		last = min(last, to)
	}
	return last
}

// goOn plays the next step, or restarts a loop.
func (tr *Transport) goOn() {
	if tr.Head() == nil || !tr.Head().Playing {
		return
	}
	if tr.Hash.Frame.Loop && tr.Head().Step >= tr.lastPlayed() {
		tr.GoTo(tr.Hash.Frame.From)
		return
	}
	tr.Mode().Next()
}

// TakeSpeed applies the link's speed.
func (tr *Transport) TakeSpeed() {
	if v, err := strconv.ParseFloat(tr.Hash.Speed, 64); err == nil && tr.Head() != nil && v > 0 {
		tr.Head().Speed = v
	}
}

// Stop ends the animation, and cancels the timer of the next step.
func (st *Stage) Stop() {
	if st.Motion.what != "" {
		st.Motion = motion{}
		st.Emit(effect.Still{})
	}
	st.StopTimer("play")
}

// GoTo moves the playhead to step n. A move to a neighbouring step is animated.
func (st *Stage) GoTo(n int) {
	if st.EndTurn() {
		n = min(n, st.Head().Step)
	}
	h := st.Head()
	n = min(max(n, h.Line.First()), h.Line.Last())
	st.Stop()
	wasAtLine := st.Source.momentOf().isInside
	wasAtSwap := st.Transport.swapOf() > 0
	st.Transport.swap = swapState{}
	if wasAtLine && !st.Source.Panel.IsLinked {
		st.Hash.Line = ""
	}
	if n == h.Step {
		h.SeekPart(0)
		return
	}
	from := h.Now
	was := h.Step
	wait := h.Wait()
	if h.Part > 0 {
		from = h.Whole
	}
	st.Ask.Open = false
	h.Seek(n)
	switch {
	case n == was+1:
		st.Mode().Stepped()
		st.Walked = Walk{What: "step", From: from, Events: h.Events(), wait: wait}
	case n == was-1 && !wasAtLine && !wasAtSwap:
		st.Walked = Walk{What: "back", From: from, Events: h.Line.Events(was)}
	}
}

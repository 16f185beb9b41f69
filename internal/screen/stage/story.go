package stage

import (
	"time"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/internal/diagram/scene"
	"github.com/informerscope/informerscope/internal/screen/route"
)

// Story is the mode of a run whose steps are all known.
type Story struct{ Idle }

// Rerun asks a screen to run its scenario again, because the link names another engine or queue.
type Rerun struct{}

// IsSame reports whether an earlier link names the run that the current link names.
func (s Story) IsSame(was route.Hash) bool { return s.Head() != nil && runOf(was) == runOf(s.Hash) }

// runOf returns the parameters of a link that decide what is simulated.
func runOf(h route.Hash) route.Hash {
	return route.Hash{
		Page: h.Page, Lesson: h.Lesson, Exercise: h.Exercise, File: h.File, Src: h.Source(),
		Engine: h.Engine, Queue: h.Queue, Set: h.Set,
		Program: h.Program, Inline: h.Inline, If: h.If,
	}
}

// Stay handles [screen.Stay]. If the link names the same run, it goes to the link's step.
func (s Story) Stay(was route.Hash) bool {
	if !s.IsSame(was) {
		return false
	}
	if s.Head().Step != s.Hash.Step {
		s.GoTo(s.Hash.Step)
	}
	return true
}

func (s Story) Next()                { s.GoTo(s.Head().Step + 1) }
func (s Story) Ahead() time.Duration { return s.Head().Wait() }
func (s Story) Heard() string        { return s.StepHeard(false) }
func (s Story) State() *state.State  { return s.Head().Now }
func (s Story) Time() int64          { return s.Head().Time() }

func (s Story) Back() {
	if s.Transport.undoSwap() || s.UndoCall() {
		return
	}
	s.Head().Playing = false
	s.GoTo(s.Head().Step - 1)
}

func (s Story) Seek(n int) {
	s.LeaveCalls()
	s.Head().Playing = false
	s.GoTo(n)
}

// Toggle plays, or pauses.
func (s Story) Toggle() {
	s.EndTurn()
	h := s.Head()
	h.Playing = !h.Playing
	if !h.Playing {
		s.Stop()
		return
	}

	s.Transport.playedFrom = h.Step
	if (h.Session == nil || h.Fixing()) && h.Step >= s.Transport.lastPlayed() {
		s.Transport.playedFrom = s.Hash.Frame.From
		s.GoTo(s.Transport.playedFrom)
		return
	}
	s.Mode().Next()
}

func (s Story) Span() (first, last, at int) {
	return s.Head().Line.First(), s.Head().Line.Last(), s.Head().Step
}

func (s Story) Detail(v *scene.View) {
	_, _, v.Detail.Ghosts = s.Comparison.otherBranch()
	if w := s.Head().World; w != nil {
		v.Detail.Base, v.Detail.Cap = w.Ladder()
	}
	v.Detail.Asked = s.Head().Run != nil && s.Head().Run.Asks(s.Head().Step)
	v.Prev = s.Head().Before
	v.Began = s.Head().Line.Step(s.Head().Step - 1).At
	v.Now = max(v.Now, s.Head().Time())
}

// Link writes the playhead's position. A detour keeps the step of its lesson.
func (s Story) Link(h *route.Hash) {
	if s.Head() != nil {
		h.Step = s.LessonStep()
		h.Part = s.Head().Part
	}
}

// StepHeard returns what a screen reader announces for the step or its part.
func (s Story) StepHeard(isStuck bool) string {
	if part := s.Transport.PartOf(); part != "" {
		return s.Teller().HeardPart(s.Here(), part)
	}
	_, _, line := s.Mode().Headline()
	return s.Teller().Heard(s.Here(), line, isStuck)
}

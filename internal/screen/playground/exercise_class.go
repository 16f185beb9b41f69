package playground

import (
	"net/url"
	"strconv"

	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/scenarios"
)

// InExercise reports whether the screen is open and shows an exercise.
func (p *Page) InExercise() bool { return p.Shows(p) && p.Head() != nil && p.Head().Exercise != nil }

// HasDraft reports whether the user has worked on an exercise.
func (p *Page) HasDraft(x *scenarios.Exercise) bool {
	key := p.draftKey(x)
	return key != "" && p.Kept(key) != ""
}

// SharedState implements [screen.Shared].
func (p *Page) SharedState() url.Values {
	if !p.InExercise() || p.Practice.Hints == 0 && !p.Practice.Told {
		return nil
	}
	return url.Values{"hints": {strconv.Itoa(p.Practice.Hints)}, "told": {strconv.FormatBool(p.Practice.Told)}}
}

// SetSharedState implements [screen.Shared]. A user who has worked on the exercise gets only the hints.
func (p *Page) SetSharedState(state url.Values) {
	if !p.InExercise() {
		return
	}
	x := p.Head().Exercise
	hints, _ := strconv.Atoi(state.Get("hints"))
	p.Practice.Hints = max(p.Practice.Hints, min(hints, x.Hints))
	if !p.HasDraft(x) {
		p.Practice.Told = state.Get("told") == "true"
		p.draft = p.currentDraft()
	}
	if p.Practice.Told {
		p.Exercise.record()
	}
}

// advance is the key of a presenter's remote. It shows each hint, each step of the solution, and the next screen.
type advance struct{}

func (advance) do(ex *Exercise) {
	h := ex.Head()
	switch {
	case ex.Practice.Told || ex.Practice.Reached:
		ex.Next()
	case ex.Practice.Hints < h.Exercise.Hints:
		Hint{}.do(ex)
	default:
		Solve{}.do(ex)
		ex.Head().Playing = false
	}
}

// Key implements [screen.Keyed].
func (p *Page) Key(name string) screen.Msg {
	if name == "PageDown" && p.InExercise() && p.Course.Teaching() {
		return advance{}
	}
	return nil
}

package scene

import (
	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagram/pipeline"
)

// Layout is how the plan is laid out.
type Layout uint8

// The layouts; View.Size says how large each is.
const (
	Wide  Layout = iota // the stage of a lesson
	Embed               // in an article or on a projector
	Phone
	Live // many keys
)

// Margin is the room that a picture needs around its natural size, px: lines stand on its
// edge, and a torn set reaches over it.
const Margin = 4.0

// MinText returns the size of the smallest text in px. On the stage of a lesson, it becomes at least 13 px
// in the wide layout and 12 px in the small layouts.
func (v View) MinText() float64 {
	return [...]float64{Wide: 14, Embed: 13, Phone: 13, Live: 14}[v.Layout]
}

// View says what to show of a state and how. The zero View shows the work queue at 880×496
// with message keys for texts.
type View struct {
	Layout Layout
	Plan   string // one of Plans; "" is pipeline.Workqueue
	// Now is the moment shown, ns; at least State.At. It may be later while time passes.
	Now int64
	// Text looks a message up: Text(key, "name", "value", …).
	Text func(key string, args ...string) string
	// Focus is the ID of the one token that gets the second outline, such as "key:a".
	Focus string
	// Prev is the state before this step; it gives ghosts, "was n1", and what is new.
	Prev *state.State
	// Began is when the step before ended, ns, where that was after its last event.
	Began  int64
	Detail Detail
	// Subject names the parts that get their detail first, as in scenarios.Item. "" selects what happened.
	Subject string
	// Options replace the natural size, and keep the layout from step to step.
	Options pipeline.Options
}

// Detail is what captions need and a state does not hold.
type Detail struct {
	Base, Cap int64 // of the exponential limiter, ns; 0 is 5 ms and 1000 s
	// Rates of the last seconds, per second; live only.
	Adds, Gets float64
	// Pin is a key to find among many, its trace id; 0 is none.
	Pin trace.ID
	// Asked says that a question stands before the next step: what would answer it is left out.
	Asked bool
	// Ghosts will be drawn over the picture, see Elsewhere: it keeps their places free.
	Ghosts bool
	// Recent names the object of the store that changed last, however many there are.
	Recent bool
	// HoldsSeveral says that a worker may take a key before it is done with the last one, as a Go program's can.
	HoldsSeveral bool
}

// between are the recorded events that lead from a to b.
func between(a, b *state.State) (events []trace.Event) {
	rec := b.Recorder()
	for seq := max(a.Seq+1, rec.Oldest()); seq <= min(b.Seq, rec.Len()); seq++ {
		events = append(events, rec.Event(seq))
	}
	return events
}

// Plans lists the plans that a View can ask for, the whole first. A plan says which boxes are open.
var Plans = []string{pipeline.All, pipeline.Workqueue, pipeline.FIFO, pipeline.Store, pipeline.Heap, pipeline.Tree}

// Size returns the natural width and height of the view in px.
func (v View) Size() (w, h float64) {
	switch {
	case v.Options.W > 0 && v.Options.H > 0:
		return v.Options.W, v.Options.H
	case v.Layout == Embed:
		return 624, 252
	case v.Layout == Phone:
		return 374, 448
	case v.Layout == Live:
		return 920, 560
	case v.Plan == pipeline.All:
		return 920, 504
	}
	return 880, 496
}

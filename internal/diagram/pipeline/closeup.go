package pipeline

import (
	"cmp"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/closeup"
	"github.com/informerscope/informerscope/internal/diagram/fieldnotes"
	"github.com/informerscope/informerscope/scenarios/viewname"
)

// Script is how a scenario wants some of its steps drawn.
type Script struct {
	Usual string   // the plan of the whole scenario
	Plan  string   // the plan of these steps, or ""; it yields if the reader chooses another plan than Usual
	Show  []string // the parts of a close-up
	// Detailed draws what posts explain: the FIFO's fields under their names in client-go, and the deltas of a
	// resync that is already processed. A lesson of the course leaves them out, because it introduces terms one by one.
	Detailed bool
	Omitted  diagram.Topics    // the small print to leave out
	Fields   *fieldnotes.Notes // or nil
}

// Drawn returns the plan that draws the steps in a view with the given plan.
func (s Script) Drawn(plan string) string {
	if plan == s.Usual {
		return cmp.Or(s.Plan, plan)
	}
	return plan
}

// resolve returns the view with the plan that draws a step. If that is a close-up, it also returns its figure.
// A run that lacks the structure gets the plan around it.
func (v View) resolve(step Step) (View, *closeup.Figure) {
	if v.Sizer == nil {
		v.Sizer = &Sizer{}
	}
	z := v.Sizer
	v.Plan = z.Drawn(v.Plan)
	chapter := z.chapter()
	if chapter == nil {
		chapter = []Step{v.whole(step)}
	}
	last := chapter[len(chapter)-1]
	isPlain := v.Live == nil && last.State != nil // a close-up knows no pseudonyms
	if !isPlain || !closeup.Draws(v.Plan, last.State) {
		v.Plan = viewname.Around(v.Plan)
		return v.forNames(chapter), nil
	}
	v.H = cmp.Or(v.Crop, v.H)
	key := keyOf(v)
	if z.Steps == nil || len(z.figures) >= maxLayouts && z.figures[key] == nil {
		clear(z.figures)
	}
	if z.figures == nil {
		z.figures = map[layoutKey]*closeup.Figure{}
	}
	if z.figures[key] == nil {
		z.figures[key] = newFigure(v, chapter)
	}
	return v, z.figures[key]
}

func newFigure(v View, chapter []Step) *closeup.Figure {
	steps := make([]closeup.Step, len(chapter))
	for i, step := range chapter {
		steps[i] = closeUpStep(step, v)
	}
	d := newDescription(chapter[len(chapter)-1], v)
	return closeup.New(closeup.View{
		Name: v.Plan, Show: v.Sizer.Show, W: v.W, H: v.H, TextSize: v.TextSize, Say: d.say,
		Namespace: sharedNamespace(chapter...), Base: d.v.Base, Cap: d.v.Cap, Lookups: v.Lookups,
		Omitted: v.Sizer.Omitted, Fields: v.Sizer.Fields,
	}, steps)
}

func closeUpStep(step Step, v View) closeup.Step {
	d := newDescription(step, v)
	d.namespace = sharedNamespace(step)
	s := closeup.Step{
		Object: d.token, Key: d.queueToken,
		State: d.s, Prev: cmp.Or(d.Prev, d.s), Events: d.events,
		Now: d.Now, Began: footerParts{d}.began(), Subject: d.Subject, Asked: d.Asked,
	}
	if alarm := (footerParts{d}).alarm(); alarm != nil {
		s.Alarm = alarm.Runs
	}
	return s
}

func drawCloseUp(f *closeup.Figure, step Step, v View) *Diagram {
	whole := closeUpStep(v.whole(step), v)
	now := min(whole.Now, max(step.Now, step.State.At))
	shapes := f.Paint(whole, step.State, now)
	for i := 0; step.State.Crash != "" && i < len(shapes) && shapes[i].ID != "broken"; i++ {
		turnGrey(shapes[i : i+1])
	}
	return &Diagram{Shapes: shapes, W: f.W, H: f.H}
}

func closeUpTrips(f *closeup.Figure, step Step, events []trace.Event, v View) []diagram.Move {
	return f.Trips(closeUpStep(v.whole(step), v), step.Prev, events)
}

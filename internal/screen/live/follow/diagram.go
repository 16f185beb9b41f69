package follow

import (
	"time"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/pipeline"
	"github.com/informerscope/informerscope/internal/diagram/scene"
	"github.com/informerscope/informerscope/internal/screen/live/history"
	"github.com/informerscope/informerscope/internal/story/emphasis"
)

// diagrams keeps the layout from step to step.
type diagrams struct{ sizer *pipeline.Sizer }

// Additions returns what a diagram of the Live view shows beyond its state. change can be nil.
func Additions(log *history.Informer, change *history.Change, k Look) *pipeline.Live {
	live := &pipeline.Live{Source: k.Say("live.source." + k.Source), Legend: k.Legend}
	live.Status = func(object trace.ID, now int64) (string, draw.Ink) {
		return k.status(log.Status(object, time.Duration(now)))
	}
	if change != nil {
		live.Event = pipeline.WatchEvent{Type: change.Type, Word: k.Type(change), Key: change.Key}
		if fields := k.Names.fields(change.Fields()); len(fields) > 0 {
			live.Event.Detail = k.Field(fields[0])
		}
	}
	if k.Names != nil {
		live.Names = &pipeline.Renamer{Key: k.Names.key, Index: k.Names.index, Value: k.Names.value}
	}
	return live
}

// status returns the note and the colour of an object's card.
func (k Look) status(s history.Status) (string, draw.Ink) {
	phase := k.Names.word(s.Phase)
	switch {
	case s.Deleting:
		return k.Say("live.deleting"), draw.None
	case s.Failure != "":
		return k.Names.word(s.Failure), draw.Err
	case s.New && phase != "":
		return k.Say("live.new.phase", "phase", phase), draw.OK
	case s.New:
		return k.Say("live.new"), draw.OK
	}
	return phase, draw.None
}

// Plan returns the plan that shows a step in a small diagram.
func (r *Replay) Plan(n int) string {
	switch r.Steps[n].Stage {
	case Watch, FIFO, Store, Handler:
		return pipeline.FIFO
	case Index:
		return pipeline.Store
	}
	return pipeline.Workqueue
}

// Sizer returns what keeps the boxes still during the replay.
func (r *Replay) Sizer() *pipeline.Sizer {
	if r.diagrams.sizer == nil {
		r.diagrams.sizer = r.newSizer()
	}
	return r.diagrams.sizer
}

func (r *Replay) newSizer() *pipeline.Sizer {
	var steps []pipeline.Step
	for _, step := range r.Steps {
		steps = append(steps, pipeline.Step{State: step.State, Prev: step.Prev, Now: step.State.At, Subject: step.Subject})
	}
	return &pipeline.Sizer{Steps: func() []pipeline.Step { return steps }}
}

// Detail adds a step to a view.
func (r *Replay) Detail(v *scene.View, n int, k Look) {
	step := r.Steps[n]
	v.Prev, v.Now, v.Subject = step.Prev, step.State.At, step.Subject
	v.Detail.Recent = true
	informer := r.Change.Informer
	if step.State.Recorder() == r.queueLine.Head().Recorder() {
		informer = r.log.Informers[0]
	}
	v.Options.Live = Additions(informer, r.Change, k)
	v.Options.Live.Followed, v.Options.Live.LacksQueue = step.key, informer.Index > 0
	v.Options.Live.Events = r.eventsBetween
}

// figure draws a step for a file, with the motion that leads to it.
func (r *Replay) figure(n int, v scene.View, k Look) (emphasis.Diagram, []diagram.Move) {
	step := r.Steps[n]
	v.Text = k.Say
	if r.IsOfChild() {
		v.Plan = r.Plan(n)
	}
	r.Detail(&v, n, k)
	marked := emphasis.Step{State: step.State, Subject: step.Subject}
	marked.W, marked.H = v.Size()
	diagram := emphasis.Apply(scene.Build(step.State, v), marked)
	changesPlan := n > 0 && v.Plan != pipeline.All && r.Plan(n) != r.Plan(n-1)
	if step.Prev == nil || changesPlan {
		return diagram, nil
	}
	return diagram, scene.Trips(step.Prev, step.State, step.Events, v)
}

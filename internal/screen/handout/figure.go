package handout

import (
	"cmp"
	"math"
	"slices"
	"strings"
	"time"

	"github.com/informerscope/informerscope/core/sim"
	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram/loop"
	"github.com/informerscope/informerscope/internal/diagram/pipeline"
	"github.com/informerscope/informerscope/internal/diagram/scene"
	"github.com/informerscope/informerscope/internal/figure"
	"github.com/informerscope/informerscope/internal/screen/home"
	"github.com/informerscope/informerscope/internal/screen/plan"
	"github.com/informerscope/informerscope/internal/screen/route"
	"github.com/informerscope/informerscope/internal/screen/stage"
	"github.com/informerscope/informerscope/internal/screen/tour"
	"github.com/informerscope/informerscope/internal/story/stepview"
	"github.com/informerscope/informerscope/internal/story/timeline"
	"github.com/informerscope/informerscope/scenarios"
	"github.com/informerscope/informerscope/scenarios/viewname"
)

// Sizes on paper, in CSS px. web/app/handout.css sets the margins that leave this room on both A4 and Letter.
const (
	paperW    = 700
	tallest   = 700 // of a figure, so that its question fits on the page too
	smallest  = 12  // of a label; this is 9 pt
	questionH = 70  // of a usual question below a figure
	edge      = 2   // around a figure, for lines on its border
)

// room is the space for a layout, before a figure is scaled to the paper.
type room struct {
	layout scene.Layout
	w, h   float64
}

var (
	narrow = room{scene.Phone, 440, 520} // leaves room for the question beside it
	wide   = room{scene.Embed, 750, 400}
)

// picture is a figure.
type picture struct {
	shapes []draw.Shape
	w, h   float64
	side   string // the engine or the queue, in a comparison
	alt    string
	// isPartial is true if labels are left out, because they could give an answer away.
	isPartial bool
}

// scale returns the factor at which the picture's smallest label is just legible.
func (pic picture) scale() float64 {
	least := math.Inf(1)
	for _, shape := range pic.shapes {
		if len(shape.Runs) > 0 {
			least = min(least, shape.Size)
		}
	}
	if math.IsInf(least, 1) {
		return 1
	}
	return min(smallest/least, paperW/(pic.w+2*edge))
}

func (pic picture) height() float64 { return pic.h * pic.scale() }

// run is a lesson that has run on one engine and queue.
type run struct {
	*stage.Playhead
	link route.Hash
	side string // "" unless the stop compares
}

// runsOf runs a lesson as the link shows it. A comparison has one run for each side.
func runsOf(l *scenarios.Lesson, link route.Hash) (runs []run) {
	sides := strings.Split(link.Compare, ",")
	if link.Compare == "all" {
		sides = l.ComparedEngines()
	}
	for _, side := range sides {
		engine, queue := cmp.Or(side, link.Engine), link.Queue
		if slices.Contains(sim.Queues(), side) {
			engine, queue = link.Engine, side
		}
		// Reading the plan has reported both errors. The question is still printed.
		on, _, err := figure.Choose(l, engine, queue)
		if err != nil {
			continue
		}
		if head, err := stage.NewLesson(on, engine, 0); err == nil {
			runs = append(runs, run{head, link, side})
		}
	}
	return runs
}

// drawStep returns one figure for each run. A sequence has the rows from the stop's first step up to last.
func (s *sheet) drawStep(runs []run, step, last int) (pictures []picture) {
	for _, r := range runs {
		// A comparison has only graphs, and a sequence's rows would print the answers to earlier questions.
		allowsSequence := r.side == "" && s.firstAnswer(r.Lesson, last) == 0
		if allowsSequence && r.Lesson.ViewAt(step, r.link.View) == viewname.Sequence {
			pictures = append(pictures, s.withoutAnswers(s.drawSequence(r, step, last)))
			continue
		}
		pic := drawCropped(s.graphAt(r, step))
		if answer := s.firstAnswer(r.Lesson, step); answer > 0 {
			pic = pic.withOnly(labelsAt(s.graphAt(r, answer-1)))
		}
		pic.side = r.side
		pictures = append(pictures, s.withoutAnswers(pic))
	}
	return pictures
}

// graphAt returns the graph that the stage would show at a step.
func (s *sheet) graphAt(r run, step int) stepview.Step {
	selection := loop.Selection{Informer: r.link.Informer, Controller: r.link.Controller, Plan: r.link.GraphPlan()}
	line := r.Line.Open(step, selection)
	usual := r.Lesson.GraphView()
	if r.Line.IsLoop() {
		usual = pipeline.All // if the link opens one of the loop's pipelines
	}
	v := s.viewOf(r.Lesson, cmp.Or(selection.Plan, usual), r.World, line.At(step))
	v.Detail.Asked = r.Run.Asks(step)
	shown := stepview.At(line, step, v, s.lang)
	shown.Selection = selection
	return shown
}

func (s *sheet) drawSequence(r run, step, last int) picture {
	shown := stepview.At(r.Line, step, scene.View{Plan: viewname.Sequence, Text: s.say}, s.lang)
	shown.Sequence = stepview.Sequence{Key: r.link.Token, Lanes: r.link.Lanes, From: min(r.link.Step, step), To: last, Lang: s.lang}
	if last > step {
		shown.Sequence.Later = stepview.LaterShown
	}
	return drawCropped(shown)
}

// drawExercise returns the starting position. An exercise with controllers has their code instead.
func (s *sheet) drawExercise(x *scenarios.Exercise, link route.Hash) []picture {
	if x.Program() != nil {
		return nil
	}
	if link.Engine == "" {
		x = x.Settled()
	}
	on, engine, err := figure.Choose(x.Lesson, link.Engine, link.Queue)
	if err != nil {
		return nil
	}
	world, err := x.Begin(engine)
	if err != nil {
		return nil
	}
	line := timeline.New(world.Recorder(), world.Recorder().Len(), func(start *state.State) {
		for _, name := range x.Workers {
			start.AddWorker(name)
		}
	})
	v := s.viewOf(on, cmp.Or(link.GraphPlan(), x.Lesson.GraphView()), world, line.At(0)) // a sequence has no rows yet
	return []picture{drawCropped(stepview.At(line, 0, v, s.lang))}
}

// viewOf returns the view that the stage would choose for a plan.
func (s *sheet) viewOf(l *scenarios.Lesson, plan string, world *sim.World, shown *state.State) scene.View {
	v := scene.View{Plan: cmp.Or(viewname.OfStructure(l.Structure()), plan), Text: s.say}
	if v.Plan == pipeline.Tree && shown.Priorities() { // that queue has no array
		v.Plan = pipeline.Heap
	}
	v.Detail.Base, v.Detail.Cap = world.Ladder()
	return v
}

// drawCropped draws a step in the layout that takes less paper together with its question.
func drawCropped(shown stepview.Step) picture {
	beside, above := drawIn(narrow, shown), drawIn(wide, shown)
	savesPaper := beside.height() <= min(above.height()+questionH, tallest)
	if neitherFits := above.height() > tallest; savesPaper || neitherFits && beside.height() < above.height() {
		return beside
	}
	return above
}

// drawIn draws a step as high as its own contents need.
func drawIn(r room, shown stepview.Step) picture {
	shown.Emphasised = false // an outline points at what the step did, which can be an answer
	v := &shown.View
	v.Layout, v.Options.W, v.Options.H = r.layout, r.w, r.h
	shown.Loop.Layout, shown.Loop.W, shown.Loop.H = r.layout, r.w, r.h
	shown.Loop.NoBadges = true
	if v.Plan == viewname.Sequence {
		d := stage.DrawAtMost(shown, tallest)
		return picture{shapes: d.Shapes, w: d.W, h: d.H, alt: d.Summary()}
	}
	if shown.Line.IsLoop() {
		moment := shown.Line.Loop(shown.N, 0)
		shown.Loop.Crop = min(loop.ContentHeight(moment, shown.Selection.Apply(moment, shown.Loop)), tallest)
	} else {
		// The chapter's layout would keep room for later steps, and that room can give an answer away.
		chapter := v.Options.Sizer
		only := pipeline.Step{State: shown.State, Prev: v.Prev, Now: v.Now, Began: v.Began, Subject: v.Subject, Asked: v.Detail.Asked}
		v.Options.Sizer = &pipeline.Sizer{Outer: chapter.Outer, Script: chapter.Script, Steps: func() []pipeline.Step { return []pipeline.Step{only} }}
		v.Options.H = min(v.FullHeight(), tallest)
		v.Options.Crop = v.ContentHeight()
	}
	d := shown.Draw()
	return picture{shapes: d.Shapes, w: d.W, h: d.H, alt: d.Summary()}
}

// drawScreen returns the running graph for the home page and for the tour, which builds that graph. One part of the
// tour gets the moment at which that part makes a difference.
func (s *sheet) drawScreen(stop *plan.Stop) []picture {
	link := stop.Hash()
	if link.Page != home.PageName && link.Page != tour.PageName {
		return nil
	}
	film, moment := home.Film(link.Home, s.lang), 2*time.Second // keys are on their way
	alt := s.say("front.alt")
	if isOnePart := stop.Last > 0; isOnePart {
		film = tour.InPost(tour.StopIDs()[link.Step], s.lang).Film
		moment, alt = film.Still, film.Title
	}
	shot := film.Start(film.Low)(moment)
	return []picture{{shapes: shot.Frame.Shapes, w: film.Low.W, h: film.Low.H, alt: alt}}
}

package film

import (
	"slices"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/scene"
	"github.com/informerscope/informerscope/internal/text"
)

// Compare returns a film that shows two or more complete films of one scenario side by side, as the web app does.
// They differ either in their engine or in their queue. They are not control loops, and are drawn without listings.
func Compare(sides []*Film) *Film {
	f := *sides[0]
	f.sides, f.cursor = sides, nil
	return &f
}

// comparesQueues reports whether the sides differ in their queue, and not in their engine.
func (f *Film) comparesQueues() bool { return f.sides[0].Lesson.Queue() != f.sides[1].Lesson.Queue() }

// maxAbreast is the number of sides that fit beside each other in a blog's column.
const maxAbreast = 2

// comparedView returns the layout and the size of a comparison.
func (f *Film) comparedView(k Look) (v scene.View, w, h float64) {
	v = k.view(f.Lesson)
	if v.Layout == scene.Embed && len(f.sides) > maxAbreast {
		v.Layout = scene.Phone // which stacks them
	}
	w, h = scene.CompareSize(v.Layout, len(f.sides))
	if f.comparesQueues() {
		w, h = scene.QueuesSize(v.Layout, len(f.sides), false)
	}
	return v, w, h
}

// Comparison draws step n of a film that [Compare] returned, and the moves from the step before.
func (f *Film) Comparison(n int, k Look) (p Picture, moves []diagram.Move) {
	v, w, h := f.comparedView(k)
	v.Now = f.Run.Steps[n].At
	v.Options.Legend = f.Line.Sizer(n).Legend(f.Run.Recorder)
	p = Picture{W: w, H: h, Title: f.title(k.Lang), Desc: Plain(f.Beat(n, k.Lang))}
	before := max(0, n-1)
	if f.comparesQueues() {
		p.Shapes = scene.Queues(f.queues(n), v, false)
		moves = scene.QueuesTrips(f.queues(before), f.queues(n), v, false)
	} else {
		p.Shapes = scene.Compare(f.engines(n), v)
		moves = scene.CompareTrips(f.engines(before), f.engines(n), v)
	}
	for i := range moves {
		moves[i].From = "" // no still marks the trip, because the mark would cover the tokens of an earlier side
	}
	return p, moves
}

func (f *Film) queues(n int) (queues []scene.Queue) {
	for _, side := range f.sides {
		line := side.Line
		queues = append(queues, scene.Queue{Name: side.Lesson.Queue(), State: line.At(n), Prev: line.At(n - 1), Now: line.Step(n).At, Sizer: line.Sizer(n)})
	}
	return queues
}

func (f *Film) engines(n int) (engines []scene.Engine) {
	for _, side := range f.sides {
		before, pops := side.Line.RoundPart(n, 0)
		e := scene.Engine{Name: side.Run.Engine, State: side.Line.At(n), Prev: side.Line.At(n - 1), Before: before}
		for _, pop := range pops {
			e.Pops = append(e.Pops, scene.Pop{State: pop.State, Notes: pop.Notes, Open: pop.Open})
		}
		engines = append(engines, e)
	}
	return engines
}

// wrapCompared breaks the captions of a comparison into lines. Each side's caption starts a line.
func (f *Film) wrapCompared(n int, lang string, width float64) (lines [][]draw.Run) {
	for _, caption := range f.comparedCaptions(n, lang) {
		lines = append(lines, draw.WrapProse(captionRuns(caption, keysAt(f.Line, n)), saidSize, width)...)
	}
	return lines
}

// comparedCaptions returns each side's caption after its name, or one caption if all agree.
func (f *Film) comparedCaptions(n int, lang string) (captions []string) {
	for _, side := range f.sides {
		captions = append(captions, side.Beat(n, lang))
	}
	if !slices.ContainsFunc(captions, func(c string) bool { return c != captions[0] }) {
		return captions[:1]
	}
	for i, side := range f.sides {
		name := side.Run.Engine
		if f.comparesQueues() {
			name = side.Lesson.Queue()
		}
		captions[i] = "`" + name + "`" + text.In(lang, "join.colon") + captions[i]
	}
	return captions
}

package film

import (
	"cmp"
	"strings"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/loop"
	"github.com/informerscope/informerscope/internal/diagram/pipeline"
	"github.com/informerscope/informerscope/internal/diagram/scene"
	"github.com/informerscope/informerscope/internal/figure/codefigure"
	"github.com/informerscope/informerscope/internal/story/emphasis"
	"github.com/informerscope/informerscope/internal/story/stepview"
	"github.com/informerscope/informerscope/internal/story/tell"
	"github.com/informerscope/informerscope/internal/story/timeline"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/scenarios"
	"github.com/informerscope/informerscope/scenarios/viewname"
)

// Layouts are the names of what a step can be drawn as.
var Layouts = []string{"wide", "embed", "phone"}

// Look says how steps are drawn. The zero Look is the lesson's own view, wide, in English.
type Look struct {
	Layout string
	View   string // "" is the lesson's
	Lang   string

	// These apply to a trace with components. Informer or View opens a single pipeline instead of the
	// control loop. Controller and Key select what the diagram explains.
	Informer, Controller, Key string

	// These apply to a sequence, as Key does.
	Lanes      string
	IsStepping bool    // the rows of later steps are pale
	from, end  int     // see WithRows; end is the step after the last, or 0
	height     float64 // see stepview.Sequence

	// OnlyGraphs draws a graph where the scenario asks for the sequence.
	OnlyGraphs bool

	// Swap draws a step of the view "tree" at one of its comparisons, from 1. See Film.Swaps.
	Swap int

	// Code adds source listings to frames and reels. Its type is internal to this module.
	Code *codefigure.Options
}

func (k Look) view(l *scenarios.Lesson) scene.View {
	v := scene.View{Plan: k.View, Text: text.For(k.Lang).Text}
	if v.Plan == "" {
		v.Plan = l.View
	}
	switch {
	case k.Layout == "embed":
		v.Layout = scene.Embed
	case k.Layout == "phone":
		v.Layout = scene.Phone
	}
	return v
}

// Picture is a drawing with its size in stage pixels and its text alternative.
type Picture struct {
	Shapes []draw.Shape
	W, H   float64
	Title  string // what it is
	Desc   string // what it says
}

// edge is the room around a picture that stands alone.
const edge = 16.

// phoneEdge leaves room only for outlines, because a margin makes the text smaller in a narrow column.
const phoneEdge = 3.

// Frame draws step n, with the ways that things came.
func (f *Film) Frame(n int, k Look) Picture {
	p := f.Panel(n, k)
	if k.Code != nil {
		p = f.withListing(p, n, k)
	}
	edge := edge
	if k.Layout == "phone" {
		edge = phoneEdge
	}
	for i, s := range p.Shapes {
		p.Shapes[i] = s.Shifted(edge, edge)
	}
	p.W, p.H = p.W+2*edge, p.H+2*edge
	if f.Lesson.FellBack() { // an image has no caption that could name the version
		p.H += saidLead
		p.words(edge, p.H-edge-4, 14, draw.Run{Text: tell.FallbackVersion(k.Lang), Ink: draw.Text3})
	}
	return p
}

// Panel draws step n without room around it.
func (f *Film) Panel(n int, k Look) Picture {
	if f.sides != nil {
		p, _ := f.Comparison(n, k)
		return p
	}
	pic := f.Step(n, k).Draw()
	if k.Swap > 0 {
		pic = pic.Between(k.Swap, k.Swap)
	}
	desc := strings.TrimSpace(Plain(f.Beat(n, k.Lang)) + " " + pic.Summary())
	return Picture{Shapes: pic.Still(), W: pic.W, H: pic.H, Title: f.title(k.Lang), Desc: desc}
}

// Swaps returns how many comparisons and swaps of the delay heap step n shows.
func (f *Film) Swaps(n int, k Look) int {
	return len(diagram.Stops(f.Step(n, k).Draw().Trips()))
}

// view is how step n is drawn.
func (f *Film) view(n int, k Look) scene.View {
	if f.sides != nil {
		v, w, h := f.comparedView(k)
		v.Options = pipeline.Options{W: w, H: h}
		return v
	}
	director, f := f.director, f.at(n)
	v := k.view(f.Lesson)
	v.Plan = f.plan(n, k)
	if director != nil {
		director.Adjust(f, &v)
	}
	v.Now = f.Run.Steps[n].At
	v.Began = f.Run.Steps[max(0, n-1)].At
	if f.Run.World != nil { // a recorded trace has none
		v.Detail.Base, v.Detail.Cap = f.Run.World.Ladder()
	}
	v.Detail.Asked = f.Run.Asks(n)
	w, h := v.Size()
	if v.Layout == scene.Phone {
		w = diagram.PhoneW
	}
	v.Options = pipeline.Options{W: w, H: h} // FullHeight needs the width
	if v.Plan == viewname.Sequence {         // it chooses its own height
		return v
	}
	v.Options = pipeline.Options{W: w, H: f.Line.FullHeight(v), Sizer: f.Line.Sizer(n)}
	v.Options.Crop = f.Line.ContentHeight(v)
	if v.Plan == loop.Plan {
		m := f.Line.Loop(n, 0)
		v.Options.Crop = loop.ContentHeight(m, k.selection().Apply(m, loopView(v, loop.View{Layout: v.Layout, Lang: k.Lang})))
	}
	v.Subject = f.Line.Step(n).Subject
	return v
}

// loopView gives a control loop in the narrow layout the width of the other narrow diagrams.
func loopView(v scene.View, lv loop.View) loop.View {
	const narrowH = 520 // px; the figure is cropped to its contents
	if v.Layout == scene.Phone {
		lv.W, lv.H = diagram.PhoneW, narrowH
	}
	return lv
}

// plan returns the diagram that draws step n.
func (f *Film) plan(n int, k Look) string {
	own := f.Lesson.ViewAt(n, k.View)
	switch {
	case own == viewname.Sequence && !k.OnlyGraphs:
		return own
	case f.Line.IsLoop() && !k.selection().Detailed():
		return loop.Plan
	case own != viewname.Sequence && cmp.Or(k.View, f.Lesson.View) == viewname.Sequence: // this step has a graph of its own
		return cmp.Or(viewname.OfStructure(f.Lesson.Structure()), own)
	}
	return cmp.Or(viewname.OfStructure(f.Lesson.Structure()), k.View, f.Lesson.GraphView())
}

func (k Look) selection() loop.Selection {
	return loop.Selection{Informer: k.Informer, Controller: k.Controller, Key: k.Key, Plan: k.View}
}

func (k Look) step(line *timeline.Timeline, n int, v scene.View) stepview.Step {
	step := stepview.At(line.Open(n, k.selection()), n, v, k.Lang)
	step.Selection = k.selection()
	step.Loop = loopView(v, step.Loop)
	step.Sequence = k.sequence()
	return step
}

// Stage draws the pipeline after step n and emphasises the step's subject.
func Stage(line *timeline.Timeline, n int, v scene.View) emphasis.Diagram {
	step := emphasis.Step{State: line.At(n), Subject: line.Step(n).Subject}
	v.Subject = step.Subject
	shapes := scene.Build(step.State, v)
	if n <= line.First() {
		return emphasis.Diagram{Shapes: shapes}
	}
	step.Events = line.Events(n)
	step.W, step.H = v.Size()
	return emphasis.Apply(shapes, step)
}

func (f *Film) title(lang string) string {
	place, t := f.Lesson.Place(), text.Plain(f.Lesson.Text(lang, "title"))
	if scenarios.Find(f.Lesson.ID) != nil { // only a user's own lesson shows its number
		place = ""
	}
	if place != "" && t != "" && t[0] >= '0' && t[0] <= '9' { // "2.6 410 Gone" reads as one number
		place += " ·"
	}
	t = strings.TrimSpace(place + " " + t)
	if t == "" {
		t = f.Lesson.ID
	}
	return text.Visible(t)
}

// Plain is a text without its marks, and without what hides or turns.
func Plain(s string) string {
	return text.Isolated(text.Plain(s))
}

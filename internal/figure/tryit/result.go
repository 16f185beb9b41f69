package tryit

import (
	"cmp"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/loop"
	"github.com/informerscope/informerscope/internal/diagram/pipeline"
	"github.com/informerscope/informerscope/internal/diagram/scene"
	"github.com/informerscope/informerscope/internal/figure/calls"
	"github.com/informerscope/informerscope/internal/figure/standalone"
	"github.com/informerscope/informerscope/internal/story/stepview"
	"github.com/informerscope/informerscope/internal/story/tell"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/scenarios/viewname"
)

// result draws the last press.
func (p place) result() (r standalone.Result) {
	r.Wide, r.Tone = p.picture(scene.Embed)
	r.Narrow, _ = p.picture(scene.Phone)
	r.Caption = standalone.Spans(p.offer().Caption(p.teller(), p.moment()))
	r.Then, r.Events = p.state(&r.Step), int(p.run.Recorder.Len())
	return r
}

func (p place) teller() tell.Teller {
	return tell.Teller{Say: pipeline.Wording(p.line.At(p.step), text.For(p.Lang).Text), Lang: p.Lang}
}

func (p place) moment() tell.Moment {
	return tell.Moment{Line: p.line, Step: p.step, State: p.line.At(p.step), Run: p.run}
}

// picture draws the last press in a layout. It also returns the colour that the picture shares with the caption.
func (p place) picture(layout scene.Layout) (standalone.Figure, draw.Ink) {
	step := p.view(layout)
	if step.IsSequence() { // the reader's calls take the place of the author's later steps
		return standalone.SequenceOf(step, p.From, p.step), draw.None
	}
	pic := step.Draw()
	f := standalone.Figure{Shapes: pic.Shapes, W: pic.W, H: pic.H, Label: pic.Summary(), Moves: pic.Trips()}
	if f.Label == "" {
		f.Label = text.Plain(p.teller().Caption(p.moment()))
	}
	f.Label = cmp.Or(f.Label, p.Run.Lesson.Text(p.Lang, "title"))
	if p.takesLookups() {
		f.Values = Values(f.Shapes)
	}
	return f, pic.Tone
}

func (p place) takesLookups() bool { return !p.line.Source().IsLoop() }

// view returns the way to draw the last press.
func (p place) view(layout scene.Layout) stepview.Step {
	v := scene.View{Plan: p.plan(), Layout: layout, Text: text.For(p.Lang).Text}
	v.Focus = stepview.Focus(p.line, p.step, 0, p.line.At(p.step), p.Key, &tell.Listing{})
	v.Detail.Base, v.Detail.Cap = p.run.World.Ladder()
	v.Detail.Asked = p.run.Asks(p.step)
	v.Options.W, v.Options.H = v.Size()
	if layout == scene.Phone {
		v.Options.W = diagram.PhoneW
	}
	step := stepview.At(p.line, p.step, v, p.Lang)
	if p.Key != "" { // the picture points at that key instead
		step.Emphasised, step.View.Subject = false, ""
	}
	if p.line.IsLoop() {
		step.Selection = p.selection()
		step.Loop = step.LoopInColumn(loop.View{Lang: p.Lang, Layout: layout, Closed: p.Run.Lesson.IsOnCorePath()})
	}
	switch {
	case p.isSequence():
		step.View.Plan = viewname.Sequence
		step.Sequence.Key, step.Sequence.Lanes = p.filter()
	case !p.line.IsLoop():
		p.fitPipeline(&step.View)
	}
	return step
}

// fitPipeline gives a pipeline the height of the author's steps, unless the press needs more.
func (p place) fitPipeline(v *scene.View) {
	if p.Key != "" { // it is a token, also among dots
		v.Detail.Pin, _ = p.line.At(p.step).Find(p.Key)
	}
	v.Options.Lookups = p.takesLookups() && v.Options.Sizer.Drawn(v.Plan) == viewname.Index
	v.Options.H = p.line.FullHeight(*v)
	if steps := p.originLine.ContentHeight(*v); steps > 0 {
		v.Options.Crop = max(steps, v.ContentHeight())
	}
}

// filter returns the key and the lanes of a sequence. It leaves out an option that names what only the author's later
// steps have.
func (p place) filter() (key, lanes string) {
	isKnown := func(s stepview.Sequence) bool {
		unknown, _, _ := stepview.CheckSequence(p.line, s)
		return unknown == ""
	}
	if p.Key != "" && isKnown(stepview.Sequence{Key: p.Key}) {
		key = p.Key
	}
	if p.Lanes != "" && isKnown(stepview.Sequence{Lanes: p.Lanes}) {
		lanes = p.Lanes
	}
	return key, lanes
}

// Values returns the index values of a picture, which a reader can select.
func Values(shapes []draw.Shape) (values []standalone.Value) {
	for _, v := range calls.Values(shapes) {
		values = append(values, standalone.Value{Commands: calls.Lookup(v.ID).Commands, X0: v.X0, Y0: v.Y0, X1: v.X1, Y1: v.Y1})
	}
	return values
}

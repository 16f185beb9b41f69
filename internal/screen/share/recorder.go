package share

import (
	"cmp"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/internal/figure/catalog"
	"github.com/informerscope/informerscope/internal/figure/codefigure"
	"github.com/informerscope/informerscope/internal/figure/pace"
	"github.com/informerscope/informerscope/internal/figure/standalone"
	"github.com/informerscope/informerscope/internal/figure/standalone/sourcepane"
	"github.com/informerscope/informerscope/internal/figure/tryit"
	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/lesson"
	"github.com/informerscope/informerscope/internal/screen/playground"
	"github.com/informerscope/informerscope/internal/screen/route"
	"github.com/informerscope/informerscope/internal/screen/stage"
	"github.com/informerscope/informerscope/internal/story/tell"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/scenarios"
	"github.com/informerscope/informerscope/scenarios/viewname"
)

// Recorder plays the open run in a second, unseen app, and records its steps for a standalone file.
type Recorder struct {
	*stage.Stage
	Lesson     *lesson.Page
	Playground *playground.Page
	// New returns the recorder of a new app.
	New func(screen.Env) *Recorder

	from, to int // the steps whose rows a sequence has
}

// captionsStepZero reports whether a scenario has a caption for its initial state, which is otherwise empty.
func (rc *Recorder) captionsStepZero() bool {
	return rc.Head().Lesson != nil && rc.Head().Lesson.Items[0].Beat != ""
}

// standaloneHash returns the link to what is shown, without the user's preferences.
func (rc *Recorder) standaloneHash() route.Hash {
	h := rc.ShownHash(true)
	route.SetDisplay(&h, route.Hash{Lang: rc.Lang()})
	h.Zone = ""
	h.Of = ""
	h.Line, h.Func = "", ""
	return h
}

// recorder returns a second app that shows the same run, in an embed or on a phone.
func (rc *Recorder) recorder(step int, embed bool) *Recorder {
	r := rc.New(screen.Env{Text: rc.Env.Text})
	r.from, r.to = rc.from, rc.to
	head := *rc.Head()
	r.SetHead(&head)
	r.Hash = rc.standaloneHash()
	r.Playground.Practice = rc.Playground.Practice
	r.InFigure = true
	r.Hash.Embed = embed
	r.Hash.Code = route.OwnCode
	r.Hash.Compare = ""
	r.Window = screen.Window{W: 390, H: 844}
	if !rc.HasLoop() && !rc.Has().Guided { // a lesson chooses the plan of each step
		r.Hash.View = rc.PicturePlan()
	}
	head.Seek(step)
	return r
}

// figure goes to step n, and returns its diagram with the motion from the step before.
func (rc *Recorder) figure(n int) standalone.Figure {
	rc.Loop.Sync()
	rc.Walked = stage.Walk{}
	rc.GoTo(n)
	rc.Loop.Sync()
	rc.Ask.Open = rc.Gate() != nil // the diagram must not give the answer away
	return rc.recordedFigure()
}

// recordedFigure returns the diagram at the playhead, with the motion of the last walk.
func (rc *Recorder) recordedFigure() standalone.Figure {
	if step := rc.Canvas.ShownStep(); step.View.Plan == viewname.Sequence {
		return standalone.SequenceOf(step, rc.from, rc.to)
	}
	pic := rc.Canvas.Draw(rc.Canvas.PictureKey())
	f := standalone.Figure{Shapes: pic.Shapes, W: pic.W, H: pic.H, Label: pic.Step.Summary()}
	if f.Label == "" && !rc.Head().First() {
		f.Label = text.Plain(rc.Caption(rc.Head().Step))
	}
	f.Label = cmp.Or(f.Label, rc.Mode().Title())
	if rc.Mode().TakesLookups() {
		f.Values = tryit.Values(f.Shapes)
	}
	if rc.Walked.What != "" {
		f.Moves = pic.Step.Trips()
	}
	return f
}

// subjectMetrics returns a line for each metric that the step is about. The file has no panel for them.
func (rc *Recorder) subjectMetrics() (spans []text.Span) {
	for _, metric := range tell.Metrics {
		if !rc.Canvas.AboutMetric(metric.Name) {
			continue
		}
		if all, at, _ := rc.Panels.Readings(); len(all) > 0 {
			value, more := rc.Teller().Reading(metric, all[at])
			spans = append(spans, text.Span{Text: "\n"}, text.Span{Text: metric.Name, Code: true}, text.Span{Text: " " + value, Bold: true}, text.Span{Text: " " + more})
		}
	}
	return spans
}

func (rc *Recorder) standaloneQuestion(gate *scenarios.Gate) *standalone.Question {
	l := rc.Head().Lesson
	lang := rc.Lang()
	q := &standalone.Question{Text: l.Text(lang, gate.ID)}
	options := l.Options(lang, gate.ID)
	for _, i := range gate.Order() {
		q.Options = append(q.Options, standalone.Option{Text: options[i], Why: l.Why(lang, gate.ID, i), Right: i == 0})
	}
	return q
}

// height returns the result of [standalone.Doc.Height] for a range of steps. It draws only the last step, because
// no other is taller.
func (rc *Recorder) height(from, to int, playable bool) string {
	rc.from, rc.to = from, to
	wide, narrow := rc.recorder(from, true), rc.recorder(from, false)
	wide.Exporting, narrow.Exporting = !playable, !playable
	var doc standalone.Doc
	step := standalone.Step{Wide: wide.figure(to), Narrow: narrow.figure(to)}
	for n := from; n <= to; n++ {
		wide.Head().Seek(n)
		_, _, caption := wide.Mode().Headline()
		step.Caption = append(standalone.Spans(caption), wide.subjectMetrics()...)
		doc.Steps = append(doc.Steps, step)
	}
	return doc.Height()
}

// Record is like [Dialog.Standalone], but takes the listings, or nil for none. A playable file of a lesson also has
// buttons for calls.
func (rc *Recorder) Record(from, to int, app string, code *codefigure.Options, playable bool) *standalone.Doc {
	rc.from, rc.to = from, to
	doc := &standalone.Doc{Lang: rc.Lang(), Title: text.Visible(text.Plain(rc.Mode().Title())), Last: rc.Head().Line.Last()}
	wide := rc.recorder(from, true)
	narrow := rc.recorder(from, false)
	link := rc.standaloneHash().WithoutComments()
	wide.Exporting, narrow.Exporting = !playable, !playable
	if wide.Lesson.Turns.IsPlayable() {
		doc.Play = &standalone.Play{}
	}
	var pane *sourcepane.Pane
	if code != nil {
		pane = sourcepane.New(code.Library, doc.Lang)
	}
	calls := wide.callsFigure()
	fitsLink := !rc.OwnFile() && max(len(link.Packed), len(link.Prose)) <= route.MaxValue
	app, _, _ = strings.Cut(app, "?") // a query can hold a token
	for n := from; n <= to; n++ {
		step := standalone.Step{Number: n, Wide: wide.figure(n), Narrow: narrow.figure(n)}
		_, _, caption := wide.Mode().Headline()
		step.Caption = append(standalone.Spans(caption), wide.subjectMetrics()...)
		step.Tone = wide.Canvas.Tone()
		step.Dwell = scenarios.Reading(text.Plain(caption))
		if run := rc.Head().Run; run != nil && run.Lesson != nil && n < len(run.Steps) {
			step.Action, step.IsCaptioned = pace.ActionOf(run, n), run.Steps[n].Beat != ""
		}
		step.ID = route.StepID(rc.Head().Lesson, n)
		step.Code = wide.standaloneCode()
		if gate := wide.Gate(); gate != nil && n < to {
			step.Question = wide.standaloneQuestion(gate)
		}
		link.Step = n
		if app != "" && fitsLink {
			step.Link = app + link.String()
		}
		if doc.Play != nil {
			doc.Play.Start(calls.State(n, &step))
		}
		if code != nil {
			source := code.Step(wide.Head().Line, n, wide.Plan(), doc.Lang)
			pane.Mark(&step, sourcepane.Step{Source: source, Wide: wide.Canvas.ShownStep(), Narrow: narrow.Canvas.ShownStep()})
		}
		doc.Add(step)
	}
	if code != nil {
		pane.AddTo(doc)
	}
	hasFirstTwo := from == 0 && to > 0
	if hasFirstTwo && !rc.captionsStepZero() && doc.Steps[0].Question == nil {
		doc.Opening = 1
	}
	doc.Rest = restOf(rc.Head().Lesson, doc.Steps)
	return doc
}

// callsFigure returns the open scenario as a figure that takes calls.
func (rc *Recorder) callsFigure() *tryit.Figure {
	h := rc.Hash
	return &tryit.Figure{
		Run: rc.Head().Run, Line: rc.Head().Line.Source(), From: rc.from,
		Lang: rc.Lang(), View: h.View, Informer: h.Informer, Controller: h.Controller, Key: h.Token, Lanes: h.Lanes,
	}
}

// restOf returns where the file of a short scenario or a built-in figure rests. It returns nil for what a reader
// works through from the start: a lesson, a trace, or steps with a question.
func restOf(l *scenarios.Lesson, steps []standalone.Step) *standalone.Rest {
	if l == nil || slices.ContainsFunc(steps, func(s standalone.Step) bool { return s.Question != nil }) {
		return nil
	}
	rest := &standalone.Rest{Step: len(steps) - 1, Autoplay: true, Reads: l.IsShort()}
	if l.IsShort() {
		return rest
	}
	if _, isBuiltIn := catalog.Find(l.ID); !isBuiltIn {
		return nil
	}
	if cover := catalog.Cover(l) - steps[0].Number; cover >= 0 {
		rest.Step = min(rest.Step, cover)
	}
	return rest
}

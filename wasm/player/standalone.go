package player

import (
	"cmp"
	"strings"

	"github.com/informerscope/informerscope/internal/screen/share/codepane"
	"github.com/informerscope/informerscope/internal/ui/codefigure"
	"github.com/informerscope/informerscope/internal/ui/standalone"
	"github.com/informerscope/informerscope/internal/ui/standalone/sourcepane"
	"github.com/informerscope/informerscope/internal/ui/stepview"
	"github.com/informerscope/informerscope/scenarios"
	"github.com/informerscope/informerscope/wasm/tell"
	"github.com/informerscope/informerscope/wasm/text"
)

// Standalone plays a range of steps of what is shown, and returns them as the content of one HTML file. If
// app is the URL of the web app, each step links to it. The result's type is internal to this module,
// and its API can change.
func (p *Player) Standalone(from, to int, app string) *standalone.Doc {
	return StandaloneWithSource(p, from, to, app, exportedSource(p), false)
}

// StandaloneWithSource is like Player.Standalone, but takes the listings, or nil for none. A playable file
// of a lesson also has buttons for calls.
func StandaloneWithSource(p *Player, from, to int, app string, code *codefigure.Options, playable bool) *standalone.Doc {
	var sources []sourcepane.Step
	doc := &standalone.Doc{Lang: p.Lang(), Title: visible(plain(p.Title())), Last: p.Head.Line.Last()}
	wide, narrow, link := p.recorder(from, true), p.recorder(from, false), p.standaloneHash()
	tall := p.recorder(from, true)
	tall.Window.BoxW, tall.Window.BoxH = tallFigureW, tallFigureH
	for _, r := range []*Player{wide, narrow, tall} {
		r.Tools.exporting = !playable
	}
	if isPlayable(wide) {
		doc.Play = &standalone.Play{}
	}
	hasTall := doc.Play == nil || code == nil // a listing fills that room, and a third layout would cost presses
	fitsLink := !p.OwnFile() && !p.Tools.Lost && max(len(link.Packed), len(link.Prose)) <= maxValue
	app, _, _ = strings.Cut(app, "?") // a query can hold a token
	for n := from; n <= to; n++ {
		step := standalone.Step{Number: n, Wide: wide.figure(n), Narrow: narrow.figure(n)}
		if hasTall && step.Wide.H < shortFigureH {
			step.Tall = tall.figure(n)
		} else {
			tall.goTo(n)
		}
		_, _, caption := wide.Headline()
		step.Caption, step.Tone, step.Dwell = append(standalone.Spans(caption), wide.subjectMetrics()...), wide.Tone(), scenarios.Reading(plain(caption))
		step.ID, step.Code = stepID(p.Head.Lesson, n), wide.standaloneCode()
		if gate := wide.Gate(); gate != nil && n < to {
			step.Question = wide.standaloneQuestion(gate)
		}
		if link.Step = n; app != "" && fitsLink {
			step.Link = app + link.String()
		}
		doc.Steps = append(doc.Steps, step)
		if doc.Play != nil {
			doc.Play.Start(recorders{wide, narrow, tall}.state(&step))
		}
		if code != nil {
			source := code.Step(wide.Head.Line, n, wide.Plan(), doc.Lang)
			sources = append(sources, sourcepane.Step{Source: source, Notes: code.Author(n, doc.Lang).Notes, Wide: shownStep(wide), Narrow: shownStep(narrow)})
		}
	}
	if code != nil {
		sourcepane.Add(doc, code.Library, sources)
	}
	if from == 0 && to > 0 && !p.captionsStepZero() && doc.Steps[0].Question == nil {
		doc.Opening = 1
	}
	return doc
}

func shownStep(p *Player) stepview.Step { return p.stepView(p.Shown(), p.subject()) }

// The room of a diagram in a blog's column while the code is closed, and the height below which a diagram
// gets a second layout that fills this room, in px.
const tallFigureW, tallFigureH, shortFigureH = 632, 396, 320

// captionsStepZero reports whether a scenario has a caption for its initial state, which is otherwise empty.
func (p *Player) captionsStepZero() bool {
	return p.Head.Lesson != nil && p.Head.Lesson.Items[0].Beat != ""
}

// standaloneHash returns the link to what is shown, without the user's preferences.
func (p *Player) standaloneHash() Hash {
	h := p.shownHash(true)
	h.Embed, h.Present, h.Frame, h.Lang = false, false, Frame{}, p.Lang()
	h.Theme, h.Code, h.Side, h.Speed, h.Predict, h.Zone, h.Of = "", "", "", "", "", "", ""
	h.Line, h.Func = "", ""
	return h
}

// recorder returns a second player of what is shown, in an embed or on a phone.
func (p *Player) recorder(step int, embed bool) *Player {
	r, head := New(Env{Text: p.env.Text}), *p.Head
	r.Head, r.Hash, r.Practice = &head, p.standaloneHash(), p.Practice
	r.Hash.Embed, r.Hash.Code, r.Hash.Compare = embed, OwnCode, ""
	r.Window = Window{W: 390, H: 844}
	if !p.hasLoop() && p.Hash.Page != "lesson" { // a lesson chooses the plan of each step
		r.Hash.View = p.Plan()
	}
	head.Seek(step)
	return r
}

// figure goes to step n, and returns its diagram with the motion from the step before.
func (p *Player) figure(n int) standalone.Figure {
	p.followSelection()
	p.walked = walk{}
	p.goTo(n)
	p.followSelection()
	p.Ask.Open = p.Gate() != nil // the diagram must not give the answer away
	return recordedFigure(p)
}

// recordedFigure returns the diagram at the playhead, with the motion of the last walk.
func recordedFigure(p *Player) standalone.Figure {
	pic := p.draw(p.pictureKey())
	f := standalone.Figure{Shapes: pic.Shapes, W: pic.W, H: pic.H, Label: pic.step.Summary()}
	if f.Label == "" && !p.Head.First() {
		f.Label = plain(p.caption(p.Head.Step))
	}
	f.Label = cmp.Or(f.Label, p.Title())
	f.Values = recordedValues(p, f)
	if p.walked.what != "" {
		f.Moves = pic.step.Trips()
	}
	return f
}

// subjectMetrics returns a line for each metric that the step is about. The file has no panel for them.
func (p *Player) subjectMetrics() (spans []text.Span) {
	for _, metric := range tell.Metrics {
		if !p.AboutMetric(metric.Name) {
			continue
		}
		if all, at, _ := p.Readings(); len(all) > 0 {
			value, more := p.Teller().Reading(metric, all[at])
			spans = append(spans, text.Span{Text: "\n"}, text.Span{Text: metric.Name, Code: true}, text.Span{Text: " " + value, Bold: true}, text.Span{Text: " " + more})
		}
	}
	return spans
}

// standaloneCode returns the controller with its current line. A trace has no code.
func (p *Player) standaloneCode() standalone.Code {
	switch {
	case !p.HasCode() || p.Head.World == nil:
		return standalone.Code{}
	case p.hasLoop():
		code := p.Loop().Code
		return codepane.Convert(code.File, code, true, func(i int) (bool, string) { return i == code.Line, "" })
	}
	code := p.Listing()
	own, _ := p.Own()
	title := p.T("code.tab." + OwnCode)
	if own.Count == 0 && own.Origin.Line == 0 {
		title += " · " + p.Teller().OwnSays(own)
	}
	return codepane.Convert(title, code, p.AboutBug(), func(i int) (bool, string) {
		line := code.Running(i) - 1
		if line < 0 {
			return false, ""
		}
		return line >= own.Line && line < own.Line+own.Count, p.Teller().OwnMargin(p.Here(), own, line)
	})
}

func (p *Player) standaloneQuestion(gate *scenarios.Gate) *standalone.Question {
	l, lang := p.Head.Lesson, p.Lang()
	q, options := &standalone.Question{Text: l.Text(lang, gate.ID)}, l.Options(lang, gate.ID)
	for _, i := range gate.Order() {
		q.Options = append(q.Options, standalone.Option{Text: options[i], Why: l.Why(lang, gate.ID, i), Right: i == 0})
	}
	return q
}

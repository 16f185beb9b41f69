package programfigure

import (
	"cmp"
	"math"
	"strconv"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/figure/codefigure"
	"github.com/informerscope/informerscope/internal/figure/film"
	"github.com/informerscope/informerscope/internal/figure/standalone"
	"github.com/informerscope/informerscope/internal/figure/standalone/sourcepane"
	"github.com/informerscope/informerscope/internal/listing"
	"github.com/informerscope/informerscope/internal/listing/upstream"
	"github.com/informerscope/informerscope/internal/story/stepview"
	"github.com/informerscope/informerscope/internal/story/timeline"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/scenarios"
)

// Doc returns a range of steps as the content of an HTML file. It has no source if look.Code is nil.
func (f *Figure) Doc(from, to int, look film.Look) *standalone.Doc {
	doc := &standalone.Doc{Lang: look.Lang, Title: text.Visible(f.Film.Lesson.ID), Last: f.Film.Last(), IsProgram: true}
	if from == 0 && to > 0 {
		doc.Opening = 1
	}
	wide, narrow := look, look
	wide.Layout, narrow.Layout = "embed", "phone"
	var pane *sourcepane.Pane
	if look.Code != nil {
		pane = sourcepane.New(look.Code.Library, look.Lang)
	}
	longest := f.longestResults(from, to, look.Lang)
	for n := from; n <= to; n++ {
		caption := f.Caption(n, look.Lang)
		views := sourcepane.Step{Wide: f.Film.Step(n, wide), Narrow: f.Film.Step(n, narrow)}
		step := standalone.Step{Number: n, Caption: standalone.Spans(caption), Dwell: scenarios.Reading(text.Plain(caption))}
		step.Action = f.program.Steps[n].Method
		if f.Film.IsSequence(n, look.View) {
			step.Wide, step.Narrow = standalone.SequenceOf(views.Wide, from, to), standalone.SequenceOf(views.Narrow, from, to)
		} else {
			step.Wide, step.Tone = picture(views.Wide, caption)
			step.Narrow, _ = picture(views.Narrow, caption)
		}
		if look.Code != nil {
			views.Source = f.Film.Source(n, look)
			pane.Mark(&step, views)
			step.Code = f.code(n, views.Source, longest, look.Lang)
			doc.CodeFirst = doc.CodeFirst || len(step.Code.Lines) > 0
		}
		doc.Add(step)
	}
	if look.Code != nil {
		pane.AddTo(doc)
	}
	if doc.Source != nil && doc.CodeFirst {
		doc.Source.Opens, doc.Source.Other = look.Code.Func != "", text.In(look.Lang, "program.back")
	}
	return doc
}

func picture(step stepview.Step, caption string) (standalone.Figure, draw.Ink) {
	pic := step.Draw()
	figure := standalone.Figure{Shapes: pic.Shapes, W: pic.W, H: pic.H, Label: cmp.Or(pic.Summary(), film.Plain(caption))}
	if step.N > 0 {
		figure.Moves = pic.Trips()
	}
	return figure, pic.Tone
}

// longestResults returns the widest text that stands beside each line in a range of steps.
func (f *Figure) longestResults(from, to int, lang string) map[place]string {
	longest := map[place]string{}
	width := func(s string) float64 { return draw.TextWidth(s, 1, true, false) }
	for _, shown := range f.onPage[from : to+1] {
		for line, latest := range shown.results {
			at, result := place{shown.file, line}, resultText(latest.message, latest.worker, lang)
			if width(result) > width(longest[at]) {
				longest[at] = result
			}
		}
	}
	return longest
}

// code returns the user's lines at a step. source has the lines of client-go that the step runs.
func (f *Figure) code(n int, source *listing.Step, longest map[place]string, lang string) (code standalone.Code) {
	l := f.onPage[n].listing(lang)
	if l.Func == nil {
		return code
	}
	code.Title = l.Func.Name
	if source.Len() > 0 {
		code.Into = text.In(lang, "program.into", "name", cmp.Or(f.program.Steps[n].Method, upstream.ClientGo.Name))
	}
	for _, row := range l.Rows {
		line := standalone.Line{Gutter: strconv.Itoa(row.Number), Note: row.Note, Room: longest[place{f.onPage[n].file, row.Number}]}
		switch {
		case row.State == listing.Fold:
			line.Gutter, line.Class = "", "gap"
		case row.State == listing.Current && row.Number == f.onPage[n].current[0]:
			line.Class = "current focus"
		case row.State == listing.Current:
			line.Class = "current"
		case row.Number == f.onPage[n].latest:
			line.Class = "focus"
		}
		for _, part := range codefigure.Wrap(row, math.MaxInt32) { // the browser wraps the lines
			for _, span := range part.Spans {
				line.Spans = append(line.Spans, text.Span{Text: span.Text, Bold: span.Style == timeline.Word, Italic: span.Style == timeline.Note})
			}
		}
		code.Lines = append(code.Lines, line)
	}
	return code
}

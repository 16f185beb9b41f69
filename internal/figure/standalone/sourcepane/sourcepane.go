// Package sourcepane adds the source of client-go and controller-runtime to a standalone file.
package sourcepane

import (
	"encoding/json"
	"strings"

	"github.com/informerscope/informerscope/internal/figure/codefigure"
	"github.com/informerscope/informerscope/internal/figure/standalone"
	"github.com/informerscope/informerscope/internal/listing"
	"github.com/informerscope/informerscope/internal/listing/upstream"
	"github.com/informerscope/informerscope/internal/story/stepview"
	"github.com/informerscope/informerscope/internal/text"
)

// Step is the source of a step, with the ways to draw its figures.
type Step struct {
	Source       *listing.Step
	Wide, Narrow stepview.Step
}

// Pane collects the source of a file's steps.
type Pane struct {
	*encoder
	listings []standalone.Code
	isLoop   bool
	hasLines bool // some step runs a function
}

// New returns a panel without steps.
func New(lib *listing.Library, lang string) *Pane { return &Pane{encoder: newEncoder(lib, lang)} }

// Mark adds the source of the file's next step, and gives the step's figures their marks.
func (p *Pane) Mark(to *standalone.Step, step Step) {
	p.isLoop, p.hasLines = step.Wide.Line.IsLoop(), p.hasLines || step.Source.Len() > 0
	moments := p.step(step.Source, positionsOf(step.Source))
	head := p.Heads[p.Steps[len(p.Steps)-1][0].Head]
	p.listings = append(p.listings, textOf(step.Source.At(0, listing.Options{Lang: p.lang}), head))
	if !to.Wide.IsSequence { // a sequence is the same at every line of its step
		to.Wide.Marks, to.Narrow.Marks = marks(to.Wide, step.Wide, moments), marks(to.Narrow, step.Narrow, moments)
	}
}

// AddTo adds the panel to the file that has the marked steps, unless they run no function.
func (p *Pane) AddTo(doc *standalone.Doc) {
	if !p.hasLines {
		return
	}
	doc.Source = &standalone.Source{Notice: upstream.Notice, Copyright: codefigure.Copyright, Opens: true, Listings: p.listings}
	doc.Source.Name, doc.Source.Other = upstream.ClientGo.Name, text.In(doc.Lang, "code.tab.own")
	if p.isLoop {
		doc.Source.Name, doc.Source.Other = text.In(doc.Lang, "loop.tab.source"), "Reconcile"
		doc.Source.Opens = len(doc.Steps[0].Code.Lines) == 0
	}
	data, _ := json.Marshal(p.data) // it has only strings and numbers
	doc.Source.Data = string(data)
}

// textOf returns the texts that the panel shows for a listing with some head.
func textOf(l listing.Listing, head [4]string) standalone.Code {
	code := standalone.Code{Title: head[0] + " " + head[1] + "\n" + l.Remark + "\n" + l.Credit + " " + codefigure.Copyright}
	for _, row := range l.Rows {
		indented := strings.Repeat("  ", row.Indent) + row.Text
		code.Lines = append(code.Lines, standalone.Line{Spans: []text.Span{{Text: indented}}, Note: row.Note})
		if row.Author != "" {
			code.Lines = append(code.Lines, standalone.Line{Note: row.Author})
		}
	}
	return code
}

// Package sourcepane adds the source of client-go and controller-runtime to a standalone file, within a budget.
package sourcepane

import (
	"encoding/json"
	"slices"

	"github.com/informerscope/informerscope/internal/ui/codefigure"
	"github.com/informerscope/informerscope/internal/ui/standalone"
	"github.com/informerscope/informerscope/internal/ui/stepview"
	"github.com/informerscope/informerscope/internal/upstream"
	"github.com/informerscope/informerscope/internal/upstream/listing"
	"github.com/informerscope/informerscope/wasm/text"
)

// Step is the source of a step, with the ways to draw its figures.
type Step struct {
	Source       *listing.Step
	Notes        []upstream.Note
	Wide, Narrow stepview.Step
}

// Budget is what the panel may add to a file, in bytes after gzip. Its script and style take assetsSize of that.
const Budget, assetsSize = 15_000, 3_700

// Add adds the panel to a file with the given steps, unless they run no function.
func Add(doc *standalone.Doc, lib *listing.Library, steps []Step) {
	if !slices.ContainsFunc(steps, func(s Step) bool { return s.Source.Len() > 0 }) {
		return
	}
	doc.Source = &standalone.Source{Notice: upstream.Notice, Copyright: codefigure.Copyright, Opens: true}
	doc.Source.Name, doc.Source.Other = upstream.ClientGo.Name, text.In(doc.Lang, "code.tab.own")
	if steps[0].Wide.Line.IsLoop() {
		doc.Source.Name, doc.Source.Other = text.In(doc.Lang, "loop.tab.source"), "Reconcile"
		doc.Source.Opens = len(doc.Steps[0].Code.Lines) == 0
	}
	var markers []*marker
	for i, step := range steps {
		markers = append(markers, newMarker(&doc.Steps[i].Wide, step.Wide), newMarker(&doc.Steps[i].Narrow, step.Narrow))
	}
	const room = Budget - assetsSize
	sample := doc.SourceSampler()
	for _, d := range details {
		e := encode(lib, steps, doc.Lang, d)
		data, _ := json.Marshal(e.data) // it has only strings and numbers
		doc.Source.Data, doc.Source.HasComments = string(data), d.hasComments
		const momentSize = 30 // drawing is slow, so an estimate comes first
		estimate := standalone.CompressedSize(doc.Source.Data) + momentSize*len(slices.Concat(e.moments...))
		if d.lines > 0 && estimate > room {
			continue
		}
		for i, m := range markers {
			m.mark(e.moments[i/2])
		}
		if standalone.CompressedSize(sample()) <= room {
			return
		}
	}
}

package pipeline

import (
	"strings"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram/flow"
)

// factoryRows describes a row for each informer: its callers, whether it runs, and what Start did in this step.
func (d informerParts) factoryRows() []flow.Block {
	group := &flow.Group{Total: len(d.s.Factory), Unit: "factory.informers"}
	for _, entry := range d.s.Factory {
		informer := flow.Card{ID: "informer:" + entry.Type, Name: draw.Plain(entry.Type) + " informer", Status: d.say(d.status(entry)), Dashed: !entry.Started}
		blocks := []flow.Block{
			d.title("", "factory.callers", "names", d.callers(entry)),
			&informer,
		}
		note := d.title("", "factory.not-drawn")
		if refl := &d.s.Refl; entry.Type == d.s.Kind() {
			note = d.title("", "factory.requests", "lists", draw.Number(refl.Lists), "watches", draw.Number(refl.Watches))
		}
		note.Inline = true
		row := flow.Named("factory "+entry.Type, flow.Panel(append(blocks, note)...))
		group.Rows = append(group.Rows, flow.Row{Block: row, Pinned: d.names("factory " + entry.Type)})
	}
	return []flow.Block{d.title("", "factory.title"), group}
}

func (d informerParts) callers(entry state.FactoryEntry) string {
	const mostNames = 4
	var names []string
	for _, actor := range entry.Callers[:min(len(entry.Callers), mostNames)] {
		names = append(names, draw.Plain(d.s.Recorder().ActorName(actor)))
	}
	if more := len(entry.Callers) - mostNames; more > 0 {
		names = append(names, "+"+draw.Number(more))
	}
	return strings.Join(names, d.say("join.list"))
}

// status returns the message for an informer's state.
func (d informerParts) status(entry state.FactoryEntry) string {
	if !entry.Started {
		return "factory.new"
	}
	for _, e := range d.events {
		if e.Op != trace.FactoryStart || d.s.Text(e.Val) != entry.Type {
			continue
		}
		if e.Case() == trace.CaseAgain {
			return "factory.skipped"
		}
		return "factory.starts"
	}
	return "factory.started"
}

// factory describes the informer factory. The part also exists before the first InformerFor, because
// the steps of a chapter share a layout.
func (d informerParts) factory() {
	p := d.part(factoryPart)
	p.Zone = ""
	d.unused[factoryPart] = len(d.s.Factory) == 0
	if len(d.s.Factory) > 0 {
		p.Add(d.factoryRows()...)
	}
}

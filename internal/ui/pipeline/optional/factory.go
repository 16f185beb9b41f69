package optional

import (
	"strings"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/ui/flow"
	"github.com/informerscope/informerscope/wasm/draw"
)

// Factory describes a row for each informer: its callers, whether it runs, and what Start did in this step.
func (s Step) Factory() []flow.Block {
	group := &flow.Group{Total: len(s.State.Factory), Unit: "factory.informers"}
	for _, entry := range s.State.Factory {
		informer := flow.Card{ID: "informer:" + entry.Type, Name: draw.Plain(entry.Type) + " informer", Status: s.Say(s.status(entry)), Dashed: !entry.Started}
		blocks := []flow.Block{
			s.Text("factory.callers", "names", s.callers(entry)),
			&flow.List{Cards: []flow.Card{informer}, Total: 1, Unit: "factory.informers", Beside: true},
		}
		note := s.Text("factory.not-drawn")
		if refl := &s.State.Refl; entry.Type == state.SimulatedType {
			note = s.Text("factory.requests", "lists", draw.Number(refl.Lists), "watches", draw.Number(refl.Watches))
		}
		note.Inline = true
		row := flow.Named("factory "+entry.Type, flow.Panel(append(blocks, note)...))
		group.Rows = append(group.Rows, flow.Row{Block: row, Pinned: s.Names("factory " + entry.Type)})
	}
	return []flow.Block{s.Text("factory.title"), group}
}

func (s Step) callers(entry state.FactoryEntry) string {
	const mostNames = 4
	var names []string
	for _, actor := range entry.Callers[:min(len(entry.Callers), mostNames)] {
		names = append(names, draw.Plain(s.State.Recorder().ActorName(actor)))
	}
	if more := len(entry.Callers) - mostNames; more > 0 {
		names = append(names, "+"+draw.Number(more))
	}
	return strings.Join(names, s.Say("join.list"))
}

// status returns the message for an informer's state.
func (s Step) status(entry state.FactoryEntry) string {
	if !entry.Started {
		return "factory.new"
	}
	for _, e := range s.Events {
		if e.Op != trace.FactoryStart || s.State.Text(e.Val) != entry.Type {
			continue
		}
		if e.Case() == trace.CaseAgain {
			return "factory.skipped"
		}
		return "factory.starts"
	}
	return "factory.started"
}

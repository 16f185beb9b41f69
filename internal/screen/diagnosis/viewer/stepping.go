package viewer

import (
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/seen"
	"github.com/informerscope/informerscope/internal/diagram/loop"
)

// drawnComponents marks the components that the diagram shows, by ComponentID.
func (g *diagrams) drawnComponents() []bool {
	rec := g.a.Rec
	drawn := make([]bool, len(rec.Components()))
	if g.tab == pipelineTab {
		drawn[g.pipelineInformer()] = true
	} else {
		for _, id := range g.informers() {
			drawn[id], drawn[rec.ResourceOf(id)] = true, true
		}
		for _, id := range seen.Outside(g.a, g.controller, g.playhead) {
			drawn[id] = true
		}
	}
	drawn[0] = false
	drawn[g.component()] = true
	return drawn
}

// drawnEvent returns the first event from seq on, going in a direction, that the diagram shows. It
// returns 0 if there is none.
func (g *diagrams) drawnEvent(seq uint64, direction int) uint64 {
	return g.eventOf(g.drawnComponents(), seq, direction)
}

// eventOf is like drawnEvent, for the marked components.
func (p *process) eventOf(components []bool, seq uint64, direction int) uint64 {
	rec := p.a.Rec
	for ; seq >= 1 && seq <= rec.Len(); seq += uint64(direction) {
		e := rec.Event(seq)
		isChange := e.Flag&trace.Restated == 0 && e.Op != trace.Snapshot && e.Op != trace.ObjectDiff
		if isChange && components[rec.ComponentOf(e.Part)] {
			return seq
		}
	}
	return 0
}

// adjacentInstance returns the controller that replaced the selected one after a restart, or for direction -1 the
// one that it replaced. It returns 0 if there is none.
func (g *diagrams) adjacentInstance(direction int) analysis.ControllerID {
	all := g.a.Controllers
	if g.tab != loopTab || all[g.controller].Direct {
		return 0
	}
	for id := int(g.controller) + direction; id > 0 && id < len(all); id += direction {
		if all[id].First == all[g.controller].First {
			return analysis.ControllerID(id)
		}
	}
	return 0
}

// nextEvent is like drawnEvent, but selects the adjacent instance if that instance's event comes first.
func (g *diagrams) nextEvent(seq uint64, direction int) uint64 {
	other := g.adjacentInstance(direction)
	if other == 0 {
		return g.drawnEvent(seq, direction)
	}
	drawn, either := g.drawnComponents(), g.drawnComponents()
	for _, id := range append(g.informersOf(other), g.a.Controllers[other].Component) {
		either[id] = true
	}
	earlier := &g.a.Controllers[min(g.controller, other)]
	seq = g.eventOf(either, seq, direction)
	if seq == 0 || drawn[g.a.Rec.ComponentOf(g.a.Rec.Event(seq).Part)] {
		return seq
	}
	if direction > 0 && analysis.Seq(seq) < earlier.ShutDown() { // the next instance starts before this one stops
		return g.drawnEvent(seq, direction)
	}
	name := g.a.Keys[g.key].Name
	g.informer = 0
	g.selectController(other)
	g.setKey(g.a.KeyOf(other, name))
	return seq
}

// maxSkipped limits the transitions without a caption that one step passes over.
const maxSkipped = 100

// step moves the playhead to the next or previous transition that the diagram shows. It follows a controller
// across its restarts.
func (g *diagrams) step(direction int) {
	seq := uint64(g.playhead)
	for range maxSkipped {
		if first, last := g.transition(seq); direction < 0 {
			seq = g.nextEvent(first-1, -1)
		} else {
			seq = g.nextEvent(last+1, 1)
		}
		if seq == 0 {
			return
		}
		if g.tab == pipelineTab || loop.Caption(g.momentAt(seq), "en") != "" {
			break
		}
	}
	if g.tab == pipelineTab {
		g.informer = int(g.pipelineInformer()) // keep it when another reconcile is selected
	}
	g.setPlayhead(analysis.Seq(seq))
	g.reveal(g.now())
	g.stepped = direction > 0
}

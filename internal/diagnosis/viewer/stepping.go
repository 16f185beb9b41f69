package viewer

import (
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/analysis"
	"github.com/informerscope/informerscope/internal/analysis/seen"
	"github.com/informerscope/informerscope/internal/diagram/loop"
)

// drawnComponents marks the components that the diagram shows, by ComponentID.
func (m *Model) drawnComponents() []bool {
	rec := m.a.Rec
	drawn := make([]bool, len(rec.Components()))
	if m.tab == pipelineTab {
		drawn[m.pipelineInformer()] = true
	} else {
		for _, id := range m.informers() {
			drawn[id], drawn[rec.ResourceOf(id)] = true, true
		}
		for _, id := range seen.Outside(m.a, m.controller, m.playhead) {
			drawn[id] = true
		}
	}
	drawn[0] = false
	drawn[m.component()] = true
	return drawn
}

// drawnEvent returns the first event from seq on, going in a direction, that the diagram shows. It
// returns 0 if there is none.
func (m *Model) drawnEvent(seq uint64, direction int) uint64 {
	return m.eventOf(m.drawnComponents(), seq, direction)
}

// eventOf is like drawnEvent, for the marked components.
func (m *Model) eventOf(components []bool, seq uint64, direction int) uint64 {
	rec := m.a.Rec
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
func (m *Model) adjacentInstance(direction int) analysis.ControllerID {
	all := m.a.Controllers
	if m.tab != loopTab || all[m.controller].Direct {
		return 0
	}
	for id := int(m.controller) + direction; id > 0 && id < len(all); id += direction {
		if all[id].First == all[m.controller].First {
			return analysis.ControllerID(id)
		}
	}
	return 0
}

// nextEvent is like drawnEvent, but selects the adjacent instance if that instance's event comes first.
func (m *Model) nextEvent(seq uint64, direction int) uint64 {
	other := m.adjacentInstance(direction)
	if other == 0 {
		return m.drawnEvent(seq, direction)
	}
	drawn, either := m.drawnComponents(), m.drawnComponents()
	for _, id := range append(m.informersOf(other), m.a.Controllers[other].Component) {
		either[id] = true
	}
	earlier := &m.a.Controllers[min(m.controller, other)]
	seq = m.eventOf(either, seq, direction)
	if seq == 0 || drawn[m.a.Rec.ComponentOf(m.a.Rec.Event(seq).Part)] {
		return seq
	}
	if direction > 0 && analysis.Seq(seq) < earlier.ShutDown() { // the next instance starts before this one stops
		return m.drawnEvent(seq, direction)
	}
	name := m.a.Keys[m.key].Name
	m.informer = 0
	m.selectController(other)
	m.setKey(m.a.KeyOf(other, name))
	return seq
}

// maxSkipped limits the transitions without a caption that one step passes over.
const maxSkipped = 100

// step moves the playhead to the next or previous transition that the diagram shows. It follows a controller
// across its restarts.
func (m *Model) step(direction int) {
	seq := uint64(m.playhead)
	for range maxSkipped {
		if first, last := m.transition(seq); direction < 0 {
			seq = m.nextEvent(first-1, -1)
		} else {
			seq = m.nextEvent(last+1, 1)
		}
		if seq == 0 {
			return
		}
		if m.tab == pipelineTab || loop.Caption(m.momentAt(seq), "en") != "" {
			break
		}
	}
	if m.tab == pipelineTab {
		m.informer = int(m.pipelineInformer()) // keep it when another reconcile is selected
	}
	m.setPlayhead(analysis.Seq(seq))
	m.reveal(m.now())
	m.stepped = direction > 0
}

package start

import (
	"github.com/informerscope/informerscope/core/controlloop/engine"
	"github.com/informerscope/informerscope/core/controlloop/script"
)

// observe reads what the simulator has done since the last call, and reports whether the picture
// shows any of it.
func (m *Model) observe() (shown bool) {
	history := m.engine().History()
	for _, r := range history[m.seen:] {
		if m.shows(m.note(r)) {
			shown = true
		}
	}
	m.seen = len(history)
	return shown
}

// note updates the model for one record, and returns the part that stands for it, if any.
func (m *Model) note(r *engine.Record) (part string) {
	switch r.Type {
	case "edit", "command":
		m.compared, m.written = false, 0
		m.earlier = m.counts
	case "hold", "release":
		m.held[r.Name] = r.Type == "hold"
	case "cached":
		return watch
	case "handled":
		m.changes++
		return adds
	case "reconcile":
		m.changes = 0
	case "read":
		return m.noteRead(r)
	case "write":
		if r.Outcome != "ok" {
			return ""
		}
		m.wrote = r.Stmt.Op
		m.written++
		return writes
	}
	return ""
}

func (m *Model) noteRead(r *engine.Record) (part string) {
	if r.Stmt.Op == script.Get {
		m.wanted = replicas(r.Object)
		return ""
	}
	m.compared, m.found, m.written = true, script.ToInt(r.Outcome), 0
	if m.engine().Variant().Cache(r.Kind).Disabled {
		m.fetches++
	}
	if m.shows(direct) {
		return direct
	}
	return reads
}

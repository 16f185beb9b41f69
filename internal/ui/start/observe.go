package start

import (
	"slices"

	"github.com/informerscope/informerscope/internal/controlloop/engine"
	"github.com/informerscope/informerscope/internal/controlloop/script"
)

// observe reads what the simulator has done since the last call, and reports whether the picture
// shows any of it.
func (m *Model) observe() (shown bool) {
	history := m.engine().History()
	for _, r := range history[m.seen:] {
		if arrow := m.note(r); m.shows(arrow) {
			m.active, shown = arrow, true
		}
	}
	m.seen = len(history)
	if m.acted && !shown && !m.due() {
		m.active = ""
	}
	m.placePods()
	return shown
}

// note updates the model for one record, and returns the arrow that stands for it, if any.
func (m *Model) note(r *engine.Record) (arrow string) {
	// The API server marks a Pod before it removes it. The picture shows both events as one change.
	if r.Kind == "Pod" && r.Verb == "Update" {
		return ""
	}
	switch r.Type {
	case "edit", "command":
		m.active, m.compared, m.written, m.created = "", false, 0, nil
	case "hold", "release":
		m.held[r.Name] = r.Type == "hold"
	case "cached":
		if m.shows(events) {
			return events
		}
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
		if m.wrote == script.Create {
			m.created = append(m.created, r.Name)
		}
		return writes
	}
	return ""
}

func (m *Model) noteRead(r *engine.Record) (arrow string) {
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

// placePods keeps each Pod in its position, and leaves an empty position for each missing Pod.
func (m *Model) placePods() {
	pods := m.pods()
	for i, name := range m.slots {
		if !slices.Contains(pods, name) {
			m.slots[i] = ""
		}
	}
	positions := max(m.wants(), len(pods))
	for len(m.slots) < positions {
		m.slots = append(m.slots, "")
	}
	for _, name := range pods {
		if !slices.Contains(m.slots, name) {
			m.slots[slices.Index(m.slots, "")] = name
		}
	}
	for len(m.slots) > positions {
		empty := slices.Index(m.slots, "")
		m.slots = slices.Delete(m.slots, empty, empty+1)
	}
}

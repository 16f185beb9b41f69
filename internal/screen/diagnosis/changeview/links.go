package changeview

import (
	"slices"
	"strconv"

	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes"
	viewerlink "github.com/informerscope/informerscope/internal/ui/link"
)

// itemName is how a link names an object.
func itemName(object changes.Ref) string { return object.Kind + "/" + object.Key() }

// named returns the finding that a link names by its number from 1, its kind or its ID, or nil.
func (m *Model) named(name string) *changes.Finding {
	for i := range m.summary.Findings {
		if f := &m.summary.Findings[i]; name == strconv.Itoa(i+1) || name == f.Kind || name == f.ID() {
			return f
		}
	}
	return m.findingByID(changes.ClassOf(name)) // a cut lacks the other findings of the class
}

// findingName returns how a link names a finding. Its number can change while a watch goes on.
func (m *Model) findingName(f *changes.Finding) string {
	if m.summary.Origin.Live {
		return f.ID()
	}
	return strconv.Itoa(m.findingIndex(f) + 1)
}

// Link returns the link to the selection, without its source.
func (m *Model) Link() viewerlink.Link {
	l := viewerlink.Link{Key: m.item, Tab: m.shownTab()}
	if f := m.findingByID(m.finding); f != nil {
		l.Finding, l.Key = m.findingName(f), ""
	}
	if f := m.selectedFinding(); l.Tab == graphTab && f != nil && opensOnEvidence(f) {
		l.Tab = namedGraphTab
	}
	// A live history drops its oldest changes, and a link does not name the field.
	if _, at := m.listed(); (m.version != "" || m.occurrence > 0) && m.field == "" && !m.summary.Origin.Live {
		l.Occurrence = strconv.Itoa(at + 1)
	}
	return l
}

// Apply selects what a link names, or else the default. Call it after Show.
func (m *Model) Apply(l viewerlink.Link) Effect {
	before := m.object
	row := slices.IndexFunc(m.summary.Rows, func(row changes.Row) bool { return itemName(row.Object) == l.Key })
	switch f := m.named(l.Finding); {
	case f != nil:
		m.selectObject(f.ObjectID, f.ID())
	case row >= 0:
		m.selectObject(m.summary.Rows[row].ID, "")
	default:
		m.selectObject(0, "")
	}
	m.tab, m.tabChosen = l.Tab, l.Tab != "" || l.Key != "" || l.Occurrence != ""
	m.occurrence, _ = strconv.Atoi(l.Occurrence)
	if m.object != before {
		return Redraw | Refresh
	}
	return Redraw
}

// missing reports whether the link names a finding or an object that the watch does not have.
func (v view) missing() bool {
	l := v.env.Link
	return l.Finding != "" && v.named(l.Finding) == nil || l.Finding == "" && l.Key != "" && v.item == ""
}

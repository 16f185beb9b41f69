// Package changeview is the "Who changes what" screen: writers linked to the objects that they change, the
// history of a field, and each change as a diff. It takes summaries and messages, and returns an element
// tree that web/viewer/dom.js displays.
package changeview

import (
	"cmp"
	"slices"
	"strconv"

	"github.com/informerscope/informerscope/internal/diagnosis/analysis/evidence"
	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes"
)

// OpenDiagram is the action of the link that opens a file in the informer and queue diagram. The host carries it out.
const OpenDiagram = "open-diagram"

// DiagramLink is the target of that link.
const DiagramLink = "#p=trace&src=file"

// The tabs, as links name them.
const (
	graphTab    = ""
	evidenceTab = "evidence"
	// namedGraphTab is the graph in the link of a finding that would open on its evidence.
	namedGraphTab = "graph"
)

// Problem says why there is no current summary. It is part of a message's key.
type Problem string

// The problems.
const (
	NoSource     Problem = "start" // no server or file; the screen explains how to get one
	Unauthorized Problem = "unauthorized"
	Disconnected Problem = "disconnected"
)

// Effect is a set of things that the host must do after a message.
type Effect int

// The effects.
const (
	Redraw   Effect = 1 << iota
	Refresh         // get a summary for Model.Object
	SaveLink        // put Model.Link in the address bar
	PushLink        // the same, with a new history entry
	Switch          // send the message's value to the demo cluster
)

// Model is the state of the screen. The zero Model waits for a summary.
type Model struct {
	summary *changes.Summary
	problem Problem

	// The selection. A zero value selects the default, which follows new changes.
	object                          int
	finding, writer, field, version string
	item                            string // the object, as links name it
	occurrence                      int    // the change that a link names, from 1, until the user selects another
	lead                            string // the finding that was last selected; its rows stay first while the user selects objects
	tab, query                      string
	tabChosen                       bool // by the user or a link; otherwise the selected finding decides
	notesOpen                       bool

	width   float64  // of the graph, in pixels
	writers []string // in the order in which they appeared
	// pulses counts the summaries in which each link had new changes, and moving holds the latest such links.
	pulses map[linkKey]int
	moving map[linkKey]bool
}

// linkKey identifies a link from one summary to the next.
type linkKey struct {
	writer string
	object changes.Ref // only a kind for a group
	owner  changes.Ref // of a group
}

// Object returns the ID of the selected object, or 0 for the default.
func (m *Model) Object() int { return m.object }

// Origin returns where the summary comes from.
func (m *Model) Origin() changes.Origin {
	if m.summary == nil {
		return changes.Origin{}
	}
	return m.summary.Origin
}

// Show replaces the summary.
func (m *Model) Show(s *changes.Summary) {
	before := map[linkKey]int{}
	if m.summary != nil {
		for _, l := range linksOf(m.summary.Rows) {
			before[l.key] = l.count
		}
	}
	pulses := map[linkKey]int{}
	m.moving = map[linkKey]bool{}
	for _, l := range linksOf(s.Rows) {
		if !slices.Contains(m.writers, l.key.writer) && len(m.writers) < maxStyled {
			m.writers = append(m.writers, l.key.writer)
		}
		pulses[l.key] = m.pulses[l.key]
		if m.summary != nil && l.count > before[l.key] {
			pulses[l.key]++
			m.moving[l.key] = true
		}
	}
	m.summary, m.problem, m.pulses = s, "", pulses
	s.Rows = busiestFirst(s, m.findingByID(m.lead))
}

// Fail says why no summary came, and reports whether that is news. An earlier summary stays.
func (m *Model) Fail(p Problem) bool {
	changed := m.problem != p
	m.problem, m.moving = p, nil
	return changed
}

// Update takes a message from web/viewer/dom.js.
func (m *Model) Update(action, value string, x float64) Effect {
	if action == "resize" {
		m.width = x
		return Redraw
	}
	if m.summary == nil {
		return 0
	}
	if action == "press" {
		action, value = m.shortcut(value)
	}
	n, _ := strconv.Atoi(value)
	if slices.Contains([]string{"object", "writer", "field", "change", "next-change"}, action) {
		m.tabChosen = true // the user works with the graph, so a new finding must not replace it
	}
	switch action {
	case "object":
		return m.selectObject(n, "") | PushLink
	case "finding":
		if f := m.findingByID(value); f != nil {
			return m.selectObject(f.ObjectID, value) | PushLink
		}
	case "next-item", "next-match":
		return m.selectNext(n)
	case "notes":
		m.notesOpen = true
	case "tab":
		if m.tab, m.tabChosen = value, true; value == evidenceTab && m.selectedFinding() == nil && len(m.summary.Findings) > 0 {
			first := &m.summary.Findings[0]
			return m.selectObject(first.ObjectID, first.ID()) | SaveLink
		}
		return Redraw | SaveLink
	case "search":
		m.query, m.tab, m.tabChosen = value, graphTab, true
	case "writer":
		if m.writer == value {
			value = ""
		}
		m.writer = value
	case "field":
		m.field, m.version, m.occurrence = value, "", 0
	case "change":
		if m.summary.History == nil {
			return 0
		}
		m.pinObject()
		m.field, _ = m.shownField()
		m.version, m.occurrence = value, 0
		return Redraw | SaveLink
	case "next-change":
		m.step(n > 0)
		return Redraw | SaveLink
	case "bug":
		return Switch
	default:
		return 0
	}
	return Redraw
}

// Shortcuts returns the keys that do something now, as the message "press" names them.
func (m *Model) Shortcuts() []string {
	return slices.DeleteFunc([]string{"ArrowLeft", "ArrowRight", "ArrowUp", "ArrowDown"}, func(key string) bool {
		action, _ := m.shortcut(key)
		return action == ""
	})
}

// shortcut returns the message that a key stands for.
func (m *Model) shortcut(key string) (action, value string) {
	switch value := map[string]string{"ArrowLeft": "-1", "ArrowUp": "-1", "ArrowRight": "1", "ArrowDown": "1"}[key]; {
	case m.summary == nil || value == "":
	case key == "ArrowUp" || key == "ArrowDown":
		return "next-item", value
	case m.shownTab() == graphTab:
		return "next-change", value
	}
	return "", ""
}

// selectNext selects the finding that is n places after the selected one. Without a selected finding, or
// during a search, it moves among the objects of the graph.
func (m *Model) selectNext(n int) Effect {
	if f := m.selectedFinding(); f != nil && m.query == "" {
		next := m.summary.Findings[max(0, min(m.findingIndex(f)+n, len(m.summary.Findings)-1))]
		return m.selectObject(next.ObjectID, next.ID()) | SaveLink
	}
	rows := slices.DeleteFunc(slices.Clone(m.summary.Rows), func(row changes.Row) bool { return row.ID == 0 || !m.matches(row) })
	if len(rows) == 0 {
		return 0
	}
	at := slices.IndexFunc(rows, func(row changes.Row) bool { return m.summary.History != nil && row.ID == m.summary.History.ID })
	return m.selectObject(rows[max(0, min(at+n, len(rows)-1))].ID, "") | SaveLink
}

func (m *Model) selectObject(id int, finding string) Effect {
	m.object, m.finding, m.writer, m.field, m.version, m.item, m.occurrence = id, finding, "", "", "", "", 0
	m.lead = cmp.Or(finding, m.lead)
	if i := slices.IndexFunc(m.summary.Rows, func(row changes.Row) bool { return row.ID == id }); i >= 0 && id != 0 {
		m.item = itemName(m.summary.Rows[i].Object)
	}
	return Redraw | Refresh
}

// shownTab returns the current tab. The evidence needs a finding. A warning with a chain opens on its evidence.
func (m *Model) shownTab() string {
	f := m.selectedFinding()
	if f != nil && (m.tab == evidenceTab || !m.tabChosen && opensOnEvidence(f)) {
		return evidenceTab
	}
	return graphTab
}

// opensOnEvidence is false for a fight or a loop with one effect: the graph shows that too, and charts the field.
func opensOnEvidence(f *changes.Finding) bool {
	return f.Severity == evidence.Warning && (f.LeadsWithChain() || len(f.Cascade) > 2)
}

// pinObject keeps the default object selected, even if another becomes busier.
func (m *Model) pinObject() {
	if h := m.summary.History; h != nil {
		if m.object == 0 && m.selectedFinding() != nil {
			m.finding = m.selectedFinding().ID()
		}
		m.object, m.item = h.ID, itemName(h.Object)
	}
}

// step selects the next or the previous change. The last one follows new changes again.
func (m *Model) step(forward bool) {
	all, at := m.listed()
	if forward {
		at++
	} else {
		at--
	}
	m.pinObject()
	if m.version, m.occurrence = "", 0; at < len(all)-1 && len(all) > 0 {
		m.version = all[max(at, 0)].To
	}
}

// listed returns the changes that the diff steps through, and the index of the selected one. They are the
// changes of the field that the user or the selected finding names, and otherwise all of the object's.
func (m *Model) listed() (all []changes.Change, at int) {
	h := m.summary.History
	if h == nil {
		return nil, -1
	}
	all = h.Changes
	if path, chosen := m.shownField(); chosen {
		touching := slices.DeleteFunc(slices.Clone(all), func(c changes.Change) bool {
			return !slices.ContainsFunc(c.Fields, func(f changes.Field) bool { return f.Path == path })
		})
		if len(touching) > 0 {
			all = touching
		}
	}
	if m.occurrence > 0 {
		return all, min(m.occurrence, len(all)) - 1
	}
	if m.version == "" {
		return all, len(all) - 1
	}
	return all, min(max(slices.IndexFunc(all, func(c changes.Change) bool { return c.To == m.version }), 0), len(all)-1)
}

// shownField returns the field of the chart, and whether the user or a finding chose it.
func (m *Model) shownField() (path string, chosen bool) {
	h := m.summary.History
	if h.Samples[m.field] != nil {
		return m.field, true
	}
	if f := m.selectedFinding(); f != nil && len(f.Paths) > 0 && h.Samples[f.Paths[0]] != nil {
		return f.Paths[0], true
	}
	if len(h.Fields) == 0 {
		return "", false
	}
	return h.Fields[0].Name, false
}

func (m *Model) findingByID(id string) *changes.Finding {
	for i := range m.summary.Findings {
		if f := &m.summary.Findings[i]; f.ID() == id {
			return f
		}
	}
	return nil
}

// findingIndex returns the place of a finding of the summary, or -1 for nil.
func (m *Model) findingIndex(f *changes.Finding) int {
	for i := range m.summary.Findings {
		if f == &m.summary.Findings[i] {
			return i
		}
	}
	return -1
}

// selectedRow returns the row of the object whose history is shown, or nil.
func (m *Model) selectedRow() *changes.Row {
	for i := range m.summary.Rows {
		if row, h := &m.summary.Rows[i], m.summary.History; h != nil && row.ID == h.ID {
			return row
		}
	}
	return nil
}

// selectedFinding returns the finding that the user chose, or else that of the selected object, or nil.
func (m *Model) selectedFinding() *changes.Finding {
	if f := m.findingByID(m.finding); f != nil {
		return f
	}
	if m.object == 0 && len(m.summary.Findings) > 0 {
		return &m.summary.Findings[0]
	}
	if row := m.selectedRow(); row != nil {
		return m.findingByID(cmp.Or(row.Finding, row.EffectOf))
	}
	return nil
}

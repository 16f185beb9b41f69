package viewer

import (
	"github.com/informerscope/informerscope/internal/analysis"
	"github.com/informerscope/informerscope/internal/diagnosis/viewer/timeline"
	"github.com/informerscope/informerscope/internal/diagram/pipeline"
)

// selection is what the user is looking at.
type selection struct {
	applied   bool // the wanted link has been applied
	automatic bool // the user has chosen nothing, so new data can change the selection
	missing   bool // the link names something that the recording lacks
	following bool // the range stays at the end of a live recording

	finding    analysis.Finding // as it was when it was selected
	occurrence analysis.Occurrence
	notesOpen  bool // the list of findings includes the notes
	controller analysis.ControllerID
	key        analysis.KeyID
	reconcile  analysis.ReconcileID
	cause      int // which of the reconcile's causes is explained

	told told

	tab      string
	informer int          // the component in the pipeline diagram; 0 follows the cause
	playhead analysis.Seq // the diagrams show the state after this event
	from, to int64        // the visible range in ns; both 0 for the whole recording
	slider   int          // the last position that the user gave the playhead slider; it can lie between events
	picture  picture
	stepped  bool // the last action was a step forward, so the diagram plays its trips
	sizer    pipeline.Sizer

	hover    hover
	hoverKey analysis.KeyID
	hoverX   float64 // a fraction of the chart's width

	filter
	rows []analysis.KeyID
	top  int // the first visible row
}

const (
	minWidth = 200
	// narrowWidth is the width of the middle column below which key names go above their rows.
	narrowWidth = 500
)

func (m *Model) narrow() bool { return m.width < narrowWidth }

// pageSize is the number of rows that fit the window.
func (m *Model) pageSize() int {
	const fewest, reserved = 10, 440
	if m.narrow() {
		return fewest
	}
	return max(fewest, int(m.height-reserved)/(timeline.RowHeight+1))
}

// chartWidth is the width of the timeline without the column of key names, or of lane names in a narrow layout.
func (m *Model) chartWidth() float64 {
	const keyColumn, laneColumn = 190, 84
	if m.narrow() {
		return m.width - laneColumn
	}
	return m.width - keyColumn
}

func (m *Model) selectDefault() {
	busiest := 0
	for id := range m.a.Controllers {
		if busiest == 0 || len(m.a.Controllers[id].Reconciles) > len(m.a.Controllers[busiest].Reconciles) {
			busiest = id
		}
	}
	m.selectController(analysis.ControllerID(busiest))
	m.selectFinding(0)
	if len(m.findings) > 0 {
		m.tab = evidenceTab
	} else if len(m.a.Reconciles) == 1 {
		m.tab = overviewTab
	}
}

func (m *Model) selectController(id analysis.ControllerID) {
	m.controller, m.key, m.reconcile, m.finding = id, 0, 0, analysis.Finding{}
	m.filter, m.top, m.from, m.to = filter{}, 0, 0, 0
	m.listRows()
	m.selectRow(0)
}

func (m *Model) selectRow(i int) {
	if i >= 0 && i < len(m.rows) {
		m.selectKey(m.rows[i])
	}
}

// selectKey selects a key and its reconcile that is nearest to the playhead.
func (m *Model) selectKey(key analysis.KeyID) {
	if m.setKey(key); m.following {
		m.followEnd()
	} else {
		m.selectReconcile(m.nearest(m.now()))
	}
}

// clickRow selects the visible reconcile that is nearest to a time, without moving the range.
func (m *Model) clickRow(key analysis.KeyID, at int64) {
	m.setKey(key)
	m.seek(at)
	from, to := m.visible()
	id := m.nearest(at)
	if r := &m.a.Reconciles[id]; id != 0 && m.a.At(r.Ready) <= to && m.a.Until(r.End) >= from {
		m.reconcile, m.playhead = id, r.Start
	}
}

// nearest returns the selected key's reconcile that was queued or running closest to a time.
func (m *Model) nearest(at int64) analysis.ReconcileID {
	before, list := m.a.ReconcileAt(m.key, m.seqAt(at)), m.a.Keys[m.key].Reconciles
	r := &m.a.Reconciles[before]
	if int(r.Number) < len(list) {
		if after := list[r.Number]; before == 0 || max(0, m.a.At(m.a.Reconciles[after].Ready)-at) < at-m.a.Until(r.End) {
			return after
		}
	}
	return before
}

// neighbour returns the key's reconcile that is n places after the selected one, or 0.
func (m *Model) neighbour(n int) analysis.ReconcileID {
	list := m.a.Keys[m.key].Reconciles
	if i := int(m.a.Reconciles[m.reconcile].Number) - 1 + n; i >= 0 && i < len(list) {
		return list[i]
	}
	return 0
}

func (m *Model) selectReconcile(id analysis.ReconcileID) {
	if id == 0 {
		return
	}
	r := &m.a.Reconciles[id]
	m.setKey(r.Key)
	m.reconcile, m.playhead, m.following = id, r.Start, false
	m.reveal(m.now())
}

// setKey selects a key of any controller and makes its row visible.
func (m *Model) setKey(key analysis.KeyID) {
	if key == 0 {
		return
	}
	if key != m.key {
		m.finding, m.informer = analysis.Finding{}, 0
	}
	m.key, m.controller, m.reconcile, m.cause = key, m.a.Keys[key].Controller, 0, 0
	if m.rowOf(key) < 0 {
		m.filter = filter{}
		m.listRows()
	}
	m.scrollToKey()
}

func (m *Model) scrollToKey() { m.top = max(0, m.rowOf(m.key)) / m.pageSize() * m.pageSize() }

func (m *Model) rowOf(key analysis.KeyID) int {
	for i, k := range m.rows {
		if k == key {
			return i
		}
	}
	return -1
}

// listRows lists the controller's keys, with those that ran in the visible range first. With a filter, it
// lists the keys that match.
func (m *Model) listRows() {
	was := m.rowOf(m.key)
	if !m.filtered() {
		active, keys := m.activeKeys(), m.a.Busiest(m.controller)
		m.rows = make([]analysis.KeyID, 0, len(keys))
		for _, inRange := range [...]bool{true, false} {
			for _, key := range keys {
				if active[key] == inRange {
					m.rows = append(m.rows, key)
				}
			}
		}
	} else {
		m.applyFilter()
	}
	if was >= m.top && was < m.top+m.pageSize() || m.top >= len(m.rows) {
		m.scrollToKey()
	}
}

// shownCause returns the cause that the Why panel explains, or 0.
func (m *Model) shownCause() analysis.CauseID {
	if causes := m.causes(); len(causes) > 0 {
		return causes[min(m.cause, len(causes)-1)]
	}
	return 0
}

// causes returns the causes of the selected reconcile, or else the key's pending requests.
func (m *Model) causes() []analysis.CauseID {
	if m.reconcile != 0 {
		return m.a.CausesOf(m.reconcile)
	}
	return m.a.Pending(m.key, m.playhead)
}

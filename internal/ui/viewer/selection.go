package viewer

import (
	"cmp"

	"github.com/informerscope/informerscope/internal/analysis"
	"github.com/informerscope/informerscope/internal/ui/viewer/timeline"
)

// selection is what the user is looking at.
type selection struct {
	applied   bool // the wanted link has been applied
	automatic bool // the user has chosen nothing, so new data can change the selection
	missing   bool // the link names something that the recording lacks
	following bool // the range stays at the end of a live recording

	finding    analysis.Finding // as it was when it was selected
	controller analysis.ControllerID
	key        analysis.KeyID
	reconcile  analysis.ReconcileID
	cause      int // which of the reconcile's causes is explained

	tab      string
	informer int          // the component in the pipeline diagram; 0 follows the cause
	playhead analysis.Seq // the diagrams show the state after this event
	from, to int64        // the visible range in ns; both 0 for the whole recording
	slider   int          // the last position that the user gave the playhead slider; it can lie between events
	picture  picture

	query string
	rows  []analysis.KeyID
	top   int // the first visible row
}

const (
	minWidth = 200
	// narrowWidth is the width of the middle column below which key names go above their rows.
	narrowWidth = 500
)

func (m *Model) narrow() bool { return m.width < narrowWidth }

// pageSize is the number of rows that fit the window.
func (m *Model) pageSize() int {
	const fewest, reserved = 4, 490
	if m.narrow() {
		return fewest
	}
	return max(fewest, int(m.height-reserved)/(timeline.RowHeight+1))
}

// currentFinding returns the latest version of the selected finding, or nil.
func (m *Model) currentFinding() *analysis.Finding {
	for i := range m.findings {
		f, was := &m.findings[i], &m.finding
		if f.Kind == was.Kind && f.Controller == was.Controller && f.Informer == was.Informer && f.Listener == was.Listener && f.Variant == was.Variant {
			return f
		}
	}
	return nil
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
}

func (m *Model) selectFinding(i int) {
	if i < 0 || i >= len(m.findings) {
		return
	}
	f := &m.findings[i]
	m.query = ""
	m.setKey(f.Key)
	if f.Reconcile != 0 {
		m.selectReconcile(f.Reconcile)
		m.zoomTo(f.Reconcile)
	} else {
		m.setPlayhead(cmp.Or(f.Seq, m.playhead))
		m.reveal(m.now())
	}
	m.listRows()
	m.finding, m.informer = *f, int(f.Informer)
}

func (m *Model) selectController(id analysis.ControllerID) {
	m.controller, m.key, m.reconcile, m.finding = id, 0, 0, analysis.Finding{}
	m.query, m.top, m.from, m.to = "", 0, 0, 0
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
		m.query = ""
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

// listRows lists the controller's keys, with those that ran in the visible range first. During a search it
// lists the matching keys of all controllers, and returns the reconcile whose reconcileID matches.
func (m *Model) listRows() (match analysis.ReconcileID) {
	was := m.rowOf(m.key)
	if m.query == "" {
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
		m.rows, match = m.a.Search(m.query, len(m.a.Keys))
	}
	if was >= m.top && was < m.top+m.pageSize() || m.top >= len(m.rows) {
		m.scrollToKey()
	}
	return match
}

func (m *Model) search(query string) {
	m.query, m.tab = query, timelineTab
	if match := m.listRows(); match != 0 {
		m.selectReconcile(match)
		m.zoomTo(match)
	}
	if m.top = 0; query == "" {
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

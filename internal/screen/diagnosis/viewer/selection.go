package viewer

import (
	"slices"

	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
	"github.com/informerscope/informerscope/internal/diagram/pipeline"
	"github.com/informerscope/informerscope/internal/screen/diagnosis/viewer/timechart"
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

// navigator moves the selection through the process that is shown. It knows nothing of loading.
type navigator struct {
	*process // nil until a recording is shown
	selection
	width, height float64 // of the middle column and of the window, in pixels
}

func (nav *navigator) narrow() bool { return nav.width < narrowWidth }

// pageSize is the number of rows that fit the window.
func (nav *navigator) pageSize() int {
	const fewest, reserved = 10, 440
	if nav.narrow() {
		return fewest
	}
	return max(fewest, int(nav.height-reserved)/(timechart.RowHeight+1))
}

// chartWidth is the width of the timeline without the column of key names, or of lane names in a narrow layout.
func (nav *navigator) chartWidth() float64 {
	const keyColumn, laneColumn = 190, 84
	if nav.narrow() {
		return nav.width - laneColumn
	}
	return nav.width - keyColumn
}

func (nav *navigator) selectDefault() {
	busiest := 0
	for id := range nav.a.Controllers {
		if busiest == 0 || len(nav.a.Controllers[id].Reconciles) > len(nav.a.Controllers[busiest].Reconciles) {
			busiest = id
		}
	}
	nav.selectController(analysis.ControllerID(busiest))
	nav.selectFinding(0)
	if len(nav.findings) > 0 {
		nav.tab = evidenceTab
	} else if len(nav.a.Reconciles) == 1 {
		nav.tab = overviewTab
	}
}

func (nav *navigator) selectController(id analysis.ControllerID) {
	nav.controller, nav.key, nav.reconcile, nav.finding = id, 0, 0, analysis.Finding{}
	nav.filter, nav.top, nav.from, nav.to = filter{}, 0, 0, 0
	nav.listRows()
	nav.selectRow(0)
}

func (nav *navigator) selectRow(i int) {
	if i >= 0 && i < len(nav.rows) {
		nav.selectKey(nav.rows[i])
	}
}

// selectKey selects a key and its reconcile that is nearest to the playhead.
func (nav *navigator) selectKey(key analysis.KeyID) {
	if nav.setKey(key); nav.following {
		nav.followEnd()
	} else {
		nav.selectReconcile(nav.nearest(nav.now()))
	}
}

// clickRow selects the visible reconcile that is nearest to a time, without moving the range.
func (nav *navigator) clickRow(key analysis.KeyID, at int64) {
	nav.setKey(key)
	nav.seek(at)
	from, to := nav.visible()
	id := nav.nearest(at)
	if r := &nav.a.Reconciles[id]; id != 0 && nav.a.At(r.Ready) <= to && nav.a.Until(r.End) >= from {
		nav.reconcile, nav.playhead = id, r.Start
	}
}

// nearest returns the selected key's reconcile that was queued or running closest to a time.
func (nav *navigator) nearest(at int64) analysis.ReconcileID {
	before, list := nav.a.ReconcileAt(nav.key, nav.seqAt(at)), nav.a.Keys[nav.key].Reconciles
	r := &nav.a.Reconciles[before]
	if int(r.Number) < len(list) {
		if after := list[r.Number]; before == 0 || max(0, nav.a.At(nav.a.Reconciles[after].Ready)-at) < at-nav.a.Until(r.End) {
			return after
		}
	}
	return before
}

// neighbour returns the key's reconcile that is n places after the selected one, or 0.
func (nav *navigator) neighbour(n int) analysis.ReconcileID {
	list := nav.a.Keys[nav.key].Reconciles
	if i := int(nav.a.Reconciles[nav.reconcile].Number) - 1 + n; i >= 0 && i < len(list) {
		return list[i]
	}
	return 0
}

func (nav *navigator) selectReconcile(id analysis.ReconcileID) {
	if id == 0 {
		return
	}
	r := &nav.a.Reconciles[id]
	nav.setKey(r.Key)
	nav.reconcile, nav.playhead, nav.following = id, r.Start, false
	nav.reveal(nav.now())
}

// setKey selects a key of any controller and makes its row visible.
func (nav *navigator) setKey(key analysis.KeyID) {
	if key == 0 {
		return
	}
	if key != nav.key {
		nav.finding, nav.informer = analysis.Finding{}, 0
	}
	nav.key, nav.controller, nav.reconcile, nav.cause = key, nav.a.Keys[key].Controller, 0, 0
	if nav.rowOf(key) < 0 {
		nav.filter = filter{}
		nav.listRows()
	}
	nav.scrollToKey()
}

func (nav *navigator) scrollToKey() {
	nav.top = max(0, nav.rowOf(nav.key)) / nav.pageSize() * nav.pageSize()
}

func (nav *navigator) rowOf(key analysis.KeyID) int { return slices.Index(nav.rows, key) }

// listRows lists the controller's keys, with those that ran in the visible range first. With a filter, it
// lists the keys that match.
func (nav *navigator) listRows() {
	was := nav.rowOf(nav.key)
	if !nav.filtered() {
		active, keys := nav.activeKeys(), nav.a.Busiest(nav.controller)
		nav.rows = make([]analysis.KeyID, 0, len(keys))
		for _, inRange := range [...]bool{true, false} {
			for _, key := range keys {
				if active[key] == inRange {
					nav.rows = append(nav.rows, key)
				}
			}
		}
	} else {
		nav.applyFilter()
	}
	if was >= nav.top && was < nav.top+nav.pageSize() || nav.top >= len(nav.rows) {
		nav.scrollToKey()
	}
}

// shownCause returns the cause that the Why panel explains, or 0.
func (nav *navigator) shownCause() analysis.CauseID {
	if causes := nav.causes(); len(causes) > 0 {
		return causes[min(nav.cause, len(causes)-1)]
	}
	return 0
}

// causes returns the causes of the selected reconcile, or else the key's pending requests.
func (nav *navigator) causes() []analysis.CauseID {
	if nav.reconcile != 0 {
		return nav.a.CausesOf(nav.reconcile)
	}
	return nav.a.Pending(nav.key, nav.playhead)
}

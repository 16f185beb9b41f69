package replay

import (
	"slices"
	"time"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
)

const (
	activityCells = 4096
	minIdlePeriod = time.Second / 2
)

// periodKind says why a period has no activity. Its label is the message "replay.timeline.KIND".
type periodKind string

const (
	periodIdle    periodKind = "idle"
	periodGap     periodKind = "gap"
	periodRestart periodKind = "restart"
	periodStopped periodKind = "stopped"
	periodWatch   periodKind = "watch"
	periodCutOff  periodKind = "cut"
	periodNoQueue periodKind = "noQueue"
)

type timelinePeriod struct {
	kind     periodKind
	from, to time.Duration
}

// activityCell sums up a short time.
type activityCell struct {
	count      int32 // handler calls and reconciles that started
	hasFailure bool
	isBusy     bool // a key was queued or being reconciled
}

func (c activityCell) plus(d activityCell) activityCell {
	return activityCell{c.count + d.count, c.hasFailure || d.hasFailure, c.isBusy || d.isBusy}
}

// activityLog sums up the work of a controller over time. It reads each event once. When the recording outgrows
// its cells, they double in length.
type activityLog struct {
	a     *analysis.Analysis
	parts partRoles
	read  analysis.Seq
	now   time.Duration

	cells   [activityCells]activityCell
	perCell time.Duration
	periods []timelinePeriod

	pending    map[analysis.KeyID]uint8 // trace.Dirty and trace.Processing
	instance   analysis.ControllerID    // the newest that has had an event
	lastActive time.Duration
	quiet      periodKind // what the time since lastActive is if no key is pending; "" makes no claim
}

// update reads the new events. It starts again if a part that it has read turns out to have another role.
func (l *activityLog) update(a *analysis.Analysis, c analysis.ControllerID) {
	parts := rolesOfParts(a, c)
	if l.a != a || !slices.Equal(l.parts, parts[:len(l.parts)]) {
		*l = activityLog{a: a, perCell: time.Microsecond, pending: map[analysis.KeyID]uint8{}}
	}
	l.parts = parts
	for l.perCell*activityCells <= time.Duration(a.End()) && l.perCell < maxCellLength {
		l.coarsen()
	}
	for e := a.Event(l.read + 1); e.Seq != 0; e = a.Event(l.read + 1) {
		l.read++
		l.apply(&e)
	}
}

// maxCellLength keeps a damaged time from overflowing the cells' total length.
const maxCellLength = 24 * time.Hour

func (l *activityLog) coarsen() {
	for i := range activityCells / 2 {
		l.cells[i] = l.cells[2*i].plus(l.cells[2*i+1])
	}
	clear(l.cells[activityCells/2:])
	l.perCell *= 2
	l.periods = slices.DeleteFunc(l.periods, l.isNegligible)
}

// isNegligible reports whether a period is idle, and too short for a label at any width.
func (l *activityLog) isNegligible(p timelinePeriod) bool {
	return p.kind == periodIdle && p.to-p.from < max(minIdlePeriod, l.perCell*activityCells/100)
}

func (l *activityLog) cellAt(at time.Duration) int { return int(min(at/l.perCell, activityCells-1)) }

func (l *activityLog) apply(e *trace.Event) {
	before := l.now
	l.now = max(l.now, time.Duration(e.At))
	role := l.parts[e.Part]
	isOurs := role == partOfQueue || l.a.Rec.ComponentOf(e.Part) == 0
	if e.Op == trace.Gap && (isOurs || role != partOfOther) {
		l.activeAt(before)
		l.add(timelinePeriod{periodGap, before, l.now})
		l.lastActive = l.now
		if isOurs {
			// Until the queue has another event, it can hold keys that we do not know of.
			clear(l.pending)
			l.quiet = ""
		}
		return
	}
	if len(l.pending) > 0 && l.quiet != periodStopped {
		for i := l.cellAt(before); i <= l.cellAt(l.now); i++ {
			l.cells[i].isBusy = true
		}
	}
	switch {
	case e.Op == trace.Restart && isOurs:
		l.restart()
		l.instance = 0
	case e.Op == trace.Crash && isOurs:
		l.activeAt(l.now)
		clear(l.pending)
		l.quiet = periodStopped
	case e.Op == trace.NoteTake && role >= partOfHandler:
		if l.quiet != periodStopped {
			l.activeAt(l.now)
			l.cells[l.cellAt(l.now)].count++
		}
	case role != partOfOther && reportsWatchError(l.a, e): // also before the first list, when it is no outage
		l.activeAt(l.now)
		l.add(timelinePeriod{periodWatch, l.now, l.now})
	case role == partOfQueue:
		l.applyToQueue(e)
	}
}

func (l *activityLog) applyToQueue(e *trace.Event) {
	var set, unset uint8
	switch e.Op {
	case trace.QueueAdd, trace.QueueFetch:
		set = trace.Dirty
	case trace.QueueGet, trace.DirectBegin:
		set, unset = trace.Processing, trace.Dirty
	case trace.QueueDone, trace.DirectEnd:
		unset = trace.Processing
	case trace.QueueShut:
	default:
		return
	}
	a, cell := l.a, &l.cells[l.cellAt(l.now)]
	c := a.ControllerOf(a.Rec.ComponentOf(e.Part))
	if a.Controllers[c].Component != a.Rec.ComponentOf(e.Part) { // a lane in front of the queue
		return
	}
	hasQueue := !a.Controllers[c].Direct
	if hasQueue && l.instance != 0 && c > l.instance {
		l.restart()
	}
	l.instance = max(l.instance, c)
	l.activeAt(l.now)
	if e.Op == trace.QueueShut {
		if c == l.instance {
			l.quiet = periodStopped
		}
		return
	}
	if hasQueue && l.quiet == "" {
		l.quiet = periodIdle
	}
	key := a.KeyOf(c, e.Key)
	if bits := l.pending[key]&^unset | set; bits != 0 {
		l.pending[key] = bits
	} else {
		delete(l.pending, key)
	}
	if set == trace.Processing && e.Flag&trace.Restated == 0 {
		cell.count++
	}
	if unset == trace.Processing && endedInFailure(&a.Reconciles[a.ReconcileAt(key, l.read)]) {
		cell.hasFailure = true
	}
}

func endedInFailure(r *analysis.Reconcile) bool {
	return r.Outcome == analysis.Failed || r.Outcome == analysis.Terminal || r.Outcome == analysis.Panicked
}

func (l *activityLog) restart() {
	l.activeAt(l.now)
	l.add(timelinePeriod{periodRestart, l.now, l.now})
	clear(l.pending)
	l.quiet = ""
}

// activeAt ends the quiet period.
func (l *activityLog) activeAt(at time.Duration) {
	l.add(l.quietUntil(at))
	l.lastActive = at
}

// quietUntil returns the period since the last activity. Its kind can be "".
func (l *activityLog) quietUntil(at time.Duration) timelinePeriod {
	if l.quiet == periodIdle && len(l.pending) > 0 {
		return timelinePeriod{}
	}
	return timelinePeriod{l.quiet, l.lastActive, at}
}

func (l *activityLog) add(p timelinePeriod) {
	if p.kind == "" || l.isNegligible(p) {
		return
	}
	if n := len(l.periods); n > 0 && p.kind != periodIdle {
		if last := &l.periods[n-1]; last.kind == p.kind && p.from-last.to < l.perCell {
			last.to = p.to
			return
		}
	}
	l.periods = append(l.periods, p)
}

package viewer

import (
	"cmp"

	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
)

const (
	minSpan     = 10_000 // the deepest zoom, in ns
	followSpan  = 10e9   // the shortest range that following starts with
	sliderSteps = 1000
)

// now returns the time of the playhead.
func (nav *navigator) now() int64 { return nav.a.At(nav.playhead) }

// visible returns the time range of the timeline.
func (nav *navigator) visible() (from, to int64) {
	if nav.to == 0 {
		return nav.whole()
	}
	return nav.from, nav.to
}

func between(from, to int64, fraction float64) int64 { return from + int64(float64(to-from)*fraction) }

func (nav *navigator) timeAt(fraction float64) int64 {
	from, to := nav.visible()
	return between(from, to, fraction)
}

// setRange shows span ns from a time on, moved to lie within the recording.
func (nav *navigator) setRange(from, span int64) {
	first, last := nav.whole()
	if span = max(span, minSpan); span >= last-first {
		nav.from, nav.to = 0, 0
		return
	}
	nav.from = max(first, min(from, last-span))
	nav.to = nav.from + span
}

// reveal centres the range on a time that is outside it.
func (nav *navigator) reveal(at int64) {
	if from, to := nav.visible(); at < from || at > to {
		nav.setRange(at-(to-from)/2, to-from)
	}
}

// zoomTo shows a reconcile with the two before it and the one after it, as far as they are near.
func (nav *navigator) zoomTo(id analysis.ReconcileID) {
	const reach = 12 // in lengths of the reconcile
	r := &nav.a.Reconciles[id]
	from, to := nav.a.At(r.Ready), nav.a.Until(r.End)
	start, end, near := from, to, reach*(to-from)
	for n := -2; n <= 1; n++ {
		other := &nav.a.Reconciles[nav.neighbour(n)]
		if a, b := nav.a.At(other.Ready), nav.a.Until(other.End); other.Key != 0 && start-a <= near && b-end <= near {
			from, to = min(from, a), max(to, b)
		}
	}
	nav.setRange(between(from, to, -.05), int64(float64(to-from)*1.1))
}

// seek moves the playhead to a time.
func (nav *navigator) seek(at int64) {
	nav.setPlayhead(nav.seqAt(at))
	nav.reveal(at)
}

// showActivity seeks, and brings up the keys that were reconciled in the new range.
func (nav *navigator) showActivity(at int64) {
	if nav.seek(at); nav.tab != timelineTab || nav.filtered() || len(nav.rows) == 0 {
		return
	}
	nav.listRows()
	key := nav.key
	if active := nav.activeKeys(); !active[key] && active[nav.rows[0]] {
		key = nav.rows[0]
	}
	nav.clickRow(key, at)
}

// activeKeys marks, by KeyID, the controller's keys that have a reconcile in the visible range.
func (nav *navigator) activeKeys() []bool {
	from, to := nav.visible()
	active := make([]bool, len(nav.a.Keys))
	for _, id := range nav.a.Between(nav.a.Controllers[nav.controller].Reconciles, from, to) {
		active[nav.a.Reconciles[id].Key] = true
	}
	return active
}

// setPlayhead moves the playhead, and selects the key's last reconcile before it.
func (nav *navigator) setPlayhead(seq analysis.Seq) {
	nav.playhead, nav.following = seq, false
	if r := nav.a.ReconcileAt(nav.key, seq); r != nav.reconcile {
		nav.reconcile, nav.cause = r, 0
	}
}

func (nav *navigator) followEnd() {
	span := cmp.Or(nav.to-nav.from, followSpan)
	nav.setRange(nav.a.End(), span)
	nav.setPlayhead(nav.last())
	nav.following = true
}

// zoom scales the range by a factor around a position in it.
func (nav *navigator) zoom(around, factor float64) {
	from, to := nav.visible()
	span := max(minSpan, float64(to-from)*factor)
	nav.setRange(nav.timeAt(around)-int64(span*around), int64(span))
}

// moveRange handles the messages that change the visible range.
func (nav *navigator) moveRange(msg Msg) Effect {
	first, last := nav.whole()
	from, to := nav.visible()
	around := float64(nav.now()-from) / float64(to-from)
	if around < 0 || around > 1 {
		around = .5
	}
	switch msg.Action {
	case "zoom":
		nav.zoom(msg.X, msg.Y)
	case "zoom-in":
		nav.zoom(around, .5)
	case "zoom-out":
		nav.zoom(around, 2)
	case "fit":
		nav.from, nav.to, nav.following = 0, 0, false
		nav.listRows()
	case "pan": // the pointer moved from X to Y
		nav.setRange(nav.timeAt(msg.X-msg.Y), to-from)
		nav.following = false
	case "brush":
		from, to = between(first, last, max(0, min(msg.X, msg.Y))), between(first, last, min(1, max(msg.X, msg.Y)))
		nav.setRange(from, to-from)
		nav.showActivity(nav.timeAt(.5))
	case "seek":
		nav.showActivity(between(first, last, msg.X))
	case "follow-live":
		if nav.following = !nav.following; nav.following {
			nav.setRange(nav.from, max(nav.to-nav.from, followSpan))
			nav.followEnd()
		}
	default:
		return 0
	}
	return SaveLink
}

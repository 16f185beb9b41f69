package viewer

import (
	"github.com/informerscope/informerscope/internal/analysis"
	"github.com/informerscope/informerscope/internal/diagnosis/viewer/timeline"
)

const (
	minSpan     = 10_000 // the deepest zoom, in ns
	followSpan  = 10e9   // the shortest range that following starts with
	sliderSteps = 1000
)

func (m *Model) last() analysis.Seq { return analysis.Seq(m.a.Rec.Len()) }

// now returns the time of the playhead.
func (m *Model) now() int64 { return m.a.At(m.playhead) }

// lacksStart reports whether the first segments were not loaded.
func (m *Model) lacksStart() bool { return len(m.a.Gaps) > 0 && m.a.Gaps[0].Seq == 1 }

// whole returns the time range of the recording.
func (m *Model) whole() (from, to int64) {
	from, to = m.a.At(1), max(m.a.End(), minSpan)
	if m.lacksStart() {
		from = m.a.At(2) // the gap stands for the segments before this one
	}
	return min(from, to-minSpan), to
}

// visible returns the time range of the timeline.
func (m *Model) visible() (from, to int64) {
	if m.to == 0 {
		return m.whole()
	}
	return m.from, m.to
}

func between(from, to int64, fraction float64) int64 { return from + int64(float64(to-from)*fraction) }

func (m *Model) timeAt(fraction float64) int64 {
	from, to := m.visible()
	return between(from, to, fraction)
}

func (m *Model) seqAt(at int64) analysis.Seq { return timeline.SeqAt(m.a, at) }

// setRange shows span ns from a time on, moved to lie within the recording.
func (m *Model) setRange(from, span int64) {
	first, last := m.whole()
	if span = max(span, minSpan); span >= last-first {
		m.from, m.to = 0, 0
		return
	}
	m.from = max(first, min(from, last-span))
	m.to = m.from + span
}

// reveal centres the range on a time that is outside it.
func (m *Model) reveal(at int64) {
	if from, to := m.visible(); at < from || at > to {
		m.setRange(at-(to-from)/2, to-from)
	}
}

// zoomTo shows a reconcile with the two before it and the one after it, as far as they are near.
func (m *Model) zoomTo(id analysis.ReconcileID) {
	const reach = 12 // in lengths of the reconcile
	r := &m.a.Reconciles[id]
	from, to := m.a.At(r.Ready), m.a.Until(r.End)
	start, end, near := from, to, reach*(to-from)
	for n := -2; n <= 1; n++ {
		other := &m.a.Reconciles[m.neighbour(n)]
		if a, b := m.a.At(other.Ready), m.a.Until(other.End); other.Key != 0 && start-a <= near && b-end <= near {
			from, to = min(from, a), max(to, b)
		}
	}
	m.setRange(between(from, to, -.05), int64(float64(to-from)*1.1))
}

// seek moves the playhead to a time.
func (m *Model) seek(at int64) {
	m.setPlayhead(m.seqAt(at))
	m.reveal(at)
}

// showActivity seeks, and brings up the keys that were reconciled in the new range.
func (m *Model) showActivity(at int64) {
	if m.seek(at); m.tab != timelineTab || m.filtered() || len(m.rows) == 0 {
		return
	}
	m.listRows()
	key := m.key
	if active := m.activeKeys(); !active[key] && active[m.rows[0]] {
		key = m.rows[0]
	}
	m.clickRow(key, at)
}

// activeKeys marks, by KeyID, the controller's keys that have a reconcile in the visible range.
func (m *Model) activeKeys() []bool {
	from, to := m.visible()
	active := make([]bool, len(m.a.Keys))
	for _, id := range m.a.Between(m.a.Controllers[m.controller].Reconciles, from, to) {
		active[m.a.Reconciles[id].Key] = true
	}
	return active
}

// setPlayhead moves the playhead, and selects the key's last reconcile before it.
func (m *Model) setPlayhead(seq analysis.Seq) {
	m.playhead, m.following = seq, false
	if r := m.a.ReconcileAt(m.key, seq); r != m.reconcile {
		m.reconcile, m.cause = r, 0
	}
}

func (m *Model) followEnd() {
	span := m.to - m.from
	if span == 0 {
		span = followSpan
	}
	m.setRange(m.a.End(), span)
	m.setPlayhead(m.last())
	m.following = true
}

// zoom scales the range by a factor around a position in it.
func (m *Model) zoom(around, factor float64) {
	from, to := m.visible()
	span := max(minSpan, float64(to-from)*factor)
	m.setRange(m.timeAt(around)-int64(span*around), int64(span))
}

// moveRange handles the messages that change the visible range.
func (m *Model) moveRange(msg Msg) Effect {
	first, last := m.whole()
	from, to := m.visible()
	around := float64(m.now()-from) / float64(to-from)
	if around < 0 || around > 1 {
		around = .5
	}
	switch msg.Action {
	case "zoom":
		m.zoom(msg.X, msg.Y)
	case "zoom-in":
		m.zoom(around, .5)
	case "zoom-out":
		m.zoom(around, 2)
	case "fit":
		m.from, m.to, m.following = 0, 0, false
		m.listRows()
	case "pan": // the pointer moved from X to Y
		m.setRange(m.timeAt(msg.X-msg.Y), to-from)
		m.following = false
	case "brush":
		from, to = between(first, last, max(0, min(msg.X, msg.Y))), between(first, last, min(1, max(msg.X, msg.Y)))
		m.setRange(from, to-from)
		m.showActivity(m.timeAt(.5))
	case "seek":
		m.showActivity(between(first, last, msg.X))
	case "follow-live":
		if m.following = !m.following; m.following {
			m.setRange(m.from, max(m.to-m.from, followSpan))
			m.followEnd()
		}
	default:
		return 0
	}
	return SaveLink
}

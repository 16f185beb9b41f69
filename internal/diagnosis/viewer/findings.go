package viewer

import (
	"cmp"
	"slices"
	"sort"

	"github.com/informerscope/informerscope/internal/analysis"
)

// currentFinding returns the latest version of the selected finding, or nil.
func (m *Model) currentFinding() *analysis.Finding {
	if i := m.findingIndex(); i >= 0 {
		return &m.findings[i]
	}
	return nil
}

// findingIndex returns the place of the selected finding in the list, or -1. Findings can differ only
// in their line, but a note's line can also change while a recording grows.
func (m *Model) findingIndex() int {
	was, similar := &m.finding, -1
	for i := len(m.findings) - 1; i >= 0; i-- {
		f := &m.findings[i]
		if f.Kind != was.Kind || f.Controller != was.Controller || f.Informer != was.Informer || f.Listener != was.Listener || f.Variant != was.Variant {
			continue
		}
		if f.Severity == was.Severity && m.a.Frame(f.Site) == m.a.Frame(was.Site) && f.Key == was.Key {
			return i
		}
		similar = i
	}
	return similar
}

// selectFinding selects a finding and its example.
func (m *Model) selectFinding(i int) {
	if i < 0 || i >= len(m.findings) {
		return
	}
	f := &m.findings[i]
	m.filter = filter{}
	m.show(f, analysis.Occurrence{Seq: f.Seq, Key: f.Key, Reconcile: f.Reconcile})
	m.selectOccurrence(f.Example)
}

// selectOccurrence selects an occurrence of the current finding, in all tabs.
func (m *Model) selectOccurrence(i int) {
	if f := m.currentFinding(); f != nil && i >= 0 && i < len(f.Occurrences) {
		m.show(f, f.Occurrences[i])
	}
}

func (m *Model) show(f *analysis.Finding, o analysis.Occurrence) {
	m.setKey(cmp.Or(o.Key, f.Key))
	if o.Reconcile != 0 {
		m.selectReconcile(o.Reconcile)
		m.zoomTo(o.Reconcile)
	} else {
		m.setPlayhead(cmp.Or(o.Seq, m.playhead))
		m.reveal(m.now())
	}
	m.listRows()
	m.finding, m.occurrence, m.informer = *f, o, int(f.Informer)
}

// occurrenceIndex returns the place of the selected occurrence in a finding's sample. The sample changes
// while a recording grows, so the result can be the place of a neighbour.
func (m *Model) occurrenceIndex(f *analysis.Finding) int {
	was := &m.occurrence
	i := slices.IndexFunc(f.Occurrences, func(o analysis.Occurrence) bool {
		return o.Seq == was.Seq && o.Key == was.Key && o.Write == was.Write && o.Read == was.Read && o.Cause == was.Cause && o.Change == was.Change && o.Call == was.Call
	})
	if i < 0 {
		i = sort.Search(len(f.Occurrences)-1, func(i int) bool { return f.Occurrences[i].Seq >= was.Seq })
	}
	return i
}

// stepOccurrence selects the occurrence that is n places after the selected one.
func (m *Model) stepOccurrence(n int) {
	if f := m.currentFinding(); f != nil {
		m.selectOccurrence(m.occurrenceIndex(f) + n)
	}
}

// selectOccurrenceNear selects the occurrence that is closest to a time.
func (m *Model) selectOccurrenceNear(at int64) {
	f := m.currentFinding()
	if f == nil {
		return
	}
	distance := func(i int) int64 { return max(at-m.a.At(f.Occurrences[i].Seq), m.a.At(f.Occurrences[i].Seq)-at) }
	nearest := 0
	for i := range f.Occurrences {
		if distance(i) < distance(nearest) {
			nearest = i
		}
	}
	m.selectOccurrence(nearest)
}

// openTab shows a tab. The evidence needs a finding.
func (m *Model) openTab(tab string) {
	if m.tab == storyTab && tab != evidenceTab {
		m.automatic = false
		m.followStory()
	} else if tab == storyTab {
		m.enterStory()
	}
	if tab == evidenceTab && m.currentFinding() == nil {
		m.selectFinding(max(0, slices.IndexFunc(m.findings, func(f analysis.Finding) bool { return f.Controller == m.controller })))
	}
	if slices.Contains(tabs, tab) {
		m.tab = tab
	}
	m.checkTab()
}

// checkTab leaves the evidence if no finding is selected, and the story while it would give away an answer.
func (m *Model) checkTab() {
	if m.tab == evidenceTab && m.currentFinding() == nil || m.tab == storyTab && m.asking() {
		m.tab = timelineTab
	}
}

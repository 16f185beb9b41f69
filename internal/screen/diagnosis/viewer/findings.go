package viewer

import (
	"cmp"
	"slices"
	"sort"

	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
)

// currentFinding returns the latest version of the selected finding, or nil.
func (nav *navigator) currentFinding() *analysis.Finding {
	if i := nav.findingIndex(); i >= 0 {
		return &nav.findings[i]
	}
	return nil
}

// findingIndex returns the place of the selected finding in the list, or -1. Findings can differ only
// in their line, but a note's line can also change while a recording grows.
func (nav *navigator) findingIndex() int {
	was, similar := &nav.finding, -1
	for i := len(nav.findings) - 1; i >= 0; i-- {
		f := &nav.findings[i]
		if f.Kind != was.Kind || f.Controller != was.Controller || f.Informer != was.Informer || f.Listener != was.Listener || f.Variant != was.Variant {
			continue
		}
		if f.Severity == was.Severity && nav.a.Frame(f.Site) == nav.a.Frame(was.Site) && f.Key == was.Key {
			return i
		}
		similar = i
	}
	return similar
}

// selectFinding selects a finding and its example.
func (nav *navigator) selectFinding(i int) {
	if i < 0 || i >= len(nav.findings) {
		return
	}
	f := &nav.findings[i]
	nav.filter = filter{}
	nav.show(f, analysis.Occurrence{Seq: f.Seq, Key: f.Key, Reconcile: f.Reconcile})
	nav.selectOccurrence(f.Example)
}

// selectOccurrence selects an occurrence of the current finding, in all tabs.
func (nav *navigator) selectOccurrence(i int) {
	if f := nav.currentFinding(); f != nil && i >= 0 && i < len(f.Occurrences) {
		nav.show(f, f.Occurrences[i])
	}
}

func (nav *navigator) show(f *analysis.Finding, o analysis.Occurrence) {
	nav.setKey(cmp.Or(o.Key, f.Key))
	if o.Reconcile != 0 {
		nav.selectReconcile(o.Reconcile)
		nav.zoomTo(o.Reconcile)
	} else {
		nav.setPlayhead(cmp.Or(o.Seq, nav.playhead))
		nav.reveal(nav.now())
	}
	nav.listRows()
	nav.finding, nav.occurrence, nav.informer = *f, o, int(f.Informer)
}

// occurrenceIndex returns the place of the selected occurrence in a finding's sample. The sample changes
// while a recording grows, so the result can be the place of a neighbour.
func (nav *navigator) occurrenceIndex(f *analysis.Finding) int {
	was := &nav.occurrence
	i := slices.IndexFunc(f.Occurrences, func(o analysis.Occurrence) bool {
		return o.Seq == was.Seq && o.Key == was.Key && o.Write == was.Write && o.Read == was.Read && o.Cause == was.Cause && o.Change == was.Change && o.Call == was.Call
	})
	if i < 0 {
		i = sort.Search(len(f.Occurrences)-1, func(i int) bool { return f.Occurrences[i].Seq >= was.Seq })
	}
	return i
}

// stepOccurrence selects the occurrence that is n places after the selected one.
func (nav *navigator) stepOccurrence(n int) {
	if f := nav.currentFinding(); f != nil {
		nav.selectOccurrence(nav.occurrenceIndex(f) + n)
	}
}

// selectOccurrenceNear selects the occurrence that is closest to a time.
func (nav *navigator) selectOccurrenceNear(at int64) {
	f := nav.currentFinding()
	if f == nil {
		return
	}
	distance := func(i int) int64 { return max(at-nav.a.At(f.Occurrences[i].Seq), nav.a.At(f.Occurrences[i].Seq)-at) }
	nearest := 0
	for i := range f.Occurrences {
		if distance(i) < distance(nearest) {
			nearest = i
		}
	}
	nav.selectOccurrence(nearest)
}

// openTab shows a tab. The evidence needs a finding.
func (m *Model) openTab(tab string) {
	if m.tab == graphTab {
		m.examine()
		m.adoptController()
	} else if tab == graphTab {
		m.enterGraph()
	}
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

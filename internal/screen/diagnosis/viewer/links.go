package viewer

import (
	"math"
	"slices"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
	"github.com/informerscope/informerscope/internal/ui/link"
)

// Links use names and times rather than IDs, because IDs depend on which segments are loaded.

func seconds(ns int64) string { return strconv.FormatFloat(float64(ns)/1e9, 'f', -1, 64) }

func parseSeconds(s string) (ns int64, ok bool) {
	v, err := strconv.ParseFloat(s, 64)
	return int64(math.Round(v * 1e9)), err == nil && v >= 0 && v < 1e9
}

// maxLinkedKey is the length of the longest key that a link carries, in bytes.
const maxLinkedKey = 2 << 10

// Link returns the link to what is shown.
func (m *Model) Link() link.Link {
	if !m.shown() || m.automatic {
		return m.wanted
	}
	l := link.Link{Source: m.source, Controller: m.a.Controllers[m.controller].Name, Tab: m.tab}
	if current, all := m.processes(); len(all) > 1 || m.source == link.Server {
		l.Process = current
	}
	if m.tab == graphTab {
		return m.graphLink(l)
	}
	if m.tab == storyTab {
		if m.addStory(&l); m.requested == link.AllProcesses {
			return m.joinedLink()
		}
	}
	r := &m.a.Reconciles[m.reconcile]
	if key := m.a.KeyName(m.key); len(key) <= maxLinkedKey {
		if l.Key = key; m.reconcile != 0 {
			l.Reconcile = seconds(m.a.At(r.Start))
		}
	}
	if m.playhead != r.Start {
		l.Time = seconds(m.now())
	}
	if f := m.currentFinding(); f != nil {
		l.Finding = m.linkName(f)
		if i := m.occurrenceIndex(f); i != f.Example && m.tab == evidenceTab {
			l.Occurrence = strconv.Itoa(i + 1)
		}
	}
	if m.informer != 0 {
		l.Informer = strconv.Itoa(m.informer)
	}
	if m.to != 0 {
		l.Range = seconds(m.from) + "-" + seconds(m.to)
	}
	return l
}

// apply selects what a link names. Whatever the link omits, or the recording lacks, gets a default.
func (m *Model) apply(l link.Link) {
	following := m.following && m.rows == nil // only across a reload
	m.selection = selection{applied: true, playhead: m.last(), automatic: l == link.Link{Source: l.Source, Process: l.Process}}
	m.selectDefault()
	if l.Controller != "" || l.Key != "" {
		m.missing = !m.applyKey(l)
	}
	if l.Reconcile != "" && !m.missing {
		at, ok := parseSeconds(l.Reconcile)
		m.selectReconcile(m.a.ReconcileAt(m.key, m.seqAt(at)))
		m.missing = !ok || m.now() != at
	}
	if at, ok := parseSeconds(l.Time); ok {
		if m.playhead = m.seqAt(at); l.Reconcile == "" {
			m.seek(at)
		}
	}
	m.informer, _ = strconv.Atoi(l.Informer)
	m.applyFinding(l)
	if s := parseStretch(l.Range); s.Length() > 0 {
		m.setRange(int64(s.From), int64(s.Length()))
	}
	m.applyTab(l)
	if m.automatic {
		m.selectDefaultStory()
		if m.wasOnGraph = m.prefersGraph(); m.wasOnGraph {
			m.tab = graphTab
		}
	} else if m.tab == graphTab {
		m.applyGraph(l)
	} else if !m.asking() && (m.tab == storyTab || l.Tab == "" && (l.Test != "" || l.Object != "")) {
		m.applyStory(l)
	}
	m.followStory()
	m.following = following
}

// applyKey selects the link's controller and key, and reports whether they exist.
func (nav *navigator) applyKey(l link.Link) bool {
	name, known := nav.a.Rec.Lookup(l.Key)
	for id := analysis.ControllerID(1); int(id) < len(nav.a.Controllers); id++ {
		var key analysis.KeyID
		if known {
			key = nav.a.KeyOf(id, name)
		}
		if nav.a.Controllers[id].Name == l.Controller || l.Controller == "" && key != 0 {
			nav.selectController(id)
			nav.selectKey(key)
			return key != 0 || l.Key == ""
		}
	}
	return false
}

// findingName tells a controller's findings apart. A link without a reconcile may give only the kind.
func findingName(f *analysis.Finding) string {
	return strings.TrimSuffix(string(f.Kind)+"."+f.Variant, ".")
}

// linkName returns a finding's name, or its number if the name belongs to an earlier finding too.
func (nav *navigator) linkName(f *analysis.Finding) string {
	for i := range nav.findings[:nav.findingIndex()] {
		if other := &nav.findings[i]; findingName(other) == findingName(f) && (other.Controller == f.Controller || other.Informer == f.Informer && f.Informer != 0) {
			return strconv.Itoa(nav.findingIndex() + 1)
		}
	}
	return findingName(f)
}

// findingOf returns the place of the finding that a link names, or -1.
func (nav *navigator) findingOf(l link.Link) int {
	if n, err := strconv.Atoi(l.Finding); err == nil && n >= 1 && n <= len(nav.findings) {
		return n - 1
	}
	for i := range nav.findings {
		f := &nav.findings[i]
		named := findingName(f) == l.Finding || string(f.Kind) == l.Finding && l.Reconcile == ""
		anywhere := l.Controller == "" && l.Key == "" || f.Controller == 0 && f.Informer == 0
		if named && (anywhere || f.Controller == nav.controller || f.Informer != 0 && int(f.Informer) == nav.informer) {
			return i
		}
	}
	return -1
}

// namesMoment reports whether a link selects a moment of its own, rather than that of its finding.
func namesMoment(l link.Link) bool { return l.Key != "" || l.Reconcile != "" || l.Time != "" }

func (m *Model) applyFinding(l link.Link) {
	i := m.findingOf(l)
	if i < 0 {
		m.missing = m.missing || l.Finding != "" && !m.asking()
		return
	}
	f := &m.findings[i]
	occurrence := f.Example
	if n, err := strconv.Atoi(l.Occurrence); err == nil && n >= 1 && n <= len(f.Occurrences) {
		occurrence = n - 1
	} else if l.Occurrence != "" {
		m.missing = true
	} else if m.reconcile != 0 && l.Reconcile != "" && l.Tab != evidenceTab {
		if same := slices.IndexFunc(f.Occurrences, func(o analysis.Occurrence) bool { return o.Reconcile == m.reconcile }); same >= 0 {
			occurrence = same
		}
	}
	if !namesMoment(l) {
		m.selectFinding(i)
		m.selectOccurrence(occurrence)
	} else if m.finding, m.occurrence = *f, (analysis.Occurrence{}); occurrence < len(f.Occurrences) {
		m.occurrence = f.Occurrences[occurrence]
	}
}

// applyTab opens the link's tab. Without one, a link to a moment opens the timeline.
func (m *Model) applyTab(l link.Link) {
	switch {
	case l.Tab != timelineTab && slices.Contains(tabs, l.Tab):
		m.tab = l.Tab
	case namesMoment(l) || l.Range != "" || l.Controller != "" && l.Finding == "":
		m.tab = timelineTab
	}
	m.checkTab()
}

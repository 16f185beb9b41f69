package viewer

import (
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
	"github.com/informerscope/informerscope/internal/diagnosis/input"
	"github.com/informerscope/informerscope/internal/diagnosis/input/segments"
	"github.com/informerscope/informerscope/internal/diagram/replay"
	"github.com/informerscope/informerscope/internal/screen/diagnosis/graphtab"
	"github.com/informerscope/informerscope/internal/ui/link"
)

// This file connects the Graph tab to the loader, the links and the other tabs.

// Graph returns the Graph tab if it is on screen, or else nil.
func (m *Model) Graph() *graphtab.Model {
	if !m.shown() || m.tab != graphTab {
		return nil
	}
	return m.graphModel()
}

func (m *Model) graphModel() *graphtab.Model {
	if m.graph == nil {
		m.graph = graphtab.New(m.playable(), m.IsStill)
	}
	m.graph.SetStill(m.IsStill)
	return m.graph
}

func (m *Model) isCutOff() bool {
	endsEarly := func(notice *input.Message) bool { return notice.Key == segments.CutOff("").Key }
	return m.problem != "" || m.file.TruncatedAt > 0 || slices.ContainsFunc(m.skips, endsEarly)
}

// isTrace reports whether the file has the watch of a real cluster, with simulated workers.
func (p *process) isTrace() bool { return p.file.Source.Resource != "" && !p.a.Recorded() }

func (m *Model) playable() graphtab.Recording {
	source := replay.Source{Analysis: m.a, System: m.system, IsCutOff: m.isCutOff() && !m.isRunning(), Findings: replay.Telling(m.findings)}
	return graphtab.Recording{Source: source, IsLive: m.isRunning()}
}

// isRunning reports whether the recorded program is known to run. A server also waits for more of a finished recording.
func (l *loader) isRunning() bool {
	isNewest := slices.Index(l.folders, l.folder) <= 0
	isExpected := l.hasCommand && isNewest
	return l.phase == live && (l.grew || isExpected)
}

func (m *Model) followsGraph() bool { return m.Graph() != nil && m.graph.Player().IsFollowing() }

func (p *process) hasWarning() bool {
	return len(p.findings) > 0 && p.findings[0].Severity == analysis.Warning
}

// prefersGraph reports whether the graph is the right tab while the user has chosen nothing.
func (m *Model) prefersGraph() bool {
	isAboutFinding := m.caseIndex() >= 0 || m.a.Rec.Process.Cut && len(m.findings) > 0
	if m.InEmbed || isAboutFinding || graphtab.IsOnlyDirect(m.a) {
		return false
	}
	if m.wasOnGraph && m.isRunning() || m.isTrace() {
		return true
	}
	return len(m.teller().Failures()) == 0 && (m.wasOnGraph || !m.hasWarning())
}

// restartOnGraph loads a process, or the newest for "", and returns to the graph of the same controller.
func (m *Model) restartOnGraph(process string) Effect {
	m.wanted = link.Link{Source: m.source, Process: process}
	if !m.automatic {
		m.wanted.Tab, m.wanted.Controller = graphTab, m.graph.Chosen()
	}
	effect := m.restart()
	m.wasOnGraph, m.grew = true, true
	return effect | SaveLink
}

// updateGraph handles the controls of the Graph tab. It returns 0 for other messages.
func (m *Model) updateGraph(msg Msg) Effect {
	g := m.Graph()
	if g == nil {
		return 0
	}
	if g.Update(msg.Action, msg.Value) {
		return SaveLink
	}
	switch msg.Action {
	case graphtab.Click:
		key := g.Click(msg.X, msg.Y)
		if key == 0 {
			return SaveLink
		}
		m.leaveGraph(timelineTab)
		m.selectKey(key)
	case graphtab.Why:
		id, _ := strconv.Atoi(msg.Value)
		if id <= 0 || id >= len(m.a.Reconciles) {
			return 0
		}
		m.leaveGraph(timelineTab)
		m.selectReconcile(analysis.ReconcileID(id))
	case graphtab.StepView:
		m.leaveGraph(loopTab)
		return PushLink
	default:
		return 0
	}
	if m.reconcile != 0 {
		m.zoomTo(m.reconcile)
	}
	return PushLink
}

// leaveGraph opens another tab at the graph's controller and event.
func (m *Model) leaveGraph(tab string) {
	m.examine()
	m.adoptController()
	m.tab, m.finding, m.informer = tab, analysis.Finding{}, int(m.graph.Player().Opened())
	m.setPlayhead(max(1, m.graph.Player().Seq()))
	m.reveal(m.now())
}

// adoptController selects the graph's controller in the other tabs.
func (m *Model) adoptController() {
	if id := m.graph.Player().Controller(); id != m.controller || m.key == 0 {
		m.selectController(id)
	}
	m.listRows()
	m.leftGraphAt = m.controller
}

// enterGraph takes over the event of the step view, or a controller that the user has selected in another tab.
func (m *Model) enterGraph() {
	if g := m.graphModel(); m.showsSteps() {
		g.ShowEvent(m.controller, m.playhead)
	} else if m.controller != m.leftGraphAt {
		g.Choose(m.controller)
	}
}

func (s *selection) showsSteps() bool { return s.tab == loopTab || s.tab == pipelineTab }

// canPlay reports whether the graph can show a finding.
func (p *process) canPlay(f *analysis.Finding) bool {
	return f != nil && !p.a.Controllers[f.Controller].Direct && !graphtab.IsOnlyDirect(p.a)
}

// playFinding plays the selected occurrence of the current finding.
func (m *Model) playFinding() {
	f := m.currentFinding()
	if !m.canPlay(f) {
		return
	}
	shown := *f
	if i := m.occurrenceIndex(f); i != f.Example && i < len(f.Occurrences) {
		o := f.Occurrences[i]
		shown.Example, shown.Seq, shown.Key, shown.Reconcile = i, o.Seq, o.Key, o.Reconcile
	}
	m.tab = graphTab
	m.graphModel().PlayFinding(shown)
}

// graphLink completes a link to the graph. It has a time only while the graph is paused.
func (m *Model) graphLink(l link.Link) link.Link {
	g := m.graphModel()
	p := g.Player()
	l.Controller = m.a.Controllers[p.Controller()].Name
	if !p.IsPlaying() {
		l.Time = seconds(int64(p.Now()))
	}
	if s := g.Selected(); s.Length() > 0 {
		l.Range = seconds(int64(s.From)) + "-" + seconds(int64(s.To))
	}
	if p.Opened() != 0 {
		l.Informer = strconv.Itoa(int(p.Opened()))
	}
	return l
}

// applyGraph shows what a link to the graph names. Without a time, the graph continues where it was.
func (m *Model) applyGraph(l link.Link) {
	g := m.graphModel()
	if l.Controller != "" && !g.ChooseNamed(l.Controller) && m.isRunning() {
		m.missing = false // it can still start
	}
	if l.Finding != "" && !m.missing {
		m.playFinding()
	} else if s := parseStretch(l.Range); s != g.Selected() {
		if g.Select(s); g.Selected().Length() > 0 {
			g.PlaySelected()
		}
	}
	if at, ok := parseSeconds(l.Time); ok {
		g.ShowTime(time.Duration(at))
	}
	informer, _ := strconv.Atoi(l.Informer)
	g.Open(informer)
}

// resumeGraph plays a paused graph if a link differs from its own only by the time, as a presenter's does after Play.
func (m *Model) resumeGraph(to link.Link) {
	g := m.Graph()
	isPaused := g != nil && !g.Player().IsPlaying()
	if !isPaused || m.IsStill || to.Time != "" {
		return
	}
	paused := m.Link()
	if paused.Time = ""; paused == to {
		g.Player().Play()
	}
}

// parseStretch reads a link's range. It returns the zero Stretch for an invalid one.
func parseStretch(s string) graphtab.Stretch {
	start, end, _ := strings.Cut(s, "-")
	from, fromOK := parseSeconds(start)
	if to, ok := parseSeconds(end); ok && fromOK && to > from {
		return graphtab.Stretch{From: time.Duration(from), To: time.Duration(to)}
	}
	return graphtab.Stretch{}
}

// postponesFindings reports whether the search for findings can wait. It takes a pass over the recording, during which
// the graph of a running program stands still.
func (m *Model) postponesFindings() bool {
	const largeRecording, interval = 50_000, 10 * time.Second // events, and recorded time
	if m.Graph() == nil || !m.isRunning() || m.examined < largeRecording {
		return false
	}
	return time.Duration(m.a.End()-m.a.At(analysis.Seq(m.examined))) < interval
}

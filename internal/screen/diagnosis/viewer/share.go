package viewer

import (
	"strconv"

	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/evidence"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/explain"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/markdown"
	"github.com/informerscope/informerscope/internal/screen/diagnosis/findingview"
	"github.com/informerscope/informerscope/internal/screen/diagnosis/sharepanel"
	"github.com/informerscope/informerscope/internal/ui/link"
)

// markdown returns the selected occurrence of a finding as Markdown for an issue, or "" if f is nil.
func (v *view) markdown(f *analysis.Finding) string {
	if f == nil {
		return ""
	}
	shown := v.findingView(f)
	shown.Finding.Occurrences = []evidence.Occurrence{{At: v.a.At(v.occurrence.Seq), Key: name(v.a.KeyName(v.occurrence.Key)), Steps: shown.Steps}}
	return markdown.Finding(shown.Finding, markdown.Options{Lang: v.Lang, Process: v.a.Rec.Process})
}

// sharedFinding returns the finding whose evidence is shown, or nil.
func (nav *navigator) sharedFinding() *analysis.Finding {
	if nav.tab != evidenceTab {
		return nil
	}
	return nav.currentFinding()
}

// CanShare reports whether there is a Subject.
func (m *Model) CanShare() bool {
	if !m.shown() || m.asking() {
		return false
	}
	return m.sharedFinding() != nil || m.key != 0 || m.tab == graphTab
}

func (m *Model) viewIn(lang string) *view {
	return &view{Model: m, Env: Env{Lang: lang}, x: explain.New(m.a, lang)}
}

// Subject returns the graph, the selected finding, or else the selected reconcile, or nil.
func (m *Model) Subject(lang string) *sharepanel.Subject {
	if !m.CanShare() {
		return nil
	}
	v := m.viewIn(lang)
	if m.tab == graphTab {
		return m.graphSubject(lang)
	}
	here, f := v.Link(), v.sharedFinding()
	l, selector := link.Link{Source: here.Source, Process: here.Process}, ""
	s := &sharepanel.Subject{Markdown: v.markdown(f), CanRender: f != nil, CanCut: true, HasSource: len(m.excerpts()) > 0}
	if f != nil {
		l.Finding, s.Title = strconv.Itoa(v.findingIndex()+1), v.x.Summary(*f).Headline
		if i := v.occurrenceIndex(f); i != f.Example {
			l.Occurrence = strconv.Itoa(i + 1)
		}
		selector, s.InCut.Finding = " --finding "+l.Finding, findingName(f)
	} else {
		s.Title = explain.Join(name(v.a.KeyName(v.key)), v.answer().Title)
		l.Controller, l.Key = v.a.Controllers[v.controller].Name, v.a.KeyName(v.key)
		if v.reconcile != 0 {
			l.Reconcile = seconds(v.a.At(v.a.Reconciles[v.reconcile].Start))
		}
		selector, s.InCut = " --key "+sharepanel.Quote(l.Key), link.Link{Controller: l.Controller, Key: l.Key, Reconcile: l.Reconcile}
	}
	if _, all := v.processes(); len(all) > 1 {
		selector += " --process " + strconv.Itoa(v.a.Rec.Process.PID)
	}
	s.Link, s.Arguments = l, "RECORDING"+selector+" --source ."
	return s
}

// graphSubject offers the graph. It plays the whole recording, so there is no cut.
func (m *Model) graphSubject(lang string) *sharepanel.Subject {
	l := m.graphLink(link.Link{Source: m.source, Process: m.Link().Process, Tab: graphTab})
	s := &sharepanel.Subject{Title: explain.Join(name(l.Controller), m.Status(lang)), IsGraph: true, Link: l, InCut: l, Arguments: "RECORDING"}
	s.InCut.Process = ""
	if _, all := m.processes(); len(all) > 1 {
		s.Arguments += " --process " + strconv.Itoa(m.a.Rec.Process.PID)
	}
	return s
}

// SharedView returns the finding that the Share dialog offers, or nil.
func (m *Model) SharedView(lang string) *findingview.View {
	if !m.shown() || m.sharedFinding() == nil {
		return nil
	}
	return m.viewIn(lang).findingView(m.sharedFinding())
}

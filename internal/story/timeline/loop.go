package timeline

import (
	"strings"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/loop"
)

// loopLine is the part of a Timeline that serves a trace with components. One State cannot describe such a
// trace, so the timeline's own states are empty: use Loop or Open.
type loopLine struct {
	system   *state.System
	analysis *analysis.Analysis
	detail   loop.Detail
	run      loop.Run

	pipeline             *Timeline // the last one that was opened
	informer, controller trace.ComponentID
	from, to             uint64 // the events that it covers
}

// emptyAt returns a state that holds only the position of the event seq.
func (t *Timeline) emptyAt(seq uint64) *state.State {
	s := state.New(t.rec)
	if s.Seq = seq; seq >= t.rec.Oldest() {
		s.At = t.rec.Event(seq).At
	}
	return s
}

// IsLoop reports whether the timeline is that of a trace with components.
func (t *Timeline) IsLoop() bool { return t.loop != nil }

// Loop returns part k of step n, or all of it if k is 0, for the control loop diagram. IsLoop must be
// true. The result's type is internal to this module, and its API can change.
func (t *Timeline) Loop(n, k int) loop.Moment {
	if t.loop.system == nil {
		t.loop.system, t.loop.analysis = state.NewSystem(t.rec), analysis.New(t.rec)
	}
	t.loop.analysis.Update()
	m := loop.Moment{System: t.loop.system, Analysis: t.loop.analysis, From: t.Step(n - 1).End, To: t.Step(n).End, Now: t.Step(n).At, Detail: t.loop.detail}
	m.Run = &t.loop.run
	if k > 0 {
		m.From, m.To = t.span(n, k)
		m.Now = 0
	} else {
		m.Subject = t.Step(n).Subject
	}
	return m
}

// moments returns every step of a control loop.
func (t *Timeline) moments() (all []loop.Moment) {
	for n := t.First(); n <= t.Last(); n++ {
		all = append(all, t.Loop(n, 0))
	}
	return all
}

// Source returns the timeline that t was opened from, or else t.
func (t *Timeline) Source() *Timeline {
	if t.source != nil {
		return t.source
	}
	return t
}

// Open returns the timeline of the single pipeline that s selects at step n, with the same steps as t.
// It returns t.Source() if s selects no pipeline, or one that does not exist at that step.
func (t *Timeline) Open(n int, s loop.Selection) *Timeline {
	if t = t.Source(); !t.IsLoop() || !s.Detailed() {
		return t
	}
	l, m := t.loop, t.Loop(n, 0)
	informer, controller, ok := m.Roster().Pair(s.Informer, s.Controller)
	if !ok {
		return t
	}
	if old := l.pipeline; old != nil && l.informer == informer && l.controller == controller && old.Last() == t.Last() && l.from <= m.To+1 && m.To <= l.to {
		return old
	}
	p := m.System.Project(informer, controller, m.To, 0)
	line := New(p.Recorder, p.Local(t.steps[0].End), nil)
	line.source, line.first = t, t.first
	for _, step := range t.steps[1:] {
		line.CutAt(step.Label, p.Local(step.End), step.At)
	}
	line.sizer.Outer = outerLoop{t, informer}
	if l.run.Steps != nil {
		line.cutChapters(func(int) bool { return false })
	}
	l.pipeline, l.informer, l.controller, l.from, l.to = line, informer, controller, p.From, p.To
	return line
}

// outerLoop gives the tokens of a control loop to its captions and to the pipeline of one informer.
type outerLoop struct {
	line     *Timeline
	informer trace.ComponentID
}

func (o outerLoop) moment() loop.Moment         { return o.line.Loop(o.line.Last(), 0) }
func (o outerLoop) Legend() *diagram.Legend     { return o.moment().Legend() }
func (o outerLoop) ObjectKey(key string) string { return o.moment().TokenKey(o.informer, key) }

// cutTransitions makes a step of each transition, for a trace that has no Step events.
func (t *Timeline) cutTransitions() {
	for seq := t.Step(t.Last()).End + 1; seq <= t.rec.Len(); seq++ {
		first := t.rec.Event(seq)
		for seq < t.rec.Len() && t.rec.Event(seq+1).Flag&(trace.First|trace.Restated) != trace.First {
			seq++
		}
		label := t.rec.Parts()[first.Part].Name + " " + first.Op.String() + " " + t.rec.Text(first.Key)
		t.CutAt(strings.TrimSpace(label), seq, t.rec.Event(seq).At)
	}
}

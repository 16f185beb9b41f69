package player

import (
	"slices"
	"strings"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/internal/ui/stepview"
	"github.com/informerscope/informerscope/wasm/draw"
)

// subject identifies the step, or the part of a step, whose subject a pipeline diagram emphasises.
// The zero value emphasises nothing.
type subject struct {
	step, part int
	named      string // see scenarios.Item
}

// subject returns the subject at the playhead.
func (p *Player) subject() subject {
	if p.Head == nil {
		return subject{}
	}
	if p.Live != nil {
		return p.liveSubject()
	}
	return p.subjectOf(p.Head.Step, p.Head.Part)
}

// subjectOf returns the subject of a step. There is none if the diagram points at something else:
// a key that the user selected, or the differences from another branch.
func (p *Player) subjectOf(step, part int) subject {
	_, _, branched := p.other()
	if branched || p.Hash.Page == "live" || p.Hash.Token != "" || step <= p.Head.Line.First() {
		return subject{}
	}
	s := subject{step: step, part: part}
	if part == 0 {
		s.named = p.Head.Line.Step(step).Subject
	}
	return s
}

// stepView returns the step at the playhead, with a state and a subject.
func (p *Player) stepView(s *state.State, about subject) stepview.Step {
	step := stepview.Step{State: s, View: p.view(s), Emphasised: about.step != 0}
	step.View.Subject = about.named
	if h := p.Head; h != nil && p.Live == nil { // the steps of a replay are not those of the timeline
		step.Line, step.N, step.Part = h.Line, h.Step, h.Part
	}
	if p.showsLoop() {
		step.Loop, step.Selection = p.loopView(), p.Hash.selection()
	}
	return step
}

// Tone returns the colour of the step's subject, which the caption shares, or draw.None.
func (p *Player) Tone() draw.Ink {
	k := p.pictureKey()
	if k.subject.step == 0 && k.loop == nil {
		return draw.None
	}
	return p.draw(k).step.Tone
}

// AboutMetric reports whether the step's subject includes a metric.
func (p *Player) AboutMetric(name string) bool {
	return slices.Contains(strings.Split(strings.TrimPrefix(p.subject().named, "!"), ","), "metric "+name)
}

package player

import (
	"slices"
	"strings"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/internal/ui/emphasis"
	"github.com/informerscope/informerscope/wasm/draw"
	"github.com/informerscope/informerscope/wasm/scene"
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
	if part == 0 && !p.hasLoop() {
		s.named = p.Head.Line.Step(step).Subject
	}
	return s
}

// emphasised draws a state with a subject.
func (p *Player) emphasised(s *state.State, v scene.View, about subject) emphasis.Diagram {
	v.Subject = about.named
	shapes := scene.Build(s, v)
	if about.step == 0 {
		return emphasis.Diagram{Shapes: shapes}
	}
	step := emphasis.Step{State: s, Subject: about.named}
	if p.Live == nil { // the steps of a replay are not those of the timeline
		step.Events = p.Head.Line.PartEvents(about.step, about.part)
	}
	step.W, step.H = v.Size()
	return emphasis.Apply(shapes, step)
}

// Tone returns the colour of the step's subject, which the caption shares, or draw.None.
func (p *Player) Tone() draw.Ink {
	switch k := p.pictureKey(); {
	case k.loop != nil:
		return k.loop.Tone
	case k.subject.step == 0:
		return draw.None
	default:
		return p.draw(k).tone
	}
}

// AboutMetric reports whether the step's subject includes a metric.
func (p *Player) AboutMetric(name string) bool {
	return slices.Contains(strings.Split(strings.TrimPrefix(p.subject().named, "!"), ","), "metric "+name)
}

package player

import (
	"slices"

	"github.com/informerscope/informerscope/internal/ui/start"
)

// StartAction is a press of a button in "Start here". Action is one of package start's actions.
type StartAction struct{ Action string }

// StartStep returns the step of "Start here" that the URL names.
func (p *Player) StartStep() *start.Model {
	n := min(max(p.Hash.Step, 0), start.Steps()-1)
	if p.start == nil || p.start.N != n {
		p.start = start.Open(n)
	}
	return p.start
}

func (p *Player) showsStart() bool { return p.Hash.Page == "home" || p.Hash.Page == start.Page }

func (m StartAction) do(p *Player) {
	if !p.showsStart() {
		return
	}
	switch step := p.StartStep(); m.Action {
	case start.Back:
		p.Hash.Step = max(step.N-1, 0)
	case start.Next:
		p.Hash.Step = min(step.N+1, start.Steps()-1)
	default:
		step.Do(m.Action)
	}
	p.scheduleStart()
}

func (p *Player) scheduleStart() {
	if p.StartStep().Busy() {
		p.timer(start.Page, start.Pace)
	} else {
		p.untimer(start.Page)
	}
}

// tickStart shows the controller's next action.
func (p *Player) tickStart() {
	if !p.showsStart() {
		p.start = nil // the reader has left in the middle of the step
		return
	}
	if step := p.StartStep(); step.Busy() {
		step.Tick()
	}
	p.scheduleStart()
}

// startKey returns the message of a key in "Start here". On the home page, the page keys still scroll.
func (p *Player) startKey(name string) Msg {
	back, next := []string{"ArrowLeft"}, []string{"ArrowRight"}
	if p.Hash.Page == start.Page {
		back, next = append(back, "PageUp"), append(next, "PageDown")
	}
	switch {
	case !p.showsStart():
	case slices.Contains(back, name):
		return StartAction{start.Back}
	case slices.Contains(next, name):
		return StartAction{start.Next}
	}
	return nil
}

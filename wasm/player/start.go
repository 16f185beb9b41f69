package player

import (
	"slices"

	starthere "github.com/informerscope/informerscope/internal/screen/start"
)

// StartAction is a press of a button in "Start here". Action is one of package start's actions.
type StartAction struct{ Action string }

// StartStep returns the step of "Start here" that the URL names.
func (p *Player) StartStep() *starthere.Model {
	n := min(max(p.Hash.Step, 0), starthere.Steps()-1)
	if p.start == nil || p.start.N != n {
		p.start = starthere.Open(n)
	}
	return p.start
}

func (p *Player) showsStart() bool { return p.Hash.Page == starthere.Page }

func (m StartAction) do(p *Player) {
	if !p.showsStart() {
		return
	}
	switch step := p.StartStep(); m.Action {
	case starthere.Back:
		p.Hash.Step = max(step.N-1, 0)
	case starthere.Next:
		p.nextInStart(step.N)
	default:
		step.Do(m.Action)
	}
	p.scheduleStart()
}

// nextInStart goes to the step after n. A presenter's remote has no other way to the next lesson.
func (p *Player) nextInStart(n int) {
	last := starthere.Steps() - 1
	if n == last && p.teaching() {
		link, _ := p.afterStart()
		p.follow(link)
	}
	p.Hash.Step = min(n+1, last)
	if p.Hash.Step == last && !p.InRoom() && !p.Progress().Start {
		p.Progress().Start = true
		p.keepProgress()
	}
}

func (p *Player) scheduleStart() {
	if p.StartStep().Busy() {
		p.timer(starthere.Page, p.StartStep().Dwell())
	} else {
		p.untimer(starthere.Page)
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

// startKey returns the message of a key in "Start here".
func (p *Player) startKey(name string) Msg {
	back, next := []string{"ArrowLeft", "PageUp"}, []string{"ArrowRight", "PageDown"}
	switch {
	case !p.showsStart():
	case slices.Contains(back, name):
		return StartAction{starthere.Back}
	case slices.Contains(next, name):
		return StartAction{starthere.Next}
	}
	return nil
}

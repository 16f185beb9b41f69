package player

import (
	"github.com/informerscope/informerscope/internal/screen/class"
	"github.com/informerscope/informerscope/internal/ui/effect"
)

// enterClass joins the class that the link named. An embedded page is in no class.
func (p *Player) enterClass() {
	if m, effects := class.Join(p.kept); m != nil && !p.Hash.Embed {
		p.Class = m
		p.carryClass(effects)
	}
}

func (p *Player) classEnv() class.Env {
	env := class.Env{Now: p.now, Say: p.T, Asking: p.Ask.Open}
	if g := p.Gate(); g != nil {
		env.Options = len(g.Options)
	}
	return env
}

// forwardClass handles a message of the class, and reports whether msg is one.
func (p *Player) forwardClass(msg any) bool {
	switch msg.(type) {
	case class.Connected, class.Frame, class.Disconnected, class.Rejoin, class.Leave,
		class.Around, class.Return, class.Lost, class.Reveal, class.ToggleCode, class.CodeClosed:
		p.updateClass(msg)
		return true
	}
	return false
}

func (p *Player) updateClass(msg any) {
	if p.Class == nil {
		p.quiet = true
		return
	}
	p.carryClass(p.Class.Update(p.classEnv(), msg))
}

func (p *Player) carryClass(effects []effect.Effect) {
	c := p.Class
	for _, e := range effects {
		switch e := e.(type) {
		case class.Connect:
			p.runs++
			c.Run = p.runs
			e.Run = p.runs
			p.emit(e)
		case class.Disconnect:
			p.emit(Cancel{Run: c.Run})
		case class.Probe:
			p.emit(Get{Run: c.Run, What: "class", URL: class.URL})
		case class.Resume:
			p.resume(e.Link)
		case class.Follow:
			p.followClass(e)
		case class.CloseQuestion:
			p.Ask.Open = false
		case class.Left:
			p.Class = nil
		default:
			p.carry(e)
		}
	}
}

// ClassScreen returns the class for display. Its model is nil outside a class.
func (p *Player) ClassScreen() class.Screen {
	if p.Class == nil {
		return class.Screen{}
	}
	return class.Screen{Model: p.Class, Room: p.Class.View, Env: p.classEnv(), Site: p.env.Base,
		Unshared: p.Unshared(), HandsOn: p.handsOn(), Projected: p.Hash.Present}
}

func inClass(p *Player) bool  { return p.Class != nil && p.Class.State != class.Over }
func follower(p *Player) bool { return inClass(p) && !p.Class.Leads }
func astray(p *Player) bool   { return follower(p) && !p.Class.Follows }

// Voting reports whether an option that is picked is a vote.
func (p *Player) Voting() bool { return p.Class != nil && p.Class.Voting(p.classEnv()) }

// Revealable reports whether there are votes that only the presenter sees.
func (p *Player) Revealable() bool { return p.Class != nil && p.Class.CanReveal(p.classEnv()) }

package player

import "github.com/informerscope/informerscope/internal/ui/effect"

// Forward carries a message of a feature that has its own model, such as the quiz or Live.
type Forward struct{ Msg any }

// send handles a message.
func (p *Player) send(msg Msg) {
	if m, ok := msg.(Forward); ok {
		msg = m.Msg
	}
	switch m := msg.(type) {
	case interface{ do(*Player) }:
		m.do(p)
		return
	case effect.Got:
		p.got(m)
		return
	case effect.Rang:
		p.rang(m)
		return
	case effect.Hidden:
		p.hidden(m)
		return
	}
	if forwardSource(p, msg) || forwardShare(p, msg) || forwardCalls(p, msg) {
		return
	}
	if p.forwardClass(msg) || p.forwardQuiz(msg) || p.forwardEditor(msg) || p.forwardOrders(msg) {
		return
	}
	handled := p.forwardLive(msg) || p.forwardPlayground(msg)
	if !handled {
		p.quiet = true
	}
}

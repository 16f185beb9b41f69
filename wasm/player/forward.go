package player

// Forward carries a message of a feature that has its own model, such as the quiz or Live.
type Forward struct{ Msg any }

// send handles a message.
func (p *Player) send(msg Msg) {
	if m, ok := msg.(Forward); ok {
		msg = m.Msg
	}
	if m, ok := msg.(interface{ do(*Player) }); ok {
		m.do(p)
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

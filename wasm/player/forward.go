package player

// Forward carries a message of a feature that has its own model, such as the quiz or Live.
type Forward struct{ Msg any }

func (m Forward) do(p *Player) {
	if forwardSource(p, m.Msg) || forwardShare(p, m.Msg) || forwardCalls(p, m.Msg) {
		return
	}
	handled := p.forwardLive(m.Msg) || p.forwardPlayground(m.Msg) || p.forwardFeature(m.Msg)
	if !handled {
		p.quiet = true
	}
}

package player

import "github.com/informerscope/informerscope/internal/ui/effect"

// carry carries out an effect that features share.
func (p *Player) carry(e effect.Effect) {
	switch e := e.(type) {
	case effect.Timer:
		if e.After < 0 {
			p.untimer(e.Name)
		} else {
			p.timer(e.Name, e.After)
		}
	case effect.SkipRender:
		p.quiet = true
	case effect.Shell:
		p.emit(e)
	}
}

package tour

import "github.com/informerscope/informerscope/internal/screen"

// Pace implements [screen.Paced]. Each stop has two steps, without and with its part. The last stop has one.
func (p *Page) Pace() screen.Pace {
	at, last := p.position(), len(stops)-1
	pace := screen.Pace{Step: 2 * at, Where: p.stop().say(p.T, "name"), IsOver: at == last}
	switch {
	case p.model == nil:
		pace.Now = p.Title()
	case p.model.isOn:
		pace.Step++
		pace.Now, pace.Next = p.stop().sentence(p.T, true), stops[at+1].say(p.T, "question")
	default:
		pace.Now = p.Title() + p.T("play.between") + p.stop().sentence(p.T, false)
		pace.Next = p.stop().sentence(p.T, true)
	}
	return pace
}

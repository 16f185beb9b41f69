package start

import "github.com/informerscope/informerscope/internal/screen"

// Pace implements [screen.Paced].
func (p *Page) Pace() screen.Pace {
	n, last := p.StartStep().N, Steps()-1
	pace := screen.Pace{Step: n, Now: p.T("start." + steps[n].id), IsOver: n == last}
	pace.Where = p.CountOf("speaker.step", n+1, last+1)
	if n < last {
		pace.Next = p.T("start." + steps[n+1].id)
	}
	return pace
}

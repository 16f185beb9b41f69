package start

import "github.com/informerscope/informerscope/internal/screen"

// Pace implements [screen.Paced].
func (p *Page) Pace() screen.Pace {
	n, last := p.StartStep().N, Steps()-1
	pace := screen.Pace{Step: n, Last: last, Now: p.T("start." + steps[n].id), IsOver: n == last}
	if n < last {
		pace.Next = p.T("start." + steps[n+1].id)
	}
	return pace
}

package playground

import (
	"strconv"

	"github.com/informerscope/informerscope/internal/screen"
)

// Pace implements [screen.Paced]. In an exercise, it follows the message advance.
func (p *Page) Pace() screen.Pace {
	h := p.Head()
	if h == nil {
		return screen.Pace{}
	}
	_, _, now := p.Mode().Headline()
	pace := screen.Pace{Step: h.Step, Now: now}
	x, is := h.Exercise, &p.Practice
	isOpen := x != nil && !is.Told && !is.Reached
	if isOpen {
		pace.Now = p.T("ex.goal") + p.T("join.colon") + x.Text(p.Lang(), "goal")
	}
	switch {
	case isOpen && is.Hints < x.Hints:
		pace.Next = p.CountOf("ex.hint", is.Hints+1, x.Hints) + p.T("join.colon") + x.Text(p.Lang(), "hint"+strconv.Itoa(is.Hints+1))
	case isOpen:
		pace.Next = p.T("teach.solution")
	case h.Last():
		pace.IsOver = true
	default:
		pace.Next = p.Teller().Caption(p.MomentAt(h.Step + 1))
	}
	return pace
}

package lesson

import "github.com/informerscope/informerscope/internal/screen"

// Pace implements [screen.Paced].
func (p *Page) Pace() screen.Pace {
	h := p.Head()
	if h == nil || h.Run == nil { // the scenario is still loading
		return screen.Pace{}
	}
	_, _, now := p.Headline()
	pace := screen.Pace{Step: h.Step, Now: now, IsOver: h.Last() && !p.InTurn(), CanGoBack: p.InTurn()}
	pace.Where = p.CountOf("speaker.step", h.Step, h.Line.Last())
	switch {
	case h.Last():
	case p.QuestionOpen():
		q := p.openQuestion()
		pace.Now = "◆ " + q.Text(p.Lang())
		pace.Next = p.T("speaker.answer", "answer", q.Lesson.Options(p.Lang(), q.Gate.ID)[0])
	case p.Turns.questionIsDue():
		pace.Next = p.T("speaker.question", "question", p.openQuestion().Text(p.Lang()))
	default:
		pace.Next = p.Teller().Tale(p.MomentAt(h.Step + 1))
	}
	return pace
}

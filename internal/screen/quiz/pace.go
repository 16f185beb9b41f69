package quiz

import "github.com/informerscope/informerscope/internal/screen"

// Pace implements [screen.Paced]. A question and its answer are one step, and the end of the quiz is the last.
func (p *Page) Pace() screen.Pace {
	m, lang := &p.Model, p.Lang()
	pace := screen.Pace{Step: m.At, CanGoBack: len(m.Picked) > 0}
	q, isAsked := m.Current()
	if !isAsked {
		closing := p.QuizScreen().Closing
		pace.Now, pace.IsOver = p.T("quiz.over"), p.unfolded >= len(closing)
		if !pace.IsOver {
			pace.Now, pace.Next = closing[p.unfolded].Text, p.T("speaker.answer", "answer", closing[p.unfolded].Answer)
		}
		return pace
	}
	pace.Where = p.CountOf("quiz.at", m.At+1, len(m.Questions))
	answer := p.T("speaker.answer", "answer", q.Lesson.Options(lang, q.Gate.ID)[0])
	switch _, isAnswered := m.Answered(); {
	case !isAnswered:
		pace.Now, pace.Next = "◆ "+q.Text(lang), answer
	case m.At+1 < len(m.Questions):
		pace.Now, pace.Next = answer, p.T("speaker.question", "question", m.Questions[m.At+1].Text(lang))
	default:
		pace.Now, pace.Next = answer, p.T("quiz.over")
	}
	return pace
}

package player

import (
	"github.com/informerscope/informerscope/internal/screen/class"
	"github.com/informerscope/informerscope/internal/screen/editor"
	"github.com/informerscope/informerscope/internal/screen/quiz"
	"github.com/informerscope/informerscope/internal/screen/stage/interleavings"
	"github.com/informerscope/informerscope/internal/ui/effect"
)

// Each extracted feature is a package under internal/ui. The file of the feature in this package carries out
// its effects, and keeps its released names. A released type cannot become an alias, because the API check
// rejects an alias to another package.

// forwardFeature gives a message to the feature that it belongs to, and reports whether there is one.
func (p *Player) forwardFeature(m any) bool {
	switch m := m.(type) {
	case quiz.Answer, quiz.Next, quiz.Retry, quiz.Restart:
		p.updateQuiz(m)
	case quiz.Print:
		Print{}.do(p)
	case interleavings.Open:
		OpenOrders{}.do(p)
	case interleavings.Play:
		PlayWay{}.do(p)
	case interleavings.Close, interleavings.Closed, interleavings.PickState, interleavings.PickFault, interleavings.PickOriginal,
		interleavings.TakeStep, interleavings.UntakeStep:
		p.updateOrders(m)
	case class.Answer:
		Answer(m).do(p)
	case class.Around, class.Return, class.Lost, class.Reveal, class.ToggleCode, class.CodeClosed, class.Rejoin, class.Leave:
		p.updateClass(m)
	case editor.Typed, editor.Cursor, editor.ToLine, editor.Fill, editor.RunAll, editor.Stop, editor.Translate, editor.TypedTranslation:
		p.updateOpenEditor(m)
	case editor.Save:
		Take(m).do(p)
	default:
		return false
	}
	return true
}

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

package router

import (
	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/editor"
	"github.com/informerscope/informerscope/internal/screen/lesson"
	"github.com/informerscope/informerscope/internal/screen/live"
	"github.com/informerscope/informerscope/internal/screen/playground"
	"github.com/informerscope/informerscope/internal/screen/quiz"
	"github.com/informerscope/informerscope/internal/screen/start"
)

// sendReleased gives a message that package player exports to its screen, even if that screen is closed.
// Programs can send these messages on any page. Do not add the messages of a new screen.
func (r *Router) sendReleased(msg screen.Msg) bool {
	head := r.Head() // a page without a stage keeps the previous one
	hasSession := head != nil && head.Session != nil
	switch m := msg.(type) {
	case screen.Fold:
		return r.Playground.Update(msg) // the stage folds the other panels
	case playground.RunCommand, playground.Redo, playground.Branch, playground.Drop, playground.Unsettle,
		playground.OpenForm, playground.OpenHeader, playground.FillIn, playground.Write, playground.FindVerb, playground.Give,
		playground.Hint, playground.Solve, playground.Anew:
		r.Playground.Update(msg)
	case playground.Settle:
		if hasSession {
			r.Playground.Update(msg)
		}
	case playground.SetHeader, playground.LeaveOut:
		if hasSession || head == nil { // a lesson or a trace cannot take other settings
			r.Playground.Update(msg)
		}
	case playground.Undo:
		if hasSession {
			r.undoCommand()
		}
	case playground.Choose:
		if m.What == "key" {
			r.state.Tools.Key = m.Value
		} else {
			r.state.Tools.Pod = m.Value
		}
	case editor.Fill, editor.RunAll, editor.Stop, editor.Translate, editor.ToLine:
		r.Editor.Update(msg)
	case quiz.Answer, lesson.Retry:
		r.Lesson.Update(msg)
	case live.Choose, live.Knob, live.Find, live.Select, live.Skip, live.SetIndexes,
		live.WatchOpened, live.WatchFrame, live.WatchClosed:
		r.Live.Update(msg)
	case quiz.Next, quiz.Retry, quiz.Restart, start.StartAction:
		// These only render the page.
	default:
		return false
	}
	return true
}

// undoCommand takes back the session's last command. The playground does so only while it shows its buttons.
func (r *Router) undoCommand() {
	r.Stop()
	head := r.Head()
	head.Playing = false
	step, err := head.Session.Undo()
	if err != nil {
		r.Say(screen.Unable(err), true)
		return
	}
	r.state.Tools.Rest = nil
	r.Say(nil, false)
	head.Follow(step)
}

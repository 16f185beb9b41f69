package class

import (
	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/editor"
	"github.com/informerscope/informerscope/internal/screen/files"
	"github.com/informerscope/informerscope/internal/screen/lesson"
	"github.com/informerscope/informerscope/internal/screen/quiz"
	"github.com/informerscope/informerscope/internal/screen/stage"
	"github.com/informerscope/informerscope/internal/ui/dom"
	"github.com/informerscope/informerscope/internal/ui/effect"
)

// Member is this app's part in a class. It presents or follows any screen.
type Member struct {
	*stage.Stage
	Files  *files.Loader
	Lesson *lesson.Page
	Model  *Model // nil outside a class
	packed packedFile
}

// packedFile is the presenter's own scenario, as a link carries it.
type packedFile struct {
	file *files.File
	n    int    // of the request
	text string // "" until the answer arrives
}

// Ballot returns a lesson's question as a vote, or nil outside a class.
func (mb *Member) Ballot(q quiz.Question) *dom.Node {
	if mb.Model == nil {
		return nil
	}
	return mb.ClassScreen().Ballot(q, mb.Lang())
}

// EnterClass joins the class that the link named. An embedded page is in no class.
func (mb *Member) EnterClass() {
	if m, effects := Join(mb.Kept); m != nil && !mb.Hash.Embed {
		mb.Model = m
		mb.carry(effects)
	}
}

// ClassEnv returns the app's state for the model.
func (mb *Member) ClassEnv() Env {
	env := Env{Now: mb.Now, Say: mb.T, Asking: mb.Ask.Open}
	if g := mb.Gate(); g != nil {
		env.Options = len(g.Options)
	}
	return env
}

// Update handles a message of the class, and reports whether msg is one.
func (mb *Member) Update(msg screen.Msg) bool {
	switch m := msg.(type) {
	case quiz.Answer:
		isVote := mb.Voting()
		if isVote {
			mb.Apply(m)
		}
		return isVote
	case editor.Compressed:
		if m.N == mb.packed.n {
			mb.packed.text = m.Text
		}
		return m.N < 0
	case Connected, Frame, Disconnected, Rejoin, Leave,
		Around, Return, Lost, Reveal, ToggleCode, CodeClosed:
		mb.Apply(msg)
		return true
	}
	return false
}

// Apply passes a message to the model, if there is a class.
func (mb *Member) Apply(msg any) {
	if mb.Model == nil {
		mb.Quiet = true
		return
	}
	mb.carry(mb.Model.Update(mb.ClassEnv(), msg))
}

func (mb *Member) carry(effects []effect.Effect) {
	c := mb.Model
	for _, e := range effects {
		switch e := e.(type) {
		case Connect:
			mb.Runs++
			c.Run = mb.Runs
			e.Run = mb.Runs
			mb.Emit(e)
		case Disconnect:
			mb.Emit(effect.Cancel{Run: c.Run})
		case Probe:
			mb.Emit(effect.Get{Run: c.Run, What: "class", URL: URL})
		case Resume:
			mb.resume(e.Link)
		case Follow:
			mb.follow(e)
		case CloseQuestion:
			mb.Ask.Open = false
		case Left:
			mb.Model = nil
		default:
			mb.Carry(e, func(string) { mb.Apply(Reconnect{}) })
		}
	}
}

// ClassScreen returns the class for display. Its model is nil outside a class.
func (mb *Member) ClassScreen() Screen {
	if mb.Model == nil {
		return Screen{}
	}
	return Screen{Model: mb.Model, Env: mb.ClassEnv(), Site: mb.Env.Base,
		Unshared: mb.Unshared(), HandsOn: mb.handsOn(), Projected: mb.Hash.Present}
}

// Voting reports whether an option that is picked is a vote.
func (mb *Member) Voting() bool { return mb.Model != nil && mb.Model.Voting(mb.ClassEnv()) }

// Revealable reports whether there are votes that only the presenter sees.
func (mb *Member) Revealable() bool { return mb.Model != nil && mb.Model.CanReveal(mb.ClassEnv()) }

// IsActive reports whether the app is in a class that has not ended.
func (mb *Member) IsActive() bool { return mb.Model != nil && mb.Model.State != Over }

func (mb *Member) IsAttendee() bool { return mb.IsActive() && !mb.Model.Leads }

// HasWandered reports whether an attendee has stopped following the presenter.
func (mb *Member) HasWandered() bool { return mb.IsAttendee() && !mb.Model.Follows }

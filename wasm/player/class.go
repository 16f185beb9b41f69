package player

import (
	"github.com/informerscope/informerscope/internal/screen/class"
	"github.com/informerscope/informerscope/internal/ui/effect"
)

// Class is this page's part in a class.
type Class struct {
	Code    string
	Leads   bool   // it presents
	State   string // one of the below
	Why     string // it is away or over: a message
	Follows bool   // and does not look around
	View    ClassView
	Vote    int  // the option that was picked; -1 is none
	LostAt  int  // the step's number
	Large   bool // the code is shown to the room

	run   int // identifies the current connection
	model class.Model
}

// ClassView is the state of the class that the server sends.
type ClassView class.Room

// States of a class.
const (
	ClassJoining = class.Joining
	ClassHere    = class.Here
	ClassAway    = class.Away
	ClassOver    = class.Over
)

// CodeID is the id of the dialog with the code.
const CodeID = class.CodeID

// load returns the model with the values of the released fields, and publish copies them back.
func (c *Class) load() *class.Model {
	c.model.Status = class.Status{Code: c.Code, Leads: c.Leads, State: c.State, Why: c.Why, Follows: c.Follows,
		Room: class.Room(c.View), Vote: c.Vote, LostAt: c.LostAt, Large: c.Large}
	return &c.model
}

func (c *Class) publish() {
	m := &c.model
	*c = Class{m.Code, m.Leads, m.State, m.Why, m.Follows, ClassView(m.Room), m.Vote, m.LostAt, m.Large, c.run, *m}
}

// enterClass joins the class that the link named. An embedded page is in no class.
func (p *Player) enterClass() {
	if m, effects := class.Join(p.kept); m != nil && !p.Hash.Embed {
		p.Class = &Class{model: *m}
		p.carryClass(effects)
	}
}

func (p *Player) classEnv() class.Env {
	env := class.Env{Now: p.now, Say: p.T, Asking: p.Ask.Open}
	if g := p.Gate(); g != nil {
		env.Options = len(g.Options)
	}
	return env
}

func (p *Player) updateClass(msg any) {
	if p.Class == nil {
		p.quiet = true
		return
	}
	p.carryClass(p.Class.load().Update(p.classEnv(), msg))
}

// fromClass is updateClass for a message of a connection. It drops those of earlier connections.
func (p *Player) fromClass(run int, msg any) {
	if p.Class == nil || run != p.Class.run {
		p.quiet = true
		return
	}
	p.updateClass(msg)
}

func (p *Player) carryClass(effects []effect.Effect) {
	c := p.Class
	c.publish()
	for _, e := range effects {
		switch e := e.(type) {
		case class.Connect:
			p.runs++
			c.run = p.runs
			p.emit(Attend{c.run, class.URL})
		case class.Disconnect:
			p.emit(Cancel{Run: c.run})
		case class.Probe:
			p.emit(Get{Run: c.run, What: "class", URL: class.URL})
		case class.Send:
			p.emit(Send(e))
		case class.Resume:
			p.resume(e.Link)
		case class.Follow:
			p.followClass(e)
		case class.CloseQuestion:
			p.Ask.Open = false
		case class.Left:
			p.Class = nil
		default:
			p.carry(e)
		}
	}
}

// attend connects to the class again.
func (p *Player) attend() { p.updateClass(class.Reconnect{}) }

// classless takes the response to [class.Probe].
func (p *Player) classless(m Got) { p.fromClass(m.Run, class.Probed{Status: m.Code}) }

// ClassScreen returns the class for display. Its model is nil outside a class.
func (p *Player) ClassScreen() class.Screen {
	if p.Class == nil {
		return class.Screen{}
	}
	return class.Screen{Model: p.Class.load(), Env: p.classEnv(), Site: p.env.Base,
		Unshared: p.Unshared(), HandsOn: p.handsOn(), Projected: p.Hash.Present}
}

func inClass(p *Player) bool  { return p.Class != nil && p.Class.State != ClassOver }
func follower(p *Player) bool { return inClass(p) && !p.Class.Leads }
func astray(p *Player) bool   { return follower(p) && !p.Class.Follows }

type (
	// Attend connects to a class. The shell answers with ClassOpened, ClassFrame and ClassClosed.
	Attend struct {
		Run int
		URL string
	}
	// Send sends a message to the class.
	Send struct{ Text string }
)

func (e Attend) String() string { return "attend " + e.URL }
func (e Send) String() string   { return "send " + e.Text }

type (
	// ClassOpened, ClassFrame and ClassClosed are what comes of Attend.
	ClassOpened struct{ Run int }
	ClassFrame  struct {
		Run   int
		Frame []byte
	}
	ClassClosed struct {
		Run    int
		Reason string
	}
	// Around looks around, or returns to what is presented.
	Around struct{}
	// Return returns to what is presented.
	Return struct{}
	// Lost says that this step was too fast, or takes it back.
	Lost struct{}
	// Reveal shows the votes to all.
	Reveal struct{}
	// ClassCode shows the code to the room, or no longer; CodeClosed says that its dialog is closed.
	ClassCode  struct{}
	CodeClosed struct{}
	// Rejoin tries again now, also where another page has begun to present.
	Rejoin struct{}
	// LeaveClass leaves for good.
	LeaveClass struct{}
)

func (m ClassOpened) do(p *Player) { p.fromClass(m.Run, class.Connected{}) }
func (m ClassFrame) do(p *Player)  { p.fromClass(m.Run, class.Frame{Data: m.Frame}) }
func (m ClassClosed) do(p *Player) { p.fromClass(m.Run, class.Disconnected{Reason: m.Reason}) }
func (Around) do(p *Player)        { p.updateClass(class.Around{}) }
func (Return) do(p *Player)        { p.updateClass(class.Return{}) }
func (Lost) do(p *Player)          { p.updateClass(class.Lost{}) }
func (Reveal) do(p *Player)        { p.updateClass(class.Reveal{}) }
func (ClassCode) do(p *Player)     { p.updateClass(class.ToggleCode{}) }
func (CodeClosed) do(p *Player)    { p.updateClass(class.CodeClosed{}) }
func (Rejoin) do(p *Player)        { p.updateClass(class.Rejoin{}) }
func (LeaveClass) do(p *Player)    { p.updateClass(class.Leave{}) }

// Voting reports whether an option that is picked is a vote.
func (p *Player) Voting() bool { return p.Class != nil && p.Class.load().Voting(p.classEnv()) }

// Votes returns the votes for each option of the open question, and their sum, or nil if they are not shown.
func (p *Player) Votes() (votes []int, of int) {
	if p.Class == nil {
		return nil, 0
	}
	return p.Class.load().Votes(p.classEnv())
}

// Revealable reports whether there are votes that only the presenter sees.
func (p *Player) Revealable() bool { return p.Class != nil && p.Class.load().CanReveal(p.classEnv()) }

// IsLost reports whether this attendee is lost at the step that is presented.
func (p *Player) IsLost() bool { return p.Class.load().IsLost() }

// ClassLink returns the link that attendees open.
func (p *Player) ClassLink() string { return p.ClassScreen().JoinLink() }

// ClassQR returns the URL of an image of that link, or "" if the link works only on this machine.
func (p *Player) ClassQR() string { return p.ClassScreen().QRCode() }

// ClassCounts says how many attendees follow, and how many are lost.
func (p *Player) ClassCounts() string { return p.Class.load().Counts(p.T) }

// ClassLine says what this page is doing in the class.
func (p *Player) ClassLine() string { return p.ClassScreen().Line() }

// ClassSays returns the counts for the presenter's screen reader. They change at most every ten seconds.
func (p *Player) ClassSays() string {
	if p.Class == nil {
		return ""
	}
	return p.Class.model.Announcement()
}

package start

import (
	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/route"
	"github.com/informerscope/informerscope/internal/ui/dom"
)

// Page is the screen "Start here".
type Page struct {
	*screen.Context
	Course Course
	model  *Model
}

// Course is what "Start here" needs from the course, which keeps the user's progress.
type Course interface {
	Teaching() bool
	Onward() (link, title string)
	StepStart(n, last int)
}

// Update implements [screen.Screen].
func (p *Page) Update(msg screen.Msg) bool {
	m, ok := msg.(StartAction)
	if ok {
		m.do(p)
	}
	return ok
}

// View implements [screen.Screen].
func (p *Page) View() screen.View {
	title := p.T("start.title")
	env := p.viewEnv()
	v := screen.View{Title: title, BodyClass: "guided", Body: []*dom.Node{dom.H1().Text(title), p.StartStep().View(env)}}
	if toggles := (view{p.StartStep(), env}).toggles(); env.NoControls && toggles != nil {
		v.ClassRow = dom.Div().Class("class-row").Body(toggles...)
	}
	return v
}

// Link implements [screen.Screen]. The link already has the step.
func (*Page) Link(*route.Hash) {}

// StartAction is a press of a button in "Start here". Action is Back, Next or an action of the step.
type StartAction struct{ Action string }

// StartStep returns the step of "Start here" that the URL names.
func (p *Page) StartStep() *Model {
	n := min(max(p.Hash.Step, 0), Steps()-1)
	if p.model == nil || p.model.N != n {
		p.model = Open(n)
	}
	return p.model
}

func (m StartAction) do(p *Page) {
	switch step := p.StartStep(); m.Action {
	case Back:
		p.Hash.Step = max(step.N-1, 0)
	case Next:
		p.next(step.N)
	default:
		step.Do(m.Action)
	}
	p.schedule()
}

// next goes to the step after n. A presenter's remote has no other way to the next lesson.
func (p *Page) next(n int) {
	last := Steps() - 1
	if n == last && p.Course.Teaching() {
		link, _ := p.Course.Onward()
		p.Follow(link)
	}
	p.Hash.Step = min(n+1, last)
	if n < last {
		p.Course.StepStart(n+1, last)
	}
}

func (p *Page) schedule() {
	if p.StartStep().Busy() {
		p.StartTimer(PageName, p.StartStep().Dwell(), p.tick)
	} else {
		p.StopTimer(PageName)
	}
}

// tick shows the controller's next action.
func (p *Page) tick() {
	if !p.Shows(p) {
		p.model = nil // the reader has left in the middle of the step
		return
	}
	if step := p.StartStep(); step.Busy() {
		step.Tick()
	}
	p.schedule()
}

// Key returns the message of a key in "Start here".
func (p *Page) Key(name string) screen.Msg {
	switch name {
	case "ArrowLeft", "PageUp":
		return StartAction{Back}
	case "ArrowRight", "PageDown":
		return StartAction{Next}
	}
	return nil
}

func (p *Page) viewEnv() Env {
	onward, _ := p.Course.Onward()
	message := func(action string) dom.Msg { return StartAction{Action: action} }
	env := Env{Lang: p.Lang(), Text: p.T, Onward: onward, Message: message, Palette: p.Palette(), Still: p.Hash.Frame.Motion == "none"}
	env.Mount = func(name string, drawings *dom.Node) *dom.Node {
		return dom.Lazy(dom.Part{Name: name, Key: drawings, Render: func() *dom.Node { return drawings }})
	}
	env.NoControls = p.AttendsOnPhone()
	return env
}

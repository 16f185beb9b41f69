package tour

import (
	"time"

	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/running"
	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/home"
	"github.com/informerscope/informerscope/internal/screen/home/demo"
	"github.com/informerscope/informerscope/internal/screen/route"
	"github.com/informerscope/informerscope/internal/ui/graphhost"
)

// Page is the screen of the tour.
type Page struct {
	*screen.Context
	Home   *home.Page // it draws the last stop
	Course Course

	// While the page is open, it has one of these.
	model *model
	whole *home.Model

	explained string // the part whose explanation is open
	hasAnswer bool   // to the reader's last action, for screen readers
	hasMoved  bool   // to this stop from another, which screen readers must hear too
	noWebGL   bool
	render    func()
}

// Course is what the tour needs from the course, which keeps the user's progress.
type Course interface {
	StepTour(n, last int)
	Onward() (link, title string)
	Teaching() bool
	HasShownStop() bool
}

// The messages of the tour.
type (
	// Play resumes or pauses.
	Play struct{ On bool }
	// Step pauses, and moves the time on a little.
	Step struct{}
	// Flip switches the part on or off.
	Flip    struct{}
	change  struct{ key string }
	restart struct{}
	// advance is Next or Back. It shows each stop without and then with its part.
	advance struct{ by int }
)

func (p *Page) stop() *stop { return &stops[p.position()] }

func (p *Page) position() int { return min(max(p.Hash.Step, 0), len(stops)-1) }

func (p *Page) isOpen() bool { return p.model != nil || p.whole != nil }

// Dismiss closes an explanation, or else stops following a key. It reports whether there was either.
func (p *Page) Dismiss() bool {
	if p.whole != nil {
		return p.whole.Dismiss()
	}
	wasOpen := p.model != nil && p.explained != ""
	p.explained = ""
	return wasOpen
}

// Whole returns the home page's graph while the last stop is open, or nil.
func (p *Page) Whole() *home.Model { return p.whole }

// Update implements [screen.Screen].
func (p *Page) Update(msg screen.Msg) bool {
	switch msg := msg.(type) {
	case screen.Stay: // a link that changes only the language or the theme keeps the run
		stays := p.isOpen() && msg.Was.Step == p.Hash.Step
		isRestyled := msg.Was.Theme != p.Hash.Theme || msg.Was.Lang != p.Hash.Lang
		if stays && (p.Hash.Own != "" || !isRestyled) {
			p.followSwitch()
		}
		return stays
	case screen.Open:
		p.open()
	case screen.Leave:
		p.model, p.whole = nil, nil
	case advance:
		p.advance(msg.by)
	default:
		if p.whole != nil {
			return p.updateWhole(msg)
		}
		return p.model != nil && p.updateModel(msg)
	}
	return true
}

func (p *Page) move(by int) {
	if to := p.position() + by; to >= 0 && to < len(stops) {
		p.Hash.Step, p.Hash.Own = to, ""
		p.open()
		p.hasMoved = true
	}
}

func (p *Page) advance(by int) {
	isForward := by > 0
	switch {
	case p.model != nil && p.model.isOn != isForward:
		p.model.paused = false
		p.updateModel(Flip{})
	case isForward && (p.whole != nil || p.Course.HasShownStop()):
		if link, _ := p.Course.Onward(); !p.Hash.Embed {
			p.Follow(link)
		}
	case isForward:
		p.move(by)
	case p.position() > 0:
		p.move(by)
		p.updateModel(Flip{})
	}
}

func (p *Page) open() {
	p.Hash.Step, p.hasMoved = p.position(), false
	p.model, p.whole, p.explained, p.hasAnswer = nil, nil, "", false
	if s := p.stop(); s.part != 0 {
		p.model = newModel(s, p.motion())
		p.followSwitch()
		return
	}
	p.whole = home.New(demo.Link{})
}

// followSwitch sets the switch as the link says.
func (p *Page) followSwitch() {
	if isOn := route.Own(p.Hash, switchParameter) == "1"; p.model != nil && p.model.isOn != isOn {
		p.model.flip()
	}
}

func (p *Page) updateWhole(msg screen.Msg) bool {
	switch msg := msg.(type) {
	case Play:
		p.whole.Update(home.Play(msg))
	case Step:
		p.whole.Update(home.Step{AtOnce: true})
	default:
		return false
	}
	return true
}

func (p *Page) updateModel(msg screen.Msg) bool {
	m := p.model
	switch msg := msg.(type) {
	case Play:
		m.idle, m.paused = 0, !msg.On
		return true
	case home.Explain:
		p.explained = msg.Toggled(p.explained)
		return true
	case Step:
		m.step()
	case Flip:
		m.idle = 0
		m.flip()
		if !p.Hash.Embed {
			p.Course.StepTour(p.position()+1, len(stops)-1) // the last stop has no switch
		}
	case change:
		m.click(msg.key)
	case restart:
		m.paused = false
		m.restart()
	default:
		return false
	}
	m.idle, p.hasAnswer = 0, true
	return true
}

// Link implements [screen.Screen]. The link already has the stop.
func (p *Page) Link(h *route.Hash) {
	if p.model == nil {
		return
	}
	route.SetOwn(h, switchParameter, "")
	if p.model.isOn {
		route.SetOwn(h, switchParameter, "1")
	}
}

// Key implements [screen.Keyed].
func (p *Page) Key(name string) screen.Msg {
	if p.Course.Teaching() { // otherwise, these keys scroll the page
		switch name {
		case "PageUp":
			return advance{-1}
		case "PageDown":
			return advance{1}
		}
	}
	switch name {
	case "ArrowLeft":
		return advance{-1}
	case "ArrowRight":
		return advance{1}
	case "k":
		return Play{On: !p.isPlaying()}
	}
	return nil
}

func (p *Page) isPlaying() bool {
	return p.whole != nil && p.whole.Playing() || p.model != nil && p.model.isPlaying()
}

// Now returns the time since the start of the run.
func (p *Page) Now() time.Duration {
	if p.whole != nil {
		return p.whole.Now()
	}
	return p.model.run.Now()
}

func (p *Page) motion() running.Motion {
	switch {
	case p.Home.ViewEnv().Still:
		return running.None
	case p.noWebGL:
		return running.Sparse
	}
	return running.Full
}

func (p *Page) size() demo.Size {
	return GraphSize(p.stop().part, p.Home.GraphSize())
}

// Offer puts the graph of a stop with a switch into page. Call it after each render.
func (p *Page) Offer(page *graphhost.Page, dispatch func(func() (render bool))) {
	if p.model == nil {
		return
	}
	p.noWebGL = page.Painter == nil
	p.render = func() { dispatch(func() bool { return true }) }
	page.Graph = p
	page.StageID = stageID
	page.OnInput = func() {
		if p.model != nil {
			p.model.keepAwake()
		}
	}
}

// Frame implements [graphhost.Graph].
func (p *Page) Frame(graphhost.Size) (diagram.Frame, graphhost.Size) {
	size := p.size()
	if p.model == nil { // a frame was due when the reader left
		return diagram.Frame{}, graphhost.Size{W: size.W, H: size.H}
	}
	return frameOf(p.model.run, size, p.Lang(), p.T), graphhost.Size{W: size.W, H: size.H}
}

// NeedsFrames implements [graphhost.Graph].
func (p *Page) NeedsFrames() bool { return p.model != nil && p.model.isPlaying() }

// Tick implements [graphhost.Graph]. The elements change only when the graph stops for lack of input.
func (p *Page) Tick(elapsed time.Duration) {
	p.model.tick(elapsed)
	p.wakeIfPresented()
	if p.model.timedOut() {
		p.render()
	}
}

package speaker

import (
	"time"

	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/class"
	"github.com/informerscope/informerscope/internal/screen/route"
)

const (
	clockTimer = "speaker-clock"
	// maxClock is how long the clock runs without a cue, so that a forgotten window comes to rest.
	maxClock = time.Hour
)

// Page is the screen of the speaker view.
type Page struct {
	*screen.Context
	Class *class.Member

	cue      *cue // nil until the first one
	received time.Time
	source   letter // of the last cue from another tab; Rank is 0 if that tab may have closed

	qrOf, qrPath string // a link, and its QR code
	qrSize       int
}

type download struct{}

// Update implements [screen.Screen].
func (p *Page) Update(msg screen.Msg) bool {
	switch m := msg.(type) {
	case screen.Open:
		p.Emit(Broadcast{encode(letter{Hello: true})})
	case screen.Leave:
		p.StopTimer(clockTimer)
	case screen.Changed:
		p.runClock()
	case Heard:
		p.hear(decode[letter](m.Text))
	case class.Cued:
		p.show(decode[*cue](string(m.Data)))
	case press:
		if p.isRemote() {
			p.Class.SendPrivately(m)
		} else {
			p.Emit(Broadcast{encode(letter{Press: &m, Tab: p.source.Tab})})
		}
	case download:
		p.Emit(p.cue.Class.Download(p.Now.Location()))
	default:
		return false
	}
	return true
}

// isRemote reports whether the view was opened with the presenter's secret, and so talks through the server.
func (p *Page) isRemote() bool { return p.Class.Model != nil && p.Class.Model.Speaks }

// isRefused reports whether the tab has another part in a class: it is an attendee's, or it is the projector itself.
func (p *Page) isRefused() bool { return p.Class.Model != nil && !p.isRemote() }

func (p *Page) hear(l letter) {
	switch {
	case p.Class.Model != nil:
		p.Quiet = true
	case l.Moved:
		p.source.Rank = 0
		p.Emit(Broadcast{encode(letter{Hello: true})})
	case l.Cue != nil && (l.Tab == p.source.Tab || l.Rank >= p.source.Rank):
		p.source = l
		p.show(l.Cue)
	default:
		p.Quiet = true
	}
}

func (p *Page) show(c *cue) {
	isRepeated := c != nil && p.cue != nil && c.Sent == p.cue.Sent
	if c == nil {
		return
	}
	if p.cue == nil || c.Stop != p.cue.Stop {
		p.Emit(ShowStop{})
	}
	if p.cue = c; !isRepeated { // the server repeats a cue when the presenter comes or goes
		p.received = p.Now
	}
}

// ShowStop is the effect that scrolls to the start of the notes, and to the open stop in the list.
type ShowStop struct{}

func (ShowStop) String() string { return "show stop" }

// isConnected reports whether a press reaches the presenting tab.
func (p *Page) isConnected() bool {
	if c := p.Class.Model; c != nil {
		return c.State == class.Here && c.View.Led && p.cue != nil
	}
	return p.source.Rank > 0
}

// elapsed returns the time since the class's first step.
func (p *Page) elapsed() time.Duration {
	if p.cue.Class.Started == 0 {
		return 0
	}
	return time.Duration(p.cue.Sent-p.cue.Class.Started)*time.Second + p.Now.Sub(p.received)
}

func (p *Page) runClock() {
	isRunning := p.cue != nil && p.cue.Class.Started != 0 && p.Now.Sub(p.received) < maxClock
	if isRunning && !p.Window.Hidden && !p.HasTimer(clockTimer) {
		p.StartTimer(clockTimer, time.Second-p.elapsed()%time.Second, func() {})
	}
}

// Link implements [screen.Screen].
func (*Page) Link(*route.Hash) {}

// Key implements [screen.Keyed]. A remote works whichever window has the focus.
func (p *Page) Key(name string) screen.Msg {
	switch name {
	case "PageDown", "ArrowRight":
		return press{Button: next}
	case "PageUp", "ArrowLeft":
		return press{Button: back}
	}
	return nil
}

// Package home is the home page: the running graph with its controls, its link parameters and Share fields, and the
// links below it. It does no I/O. Package demo simulates, and package host paints the frames in a browser.
package home

import (
	"time"

	"github.com/informerscope/informerscope/internal/diagram/layout"
	"github.com/informerscope/informerscope/internal/diagram/running"
	"github.com/informerscope/informerscope/internal/screen/home/demo"
	"github.com/informerscope/informerscope/internal/ui/dom"
)

// PageName is the value of the link parameter p.
const PageName = "home"

const (
	// idleLimit is how long the graph runs without input.
	idleLimit = time.Minute
	// maxTick limits the time that one frame simulates, so that tokens do not jump after a stall.
	maxTick = 250 * time.Millisecond
	// stepMotion is how much of a step is animated. A longer step then jumps to its end.
	stepMotion = 4 * time.Second
)

// Model is the state of the home page.
type Model struct {
	link   demo.Link
	demo   *demo.Demo
	motion running.Motion
	draft  draft
	acts   acts

	paused    bool
	stepLeft  time.Duration // of the motion of a step
	idle      time.Duration // since the last input
	pointed   Point
	explained string         // the part whose explanation is open
	held      *demo.Sentence // stays while the user is about to follow its link
	announced *demo.Sentence // the answer to the user's last action, for screen readers
}

// The messages of the home page.
type (
	// Play resumes or pauses.
	Play struct{ On bool }
	// Step pauses at the next sentence. During a step, it ends that step at once.
	Step struct{ AtOnce bool }
	// Change updates a Pod in the API server.
	Change struct{ Key string }
	// Slide sets the slider with a name. A value outside its range is clamped.
	Slide struct{ Name, Value string }
	// Follow highlights a key. The empty key ends that.
	Follow struct{ Key string }
	// Point names a key at a place in the graph. The zero Point names none.
	Point struct {
		Key string
		At  layout.Point
	}
	holdSentence struct{ on bool }
)

// New returns the home page of a link, at its first frame.
func New(l demo.Link) *Model { return &Model{link: l, demo: l.Simulate(), motion: running.Full} }

// Enter forgets where the pointer was, and how long it was idle, when the user left the page.
func (m *Model) Enter() {
	m.pointed = Point{}
	m.explained = ""
	m.held = nil
	m.announced = nil
	m.idle = 0
}

// Open applies a link. Only other names restart the simulation.
func (m *Model) Open(l demo.Link) {
	switch {
	case l.Names != m.link.Names:
		next := New(l)
		next.paused = m.paused
		next.SetMotion(m.motion)
		*m = *next
	case l.Values != m.link.Values:
		m.demo.Set(l.Settings())
	}
	m.link = l
}

// Update handles a message. Every message but Point resumes a graph that stopped for lack of input.
func (m *Model) Update(msg dom.Msg) {
	switch msg := msg.(type) {
	case Point:
		m.pointed = msg
		return
	case holdSentence:
		m.held = nil
		if msg.on {
			m.held = new(m.demo.Sentence())
		}
		return
	case Play:
		m.paused = !msg.On
		m.stepLeft = 0
	case Step:
		m.acts.steps++
		m.step(msg.AtOnce)
	case Change:
		m.acts.clicks++
		m.acts.clicked = msg.Key
		m.demo.Change(msg.Key)
		m.announce()
	case Follow:
		m.demo.Follow(msg.Key)
	case Explain:
		m.explained = msg.Toggled(m.explained)
	case Slide:
		m.slide(msg)
	}
	m.idle = 0
}

func (m *Model) step(atOnce bool) {
	m.paused = true
	canMove := m.motion != running.None && m.stepLeft == 0
	if canMove && !atOnce {
		m.stepLeft = stepMotion
		return
	}
	m.demo.Step()
	m.endStep()
}

func (m *Model) continueStep(by time.Duration) {
	switch {
	case by >= m.stepLeft:
		m.step(true)
	case m.demo.StepTowards(m.Now() + by):
		m.endStep()
	default:
		m.stepLeft -= by
	}
}

func (m *Model) endStep() {
	m.stepLeft = 0
	m.announce()
}

func (m *Model) announce() {
	m.held = nil
	m.announced = new(m.demo.Sentence())
}

func (m *Model) slide(to Slide) {
	settings := m.demo.Settings()
	for _, s := range demo.Sliders {
		if s.Name == to.Name {
			s.Read(&settings, to.Value)
		}
	}
	m.demo.Set(settings)
}

// SetMotion chooses how much moves. With running.None, only Step advances the time.
func (m *Model) SetMotion(motion running.Motion) {
	if motion == m.motion {
		return
	}
	m.motion = motion
	m.demo.Graph().SetMotion(motion)
	if motion == running.None { // a still has no lag, so the sentence must catch up
		m.demo.AdvanceTo(m.Now() + time.Millisecond)
		m.demo.Step()
	}
}

// Tick advances a playing or stepping graph by the time since the last frame.
func (m *Model) Tick(elapsed time.Duration) {
	if m.stepLeft > 0 {
		m.continueStep(min(elapsed, maxTick))
	} else if m.Playing() {
		m.idle += elapsed
		m.AdvanceTo(m.Now() + min(elapsed, maxTick))
	}
}

// AdvanceTo moves the simulated time forward.
func (m *Model) AdvanceTo(t time.Duration) { m.demo.AdvanceTo(t) }

// Now returns the simulated time since the first frame.
func (m *Model) Now() time.Duration { return m.demo.Now() }

// KeepAwake restarts the minute without input, unless it is over.
func (m *Model) KeepAwake() {
	if !m.timedOut() {
		m.idle = 0
	}
}

func (m *Model) timedOut() bool { return m.idle >= idleLimit }

// Playing reports whether the time runs.
func (m *Model) Playing() bool { return !m.paused && !m.timedOut() && m.motion != running.None }

// NeedsFrames reports whether the picture can change without input.
func (m *Model) NeedsFrames() bool { return m.stepLeft > 0 || m.Playing() && m.demo.Moving() }

// Dismiss closes an explanation, or else stops following a key. It reports whether there was either.
func (m *Model) Dismiss() bool {
	switch {
	case m.explained != "":
		m.Update(Explain{})
	case m.Followed() != "":
		m.Update(Follow{})
	default:
		return false
	}
	return true
}

// Followed returns the highlighted key, or "".
func (m *Model) Followed() string { return m.demo.Followed() }

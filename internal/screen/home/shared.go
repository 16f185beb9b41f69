package home

import (
	"net/url"
	"strconv"

	"github.com/informerscope/informerscope/internal/screen/home/demo"
)

// maxRepeats limits the clicks that an attendee repeats at once.
const maxRepeats = 5

// acts counts the user's clicks and steps, so that attendees can repeat each of them once.
type acts struct {
	clicks, steps int
	clicked       string // the key of the last click

	// The counts of the state that was followed last.
	followedClicks, followedSteps int
	hasFollowed                   bool
}

// SharedState returns the sliders and what else attendees repeat. Each attendee has a simulation of their own.
func (m *Model) SharedState() url.Values {
	state := url.Values{}
	for _, s := range demo.Sliders {
		state.Set(s.Name, s.Number(m.demo.Settings()))
	}
	state.Set("paused", strconv.FormatBool(m.paused))
	state.Set("key", m.Followed())
	state.Set("clicks", strconv.Itoa(m.acts.clicks))
	state.Set("clicked", m.acts.clicked)
	state.Set("steps", strconv.Itoa(m.acts.steps))
	return state
}

// SetSharedState follows another model. It does not repeat the clicks and steps from before the first call.
func (m *Model) SetSharedState(state url.Values) {
	settings := m.demo.Settings()
	for _, s := range demo.Sliders {
		s.Read(&settings, state.Get(s.Name))
	}
	m.demo.Set(settings)
	if key := state.Get("key"); key != m.Followed() {
		m.Update(Follow{key})
	}
	if isPaused := state.Get("paused") == "true"; isPaused != m.paused {
		m.Update(Play{On: !isPaused})
	}
	m.idle = 0

	clicks, _ := strconv.Atoi(state.Get("clicks"))
	steps, _ := strconv.Atoi(state.Get("steps"))
	if m.acts.hasFollowed {
		for range min(clicks-m.acts.followedClicks, maxRepeats) {
			m.Update(Change{state.Get("clicked")})
		}
		if m.paused && steps > m.acts.followedSteps {
			m.Update(Step{})
		}
	}
	m.acts = acts{
		clicks: clicks, steps: steps, clicked: state.Get("clicked"),
		followedClicks: clicks, followedSteps: steps, hasFollowed: true,
	}
}

// SharedState implements [screen.Shared].
func (p *Page) SharedState() url.Values {
	p.Sync()
	return p.Model.SharedState()
}

// SetSharedState implements [screen.Shared].
func (p *Page) SetSharedState(state url.Values) {
	p.Sync()
	p.Model.SetSharedState(state)
}

package tour

import (
	"net/url"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/informerscope/informerscope/internal/screen/tour/trial"
)

// maxSharedTime exceeds the length of every run.
const maxSharedTime = time.Hour

// SharedState implements [screen.Shared]. It has the clicks, because they change the numbers.
func (p *Page) SharedState() url.Values {
	if p.whole != nil {
		return p.whole.SharedState()
	}
	m, state := p.model, url.Values{}
	state.Set("on", strconv.FormatBool(m.isOn))
	state.Set("compared", strconv.FormatBool(m.hasBeenOn))
	for _, click := range m.clicks {
		state.Add("click", click.Key+"_"+click.At.String())
	}
	if m.paused {
		state.Set("at", m.run.Now().String())
	}
	return state
}

// SetSharedState implements [screen.Shared].
func (p *Page) SetSharedState(state url.Values) {
	if p.whole != nil {
		p.whole.SetSharedState(state)
		return
	}
	m := p.model
	from, mustReplay := m.run.Now(), false
	if clicks := m.readClicks(state["click"]); !slices.Equal(clicks, m.clicks) {
		m.restart()
		from, mustReplay = m.opening(), true
		for _, click := range clicks {
			m.script.Click(click)
			from = click.At // the presenter is at the last click
		}
		m.clicks = clicks
		m.measure()
	}
	if isOn := state.Get("on") == "true"; isOn != m.isOn {
		m.isOn = isOn
		from, mustReplay = m.opening(), true
	}
	at, isPaused := readTime(state.Get("at"))
	if isPaused {
		from, mustReplay = at, true
	}
	m.hasBeenOn = m.isOn || state.Get("compared") == "true"
	m.paused, m.idle = isPaused, 0
	if mustReplay {
		m.replay(from)
	}
}

func (m *model) readClicks(written []string) (clicks []trial.Change) {
	for _, click := range written[:min(len(written), trial.MaxClicks)] {
		key, when, _ := strings.Cut(click, "_")
		if at, ok := readTime(when); ok && slices.Contains(m.script.Pods, key) {
			clicks = append(clicks, trial.Change{At: at, Key: key})
		}
	}
	return clicks
}

func readTime(written string) (at time.Duration, ok bool) {
	at, err := time.ParseDuration(written)
	return at, err == nil && at >= 0 && at <= maxSharedTime
}

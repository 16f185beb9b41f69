package live

import (
	"maps"
	"strings"
	"time"

	"github.com/informerscope/informerscope/internal/diagram/replay"
	"github.com/informerscope/informerscope/internal/story/tell"
	"github.com/informerscope/informerscope/internal/text"
)

// past asks the narrator about earlier moments. It is a paused copy of the model, so the view stays as it is.
type past struct{ *Live }

func (l *Live) newPast() past {
	p := past{new(*l)}
	p.connectParts()
	p.frozen, p.following, p.playback = -1, following{}, playback{}
	p.missingNamespace = "" // only the present is known
	p.env.IsTerse = func() bool { return true }
	return p
}

// isHint reports whether a message asks the user to do something. The viewer of a clip has no cluster.
func isHint(key string) bool {
	return strings.HasPrefix(key, "live.try") || strings.HasPrefix(key, "live.why")
}

// headlineAt implements [replay.Source.Headline].
func (l *Live) headlineAt(at time.Duration, lang string) string {
	return l.newPast().headline(at, lang)
}

// headline returns "" for a moment that has left the history, or at which the watch had a problem. It gives no
// reason for stale data, because an error can have an address or a path.
func (p past) headline(at time.Duration, lang string) string {
	if int64(at) < p.line.Step(p.firstStep()).At {
		return ""
	}
	if step := stepAt(p.line, int64(at)); step != p.frozen { // a seek copies the whole state
		p.frozen, p.now, p.frozenStates = step, p.line.At(step), nil
	}
	p.frozenAt, p.news = int64(at), news{}
	teller := p.env.Teller()
	teller.Lang = lang
	teller.Say = func(key string, args ...string) string {
		if isHint(key) {
			return ""
		}
		return text.In(lang, key, args...)
	}
	p.env.Teller = func() tell.Teller { return teller }
	if since := p.staleSince(); !since.IsZero() {
		return strings.TrimSpace(teller.Say("live.stale", "time", tell.TimeOfDay(since), "why", ""))
	}
	if !isHealthy(p.facts()) {
		return ""
	}
	p.updateNews()
	_, _, line := p.Headline()
	return strings.TrimSpace(line)
}

// headlines returns every headline of the history, in each language that the app has loaded.
func (l *Live) headlines() (all []replay.Headline) {
	p := l.newPast()
	for _, at := range l.newsMoments() {
		h := replay.Headline{At: at, Text: map[string]string{}}
		for _, lang := range text.Langs() {
			if !text.For(lang).Has("history.events") {
				continue
			}
			if line := p.headline(at, lang); line != "" {
				h.Text[lang] = line
			}
		}
		if len(all) == 0 || !maps.Equal(h.Text, all[len(all)-1].Text) {
			all = append(all, h)
		}
	}
	return all
}

// newsMoments returns the times at which the headline can change: after steps of the simulation, and each second,
// because ages grow.
func (l *Live) newsMoments() (moments []time.Duration) {
	// A playback slows a burst down, so it needs every step. Each costs a copy of the caches, which limits their number.
	const maxSteps, maxCopiedObjects = 2000, 2_000_000
	allowed := min(maxSteps, maxCopiedObjects/max(l.cachedCount(), 1)+1)
	first, last := l.firstStep(), l.line.Last()
	timeOf := func(step int) time.Duration { return time.Duration(l.line.Step(step).At) }
	for apart := time.Duration(0); ; apart = max(2*apart, time.Millisecond) {
		moments = moments[:0]
		steps := 0
		for at := timeOf(first); at <= timeOf(last); {
			moments = append(moments, at)
			next := at + max(newsEvery, apart)
			if step := stepAt(l.line, int64(at)); step < last && timeOf(step+1) <= next {
				next = timeOf(max(step+1, stepAt(l.line, int64(at+apart))))
				steps++
			}
			at = next
		}
		if steps <= allowed {
			return moments
		}
	}
}

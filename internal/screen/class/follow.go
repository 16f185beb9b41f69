package class

import (
	"cmp"
	"net/url"
	"strings"
	"time"

	"github.com/informerscope/informerscope/internal/screen/plan"
	"github.com/informerscope/informerscope/internal/screen/route"
	"github.com/informerscope/informerscope/internal/ui/effect"
)

// unsharedSuffix follows the last shared link while the presenter is on a screen that cannot be shared.
const unsharedSuffix = "&unseen=1"

// MaxLink is the length in bytes of the longest link that the server relays.
const MaxLink = 3500 - len(unsharedSuffix)

// CanShare reports whether the link of a screen can be sent to the class. An empty link cannot.
func CanShare(link string) bool { return link != "" && len(link) <= MaxLink }

// stateParam precedes the [screen.Shared] state at the end of a link.
const stateParam = "&state="

// splitState separates a link from its screen's state.
func splitState(link string) (place string, state url.Values) {
	place, written, _ := strings.Cut(link, stateParam)
	query, _ := url.QueryUnescape(written) // a damaged state is an empty one
	state, _ = url.ParseQuery(query)
	return place, state
}

const (
	// showTimer is the name of the timer whose message is [StateChanged].
	showTimer = "class-show"
	// stateRest is the least time between two states of a screen. A slider changes faster than the server allows.
	stateRest = 100 * time.Millisecond
)

// Present tells the class what the presenter shows, if that has changed. link is "" for a screen that has no link.
func (m *Model) Present(env Env, link string) []effect.Effect {
	options := 0
	if !CanShare(link) {
		link = cmp.Or(strings.TrimSuffix(m.link, unsharedSuffix), m.View.Link, "p=home") + unsharedSuffix
	} else if env.Asking && env.Options <= plan.MaxAnswers { // the server would end the connection for more
		options = env.Options
	}
	isSamePoll := env.Poll == m.poll
	if link == m.link && options == m.options && isSamePoll {
		return nil
	}
	place, _, _ := strings.Cut(link, stateParam)
	before, _, _ := strings.Cut(m.link, stateParam)
	isSameScreen := place == before && options == m.options && isSamePoll
	if wait := stateRest - env.Now.Sub(m.sentAt); isSameScreen && wait > 0 {
		return []effect.Effect{effect.Timer{Name: showTimer, After: min(wait, stateRest)}}
	}
	m.link, m.options, m.sentAt = link, options, env.Now
	if !isSamePoll {
		m.poll, m.askedAt, m.hasTallied = env.Poll, env.Now, false
	}
	return m.send(map[string]any{"type": "show", "link": link, "options": options, "poll": m.poll})
}

// reportSolved tells the server once that an attendee has solved the presenter's exercise.
func (m *Model) reportSolved(hasSolved bool) []effect.Effect {
	isNews := hasSolved && !m.sentSolved
	m.sentSolved = hasSolved
	if !isNews {
		return nil
	}
	return m.send(map[string]any{"type": "solved", "at": m.View.At})
}

// Observe takes the place that an attendee sees after a message. An attendee who has gone to another
// place stops following. The effect tells the server when the attendee stops or starts.
func (m *Model) Observe(place string, byUser bool) []effect.Effect {
	if !byUser {
		m.link = place
	} else if place != m.link {
		m.Follows = false
	}
	browsing := !m.Follows
	if browsing == m.sentBrowsing {
		return nil
	}
	m.sentBrowsing, m.leftDuring = browsing, exerciseOf(m.View.Link)
	return m.send(map[string]any{"type": "browse", "on": browsing})
}

func exerciseOf(link string) string {
	h, _ := route.Parse(link)
	if h.Page == "play" && h.File { // the presenter's own exercise
		return strings.Join(digestsIn(link), "")
	}
	return h.Exercise
}

// follow returns the effect that takes an attendee to the presenter. Unless force is true, the attendee's
// screen stays if the presenter's has stayed. An attendee who left during an exercise returns when it is over.
func (m *Model) follow(before Model, force bool) []effect.Effect {
	exerciseIsOver := m.leftDuring != "" && m.View.Link != "" && m.leftDuring != exerciseOf(m.View.Link)
	if !m.Follows && !exerciseIsOver {
		return nil
	}
	m.Follows = true
	if m.View.Link == "" || !force && m.View.Link == before.View.Link {
		return []effect.Effect{Follow{}}
	}
	voteEnded := before.View.Question > 0 && m.View.Question != before.View.Question
	return []effect.Effect{Follow{Link: m.View.Link, VoteEnded: voteEnded, Vote: before.Vote}}
}

func (m *Model) toggleAround() []effect.Effect {
	if m.Leads || !m.Follows {
		return m.returnToPresenter()
	}
	m.Follows = false
	return []effect.Effect{CloseQuestion{}}
}

func (m *Model) returnToPresenter() []effect.Effect {
	if m.Leads || m.Follows {
		return skipRender()
	}
	m.Follows = true
	return m.follow(*m, true)
}

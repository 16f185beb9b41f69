package class

import (
	"cmp"
	"strings"

	"github.com/informerscope/informerscope/internal/ui/effect"
)

// unsharedSuffix follows the last shared link while the presenter is on a screen that cannot be shared.
const unsharedSuffix = "&unseen=1"

// MaxLink is the length in bytes of the longest link that the server relays.
const MaxLink = 3500 - len(unsharedSuffix)

// CanShare reports whether the link of a screen can be sent to the class. An empty link cannot.
func CanShare(link string) bool { return link != "" && len(link) <= MaxLink }

// Present tells the class what the presenter shows, if that has changed. link is "" for a screen that has no link.
func (m *Model) Present(env Env, link string) []effect.Effect {
	options := 0
	switch hasBegun := m.View.Link != "" || m.link != ""; {
	case CanShare(link):
		if env.Asking {
			options = env.Options
		}
	case hasBegun:
		link = cmp.Or(strings.TrimSuffix(m.link, unsharedSuffix), m.View.Link) + unsharedSuffix
	default:
		return nil
	}
	if link == m.link && options == m.options {
		return nil
	}
	m.link, m.options = link, options
	return m.send(map[string]any{"type": "show", "link": link, "options": options})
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
	m.sentBrowsing = browsing
	return m.send(map[string]any{"type": "browse", "on": browsing})
}

// follow returns the effect that takes an attendee to the presenter. Unless force is true, the attendee's
// screen stays if the presenter's has stayed.
func (m *Model) follow(before Model, force bool) []effect.Effect {
	if !m.Follows || m.View.Link == "" {
		return nil
	}
	if !force && m.View.Link == before.View.Link {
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

package class

import (
	"encoding/hex"
	"strconv"
	"strings"
	"time"

	"github.com/informerscope/informerscope/internal/story/tell"
	"github.com/informerscope/informerscope/internal/ui/dom"
)

// announceEvery limits how often a screen reader reads the counts.
const announceEvery = 10 * time.Second

// Screen is a class with what its views need.
type Screen struct {
	*Model
	Env Env
	// Site is the web app's URL, without a fragment.
	Site string
	// Unshared is true if the presenter looks at a screen that the class cannot see.
	Unshared bool
	// HandsOn is true on a shared screen in which each attendee acts alone.
	HandsOn bool
	// Projected is true on a projector.
	Projected bool

	inExercise bool
	needsToken bool // only attendees who have the server's token can follow the screen

	speakerLink func() *dom.Node
}

// Counts says how many attendees follow, browse on their own, and are lost.
func (m *Model) Counts(say tell.Say) string {
	counts := []string{say("class.follow", "n", strconv.Itoa(m.View.Followers-m.View.Browsing))}
	if m.View.Browsing > 0 {
		counts = append(counts, say("class.browsing", "n", strconv.Itoa(m.View.Browsing)))
	}
	if m.View.Lost > 0 {
		counts = append(counts, say("class.lost", "n", strconv.Itoa(m.View.Lost)))
	}
	if m.View.Before > 0 {
		counts = append(counts, say("class.before", "n", strconv.Itoa(m.View.Before)))
	}
	return strings.Join(counts, " · ")
}

func (m *Model) solved(say tell.Say) string {
	return say("class.solved", "n", strconv.Itoa(m.View.Solved), "of", strconv.Itoa(m.View.Followers))
}

func (m *Model) announce(env Env) {
	if env.Now.Sub(m.announcedAt) < announceEvery {
		return
	}
	counts := m.Counts(env.Say)
	if m.View.Solved > 0 {
		counts = m.solved(env.Say) + " · " + counts
	}
	if counts != m.announced {
		m.announced, m.announcedAt = counts, env.Now
	}
}

// Line says what this tab is doing in the class.
func (s Screen) Line() string {
	say := s.Env.Say
	switch {
	case s.State == Over, s.State == Away:
		return say(s.Why)
	case s.State == Joining:
		return say("class.joining")
	case s.Leads && s.Unshared:
		return say("class.unshared")
	case s.Leads && s.hasNewCode && s.View.Followers == 0:
		return say("class.newCode")
	case s.needsToken && s.Follows:
		return say("class.token")
	case s.Leads && s.inExercise:
		return s.solved(say) + " · " + s.Counts(say)
	case s.Leads:
		return s.Counts(say)
	case !s.hasBegun:
		return say("class.waiting")
	case !s.View.Led || s.View.Link == "":
		return say("class.unled")
	case !s.Follows && s.View.Question > 0 && !s.View.Revealed:
		return say("class.around.vote")
	case !s.Follows:
		return say("class.around")
	case s.presenterUnshared:
		return say("class.unshared")
	case s.Voting(s.Env) && !s.View.Revealed && s.Vote == NoVote:
		return say("class.asked")
	case s.HandsOn:
		return say("class.handsOn")
	}
	return say("class.following")
}

// JoinLink returns the link that attendees open.
func (s Screen) JoinLink() string { return s.Site + "#class=" + s.Code }

// QRCode returns the URL of an image of [Screen.JoinLink], or "" if that link works only on this machine.
func (s Screen) QRCode() string {
	if IsLoopback(s.Site) {
		return ""
	}
	return URL + "/" + hex.EncodeToString([]byte(s.JoinLink()))
}

// IsLoopback reports whether a link works only on this machine.
func IsLoopback(link string) bool {
	_, host, _ := strings.Cut(link, "://")
	return strings.HasPrefix(host, "localhost") || strings.HasPrefix(host, "127.") || strings.HasPrefix(host, "[::1]")
}

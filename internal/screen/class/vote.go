package class

import (
	"encoding/json"
	"time"

	"github.com/informerscope/informerscope/internal/ui/effect"
)

// A step this soon after a question has opened is the second half of a double tap. A slower one is too, if nobody has
// voted yet.
const (
	quickTap = 250 * time.Millisecond
	slowTap  = time.Second
)

// held is the class's open vote, as an attendee keeps it through a reload and a restart of the server.
type held struct {
	Poll, Link string
	Vote       int
}

func (m *Model) hold(h held) []effect.Effect {
	if h == m.held {
		return nil
	}
	m.held = h
	text, _ := json.Marshal(h) // of strings and a number
	return []effect.Effect{effect.Keep{Tab: true, Name: heldKey, Text: string(text)}}
}

// syncVote takes an attendee's vote from the server, or repeats it if the server lacks it. isFresh is true for the
// first view of a poll on a connection.
func (m *Model) syncVote(counted int, isFresh bool) (effects []effect.Effect) {
	v := m.View
	if isFresh || v.Revealed {
		m.Vote = counted
	}
	switch {
	case v.Link == "": // the server has restarted, and its presenter will ask again
		return nil
	case v.Question == 0:
		return m.hold(held{})
	}
	hasOwnVote := m.held.Poll == v.Poll && m.held.Link != "" && m.held.Vote != NoVote
	if hasOwnVote && m.held.Vote != m.Vote && !v.Revealed {
		m.Vote = m.held.Vote
		effects = m.sendVote()
	}
	return append(effects, m.hold(held{v.Poll, v.Link, m.Vote})...)
}

// RoomAsks reports whether the class votes on the question before the host's next step.
func (m *Model) RoomAsks(env Env) bool {
	return m.View.Question > 0 && env.Options > 0 && env.Options == m.View.Options
}

// Voting reports whether an answer is a vote.
func (m *Model) Voting(env Env) bool {
	isFollowing := !m.Leads && m.Follows && m.State != Over
	return isFollowing && m.View.Question > 0 && env.Asking
}

// Votes returns the votes for each option of the open question, and their sum. votes is nil if this tab cannot see them.
func (m *Model) Votes(env Env) (votes []int, total int) {
	isOpen := env.Asking && m.RoomAsks(env) && m.hasCurrentPoll()
	takesPart := isOpen && (m.Leads || m.Voting(env))
	if !takesPart || len(m.View.Votes) != m.View.Options {
		return nil, 0
	}
	for _, n := range m.View.Votes {
		total += n
	}
	return m.View.Votes, total
}

// hasCurrentPoll is false while the server's last view is of another poll than the presenter has sent last.
func (m *Model) hasCurrentPoll() bool {
	return m.poll == "" || m.View.Poll == "" || m.poll == m.View.Poll
}

// CanReveal reports whether there are votes that only the presenter sees.
func (m *Model) CanReveal(env Env) bool {
	votes, _ := m.Votes(env)
	return votes != nil && m.Leads && !m.View.Revealed
}

// IsLost reports whether the attendee is lost at the presenter's current step.
func (m *Model) IsLost() bool { return m.LostAt > 0 && m.LostAt == m.View.At }

// vote changes the attendee's vote, until the votes are revealed.
func (m *Model) vote(env Env, option int) []effect.Effect {
	if !m.Voting(env) || m.View.Revealed || option == m.Vote || option < 0 {
		return nil
	}
	m.Vote = option
	return append(m.sendVote(), m.hold(held{m.View.Poll, m.View.Link, option})...)
}

func (m *Model) sendVote() []effect.Effect {
	return m.send(map[string]any{"type": "vote", "question": m.View.Question, "option": m.Vote})
}

func (m *Model) reveal(env Env) []effect.Effect {
	if !m.CanReveal(env) {
		return nil
	}
	return m.send(map[string]any{"type": "reveal", "question": m.View.Question})
}

// tally takes the presenter's step at an open question, and shows the votes. It returns false if the step should go
// on to the answer. That is always so once the votes were asked for, so that a lost connection cannot stop the presenter.
func (m *Model) tally(env Env) (effects []effect.Effect, ok bool) {
	if !m.mustTally(env) {
		return nil, false
	}
	_, ballots := m.Votes(env)
	if since := env.Now.Sub(m.askedAt); since < quickTap || since < slowTap && ballots == 0 {
		return nil, true
	}
	m.hasTallied = true
	return m.reveal(env), true
}

func (m *Model) mustTally(env Env) bool {
	isPresenting := m.Leads && m.State == Here
	isVoting := isPresenting && m.options > 0 && env.Asking
	isRevealed := m.hasTallied || m.View.Revealed && m.hasCurrentPoll()
	return isVoting && !isRevealed && m.View.Followers > 0
}

func (m *Model) toggleLost() []effect.Effect {
	if m.Leads || m.State != Here || m.View.At == 0 {
		return skipRender()
	}
	if m.IsLost() {
		m.LostAt = 0
	} else {
		m.LostAt = m.View.At
	}
	return m.sendLost()
}

func (m *Model) sendLost() []effect.Effect {
	return m.send(map[string]any{"type": "lost", "at": m.View.At, "on": m.IsLost()})
}

package class

import "github.com/informerscope/informerscope/internal/ui/effect"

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
	isOpen := env.Asking && m.RoomAsks(env)
	takesPart := isOpen && (m.Leads || m.Voting(env))
	if !takesPart || len(m.View.Votes) != m.View.Options {
		return nil, 0
	}
	for _, n := range m.View.Votes {
		total += n
	}
	return m.View.Votes, total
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
	if !m.Voting(env) || m.View.Revealed || option == m.Vote {
		return nil
	}
	m.Vote = option
	return m.sendVote()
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
// on to the answer. That is always so the second time, so that a lost connection cannot stop the presenter.
func (m *Model) tally(env Env) (effects []effect.Effect, ok bool) {
	if !m.mustTally(env) {
		return nil, false
	}
	m.hasTallied = true
	return m.reveal(env), true
}

func (m *Model) mustTally(env Env) bool {
	isPresenting := m.Leads && m.State == Here
	isVoting := isPresenting && m.options > 0 && env.Asking
	isRevealed := m.hasTallied || m.View.Revealed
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

// resend repeats an attendee's responses on a new connection.
func (m *Model) resend() (effects []effect.Effect) {
	if m.IsLost() {
		effects = m.sendLost()
	}
	if m.Vote >= 0 && !m.View.Revealed {
		effects = append(effects, m.sendVote()...)
	}
	return effects
}

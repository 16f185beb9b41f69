package class

import "github.com/informerscope/informerscope/internal/ui/effect"

// RoomAsks reports whether the class votes on the question before the host's next step.
func (m *Model) RoomAsks(env Env) bool {
	return m.Room.Question > 0 && env.Options > 0 && env.Options == m.Room.Options
}

// Voting reports whether an [Answer] is a vote.
func (m *Model) Voting(env Env) bool {
	isFollowing := !m.Leads && m.Follows && m.State != Over
	return isFollowing && m.Room.Question > 0 && env.Asking
}

// Votes returns the votes for each option of the open question, and their sum. votes is nil if this tab cannot see them.
func (m *Model) Votes(env Env) (votes []int, total int) {
	isOpen := env.Asking && m.RoomAsks(env)
	takesPart := isOpen && (m.Leads || m.Voting(env))
	if !takesPart || len(m.Room.Votes) != m.Room.Options {
		return nil, 0
	}
	for _, n := range m.Room.Votes {
		total += n
	}
	return m.Room.Votes, total
}

// CanReveal reports whether there are votes that only the presenter sees.
func (m *Model) CanReveal(env Env) bool {
	votes, _ := m.Votes(env)
	return votes != nil && m.Leads && !m.Room.Revealed
}

// IsLost reports whether the attendee is lost at the presenter's current step.
func (m *Model) IsLost() bool { return m.LostAt > 0 && m.LostAt == m.Room.At }

// vote changes the attendee's vote, until the votes are revealed.
func (m *Model) vote(env Env, option int) []effect.Effect {
	if !m.Voting(env) || m.Room.Revealed || option == m.Vote {
		return nil
	}
	m.Vote = option
	return m.sendVote()
}

func (m *Model) sendVote() []effect.Effect {
	return m.send(map[string]any{"type": "vote", "question": m.Room.Question, "option": m.Vote})
}

func (m *Model) reveal(env Env) []effect.Effect {
	if !m.CanReveal(env) {
		return nil
	}
	return m.send(map[string]any{"type": "reveal", "question": m.Room.Question})
}

func (m *Model) toggleLost() []effect.Effect {
	if m.Leads || m.State != Here || m.Room.At == 0 {
		return skipRender()
	}
	if m.IsLost() {
		m.LostAt = 0
	} else {
		m.LostAt = m.Room.At
	}
	return m.sendLost()
}

func (m *Model) sendLost() []effect.Effect {
	return m.send(map[string]any{"type": "lost", "at": m.Room.At, "on": m.IsLost()})
}

// resend repeats an attendee's responses on a new connection.
func (m *Model) resend() (effects []effect.Effect) {
	if m.IsLost() {
		effects = m.sendLost()
	}
	if m.Vote >= 0 && !m.Room.Revealed {
		effects = append(effects, m.sendVote()...)
	}
	return effects
}

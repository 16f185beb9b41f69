package room

import (
	"crypto/sha256"
	"encoding/base64"
	"encoding/json"
	"maps"
	"slices"
	"strconv"
	"strings"
)

// A poll is one vote on a question. The presenter names it, so it outlasts any change of the link.

const (
	maxPolls    = 64 // that the room remembers; the one that was open longest ago makes room
	maxReported = 4  // polls in the presenter's view: more than get ballots between two views
	maxPollID   = 256
	maxBallots  = 4 * MaxFollowers
	voterLength = 8 // characters

	// revealedMark precedes the ballots of a poll whose votes were revealed.
	revealedMark = "!"
)

type poll struct {
	id         string
	number     int // attendees vote by it
	options    int
	ballots    map[string]int // the option of each voter
	isRevealed bool
	about      json.RawMessage // only the presenter reads it
}

// Result is a poll as its presenter sees it.
type Result struct {
	About    json.RawMessage `json:"about"` // as the presenter has sent it
	Votes    []int           `json:"votes"`
	Revealed bool            `json:"revealed"`
	// Ballots lets the presenter continue the poll on a restarted server. A revealed poll has none once it is over.
	Ballots string `json:"ballots,omitempty"`
}

// voter returns the name under which a seat votes. It differs in each poll, so the presenter cannot trace an attendee.
func (p *poll) voter(seat string) string {
	sum := sha256.Sum256([]byte(seat + " " + p.id))
	return base64.RawURLEncoding.EncodeToString(sum[:])[:voterLength]
}

// cast adds or changes a ballot.
func (p *poll) cast(voter string, option int) {
	if _, hasVoted := p.ballots[voter]; hasVoted || len(p.ballots) < maxBallots {
		p.ballots[voter] = option
	}
}

func (p *poll) votes() []int {
	votes := make([]int, p.options)
	for _, option := range p.ballots {
		votes[option]++
	}
	return votes
}

// saved returns the ballots for restore.
func (p *poll) saved() string {
	var b strings.Builder
	if p.isRevealed {
		b.WriteString(revealedMark)
	}
	for _, voter := range slices.Sorted(maps.Keys(p.ballots)) {
		b.WriteString(voter + strconv.Itoa(p.ballots[voter]))
	}
	return b.String()
}

// restore adds the ballots that an earlier server has saved. A voter who has voted here since keeps the newer ballot.
func (p *poll) restore(saved string) {
	saved, wasRevealed := strings.CutPrefix(saved, revealedMark)
	p.isRevealed = p.isRevealed || wasRevealed
	for ; len(saved) > voterLength; saved = saved[voterLength+1:] {
		voter, option := saved[:voterLength], int(saved[voterLength]-'0')
		if _, hasVoted := p.ballots[voter]; !hasVoted && option < p.options {
			p.cast(voter, option)
		}
	}
}

// pollNamed returns the poll with an id and a number of options, and starts it if the room has none.
func (r *Room) pollNamed(id string, options int) *poll {
	if i := slices.IndexFunc(r.polls, func(p *poll) bool { return p.id == id && p.options == options }); i >= 0 {
		return r.polls[i]
	}
	r.asked++
	p := &poll{id: id, number: r.asked, options: options, ballots: map[string]int{}}
	r.polls = append(r.polls[max(0, len(r.polls)+1-maxPolls):], p)
	return p
}

// openPoll makes a poll the open one. nil closes the open poll.
func (r *Room) openPoll(p *poll) {
	if p != nil {
		r.polls = append(slices.DeleteFunc(r.polls, func(other *poll) bool { return other == p }), p)
	}
	r.open = p
}

// voteOf returns an attendee's option in the open poll, or -1.
func (r *Room) voteOf(p *person) int {
	if r.open == nil || len(r.open.ballots) == 0 {
		return -1
	}
	if option, hasVoted := r.open.ballots[p.voterIn(r.open)]; hasVoted {
		return option
	}
	return -1
}

// results returns the latest polls that have ballots, oldest first. The closed ones are among them, because a ballot
// can arrive just before the presenter moves on.
func (r *Room) results() (results []Result) {
	for _, p := range slices.Backward(r.polls) {
		if len(p.ballots) == 0 || p.about == nil || len(results) == maxReported {
			continue
		}
		result := Result{About: p.about, Votes: p.votes(), Revealed: p.isRevealed}
		if p == r.open || !p.isRevealed {
			result.Ballots = p.saved()
		}
		results = append(results, result)
	}
	slices.Reverse(results)
	return results
}

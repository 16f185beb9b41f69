package room

import (
	"crypto/rand"
	"fmt"
	"iter"
	"regexp"
	"slices"
)

// A seat is a random ID that a browser tab presents when it reconnects. It lets an attendee's
// vote and "lost" flag outlive the connection, for example across a reload. Only its own tab learns it.

// maxSeats exceeds MaxFollowers, so a full table always has a disconnected seat to evict.
const maxSeats = 2 * MaxFollowers

// seatForm is that of [rand.Text], which has 130 random bits.
var seatForm = regexp.MustCompile(`^[A-Z2-7]{26}$`)

// person is an attendee.
type person struct {
	seat    string
	isGuest bool // the client did not ask for a seat, and is forgotten when it disconnects
	conn    ID   // 0 while disconnected
	pace    bucket
	returns bucket

	lost     int    // the number of the step; 0 is nowhere
	browsing bool   // and so does not follow the presenter
	solvedAt int    // the number of the step at which the attendee solved an exercise, or 0
	files    string // the digests of the scenarios that the connection was last sent

	voter   string // caches the name in voterOf
	voterOf *poll
}

func (p *person) voterIn(open *poll) string {
	if p.voterOf != open {
		p.voter, p.voterOf = open.voter(p.seat), open
	}
	return p.voter
}

// holderOf returns the attendee who has a seat, or nil.
func (r *Room) holderOf(seat *string) *person {
	if seat == nil {
		return nil
	}
	if i := slices.IndexFunc(r.seats, func(p *person) bool { return same(p.seat, *seat) }); i >= 0 {
		return r.seats[i]
	}
	return nil
}

// admit returns a new attendee. A seat that an earlier server has given out stays, and so its ballots count once.
func (r *Room) admit(seat *string) *person {
	p := &person{seat: rand.Text(), isGuest: seat == nil}
	if p.isGuest {
		return p
	}
	if seatForm.MatchString(*seat) {
		p.seat = *seat
	}
	if len(r.seats) >= maxSeats {
		i := slices.IndexFunc(r.seats, func(p *person) bool { return !r.participating(p) })
		if i < 0 {
			i = slices.IndexFunc(r.seats, func(p *person) bool { return p.conn == 0 })
		}
		r.seats = slices.Delete(r.seats, i, i+1)
	}
	r.seats = append(r.seats, p)
	return p
}

// participating reports whether p is connected or has responded at the current step.
func (r *Room) participating(p *person) bool {
	isLost := p.lost > 0 && p.lost == r.at
	hasResponded := isLost || r.voteOf(p) >= 0 || r.hasSolved(p)
	return p.conn != 0 || hasResponded
}

// attendees yields every attendee once, connected or not.
func (r *Room) attendees() iter.Seq[*person] {
	return func(yield func(*person) bool) {
		for _, p := range r.seats {
			if !yield(p) {
				return
			}
		}
		for _, p := range r.followers {
			if p.isGuest && !yield(p) {
				return
			}
		}
	}
}

// withSeat returns a copy of the shared frame with p's seat and responses added.
func (r *Room) withSeat(p *person, frame []byte) []byte {
	return fmt.Appendf(nil, `%s,"seat":{"id":%q,"vote":%d,"lostAt":%d}}`, frame[:len(frame)-1], p.seat, r.voteOf(p), p.lost)
}

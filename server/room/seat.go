package room

import (
	"crypto/rand"
	"fmt"
	"iter"
	"slices"
)

// A seat is a random ID that a browser tab presents when it reconnects. It lets an attendee's
// vote and "lost" flag outlive the connection, for example across a reload.

// maxSeats exceeds MaxFollowers, so a full table always has a disconnected seat to evict.
const maxSeats = 2 * MaxFollowers

// attendee returns the holder of seat, or a new attendee with a new seat if seat is unknown.
// If seat is nil, the attendee gets no seat and is forgotten on disconnect.
func (r *Room) attendee(seat *string) *person {
	p := &person{vote: -1}
	if seat == nil {
		return p
	}
	if i := slices.IndexFunc(r.seats, func(p *person) bool { return same(p.seat, *seat) }); i >= 0 {
		return r.seats[i]
	}
	if len(r.seats) >= maxSeats {
		i := slices.IndexFunc(r.seats, func(p *person) bool { return !r.participating(p) })
		if i < 0 {
			i = slices.IndexFunc(r.seats, func(p *person) bool { return p.connections == 0 })
		}
		r.seats = slices.Delete(r.seats, i, i+1)
	}
	p.seat = rand.Text()
	r.seats = append(r.seats, p)
	return p
}

// participating reports whether p is connected or has responded at the current step.
func (r *Room) participating(p *person) bool {
	isLost := p.lost > 0 && p.lost == r.at
	hasResponded := isLost || p.vote >= 0 || r.hasSolved(p)
	return p.connections > 0 || hasResponded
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
			if p.seat == "" && !yield(p) {
				return
			}
		}
	}
}

// withSeat returns a copy of the shared frame with p's seat and responses added.
func (p *person) withSeat(frame []byte) []byte {
	return fmt.Appendf(nil, `%s,"seat":{"id":%q,"vote":%d,"lostAt":%d}}`, frame[:len(frame)-1], p.seat, p.vote, p.lost)
}

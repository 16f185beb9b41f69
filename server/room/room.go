package room

import (
	"crypto/rand"
	"crypto/subtle"
	"net/netip"
	"strconv"
	"strings"
	"time"
)

// Refusal is why a connection ends: it is the reason of its close frame.
type Refusal string

// The refusals.
const (
	WrongCode    Refusal = "WrongCode"
	TooManyTries Refusal = "TooManyTries" // wrong codes
	TooManyJoins Refusal = "TooManyJoins"
	Full         Refusal = "ClassFull"
	Malformed    Refusal = "Malformed"
	NotPresenter Refusal = "NotPresenter"
	TooFast      Refusal = "TooFast"
	Taken        Refusal = "Taken" // another page presents now, or has the attendee's seat
	Silent       Refusal = "Silent"
)

// Error implements error.
func (r Refusal) Error() string { return "room: " + string(r) }

// letters are those of a code: none is taken for another when it is read off a wall.
const (
	letters    = "ABCDEFGHJKMNPQRSTUVWXYZ23456789"
	codeLength = 6
)

// Code returns a code nobody guesses: there are 31⁶, and WrongInAll tries a minute.
func Code() string {
	code := make([]byte, 0, codeLength)
	for b := make([]byte, 1); len(code) < codeLength; {
		_, _ = rand.Read(b)                           // it never fails
		if i := int(b[0]); i < 256-256%len(letters) { // each letter as often as any other
			code = append(code, letters[i%len(letters)])
		}
	}
	return string(code)
}

// ID is one connection's place in the room.
type ID uint64

// Room is the state of a class. It is not safe for concurrent use.
type Room struct {
	code, secret string
	joining      int // connections that have knocked
	next         ID
	presenter    ID // 0 is nobody
	presents     bucket
	followers    map[ID]*person
	seats        []*person // oldest first
	callers      callers
	wrong        bucket
	speakers     speakers
	material     material
	files        files

	at, asked    int     // numbers: of the step, and of the newest poll
	exerciseFrom int     // the number of the first step of the exercise that is shown
	link         string  // as the presenter has sent it
	publicLink   string  // as attendees get it
	polls        []*poll // in the order in which they were last open
	open         *poll   // nil if no question is open

	news, forPresenter int // versions of the views
	frames             [2]struct {
		of   int
		text []byte
	}
}

// New returns an empty room. Who knows the secret presents.
func New(code, secret string) *Room {
	return &Room{code: code, secret: secret, followers: map[ID]*person{}, callers: callers{}, news: 1, forPresenter: 1}
}

// Knock counts a connection in that has said nothing yet, or refuses it.
func (r *Room) Knock(from netip.Addr, now time.Time) error {
	switch {
	case !r.callers.of(from, now).joins.take(now, JoinsPerMinute/60., JoinsPerMinute):
		return TooManyJoins
	case r.joining >= MaxJoining:
		return Full
	}
	r.joining++
	return nil
}

// Join takes the first message of a connection that has knocked, nil for none, and gives it a place. A presenter or a
// returning attendee takes the place of the earlier connection, which is over; 0 is none.
func (r *Room) Join(frame []byte, from netip.Addr, now time.Time) (id, over ID, err error) {
	r.joining--
	caller := r.callers.of(from, now)
	m, ok := parse(frame)
	claimsSecret := ok && m.Lead != nil
	presents := claimsSecret && same(*m.Lead, r.secret) // and is locked out by nobody
	holder := r.holderOf(m.Seat)
	isBack := ok && holder != nil && same(strings.ToUpper(*m.Code), r.code)
	replaces := isBack && holder.conn != 0
	switch {
	case presents && m.Type == "speak":
		id, err = r.joinSpeaker()
		return id, 0, err
	case presents, replaces:
	case isBack && len(r.followers) < MaxFollowers: // others' wrong codes must not keep an attendee out
	case caller.wrong.left(now, WrongPerMinute/60., WrongPerMinute) < 1, r.wrong.left(now, WrongInAll/60., WrongInAll) < 1:
		return 0, 0, TooManyTries
	case frame == nil:
		return 0, 0, Silent
	case !ok || m.Type != "join" && !claimsSecret:
		return 0, 0, Malformed
	case claimsSecret || !same(strings.ToUpper(*m.Code), r.code):
		caller.wrong.take(now, WrongPerMinute/60., WrongPerMinute)
		r.wrong.take(now, WrongInAll/60., WrongInAll)
		return 0, 0, WrongCode
	case len(r.followers) >= MaxFollowers:
		return 0, 0, Full
	}
	r.next++
	if !presents {
		if !isBack {
			holder = r.admit(m.Seat)
		} else if holder.returns.take(now, freeReturns/60., freeReturns) { // a school's network can drop everyone at once
			caller.joins.giveBack()
		}
		return r.next, r.connect(holder, r.next), nil
	}
	over, r.presenter, r.presents = r.presenter, r.next, bucket{}
	r.material.planIsDue, r.files.areDue = true, true
	r.speakers.version++
	r.changed()
	return r.next, over, nil
}

// connect gives an attendee a connection, and returns the one that it replaces, or 0.
func (r *Room) connect(p *person, id ID) (over ID) {
	over, p.conn = p.conn, id
	delete(r.followers, over)
	r.followers[id] = p
	p.browsing, p.files = false, "" // until the new connection says so, and has had them
	r.forPresenter++
	return over
}

func same(a, b string) bool { return subtle.ConstantTimeCompare([]byte(a), []byte(b)) == 1 }

// Leave removes a connection. Its vote still counts if it has a seat or the votes were revealed.
func (r *Room) Leave(id ID) {
	switch {
	case id == r.presenter:
		r.presenter = 0
		r.speakers.version++
		r.changed()
	case r.isSpeaker(id):
		r.leaveSpeaker(id)
	case r.followers[id] != nil:
		p := r.followers[id]
		if p.conn = 0; p.isGuest && r.takesVotes() { // it would vote again under another name
			delete(r.open.ballots, p.voterIn(r.open))
		}
		delete(r.followers, id)
		r.forPresenter++
	}
}

// Take takes a message of one who is in the room. An error ends the connection.
func (r *Room) Take(id ID, frame []byte, now time.Time) error {
	p := r.followers[id]
	switch {
	case r.isSpeaker(id):
		return r.takePress(id, frame, now)
	case p == nil && id != r.presenter:
		return Taken
	case p == nil && !r.presents.take(now, PresenterPace, 2*PresenterPace), p != nil && !p.pace.take(now, FollowerPace, 3*FollowerPace):
		return TooFast
	}
	m, ok := parse(frame)
	isPresenters := m.Type == "show" || m.Type == "reveal" || m.isUpload()
	switch {
	case !ok:
		return Malformed
	case isPresenters && p != nil:
		return NotPresenter
	case m.Type == "file":
		r.files.sent.add(file{digest: *m.Digest, data: m.Data})
	case m.Type == "poll":
		poll := r.pollNamed(*m.Poll, *m.Options)
		poll.about = m.Data
		poll.restore(*m.Ballots)
		r.forPresenter++
	case m.Type == "cue":
		r.speakers.cue = m.Data
		r.speakers.version++
	case m.Type == "show":
		r.show(*m.Link, *m.Options, m.Poll)
	case m.Type == "reveal":
		if r.takesVotes() && *m.Question == r.open.number {
			r.open.isRevealed = true
			r.changed()
		}
	case p == nil:
		return Malformed // the presenter does not vote
	case m.Type == "vote":
		switch {
		case !r.takesVotes() || *m.Question != r.open.number: // it came too late
		case *m.Option >= r.open.options:
			return Malformed
		default:
			r.open.cast(p.voterIn(r.open), *m.Option)
			r.forPresenter++
		}
	case m.Type == "browse":
		p.browsing = *m.On
		r.forPresenter++
	case m.Type == "solved":
		if *m.At > r.at {
			return Malformed
		}
		p.solvedAt = *m.At
		r.forPresenter++
	case m.Type == "lost":
		switch {
		case *m.At > r.at:
			return Malformed
		case *m.On:
			p.lost = *m.At
		case p.lost == *m.At:
			p.lost = 0
		}
		r.forPresenter++
	default:
		return Malformed // it has joined
	}
	return nil
}

// show shows a moment. If it has options, it opens the poll with that name, or else one that lasts as long as the step.
func (r *Room) show(link string, options int, name *string) {
	if place(link) != place(r.link) || r.at == 0 {
		r.at++
	}
	if exercise(link) != exercise(r.link) {
		r.exerciseFrom = r.at
	}
	var open *poll
	switch {
	case options == 0:
	case name != nil && *name != "":
		open = r.pollNamed(*name, options)
	case r.open != nil && place(link) == place(r.link) && r.open.options == options:
		open = r.open
	default:
		open = r.pollNamed(strconv.Itoa(r.asked+1), options)
	}
	public := r.files.publish(link)
	if link == r.link && public == r.publicLink && open == r.open {
		return
	}
	r.link, r.publicLink = link, public
	r.openPoll(open)
	r.changed()
}

func (r *Room) takesVotes() bool { return r.open != nil && !r.open.isRevealed }

func (r *Room) changed() { r.news++; r.forPresenter++ }

func (r *Room) hasSolved(p *person) bool { return r.exerciseFrom > 0 && p.solvedAt >= r.exerciseFrom }

// View is what one in the room is to see.
func (r *Room) View(id ID) View {
	v := View{V: Version, Type: "follower", At: r.at, Link: r.publicLink, Led: r.presenter != 0}
	absent := 0 // voters without a seat, who have not returned since a restart
	if p := r.open; p != nil {
		v.Question, v.Poll, v.Options, v.Revealed = p.number, p.id, p.options, p.isRevealed
		absent = len(p.ballots)
		if p.isRevealed || id == r.presenter {
			v.Votes = p.votes()
		}
	}
	if id != r.presenter {
		return v
	}
	v.Type, v.Link, v.Results = "presenter", r.link, r.results()
	v.Speaker, v.Presses, v.PlanProblem = r.speakers.newest, r.speakers.presses, r.material.planProblem
	for p := range r.attendees() {
		if r.voteOf(p) >= 0 {
			absent--
		}
		if r.participating(p) {
			v.Followers++
			if p.browsing {
				v.Browsing++
			}
			if r.hasSolved(p) {
				v.Solved++
			}
		}
		switch {
		case p.lost == 0:
		case p.lost == r.at:
			v.Lost++
		case p.lost == r.at-1:
			v.Before++
		}
	}
	v.Followers += absent
	return v
}

// Frame is View as it is sent, made once for all followers, and its version: another one is another view.
func (r *Room) Frame(id ID) (frame []byte, version int) {
	if r.isSpeaker(id) {
		return r.speakerFrame()
	}
	i, of := 0, r.news
	if id == r.presenter {
		i, of = 1, r.forPresenter
	}
	if f := &r.frames[i]; f.of != of {
		f.of, f.text = of, r.View(id).frame()
	}
	if id == r.presenter {
		return r.material.withPlan(r.files.forPresenter(r.link, r.frames[i].text)), of
	}
	if p := r.followers[id]; p != nil && !p.isGuest {
		return r.files.forAttendee(p, r.withSeat(p, r.frames[i].text)), of
	}
	return r.frames[i].text, of
}

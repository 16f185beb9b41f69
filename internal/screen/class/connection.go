package class

import (
	"encoding/json"
	"strings"
	"time"

	"github.com/informerscope/informerscope/internal/ui/effect"
)

// URL is the class's endpoint, relative to the web app.
const URL = "informerscope/v1/class"

// Timer is the name of the timer whose message is [Reconnect].
const Timer = "class"

const (
	protocolVersion = 1
	maxBackoff      = 30 * time.Second
)

// The messages of the connection. Run is that of its [Connect].
type (
	// Connected says that the WebSocket is open.
	Connected struct{ Run int }
	// Frame is a message from the server.
	Frame struct {
		Run   int
		Frame []byte
	}
	// Disconnected says that the WebSocket is closed, with the reason of the server or the transport.
	Disconnected struct {
		Run    int
		Reason string
	}
	// Probed is the HTTP status that [Probe] got.
	Probed struct{ Run, Status int }
	// Reconnect says that the backoff has passed.
	Reconnect struct{}
)

// The effects on the connection.
type (
	// Connect opens a WebSocket to URL. The host gives it a new Run, and stores that in the model.
	Connect struct {
		Run int
		URL string
	}
	// Disconnect closes the WebSocket.
	Disconnect struct{}
	// Probe sends a plain GET to [URL], because a browser does not say why a WebSocket was refused.
	Probe struct{}
	// Send sends a message to the server.
	Send struct{ Text string }
)

func (e Connect) String() string { return "attend " + e.URL }
func (e Send) String() string    { return "send " + e.Text }

// isStale reports whether a message belongs to an earlier connection.
func (m *Model) isStale(msg any) bool {
	switch msg := msg.(type) {
	case Connected:
		return msg.Run != m.Run
	case Frame:
		return msg.Run != m.Run
	case Disconnected:
		return msg.Run != m.Run
	case Probed:
		return msg.Run != m.Run
	}
	return false
}

func connect() []effect.Effect { return []effect.Effect{effect.StopTimer(Timer), Connect{URL: URL}} }

func encode(message map[string]any) Send {
	message["v"] = protocolVersion
	text, err := json.Marshal(message)
	if err != nil {
		panic("class: cannot encode a message as JSON: " + err.Error()) // it has only plain data
	}
	return Send{string(text)}
}

// send drops the message if the tab is not connected.
func (m *Model) send(message map[string]any) []effect.Effect {
	if m.State != Here {
		return nil
	}
	return []effect.Effect{encode(message)}
}

// introduce sends the first message of a connection.
func (m *Model) introduce() []effect.Effect {
	message := map[string]any{"type": "join", "code": m.Code, "seat": m.seat}
	if m.Leads {
		message = map[string]any{"type": "lead", "code": m.Code, "lead": m.secret}
	}
	if m.Speaks {
		message = map[string]any{"type": "speak", "code": m.Code, "lead": m.secret}
	}
	return append(skipRender(), encode(message))
}

func (m *Model) receive(env Env, frame []byte) (effects []effect.Effect) {
	var received struct {
		Room
		private
	}
	received.Seat.Vote = NoVote
	isRepeated := m.State == Here && string(frame) == m.lastFrame
	if isRepeated || json.Unmarshal(frame, &received) != nil || received.V != protocolVersion {
		return skipRender()
	}
	room := received.Room
	room.Link, m.presenterUnshared = strings.CutSuffix(room.Link, unsharedSuffix)
	before := *m
	isFirst := !m.hasJoined
	m.View, m.State, m.Why = room, Here, ""
	m.lastFrame, m.failures, m.hasJoined = string(frame), 0, true
	if m.Speaks {
		return []effect.Effect{Cued{received.Cue}}
	}
	if received.Files != nil {
		effects = append(effects, filesSent{received.Files})
	}
	m.hasBegun = m.hasBegun || room.Link != ""
	isNewConnection := before.State != Here
	if isNewConnection {
		m.link, m.options, m.sentBrowsing, m.sentSolved = "", 0, false, false
	}
	if m.Leads {
		effects = append(effects, resultsSent{received.Results})
		m.announce(env)
		if received.Plan != nil {
			effects = append(effects, planSent{string(received.Plan)})
		}
		if isFirst {
			effects = append(effects, Resume{room.Link})
		}
		if received.Plan != nil {
			effects = append(effects, planDue{})
		}
		if m.hasTallied && room.Question != before.View.Question { // the presenter was faster than the server
			effects = append(effects, m.reveal(env)...)
		}
		return append(effects, m.newPresses(isNewConnection)...)
	}
	if isNewConnection {
		effects = append(effects, m.takeSeat(received.Seat, before.View.At)...)
	}
	effects = append(effects, m.syncVote(received.Seat.Vote, isNewConnection || room.Question != before.View.Question)...)
	return append(effects, m.follow(before, isNewConnection)...)
}

// takeSeat reads this tab's seat from the first frame of a connection. wasAt is the step of the previous frame.
func (m *Model) takeSeat(s seat, wasAt int) (effects []effect.Effect) {
	// The server may not have heard the attendee's last word, unless the class has moved on or the server has restarted.
	isSameStep := wasAt > 0 && wasAt == m.View.At && s.ID == m.seat
	if !isSameStep {
		m.LostAt = s.LostAt
	} else if m.LostAt != s.LostAt {
		effects = m.sendLost()
	}
	if s.ID == m.seat {
		return effects
	}
	m.seat = s.ID
	return []effect.Effect{effect.Keep{Tab: true, Name: SeatKey, Text: m.seat}}
}

func (m *Model) disconnected(env Env, reason string) (effects []effect.Effect) {
	m.Why = "class.away"
	switch reason {
	case "WrongCode":
		if m.Leads { // each start of the server has a new secret
			return m.end("class.restarted")
		}
		if m.Speaks {
			return m.end("speaker.restarted")
		}
		return m.end("class.ended")
	case "Taken":
		if !m.Leads { // a copy of this tab has its seat
			return m.end(seatTaken)
		}
		return m.end(takenOver)
	case "NotPresenter", "Malformed":
		return m.end("class.fault")
	case "ClassFull":
		m.Why = "class.full"
	case "TooManyTries", "TooManyJoins":
		m.Why = "class.busy"
	case "refused":
		effects = append(effects, Probe{})
	}
	m.State = Away
	backoff := min(time.Second<<min(m.failures, 5), maxBackoff)
	jitter := time.Duration(env.Now.UnixNano() % int64(backoff/2)) // so that the tabs do not all return at once
	m.failures++
	return append(effects, effect.Timer{Name: Timer, After: backoff + jitter})
}

// The messages for a presenter and for an attendee whose place another tab has taken.
const (
	takenOver = "class.taken"
	seatTaken = "attendee.taken"
)

func (m *Model) end(why string) []effect.Effect {
	m.State, m.Why = Over, why
	return []effect.Effect{effect.StopTimer(Timer)}
}

func (m *Model) probed(status int) []effect.Effect {
	switch status {
	case 404:
		return m.end("class.none")
	case 400:
		m.Why = "class.noSocket"
	}
	return nil
}

func (m *Model) rejoin() []effect.Effect {
	if m.State == Here {
		return nil
	}
	m.State, m.Why = Joining, ""
	return append([]effect.Effect{Disconnect{}}, connect()...)
}

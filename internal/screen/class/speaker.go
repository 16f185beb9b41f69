package class

import (
	"encoding/json"

	"github.com/informerscope/informerscope/internal/screen/plan"
	"github.com/informerscope/informerscope/internal/ui/effect"
)

// This file has the parts of the connection that only the teacher's own devices use.

// Press is a button of a speaker view, as the server passes it on.
type Press struct {
	N    int             `json:"n"`
	Data json.RawMessage `json:"data"`
}

// The effects of the teacher's connections.
type (
	// Pressed is for the presenter: a button of a speaker view was pressed.
	Pressed struct{ Data []byte }
	// Cued is for a speaker view: the presenter has sent what it is to show. Data is "null" before that.
	Cued struct{ Data []byte }
	// planSent is for the presenter: the server has a plan, or a new version of it.
	planSent struct{ json string }
	// planDue follows it, after a [Resume].
	planDue struct{}
	// resultsSent is for the presenter: these are the latest polls.
	resultsSent struct{ results []result }
	// filesSent has scenarios that the link needs.
	filesSent struct{ files []plan.File }
)

// private is the part of a frame that is not kept in the [Room].
type private struct {
	Cue     json.RawMessage `json:"cue"`
	Plan    json.RawMessage `json:"plan"`
	Files   []plan.File
	Results []result
	Seat    seat
}

// result is a poll as the server has counted it.
type result struct {
	About    poll
	Votes    []int
	Revealed bool
	Ballots  string
}

// seat is what the server knows of this attendee.
type seat struct {
	ID           string
	Vote, LostAt int
}

// newPresses returns the effects of the presses since the previous view. Those from before a connection are out of date.
func (m *Model) newPresses(isNewConnection bool) (effects []effect.Effect) {
	if isNewConnection {
		m.lastPress = 0
	}
	for _, press := range m.View.Presses {
		if press.N > m.lastPress && !isNewConnection {
			effects = append(effects, Pressed{press.Data})
		}
		m.lastPress = max(m.lastPress, press.N)
	}
	return effects
}

// SendPrivately sends a presenter's cue or a speaker view's press.
func (mb *Member) SendPrivately(data any) {
	kind := "cue"
	if mb.Model.Speaks {
		kind = "press"
	}
	mb.carry(mb.Model.send(map[string]any{"type": kind, "data": data}))
}

// SpeakerLink returns the link that opens the speaker view on another device. It has the presenter's secret.
func (s Screen) SpeakerLink() string { return s.JoinLink() + "&lead=" + s.secret + "&p=speaker" }

// Package speaker is the speaker view: the teacher's notes, the next step and the votes, beside the projector.
//
// The presenting tab's [Desk] describes its state as a cue, and the view's [Page] shows that and sends its buttons
// back. A second window talks to the tab within the browser, so it needs no server. A phone goes through the class.
package speaker

import (
	"encoding/json"

	"github.com/informerscope/informerscope/internal/screen/votes"
	"github.com/informerscope/informerscope/internal/ui/effect"
)

// cue is all that a speaker view shows. Its texts are in the presenter's language.
type cue struct {
	Title   string
	Minutes int
	Stops   []string
	Stop    int // from 1; 0 outside a plan

	Where     string // the step within the screen
	Now, Next string // markup
	Notes     string // Markdown
	Problem   string // of the plan's last save

	Status string // of the class; "" without one
	Tally  *votes.Tally
	Voters int         // who can vote
	Class  votes.Class // Started is 0 before the first step

	// Sent is the presenter's time in Unix seconds, from which a phone with another clock computes the elapsed time.
	Sent int64
}

// The buttons of a speaker view.
const (
	next     = "next"
	back     = "back"
	goTo     = "stop"
	reopen   = "reopen"
	newClass = "new-class"
)

// press is a button, and the message that the view sends for it.
type press struct {
	Button   string
	Stop     int    `json:",omitempty"`
	Question string `json:",omitempty"`
}

// letter is a message between the tabs of one browser. It has one of its first four fields.
type letter struct {
	Moved bool   `json:",omitempty"` // a tab has started or closed
	Hello bool   `json:",omitempty"` // a speaker view asks for a cue
	Cue   *cue   `json:",omitempty"`
	Press *press `json:",omitempty"`

	Tab   string `json:",omitempty"` // that sent the cue, or that is to follow the press
	Rank  int    `json:",omitempty"` // of that tab; see [Desk.rank]
	Phone string `json:",omitempty"` // the link that opens the speaker view on another device
}

// Moved is the text that the browser shell broadcasts when its tab starts and when it closes.
const Moved = `{"Moved":true}`

type (
	// Broadcast is the effect that sends a text to the app's other tabs in this browser.
	Broadcast struct{ Text string }
	// Heard is the message for another tab's [Broadcast].
	Heard struct{ Text string }
)

func (e Broadcast) String() string { return "broadcast " + effect.Short(e.Text) }

func encode(v any) string {
	text, _ := json.Marshal(v) // of strings and numbers
	return string(text)
}

func decode[T any](text string) (v T) {
	_ = json.Unmarshal([]byte(text), &v) // what is damaged stays zero, and is ignored
	return v
}

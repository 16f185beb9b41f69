// Package class is one browser tab's part in a class. A presenter shows screens, and attendees follow,
// vote on questions and say when they are lost. Attendees get only a link, some numbers and the scenarios that are shown.
//
// The package does no I/O. [Model] knows nothing about the screens: [Member] passes messages to it, carries out its
// effects and reports what the app shows.
package class

import (
	"encoding/json"
	"strings"
	"time"

	"github.com/informerscope/informerscope/internal/screen/quiz"
	"github.com/informerscope/informerscope/internal/story/tell"
	"github.com/informerscope/informerscope/internal/ui/effect"
)

// The keys in the tab's storage. boot.js writes all but SeatKey and heldKey.
const (
	CodeKey   = "informerscope.class"
	SecretKey = "informerscope.lead"
	SeatKey   = "informerscope.seat"
	heldKey   = "informerscope.held"
	tokenKey  = "informerscope.token"
)

// The states of the connection.
const (
	Joining = "joining"
	Here    = "here"
	Away    = "away" // the connection is lost, and will be retried
	Over    = "over"
)

// NoVote is the vote of an attendee who has not picked an option.
const NoVote = -1

// Room is the state of the class that the server sends.
type Room struct {
	V         int    `json:"v"`
	At        int    `json:"at"`
	Link      string `json:"link"`
	Led       bool   `json:"led"`
	Question  int    `json:"question"`
	Poll      string `json:"poll"`
	Options   int    `json:"options"`
	Revealed  bool   `json:"revealed"`
	Votes     []int  `json:"votes"`
	Followers int    `json:"followers"`
	Lost      int    `json:"lost"`
	Before    int    `json:"before"`
	Browsing  int    `json:"browsing"`
	Solved    int    `json:"solved"`

	Speaker     int     `json:"speaker"`
	Presses     []Press `json:"presses"`
	PlanProblem string  `json:"planProblem"`
}

// Model is the state of this tab in a class.
type Model struct {
	Code    string
	Leads   bool   // this tab presents
	Speaks  bool   // this tab is a speaker view, which neither presents nor attends
	State   string // of the connection
	Why     string // the message that explains Away or Over
	Follows bool   // false while an attendee looks around
	View    Room
	Vote    int  // one of [Member.choices], or NoVote
	LostAt  int  // the View.At at which the attendee was lost, or 0
	Large   bool // the dialog with the code is open
	Run     int  // identifies the current connection; see [Connect]

	secret    string
	seat      string // identifies this tab to the server across reloads
	failures  int    // since the last frame
	hasJoined bool
	lastFrame string
	lastPress int // the number of the last press of a speaker view

	link              string // that the presenter sent last, or the place that an attendee was taken to
	options           int    // that the presenter sent with link
	poll              string // that the presenter sent with link
	held              held
	sentBrowsing      bool   // the server knows that this attendee does not follow
	leftDuring        string // the exercise that the presenter showed when this attendee stopped following, or ""
	sentSolved        bool   // the server knows that this attendee has solved the presenter's exercise
	presenterUnshared bool   // the presenter is on a screen that cannot be shared
	hasBegun          bool   // the class has had a link, possibly before the server restarted
	hasNewCode        bool   // the presenter continues a class that had another code

	sentAt     time.Time // of link
	askedAt    time.Time // when the presenter opened the poll
	hasTallied bool      // the presenter has asked for the votes of the open question

	announced   string // to the presenter's screen reader
	announcedAt time.Time
}

// Env is what a class needs to know about its host.
type Env struct {
	Now time.Time
	Say tell.Say
	// Options is the number of options of the question before the host's next step, or 0 without a question.
	Options int
	// Asking is true while the host shows that question.
	Asking bool
	// Poll names the presenter's vote on it.
	Poll string
}

// The messages of the user. A [quiz.Answer] is a vote if the attendee is [Model.Voting].
type (
	// Around lets an attendee look around, or return to the presenter.
	Around struct{}
	// Return takes an attendee back to the presenter.
	Return struct{}
	// Lost says that the current step was too fast, or takes that back.
	Lost struct{}
	// Reveal shows the votes to the attendees.
	Reveal struct{}
	// StateChanged says that a screen's shared state has changed without a message.
	StateChanged struct{}
	// ToggleCode opens or closes the dialog with the code.
	ToggleCode struct{}
	// CodeClosed says that the browser has closed that dialog.
	CodeClosed struct{}
	// Rejoin connects again at once, even if another tab has started to present.
	Rejoin struct{}
	// Leave leaves the class.
	Leave struct{}
)

// The effects on the host's screen.
type (
	// Resume takes a presenter who has just opened the page to the screen of the class. Link is "" if it has none.
	Resume struct{ Link string }
	// Follow shows the presenter's screen, and opens its question if [Model.RoomAsks].
	Follow struct {
		Link string // "" if the screen stays
		// VoteEnded is true if the presenter has left a question. Vote is then the attendee's answer.
		VoteEnded bool
		Vote      int
	}
	// CloseQuestion hides the open question.
	CloseQuestion struct{}
	// Left tells the host to discard the model.
	Left struct{}
)

// Join returns the class that the tab's storage names, or nil.
func Join(stored func(key string) string) (*Model, []effect.Effect) {
	code := stored(CodeKey)
	if code == "" {
		return nil, nil
	}
	m := &Model{Code: strings.ToUpper(code), State: Joining, Follows: true, Vote: NoVote}
	m.secret = stored(SecretKey)
	m.seat = stored(SeatKey)
	m.Leads = m.secret != ""
	_ = json.Unmarshal([]byte(stored(heldKey)), &m.held) // there is none outside a vote
	return m, connect()
}

func skipRender() []effect.Effect { return []effect.Effect{effect.SkipRender{}} }

// Update handles a message. It ignores one that does not apply now.
func (m *Model) Update(env Env, msg any) []effect.Effect {
	if m.isStale(msg) {
		return skipRender()
	}
	switch msg := msg.(type) {
	case Connected:
		return m.introduce()
	case Frame:
		return m.receive(env, msg.Frame)
	case Disconnected:
		return m.disconnected(env, msg.Reason)
	case Probed:
		return m.probed(msg.Status)
	case Reconnect:
		return connect()
	case Rejoin:
		return m.rejoin()
	case Leave:
		return m.leave(env)
	case quiz.Answer:
		return m.vote(env, msg.Option)
	case Lost:
		return m.toggleLost()
	case Reveal:
		return m.reveal(env)
	case Around:
		return m.toggleAround()
	case Return:
		return m.returnToPresenter()
	case ToggleCode:
		m.Large = !m.Large
		return []effect.Effect{effect.Dialog{ID: CodeID, Open: m.Large}}
	case CodeClosed:
		m.Large = false
	}
	return nil
}

func (m *Model) leave(env Env) []effect.Effect {
	effects := []effect.Effect{effect.StopTimer(Timer), Disconnect{}, effect.Keep{Tab: true, Name: CodeKey}, effect.Keep{Tab: true, Name: SecretKey}}
	effects = append(effects, m.hold(held{})...)
	if m.Leads {
		effects = append(effects, effect.Keep{Name: PlaceKey})
	}
	if m.Large {
		effects = append(effects, effect.Dialog{ID: CodeID})
	}
	if m.Voting(env) {
		effects = append(effects, CloseQuestion{})
	}
	return append(effects, Left{})
}

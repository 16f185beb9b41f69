// Package sequence paints a sequence diagram: a lane for each party, a row for each call, and bars for states.
// It knows no trace. Package sequencerows makes the chart of a run, and the viewer that of a finding.
package sequence

import "github.com/informerscope/informerscope/internal/canvas/draw"

// Chart is the content of a diagram. All its text is ready to be drawn.
type Chart struct {
	Lanes  []Lane // from left to right
	Rows   []Row
	Bars   []Bar
	Footer string // counts the rows that were left out
}

// Role is the part that a party plays. It decides the colour of a lane's head.
type Role uint8

// The roles, in their usual order.
const (
	Client Role = iota
	Server
	Reflector
	Cache
	Handler
	Queue
	Worker
)

// Lane is one party, or several that have the same role.
type Lane struct {
	Name string
	Role Role
}

// Kind says how a row is drawn.
type Kind uint8

// The kinds of row. The last three belong to no lane.
const (
	Call     Kind = iota // a solid arrow
	Response             // a dashed arrow, for a call that returns later
	Event                // a grey arrow, which can be slanted
	Lost                 // an Event that ends in the air, with a cross
	Pending              // an Event that has not arrived
	Note                 // something that From does alone
	Wait                 // time that passes
	Fold                 // rows that are counted instead of drawn
	Caption              // an author's words about the rows of a step
)

// Row is one thing that happens.
type Row struct {
	Kind     Kind
	From, To int // lanes
	// Via is a lane between From and To that passes an Event on at once. It is 0 for none, which is never between two.
	Via int
	// Sent is where an Event, a Lost or a Pending left From, or nil if that was in this row.
	Sent *Place

	Label []draw.Run
	Reply []draw.Run // on an arrow back to From
	Note  []draw.Run // beside To

	IsFault bool
	Link    string // the ID of its area, if that is not its step's
	Number  int    // drawn before the label, unless it is 0
	// Step is the step in which it happens. A row that stands for several lasts until LastStep.
	Step, LastStep int
}

func (r *Row) isArrow() bool { return r.Kind < Note }

func (r *Row) isIn(step int) bool { return r.Step <= step && step <= max(r.Step, r.LastStep) }

// Place is a height in a chart. Places have the order of time, and -1 is above the first row.
type Place int

// At returns the place of a row's arrow.
func At(row int) Place { return Place(2 * row) }

// Below returns the place between a row and the next one.
func Below(row int) Place { return At(row) + 1 }

// State is what a bar stands for.
type State uint8

// The states.
const (
	Held    State = iota // a worker has a key
	Blocked              // a call waits
	Dirty
	Delayed
	Paused // a queue hands out no key
	Stale  // a cache differs from the API server
)

// Bar is a state of a lane's party that lasts from one place to another.
type Bar struct {
	Lane     int
	State    State
	From, To Place    // a bar that has not ended lasts until At(len(Rows))
	Ink      draw.Ink // of its key, or None for the state's own colour
	Name     string   // of its state in the legend, or "" for no entry
}

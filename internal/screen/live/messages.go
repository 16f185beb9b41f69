package live

import "github.com/informerscope/informerscope/internal/ui/effect"

// Msg is a message of this package or of package effect.
type Msg any

// Effect is an effect of this package or of package effect.
type Effect any

// ownMsg is a message that only this view handles: an event of a watch, or an action of the user.
type ownMsg interface{ apply(*Live) }

// Update handles a message, and returns what the host must do, in order.
// If quiet is true, nothing that is shown has changed.
func (l *Live) Update(m Msg) (effects []Effect, quiet bool) {
	l.effects, l.quiet = nil, false
	switch m := m.(type) {
	case ownMsg:
		m.apply(l)
	case effect.Got:
		l.got(m)
	case effect.Rang:
		l.rang(m)
	case effect.Hidden:
		l.hidden(m)
	default:
		l.quiet = true
	}
	return l.effects, l.quiet
}

type (
	// WatchOpened, WatchFrame and WatchClosed are what comes of Watch.
	WatchOpened struct {
		Run int
		Gen uint32
	}
	WatchFrame struct {
		Run   int
		Gen   uint32
		Frame []byte
	}
	WatchClosed struct {
		Run    int
		Gen    uint32
		Reason string // "closed", "refused" or another
	}
	// Choose takes other resources or a namespace; Knob sets "workers", "duration" (s) or
	// "failure" (a share, or -1 to fail while the object is not ready); Find is what the table is searched for.
	Choose struct{ Resource, Namespace string }
	Knob   struct {
		Name string
		V    float64
	}
	Find struct{ Text string }
	// Select sets the label selector. An empty selector matches every object.
	Select struct{ Selector string }
	// Inspect says that Link.Token has changed.
	Inspect struct{}

	// Next and Back move one step, and Seek goes to a step, of the history or of a replay. They pause the view.
	Next struct{}
	Back struct{}
	Seek struct{ Step int }
	// SeekAt is a click at X on a scrubber of a width, in px.
	SeekAt struct{ X, Width float64 }
	// Toggle pauses the view, or plays on from there. During a replay, it plays or pauses the replay.
	Toggle struct{}
	// Resume returns to the present.
	Resume struct{}
	// ToggleDetails opens or closes the side panel.
	ToggleDetails struct{}

	// Open asks the server what it serves, and then starts the informer. Close cancels all requests and timers.
	Open  struct{ Details bool } // Details opens the side panel
	Close struct{}
)

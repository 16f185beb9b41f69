// Package effect has the effects that several screens of the web app share.
//
// A screen's Update method does no I/O. It returns effects, and its host carries them out in order. A
// screen declares the effects that only it needs in its own package.
package effect

import "time"

// Effect is a type of this package, or an effect of the screen that returned it.
type Effect any

type (
	// Timer starts the timer with that name, or restarts it. When it fires, the host sends the message
	// that the screen documents with the name.
	Timer struct {
		Name  string
		After time.Duration
	}
	// StopTimer stops a timer if it is running.
	StopTimer struct{ Name string }
	// Focus moves the keyboard focus to an element.
	Focus struct{ ID string }
	// Dialog opens or closes a dialog element.
	Dialog struct {
		ID   string
		Open bool
	}
	// Store saves a text in the browser tab's storage. An empty text deletes the key.
	Store struct{ Key, Text string }
	// SkipRender says that the view has not changed.
	SkipRender struct{}
)

// Package player is the web app as one state machine: a message goes in, effects come out, and everything that the
// page shows follows from the [Player]. It uses no clock or goroutine. wasm/page carries out the effects.
//
// The package only keeps released names. They forward to the router and the screens in internal/screen, which
// document them. Its tests drive the whole app: the scripts in testdata list messages with their effects.
package player

import (
	"time"

	"github.com/informerscope/informerscope/internal/screen/router"
)

// Player is the state of the web app. It must not be copied after its first message, and is not safe for concurrent use.
type Player router.State

// New returns a player in which no link is open yet.
func New(env Env) *Player {
	state := &router.State{}
	router.New(state, env)
	return (*Player)(state)
}

// Update handles a message at a time, and returns the effects in order.
func (p *Player) Update(now time.Time, m Msg) []Effect {
	if plain := plainMessage(m); plain != nil {
		m = plain
	}
	return p.app().Update(now, m)
}

func (p *Player) app() *router.Router {
	forwardVariables()
	return router.Of((*router.State)(p))
}
